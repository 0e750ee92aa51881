// What a voter tells the overview: the vote as it sees it, and the PBFT messages that it has sent and received.

import { accepts } from '../../../engine/core/codec.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Message } from '../../../engine/core/protocol.ts'
import {
  bool,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  textOf,
  uint,
} from '../../../engine/core/schema.ts'
import type { Pbft } from '../../../protocols/pbft/schemas.ts'
import { digestOf } from '../../../protocols/shared/byzantine-replicas/signed-requests.ts'
import { type VoteCommand, voteCommand } from '../../voting/ballot-box.ts'
import type { CurrentVote } from '../../voting/current-vote.ts'
import { hash, votersMax } from '../../voting/election.ts'
import { committeeMax, optionBytesMax, optionsMax } from '../../voting/limits.ts'
import { areTraitorsSilent } from '../../voting/two-faced-replica.ts'
import { primaryOrderOf } from '../../voting/vote-replica.ts'

/** Enough for a secret vote among 30 voters. A faulty primary could otherwise cause rounds without end. */
export const broadcastsMax = 256
/** Enough to tell the proposals of one vote apart. */
const digestLength = 8

const option = intBetween(0, optionsMax - 1)

/** A command without its signatures. A secret ballot has no choice until it is opened. */
const proposal = record({ type: enumOf('vote', 'open', 'admit', 'end'), voter: peer, choice: nullable(option) })
export type Proposal = Infer<typeof proposal>

/** Indexes into the vote's replicas. */
const replicaIndexes = list(intBetween(0, committeeMax - 1), committeeMax)

/** One message, with the replicas that this peer has sent it to and has it from. */
const broadcast = record({
  phase: enumOf('PRE-PREPARE', 'PREPARE', 'COMMIT', 'VIEW-CHANGE', 'NEW-VIEW'),
  view: uint,
  /** Zero in a view change, which also has no digest. */
  sequenceNumber: uint,
  digest: textOf(digestLength),
  /** Only a PRE-PREPARE says what its digest stands for. */
  proposal: nullable(proposal),
  to: replicaIndexes,
  /** Includes this peer once it has tried to send the message. Of the others' messages, only PREPARE and COMMIT count. */
  from: replicaIndexes,
})
export type Broadcast = Infer<typeof broadcast>
export const broadcasts = list(broadcast, broadcastsMax)
type Content = Omit<Broadcast, 'to' | 'from'>

const reportedVote = record({
  id: hash,
  startedMs: uint,
  chair: peer,
  options: list(textOf(optionBytesMax), optionsMax),
  /** In the order in which they become the primary. */
  replicas: list(peer, committeeMax),
  quorum: uint,
  traitors: list(peer, votersMax),
  areTraitorsSilent: bool,
  /** The replicas that this peer has caught signing two conflicting states. */
  provenTraitors: list(peer, committeeMax),
  phase: enumOf('voting', 'opening', 'closed'),
  voters: list(record({ id: peer, hasBallot: bool }), votersMax),
  counts: list(intBetween(0, votersMax), optionsMax),
  checkCode: textOf(64),
  /** Whether this peer's ballot will arrive without anybody's help. */
  isCasting: bool,
  broadcasts,
})
export type ReportedVote = Infer<typeof reportedVote>

export const voteReport = record({
  /** Applies to the next vote. */
  isTraitor: bool,
  /** Null if a person casts this peer's ballots. */
  presetChoice: nullable(option),
  vote: nullable(reportedVote),
})
export type VoteReport = Infer<typeof voteReport>

const keyOf = ({ phase, view, sequenceNumber, digest }: Content): string => [phase, view, sequenceNumber, digest].join()

/** Describes one vote on behalf of one peer. */
export class VoteReporter {
  readonly vote: CurrentVote
  readonly #self: PeerId
  readonly #replicas: readonly PeerId[]
  readonly #broadcasts = new Map<string, Broadcast>()

