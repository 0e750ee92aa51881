// Counts the PREPAREs and COMMITs that each replica has gathered in a round, from that replica's own report (PBFT §4.2).

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Broadcast } from './report.ts'
import { agreementPhases, type Phase, type Round, type SentMessage, type VoteSummary } from './summary.ts'

export type CountedPhase = 'PREPARE' | 'COMMIT'

interface QuorumCount {
  /** The replicas whose message matches the proposal that this replica accepted. Its own message counts. */
  readonly senders: readonly PeerId[]
  /** The replicas whose message is for another proposal. */
  readonly conflicting: readonly PeerId[]
  readonly needed: number
  readonly isComplete: boolean
}

/** How far an honest replica got with the proposal that it accepted. */
export type Progress = { readonly digest: string } & Readonly<Record<CountedPhase, QuorumCount>>

export const isCounted = (phase: Phase): phase is CountedPhase => phase === 'PREPARE' || phase === 'COMMIT'

/** The primary sends no PREPARE, because its PRE-PREPARE is its vote. */
export const neededIn = (phase: CountedPhase, quorum: number): number => (phase === 'PREPARE' ? quorum - 1 : quorum)

/** Null if the replica has not reported accepting a proposal. A traitor has no count, because it backs both versions. */
export function progressOf(summary: VoteSummary, round: Round, replica: PeerId): Progress | null {
  if (!summary.honest.includes(replica) || !summary.views.has(replica)) return null
  const held = heldBy(summary, round, replica)
  // A new primary repeats proposals in its NEW-VIEW, so nothing shows its choice before it commits.
  const digest =
    held.find(({ from }) => from === replica)?.digest ?? (replica === round.primary ? round.versions[0]?.digest : null)
  if (digest == null) return null
  const count = (phase: CountedPhase, mayComplete: boolean): QuorumCount => {
    const votes = held.filter(vote => vote.phase === phase && (phase === 'COMMIT' || vote.from !== round.primary))
    const senders = votes.filter(vote => vote.digest === digest).map(({ from }) => from)
    const conflicting = votes.filter(vote => vote.digest !== digest).map(({ from }) => from)
    const needed = neededIn(phase, summary.vote.quorum)
    return { senders, conflicting, needed, isComplete: mayComplete && senders.length >= needed }
  }
  const prepares = count('PREPARE', true)
  return { digest, PREPARE: prepares, COMMIT: count('COMMIT', prepares.isComplete) }
}

/**
 * The messages between honest replicas that a fault kept from their recipient: the sender could not reach it, or the link
 * loses messages. Any other message that a report lacks may simply be on its way.
 */
export function missesIn(
  summary: VoteSummary,
  round: Round,
  isLossy: (from: PeerId, to: PeerId) => boolean,
): SentMessage[] {
  const present = summary.honest.filter(id => summary.views.has(id) && !summary.absent.includes(id))
  const held = new Map(present.map(id => [id, heldBy(summary, round, id)]))
  const isMissed = ({ phase, from, to }: SentMessage) => {
    // A backup also accepts a PRE-PREPARE that another has forwarded, and shows that by sending PREPARE.
    const proof = phase === 'PRE-PREPARE' ? { phase: 'PREPARE', from: to } : { phase, from }
    if (held.get(to)?.some(message => message.phase === proof.phase && message.from === proof.from)) return false
    return (
      isLossy(from, to) || !round.messages.some(sent => sent.phase === phase && sent.from === from && sent.to === to)
    )
  }
  const own = [...held.values()].flat().filter(({ from, to }) => from === to)
  return agreementPhases
    .flatMap(phase => own.filter(message => message.phase === phase))
    .flatMap(message => present.filter(to => to !== message.from).map(to => ({ ...message, to })))
    .filter(isMissed)
}

/** The round's messages that this replica has, including its own. */
function heldBy({ vote, views }: VoteSummary, round: Round, replica: PeerId): SentMessage[] {
  const isInRound = ({ view, sequenceNumber }: Broadcast) =>
    view === round.view && sequenceNumber === round.sequenceNumber
  return (views.get(replica)?.broadcasts ?? [])
    .filter(isInRound)
    .flatMap(({ phase, digest, from }) =>
      vote.replicas.filter((_, index) => from.includes(index)).map(from => ({ phase, digest, from, to: replica })),
    )
}
