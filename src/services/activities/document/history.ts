// Works out from the reports how the replicas relate: they follow one line of edits, or they have forked and may have merged.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Replay } from '../replay.ts'
import { hasWitnessed, type Scene } from '../scene.ts'
import type { DocumentReport, Version } from './report.ts'

/** Peers that hold the same text. */
export interface Replicas {
  readonly ids: readonly PeerId[]
  readonly version: Version
}

interface Witness {
  readonly id: PeerId
  readonly report: DocumentReport
  /** Whether the replica has changed or returned while this page was watching. */
  readonly hasChanged: boolean
}

interface Common {
  /** The replica whose items are shown. */
  readonly witness: Witness
  readonly isInSync: boolean
}

export interface Line extends Common {
  readonly phase: 'line'
  /** The author of the latest edit, or else the first peer. */
  readonly source: Replicas
  readonly others: readonly Replicas[]
  /** Null if the latest edit happened before this page was watching. */
  readonly edit: DocumentReport['edit']
  /** Whether this page has seen the witness's tied inserts meet. */
  readonly isTieNews: boolean
}

export interface Fork extends Common {
  readonly phase: 'forked' | 'merging' | 'merged'
  readonly base: Version
  /** The peers that stayed connected, if any did. */
  readonly trunk: Replicas | null
  /** The peers that were cut off, those with edits first. */
  readonly branches: readonly Replicas[]
  readonly hasTrunkEdits: boolean
  readonly hasBranchEdits: boolean
}

export type History = Line | Fork

/** An update on its way to replicas that still have `previous`, or the moment before a fork merges. */
export type Step = { readonly previous: Version } | { readonly fork: Fork }

/** Null until a report has arrived. */
export function historyOf(scene: Scene<DocumentReport>): History | null {
  const { peers, reports } = scene
  const all = peers.members.flatMap(({ id, isOnline }) => {
    const report = reports.get(id)
    if (report === undefined) return []
    const isUnchanged = ({ current, fork }: DocumentReport) =>
      current.digest === report.current.digest && fork?.isOver !== false
    return [{ id, isOnline, report, hasChanged: hasWitnessed(scene, id, isUnchanged) }]
  })
  if (all.length === 0) return null
  const online = all.filter(({ isOnline }) => isOnline)
  const away = all.filter(({ isOnline }) => !isOnline)
  return away.length > 0 ? openFork(online, away) : (closingFork(online) ?? line(online))
}

/** What to replay when the history has changed from `before` to `after`. */
function stepsBetween(before: History, after: History): Step[] {
  if (after.phase === 'line') {
    const { current, previous } = after.witness.report
    const isNew = current.editCount > before.witness.report.current.editCount
    return isNew && after.edit !== null && after.others.length > 0 ? [{ previous }] : []
  }
  if (after.phase === 'forked' || before.phase === 'merging' || before.phase === 'merged') return []
  const step = { fork: { ...(before.phase === 'forked' ? before : after), phase: 'merging' } } as const
  return [step, step] // One step is too short to read the caption.
}

/** Returns the current history, and replays what has happened since `before`. */
export function followHistory(
  scene: Scene<DocumentReport>,
  before: History | null,
  replay: Replay<Step>,
): History | null {
  const after = historyOf(scene)
  if (before === null || after === null) return after
  const steps = stepsBetween(before, after)
  // Keystrokes that follow each other quickly share one step.
  const isTyping = replay.isPlaying && before.phase === 'line' && after.phase === 'line'
  if (steps.length > 0 && !isTyping) replay.show(steps)
  return after
}

/** The history as far as the replay has got. */
export function replayed(history: History, { steps, position }: Replay<Step>): History {
  const step = steps[position]
  if (step === undefined || history.phase === 'forked') return history
  if ('fork' in step) return history.phase === 'line' ? history : step.fork
  if (history.phase !== 'line') return history
  return { ...history, isInSync: false, others: history.others.map(({ ids }) => ({ ids, version: step.previous })) }
}