  /** `earlier` is what the peer had recorded of this vote before it restarted. */
  constructor(vote: CurrentVote, self: PeerId, earlier: readonly Broadcast[] = []) {
    this.vote = vote
    this.#self = self
    for (const sent of earlier) this.#broadcasts.set(keyOf(sent), sent)
    this.#replicas = primaryOrderOf(vote.committee, vote.election.traitors)
  }

  get broadcasts(): Broadcast[] {
    return [...this.#broadcasts.values()]
  }

  /** `to` is null if the recipient is unreachable. Returns whether this is news, which retransmitted and forwarded copies are not. */
  addSent(to: PeerId | null, message: Message<Pbft>): boolean {
    const sent = describe(message)
    if (sent === null) return false
    const { phase, view } = sent
    const isPrimary = this.#replicas[view % this.#replicas.length] === this.#self
    if ((phase === 'PRE-PREPARE' || phase === 'NEW-VIEW') && !isPrimary) return false
    const isFirstCopy = this.#add(sent, 'from', this.#self)
    return (to !== null && this.#add(sent, 'to', to)) || isFirstCopy
  }

  /** Returns whether this is news. */
  addReceived(from: PeerId, message: Message<Pbft>): boolean {
    const received = message.type === 'prepare' || message.type === 'commit' ? describe(message) : null
    return received !== null && this.#add(received, 'from', from)
  }

  report(isCasting: boolean): ReportedVote {
    const { id, election, committee, quorum, provenTraitors, phase, result, checkCode } = this.vote
    const { startedMs, chair, options, traitors } = election
    return {
      id,
      startedMs,
      chair,
      options,
      replicas: this.#replicas,
      quorum,
      traitors,
      areTraitorsSilent: areTraitorsSilent(committee, traitors),
      provenTraitors: provenTraitors.slice(0, committeeMax),
      phase,
      voters: result.choices.map(({ voter, choice }) => ({ id: voter.id, hasBallot: choice !== 'none' })),
      counts: result.counts,
      checkCode,
      isCasting,
      broadcasts: this.broadcasts,
    }
  }

  #add(content: Content, end: 'to' | 'from', replica: PeerId): boolean {
    const index = this.#replicas.indexOf(replica)
    const key = keyOf(content)
    const known = this.#broadcasts.get(key)
    if (index < 0 || (known ? known[end].includes(index) : this.#broadcasts.size === broadcastsMax)) return false
    this.#broadcasts.set(key, { to: [], from: [], ...content, ...known, [end]: [...(known?.[end] ?? []), index] })
    return true
  }
}

function describe(message: Message<Pbft>): Content | null {
  const viewChange = { sequenceNumber: 0, digest: '', proposal: null }
  switch (message.type) {
    case 'prePrepare': {
      const { view, sequenceNumber, request } = message
      const proposal = accepts(voteCommand, request?.command) ? proposalIn(request!.command as VoteCommand) : null
      return { phase: 'PRE-PREPARE', view, sequenceNumber, digest: digestOf(request).slice(0, digestLength), proposal }
    }
    case 'prepare':
    case 'commit': {
      const { view, sequenceNumber, digest } = message.proposal
      const phase = message.type === 'prepare' ? 'PREPARE' : 'COMMIT'
      return { phase, view, sequenceNumber, digest: digest.slice(0, digestLength), proposal: null }
    }
    case 'viewChange':
      return { phase: 'VIEW-CHANGE', view: message.signed.content.view, ...viewChange }
    case 'newView':
      return { phase: 'NEW-VIEW', view: message.view, ...viewChange }
    default:
      return null
  }
}

function proposalIn(command: VoteCommand): Proposal {
  const { type } = command
  if (type === 'admit') return { type, voter: command.voter.id, choice: null }
  if (type === 'end') return { type, voter: command.by, choice: null }
  return { type, voter: command.voter, choice: command.opening?.choice ?? null }
}
