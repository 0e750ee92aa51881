// Combines the peers' reports into one account of a vote: its PBFT rounds, the round that tells its story, and the verdict.

import type { PeerId } from '../../../engine/core/ids.ts'
import { toleranceOf } from '../../voting/tolerance.ts'
import type { Scene } from '../scene.ts'
import type { Broadcast, Proposal, ReportedVote, VoteReport } from './report.ts'

export type Phase = Broadcast['phase']
export const agreementPhases = ['PRE-PREPARE', 'PREPARE', 'COMMIT'] as const
export const viewChangePhases = ['VIEW-CHANGE', 'NEW-VIEW'] as const

export interface SentMessage {
  readonly phase: Phase
  readonly from: PeerId
  readonly to: PeerId
  readonly digest: string
}

/** The messages for one sequence number in one view. A view change has sequence number 0 in the view that it asks for. */
export interface Round {
  readonly key: string
  readonly view: number
  readonly sequenceNumber: number
  readonly primary: PeerId
  readonly messages: readonly SentMessage[]
  /** The best supported comes first. There are several only if the primary equivocated. */
  readonly versions: readonly { readonly digest: string; readonly proposal: Proposal | null }[]
}

type Verdict =
  | { readonly type: 'pending' }
  /** `count` honest replicas have the final result. */
  | { readonly type: 'holds'; readonly count: number }
  /** The traitors send nothing, or too many replicas are away. */
  | { readonly type: 'stalled'; readonly cause: 'silent' | 'absent' }
  /** `signers` signed conflicting states. `isSplit` says that honest replicas have accepted different final results. */
  | { readonly type: 'violated'; readonly signers: readonly PeerId[]; readonly isSplit: boolean }

export interface VoteSummary {
  /** As the peer that is furthest along sees it. */
  readonly vote: ReportedVote
  /** As each peer that follows it sees it. */
  readonly views: ReadonlyMap<PeerId, ReportedVote>
  readonly f: number
  /** The replicas that are traitors, honest, and away. Voters that are not replicas count for none of these. */
  readonly traitors: readonly PeerId[]
  readonly honest: readonly PeerId[]
  readonly absent: readonly PeerId[]
  /** The voters that hold the vote up. Empty as long as some ballot is on its way. */
  readonly awaited: readonly PeerId[]
  readonly rounds: readonly Round[]
  readonly verdict: Verdict
}

export interface Column {
  readonly phase: Phase
  /** Undefined if no replica has sent anything for it. */
  readonly round: Round | undefined
  readonly messages: readonly SentMessage[]
}

/** What the overview draws: a round, a view change, or one after the other. */
export interface Story {
  /** Stays the same while further messages are reported. */
  readonly key: string
  /** The primary at its beginning. */
  readonly primary: PeerId
  readonly round: Round | undefined
  readonly viewChange: Round | undefined
  readonly columns: readonly Column[]
  /** The columns that have messages. The replay plays one at a time. */
  readonly steps: readonly Column[]
}

export const ballotCountOf = ({ voters }: ReportedVote): number => voters.filter(({ hasBallot }) => hasBallot).length

export const sendersOf = ({ messages }: Round, phase: Phase): readonly PeerId[] => [
  ...new Set(messages.filter(message => message.phase === phase).map(({ from }) => from)),
]

/** Whether replicas are away from an open vote, and the honest ones that remain are too few for a quorum. */
export const needsAbsentReplicas = ({ vote, honest, absent, verdict }: VoteSummary): boolean =>
  vote.phase !== 'closed' &&
  verdict.type !== 'violated' &&
  absent.length > 0 &&
  honest.filter(id => !absent.includes(id)).length < vote.quorum

/**
 * Whether agreement held although the traitors could have broken it. A slow honest replica can fetch the other half's state
 * before it has committed the version that was meant for it.
 */
export const hasAttackFailed = ({ verdict, traitors, honest, absent, f }: VoteSummary): boolean =>
  verdict.type === 'holds' && traitors.length > f && honest.filter(id => !absent.includes(id)).length > 1

