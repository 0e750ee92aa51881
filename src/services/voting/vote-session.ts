// One page's part in a room's votes. It decides which vote to follow, connects the page's PBFT node to the others, and
// resumes after a reload.

import { unreachable } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, Message } from '../../engine/core/protocol.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { RoomLike } from '../../network/room/room-like.ts'
import type { Pbft } from '../../protocols/pbft/schemas.ts'
import { SavedDisks } from '../cluster/saved-disks.ts'
import { CurrentVote } from './current-vote.ts'
import {
  cleanText,
  createVoter,
  type Election,
  electionIdOf,
  isPossibleElection,
  type OwnVoter,
  type SignedElection,
  type Voter,
  visibleText,
} from './election.ts'
import { createJoinRequest, executeAsLatecomer, isJoinRequestOf, Latecomers } from './latecomers.ts'
import { questionBytesMax } from './limits.ts'
import {
  responseBytesMax,
  type VoteChannel,
  type VoteMessage,
  type VoteRequest,
  type VoteResponseMessage,
  voteChannelName,
  voteChannelSchemas,
} from './messages.ts'
import { certifiedBytesMax } from './result-certificate.ts'
import { RollCall, type VoteDraft } from './roll-call.ts'
import { type LoadedVote, SavedVote } from './saved-vote.ts'
import { TwoFacedReplica } from './two-faced-replica.ts'
import { VoteRecords } from './vote-records.ts'
import { type Replica, VoteReplica, type VoteReplicaOptions } from './vote-replica.ts'

const tickIntervalMs = 1_000
/** Spectators ignore a vote dated further ahead than this, because it would hide every vote until that time. */
const clockErrorMsMax = 600_000

export interface VoteSessionOptions {
  /** Only pages with the same question vote together. Empty if the members ask their own questions. */
  readonly question: string
  readonly changed: () => void
  /** Called with every PBFT message that this page sends. */
  readonly sent?: (vote: CurrentVote, to: PeerId, message: Message<Pbft>) => void
  /** Called with every PBFT message that another voter has sent to this page's replica. */
  readonly received?: (vote: CurrentVote, from: PeerId, message: Message<Pbft>) => void
}

export class VoteSession {
  /** Names the session's channel, records and saved votes. */
  readonly name: string
  readonly #room: RoomLike
  readonly #options: VoteSessionOptions
  readonly #saved: SavedVote
  readonly #channel: VoteChannel
  readonly #isAcceptable: (election: Election) => boolean
  readonly #rollCall: RollCall
  readonly #records: VoteRecords
  readonly #stopListening: readonly (() => void)[]
  readonly #resumed: Promise<void>
  readonly #latecomers = new Latecomers()
  /** The last closed vote in which this page cast a ballot. It stays visible, because anyone can start the next one at once. */
  previousVote: CurrentVote | null = null
  #vote: CurrentVote | null = null
  /** The last closed vote that this page left without having voted. It is no longer shown. */
  #leftVote: CurrentVote | null = null
  #replica: Replica | null = null
  #abandonedId: string | null = null
  /** Until the saved vote has loaded, this page could mistake its own vote for someone else's. */
  #hasResumed = false
  #isClosed = false