function line(online: readonly Witness[]): Line {
  const editCountOf = ({ report }: Witness) => report.current.editCount
  const newest = online.reduce((best, next) => (editCountOf(next) > editCountOf(best) ? next : best))
  const upToDate = online.filter(({ report }) => report.current.digest === newest.report.current.digest)
  // A replica credits the sender of the last update that it applied, which may only have released a later edit that had
  // arrived early. So the author's own report decides.
  const editor = upToDate.find(({ id, report }) => report.edit?.author === id)
  const edits = upToDate
    .flatMap(({ report }) => report.edit ?? [])
    .filter(({ author }) => editor === undefined || author === editor.id)
    .sort((a, b) => b.bytes - a.bytes)
  const author = online.find(({ id, hasChanged }) => hasChanged && id === edits[0]?.author)
  const witness = author ?? upToDate[0]!
  return {
    phase: 'line',
    witness,
    isInSync: upToDate.length === online.length,
    source: { ids: [witness.id], version: witness.report.current },
    others: byVersion(
      online.filter(other => other !== witness),
      ({ current }) => current,
    ),
    edit: author === undefined ? null : edits[0]!,
    isTieNews: online.some(({ id, hasChanged }) => hasChanged && witness.report.tie.some(tied => tied.author === id)),
  }
}

/** Where an absent peer's branch starts. A peer elsewhere cannot report while it is away, so that is its last known text. */
export const baseOf = ({ current, fork }: DocumentReport): Version => (fork?.isOver === false ? fork.base : current)

function openFork(online: readonly Witness[], away: readonly Witness[]): Fork {
  const editors = away.filter(({ report }) => report.current.digest !== baseOf(report).digest)
  const first = editors[0] ?? away[0]!
  const base = baseOf(first.report)
  const trunk = mostCommon(online, ({ current }) => current)
  return {
    phase: 'forked',
    witness: editors[0] ?? online[0] ?? first,
    isInSync: false,
    base,
    trunk,
    branches: branchesOf(byVersion(away, ({ current }) => current)),
    hasTrunkEdits: trunk !== null && trunk.version.digest !== base.digest,
    hasBranchEdits: editors.length > 0,
  }
}

/** Null unless this page has seen a peer return, and there was something to merge. */
function closingFork(online: readonly Witness[]): Fork | null {
  const isInSync = online.every(({ report }) => report.current.digest === online[0]!.report.current.digest)
  const cutOff = online.filter(({ report: { fork, current } }) => {
    return fork !== null && (fork.base.digest !== current.digest || !(fork.isOver || isInSync))
  })
  // If every peer was cut off, the first one stands for the trunk.
  const returned = cutOff.length === online.length ? cutOff.slice(1) : cutOff
  if (!returned.some(({ hasChanged }) => hasChanged)) return null
  const stayed = online.filter(member => !returned.includes(member))
  const editors = returned.filter(({ report }) => report.fork!.own.digest !== report.fork!.base.digest)
  const witness = editors[0] ?? returned[0]!
  const { base } = witness.report.fork!
  // A bystander that lags behind does not hold up the merge.
  const isMerged = returned.every(({ report }) =>
    stayed.some(other => other.report.current.digest === report.current.digest),
  )
  const trunk = mostCommon(stayed, ({ fork, previous, current }) => {
    if (cutOff.length === online.length) return fork!.own
    return isMerged && editors.length > 0 ? previous : current
  })!
  return {
    phase: isMerged ? 'merged' : 'merging',
    witness,
    isInSync,
    base,
    trunk,
    branches: branchesOf(byVersion(returned, ({ fork }) => fork!.own)),
    hasTrunkEdits: trunk.version.digest !== base.digest,
    hasBranchEdits: editors.length > 0,
  }
}

const branchesOf = (groups: readonly Replicas[]): Replicas[] =>
  groups.toSorted((a, b) => b.version.editCount - a.version.editCount)

/** The largest group comes first. */
function byVersion(members: readonly Witness[], versionIn: (report: DocumentReport) => Version): Replicas[] {
  const groups = new Map<string, Replicas>()
  for (const { id, report } of members) {
    const version = versionIn(report)
    const group = groups.get(version.digest) ?? { ids: [], version }
    groups.set(version.digest, { ...group, ids: [...group.ids, id] })
  }
  return [...groups.values()].sort((a, b) => b.ids.length - a.ids.length)
}

/** Connected replicas differ only while an update is in flight, so they share a branch. */
function mostCommon(members: readonly Witness[], versionIn: (report: DocumentReport) => Version): Replicas | null {
  const [largest] = byVersion(members, versionIn)
  return largest === undefined ? null : { ids: members.map(({ id }) => id), version: largest.version }
}