/** The primary at the end of the story. */
export function primaryOf({ vote }: VoteSummary, story: Story | null): PeerId | undefined {
  const change = story?.viewChange
  return change && sendersOf(change, 'NEW-VIEW').length > 0 ? change.primary : (story?.primary ?? vote.replicas[0])
}

/** Null before the first vote. */
export function summarize(scene: Scene<VoteReport>): VoteSummary | null {
  const isOnline = (id: PeerId) => scene.peers.get(id)?.isOnline === true
  const views = viewsOfLatestVote(scene)
  const progressOf = (view: ReportedVote) => (view.phase === 'closed' ? 1000 : 0) + ballotCountOf(view)
  const [vote] = [...views.values()].sort((left, right) => progressOf(right) - progressOf(left))
  if (vote === undefined) return null
  const missing = vote.voters.filter(({ hasBallot }) => vote.phase === 'voting' && !hasBallot).map(({ id }) => id)
  // A peer on this page that has yet to enter the vote is about to, and then casts its preset ballot.
  const isCasting = (id: PeerId) => views.get(id)?.isCasting ?? scene.peers.get(id)?.place === 'page'
  const facts = {
    vote,
    views,
    f: toleranceOf(vote.replicas.length).f,
    traitors: vote.replicas.filter(id => vote.traitors.includes(id)),
    honest: vote.replicas.filter(id => !vote.traitors.includes(id)),
    absent: vote.replicas.filter(id => !isOnline(id)),
    awaited: missing.some(id => isOnline(id) && isCasting(id)) ? [] : missing,
    rounds: roundsIn(views, vote.replicas),
  }
  return { ...facts, verdict: verdictOn(facts) }
}

/** A page shows a vote that its own peers follow. A page without any, such as a projector's, shows the room's latest. */
function viewsOfLatestVote({ peers, reports }: Scene<VoteReport>): ReadonlyMap<PeerId, ReportedVote> {
  const own = peers.members.filter(({ id }) => peers.isLocal(id) && reports.has(id))
  const [latest] = (own.length > 0 ? own : peers.members)
    .flatMap(({ id }) => reports.get(id)?.vote ?? [])
    .sort((left, right) => right.startedMs - left.startedMs)
  return new Map(
    [...reports].flatMap(([id, { vote }]) => (vote?.replicas.length && vote.id === latest?.id ? [[id, vote]] : [])),
  )
}

function roundsIn(views: VoteSummary['views'], replicas: readonly PeerId[]): Round[] {
  const proposals = new Map<string, Proposal>()
  const rounds = new Map<string, { view: number; sequenceNumber: number; messages: SentMessage[] }>()
  for (const from of replicas)
    for (const { phase, view, sequenceNumber, digest, proposal, to } of views.get(from)?.broadcasts ?? []) {
      if (to.length === 0) continue
      const key = `${view} ${sequenceNumber}`
      if (!rounds.has(key)) rounds.set(key, { view, sequenceNumber, messages: [] })
      if (proposal !== null) proposals.set(digest, proposal)
      for (const recipient of replicas.filter((_, index) => to.includes(index)))
        rounds.get(key)!.messages.push({ phase, from, to: recipient, digest })
    }
  return [...rounds]
    .map(([key, round]) => {
      const supportFor = (digest: string) => round.messages.filter(message => message.digest === digest).length
      const versions = [...new Set(round.messages.map(({ digest }) => digest))]
        .filter(digest => digest !== '')
        .sort((left, right) => supportFor(right) - supportFor(left))
        .map(digest => ({ digest, proposal: proposals.get(digest) ?? null }))
      return { ...round, key, primary: replicas[round.view % replicas.length]!, versions }
    })
    .sort((left, right) => left.view - right.view || left.sequenceNumber - right.sequenceNumber)
}