  constructor(room: RoomLike, options: VoteSessionOptions) {
    const { self } = room
    this.#room = room
    this.#options = options
    const question = cleanText(options.question, questionBytesMax)
    this.#isAcceptable = election => question === '' || election.question === question
    const name = voteChannelName(question)
    this.name = name
    this.#saved = new SavedVote(new SavedDisks(room.storage, room, name, 'vote'), error =>
      room.reportStorageError(error),
    )
    this.#channel = room.channel(name, voteChannelSchemas)
    this.#rollCall = new RollCall({
      self,
      channel: this.#channel,
      name: () => voterNameIn(room),
      nowMs: () => performance.now(),
      isFree: chair => this.#isFree(chair),
      isAcceptable: this.#isAcceptable,
      callFollowed: () => this.#vote?.forgetFailedRequest(),
    })
    this.#records = new VoteRecords(room, name)
    this.#stopListening = [
      this.#channel.onRequest((request, { from }) => this.#respond(from, request)),
      this.#channel.onMessage((from, message) => this.#receive(from, message)),
      startInterval(tickIntervalMs, () => this.#tick()),
      this.#records.subscribe(() => this.#readRecords()),
    ]
    this.#resumed = this.#resume()
  }

  /** Null before the first vote. */
  get vote(): CurrentVote | null {
    return this.#vote
  }

  /** The members waiting for this page, as the chair, to admit them. */
  get latecomers(): readonly Voter[] {
    return this.#latecomers.notAmong(this.#vote?.voters ?? [])
  }

  /** The members that refused the last `start`. The chair can try again or leave them out. */
  get busyMembers(): readonly PeerId[] {
    return this.#rollCall.busyMembers
  }

  /** Invites these members to a vote that this page chairs. Resolves with whether the vote began. */
  async start(draft: VoteDraft, members: readonly PeerId[]): Promise<boolean> {
    const signed = await this.#rollCall.start(draft, members)
    await this.#resumed
    if (signed === null || this.#isClosed || !isPossibleElection(signed.election)) return false
    this.#begin(signed)
    this.#syncRecords()
    return this.#vote?.signed === signed
  }

  /** Asks the chair to admit this page. */
  async join(): Promise<void> {
    const vote = this.#vote
    if (vote === null) return
    const latecomer = vote.ownVoter ?? createVoter(this.#room.self, voterNameIn(this.#room))
    const save = async (own: OwnVoter | null) => {
      if (vote !== this.#vote || this.#isClosed) return
      await this.#saved.save({ signed: vote.signed, own, accepted: vote.accepted }, this.previousVote).catch(() => {}) // as in `abandon`
    }
    const asking = createJoinRequest(vote.id, latecomer)
    const request = () => this.#channel.request(vote.election.chair, asking, { responseBytesMax })
    try {
      await vote.becomeLatecomer(latecomer, save(latecomer).then(request)) // the chair may admit a page that is reloading
    } catch (error) {
      await save(null)
      throw error
    }
  }

  /** Stops following a vote that cannot be finished, or a closed one that hides another. */
  abandon(): void {
    this.#keepResult()
    this.#abandonedId = this.#vote?.id ?? null
    this.#replica?.close()
    this.#replica = this.#vote = null
    this.#saved.save(null, this.previousVote).catch(error => this.#room.reportStorageError(error))
    this.#records.publishMissing(null, this.#knownVotes)
    this.#options.changed()
  }

  close(): void {
    this.#isClosed = true
    for (const stop of this.#stopListening) stop()
    this.#replica?.close()
    this.#records.withdraw()
  }

  /**
   * A chair can replace its own open vote, and anyone can replace a practice vote, which may never end. In a secret vote,
   * the other voters still need this page to count their ballots.
   */
  #isFree(chair: PeerId): boolean {
    if (this.#vote?.isParticipating !== true || this.#vote.election.traitors.length > 0) return true
    return this.#vote.election.chair === chair && (this.#vote.isChair || !this.#vote.election.isSecret)
  }

  /** Restores the votes that this page followed before a reload. */
  async #resume(): Promise<void> {
    const saved = await this.#saved.load()
    this.#hasResumed = true
    if (this.#isClosed) return
    if (saved?.previous) this.previousVote ??= this.#createVote(saved.previous)
    if (saved?.current && this.#vote === null) this.#enter(saved.current)
    else this.#options.changed()
    this.#readRecords()
  }

  #tick(): void {
    this.#syncRecords()
    this.#vote?.repeatUncertifiedCommands()
    void this.#vote?.openOwnBallot()
    this.#vote?.endOpeningWhenDue()
  }

  #syncRecords(): void {
    this.#readRecords()
    if (this.#hasResumed && !this.#isClosed) this.#records.publishMissing(this.#vote, this.#knownVotes)
  }

  #readRecords(): void {
    if (!this.#hasResumed || this.#isClosed) return
    // States come first, because a result frees this page for the next vote.
    for (const vote of this.#knownVotes) this.#records.deliverStatesTo(vote)
    for (const signed of this.#records.elections()) this.#begin(signed)
    if (this.#vote !== null) this.#records.deliverStatesTo(this.#vote)
  }

  get #knownVotes(): CurrentVote[] {
    const leftVote = this.#leftVote?.id === this.#vote?.id ? null : this.#leftVote
    return [this.#vote, this.previousVote, leftVote].filter(vote => vote !== null)
  }

  /** Enters a correctly signed election, unless this page has a reason to stay where it is. */
  #begin(signed: SignedElection): void {
    const vote = this.#vote
    const { chair, startedMs } = signed.election
    const id = electionIdOf(signed.election)
    const own = this.#rollCall.ownVoterIn(id)
    // A page on the roll moves on only to a vote that it has signed, so its result or impersonation warning stays visible.
    const isOnRoll = vote?.voters.some(voter => voter.id === this.#room.self) === true
    const isLatest = vote === null || (!isOnRoll && !vote.isParticipating && startedMs > vote.election.startedMs)
    const mayWatch = isLatest && startedMs < Date.now() + clockErrorMsMax
    const isSuperseded = vote?.isParticipating === true && startedMs < vote.election.startedMs // anyone can replay an old election
    const mayEnter = own === null ? mayWatch : !isSuperseded && this.#rollCall.mayFollow(chair)
    const isKnown = [vote?.id, this.previousVote?.id, this.#abandonedId].includes(id)
    if (isKnown || !mayEnter || !this.#isAcceptable(signed.election)) return
    if (own !== null) this.#rollCall.finish(signed.election)
    this.#keepResult()
    this.#saved.save({ signed, own }, this.previousVote).catch(error => this.#room.reportStorageError(error))
    this.#enter({ signed, own })
  }

  /** Call before leaving a vote. A faulty primary can let it close on this page alone, so others may need our result. */
  #keepResult(): void {
    const vote = this.#vote
    if (vote?.record == null) return
    if (vote.hasVoted) this.previousVote = vote
    else this.#leftVote = vote
  }

  #enter(loaded: LoadedVote): void {
    const { signed, own, replica: durable } = loaded
    const { self } = this.#room
    this.#replica?.close()
    this.#replica = null
    this.#latecomers.clear()
    const vote = this.#createVote(loaded)
    this.#vote = vote
    if (own !== null && durable !== 'unreadable' && signed.election.voters.some(({ id }) => id === self)) {
      const save = (state: Durable<Pbft>) => this.#saved.saveReplica(signed, state)
      const send = (to: PeerId, sent: ReplicaMessage) => {
        this.#options.sent?.(vote, to, sent.message)
        void this.#channel.send(to, sent)
      }
      this.#replica = createReplica({ vote, self, secretKey: own.secretKey, send, durable, save })
    }
    this.#options.changed()
  }

  #createVote({ signed, own, accepted }: LoadedVote): CurrentVote {
    const electionId = electionIdOf(signed.election)
    return new CurrentVote({
      signed,
      ownVoter: own,
      accepted,
      changed: this.#options.changed,
      execute: command =>
        this.#replica?.execute(command) ?? executeAsLatecomer(command, () => this.#vote, this.#channel, this.#room),
      sendOpening: (to, opening) => void this.#channel.send(to, { type: 'opening', electionId, opening }),
      save: state => this.#saved.saveAccepted(signed, state),
    })
  }

  async #respond(from: PeerId, request: VoteRequest): Promise<VoteResponseMessage> {
    const vote = this.#vote
    switch (request.type) {
      case 'invite':
        await this.#resumed // otherwise the new vote could overwrite the saved vote's key
        return { type: 'invited', voter: this.#rollCall.handleInvitation(from) }
      case 'sign':
        return { type: 'signed', acceptance: this.#rollCall.sign(from, request.election) }
      case 'join':
        // Anyone can show a latecomer a different vote that names this page as its chair.
        if (vote?.id !== request.electionId) throw new RequestError('refused', 'this page follows another vote')
        if (!vote.isChair || !isJoinRequestOf(request, from))
          throw new RequestError('refused', 'this page cannot admit anybody')
        this.#latecomers.add(request.voter)
        this.#options.changed()
        return { type: 'done' }
      case 'execute':
        if (!vote?.committee.includes(this.#room.self) || !vote.isAcceptable(request.command) || !this.#replica)
          throw new RequestError('refused', 'the vote does not allow it')
        await this.#replica.execute(request.command)
        return { type: 'done' }
      default:
        return unreachable(request)
    }
  }

  #receive(from: PeerId, message: VoteMessage): void {
    const vote = this.#vote
    if (message.electionId !== vote?.id) return
    if (message.type === 'opening') return vote.handleOpening(from, message.opening)
    if (!isForReplica(from, message.message, vote.election)) return
    if (message.type === 'agreement') {
      if (this.#replica !== null) this.#options.received?.(vote, from, message.message)
      this.#replica?.receive(from, message.message)
    } else if (this.#replica instanceof TwoFacedReplica)
      this.#replica.receiveFromTraitor(from, message.face, message.message)
  }
}

/** Only voters on the signed roll have nodes. A replica would save an oversized state with every step. */
const isForReplica = (from: PeerId, message: Message<Pbft>, { voters }: Election): boolean =>
  voters.some(({ id }) => id === from) &&
  (message.type !== 'state' || message.offset + message.bytes.length <= certifiedBytesMax)

type ReplicaMessage = Exclude<VoteMessage, { readonly type: 'opening' }>

interface CreateReplicaOptions extends Pick<VoteReplicaOptions, 'self' | 'secretKey' | 'durable' | 'save'> {
  readonly vote: CurrentVote
  readonly send: (to: PeerId, message: ReplicaMessage) => void
}

function createReplica({ vote, send, ...node }: CreateReplicaOptions): Replica {
  const { signed, id: electionId } = vote
  const options: VoteReplicaOptions = {
    ...node,
    signed,
    send: (to, message) => send(to, { type: 'agreement', electionId, message }),
    certified: certified => vote.handleCertifiedState(certified, true),
  }
  if (!signed.election.traitors.includes(node.self)) return new VoteReplica(options)
  return new TwoFacedReplica({
    ...options,
    conspire: (to, face, message) => send(to, { type: 'conspiracy', electionId, face, message }),
  })
}

/** Members with the same name are told apart by the end of their IDs. */
function voterNameIn({ self, name, peers }: RoomLike): string {
  const visible = visibleText(name)
  const isUnique = visible !== '' && [...peers.values()].every(peer => visibleText(peer.name) !== visible)
  return isUnique ? name : `${name} ${self.slice(-4)}`
}
