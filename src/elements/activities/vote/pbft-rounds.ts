// Groups the PBFT messages that the peers on this page send and receive into rounds, one per view and sequence number.

import { accepts } from '../../../engine/core/codec.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { setAsLatest } from '../../../network/limits/least-recently-used.ts'
import { type VoteCommand, voteCommand } from '../../../services/voting/ballot-box.ts'
import { primaryOrderOf } from '../../../services/voting/vote-replica.ts'
import type { ObservedMessage } from '../../../services/voting/vote-session.ts'

/** Enough for a secret vote among 30 voters. A faulty replica could otherwise invent rounds without end. */
export const roundsMax = 128

export type PbftPhase = 'PRE-PREPARE' | 'PREPARE' | 'COMMIT' | 'VIEW-CHANGE' | 'NEW-VIEW'

interface RoundMessage {
  readonly phase: PbftPhase
  readonly from: PeerId
  readonly to: PeerId
  /** What a PRE-PREPARE proposes. */
  readonly command: VoteCommand | null
  readonly seenMs: number
  /** Known only if both ends are on this page. */
  tookMs?: number
}

export interface PbftRound {
  readonly view: number
  readonly primary: PeerId
  /** Null for a view change. */
  readonly sequenceNumber: number | null
  /** The first message of each phase between each pair of replicas. Retransmitted and forwarded copies are left out. */
  readonly messages: RoundMessage[]
}

export class PbftRounds {
  readonly #byVote = new Map<string, Map<string, PbftRound>>()
  readonly #received = new WeakSet<RoundMessage>()

  of(voteId: string): readonly PbftRound[] {
    return [...(this.#byVote.get(voteId)?.values() ?? [])]
  }

  /** Returns the message's round, or null if the message adds nothing to it. */
  add(observer: PeerId, { vote, from, to, message }: ObservedMessage): PbftRound | null {
    const place = placeOf(message)
    if (place === null) return null
    const { phase, view, sequenceNumber } = place
    const primary = primaryOrderOf(vote.committee, vote.election.traitors)[view % vote.committee.length]!
    if ((phase === 'PRE-PREPARE' || phase === 'NEW-VIEW') && from !== primary) return null
    const rounds = this.#roundsOf(vote.id)
    const key = `${view} ${sequenceNumber}`
    if (!rounds.has(key) && rounds.size === roundsMax) return null
    const round = rounds.get(key) ?? { view, primary, sequenceNumber, messages: [] }
    rounds.set(key, round)
    const known = round.messages.find(other => other.phase === phase && other.from === from && other.to === to)
    const nowMs = performance.now()
    if (known !== undefined) {
      if (observer === to && !this.#received.has(known)) known.tookMs = nowMs - known.seenMs
      if (observer === to) this.#received.add(known)
      return null
    }
    const proposed = message.type === 'prePrepare' ? message.request?.command : undefined
    const command = accepts(voteCommand, proposed) ? (proposed as VoteCommand) : null
    const added = { phase, from, to, command, seenMs: nowMs }
    if (observer === to) this.#received.add(added)
    round.messages.push(added)
    return round
  }

  /** A peer that was offline can still be in the previous vote, so two are kept. */
  #roundsOf(voteId: string): Map<string, PbftRound> {
    const rounds = this.#byVote.get(voteId) ?? new Map<string, PbftRound>()
    setAsLatest(this.#byVote, voteId, rounds, 2)
    return rounds
  }
}

function placeOf(
  message: ObservedMessage['message'],
): (Pick<PbftRound, 'view' | 'sequenceNumber'> & { readonly phase: PbftPhase }) | null {
  switch (message.type) {
    case 'prePrepare':
      return { phase: 'PRE-PREPARE', view: message.view, sequenceNumber: message.sequenceNumber }
    case 'prepare':
      return { phase: 'PREPARE', ...message.proposal }
    case 'commit':
      return { phase: 'COMMIT', ...message.proposal }
    case 'viewChange':
      return { phase: 'VIEW-CHANGE', view: message.signed.content.view, sequenceNumber: null }
    case 'newView':
      return { phase: 'NEW-VIEW', view: message.view, sequenceNumber: null }
    default:
      return null
  }
}