function verdictOn({ vote, views, f, traitors, honest, absent, rounds }: Omit<VoteSummary, 'verdict'>): Verdict {
  const finished = honest.filter(id => views.get(id)?.phase === 'closed')
  const isSplit = new Set(finished.map(id => views.get(id)!.checkCode)).size > 1
  const signers = [...views.values()].find(({ provenTraitors }) => provenTraitors.length > 0)?.provenTraitors
  if (signers !== undefined || isSplit) return { type: 'violated', signers: signers ?? traitors, isSplit }
  if (vote.phase === 'closed') {
    const isCatchingUp = honest.some(id => views.has(id) && !absent.includes(id) && !finished.includes(id))
    return isCatchingUp ? { type: 'pending' } : { type: 'holds', count: finished.length }
  }
  if (vote.replicas.length - absent.length < vote.quorum) return { type: 'stalled', cause: 'absent' }
  // More than f faults need not stop a vote, so the verdict waits until the replicas are stuck in a view change.
  const last = rounds.at(-1)
  if (last?.sequenceNumber !== 0 || sendersOf(last, 'NEW-VIEW').length > 0) return { type: 'pending' }
  if (vote.areTraitorsSilent) return { type: 'stalled', cause: 'silent' }
  const isBeyondF = absent.length > 0 && new Set([...traitors, ...absent]).size > f
  return isBeyondF ? { type: 'stalled', cause: 'absent' } : { type: 'pending' }
}

/** Whether a quorum prepared more than one version, which a replica shows by sending COMMIT. */
export const isForked = ({ messages }: Round): boolean =>
  new Set(messages.filter(({ phase }) => phase === 'COMMIT').map(({ digest }) => digest)).size > 1

/**
 * A vote has a round for each ballot. Unless the viewer has chosen one, this picks the round that explains the outcome: a
 * fork, an equivocation, a view change, or else the first. Returns null while a better one may still come.
 */
export function storyOf(summary: VoteSummary, chosenKey: string | null = null): Story | null {
  const { rounds, vote, f, traitors, awaited, verdict } = summary
  const story = (...parts: readonly (Round | undefined)[]) => tell(parts, vote.replicas)
  const chosen = rounds.find(({ key }) => key === chosenKey) ?? rounds.find(isForked)
  if (chosen !== undefined) return story(chosen)
  const hasNewView = (round: Round) => sendersOf(round, 'NEW-VIEW').length > 0
  // The other replicas join a view change only once f + 1 have asked for it (PBFT §4.5.2), so a lone timeout does not count.
  const viewChanges = rounds.filter(
    round => hasNewView(round) || sendersOf(round, 'VIEW-CHANGE').filter(id => !traitors.includes(id)).length > f,
  )
  const conflict = rounds.find(({ versions }) => versions.length > 1)
  if (conflict !== undefined) return story(conflict, ...viewChanges.filter(({ view }) => view === conflict.view + 1))
  const ordinary = rounds.filter(({ sequenceNumber }) => sequenceNumber > 0)
  const change = viewChanges.find(hasNewView)
  if (change !== undefined)
    return story(
      change,
      ordinary.findLast(({ view }) => view === change.view),
    )
  // If no ballot has been committed, the first round shows where the replicas got stuck.
  const stuck = ballotCountOf(vote) === 0 ? ordinary[0] : undefined
  if (viewChanges.length > 0) return story(stuck, viewChanges[0])
  const mayEquivocate = traitors.length > 0 && verdict.type === 'pending' && awaited.length === 0
  return mayEquivocate || ordinary.length === 0 ? null : story(ordinary[0])
}

/** An undefined part stands for a round that has not begun. */
function tell(parts: readonly (Round | undefined)[], replicas: readonly PeerId[]): Story {
  const isViewChange = (part: Round | undefined) => part?.sequenceNumber === 0
  const columns = parts.flatMap(round =>
    (isViewChange(round) ? viewChangePhases : agreementPhases).map(phase => ({
      phase,
      round,
      messages: round?.messages.filter(message => message.phase === phase) ?? [],
    })),
  )
  const first = parts.find(part => part !== undefined)!
  const view = Math.max(0, isViewChange(first) ? first.view - 1 : first.view)
  return {
    key: first.key,
    primary: replicas[view % replicas.length]!,
    round: parts.find(part => !isViewChange(part)),
    viewChange: parts.find(isViewChange),
    columns,
    steps: columns.filter(({ messages }) => messages.length > 0),
  }
}
