// How a replica's branches are laid out in its table. A save writes only what has changed, which is usually one log entry.
//
//   head/NODE                  the node's term and vote, and a summary of the branch
//   state/NODE/snapshot        Raft's snapshot
//   state/NODE/log/INDEX       a log entry
//   state/NODE/known, …/last   states that are not recomputed from the log

import { type PeerId, peerId } from '../../engine/core/ids.ts'
import { bool, type Infer, nullable, peer, record, uint } from '../../engine/core/schema.ts'
import { configurationAt, isVoter } from '../../protocols/raft/configuration.ts'
import { findEntry, lastIndex } from '../../protocols/raft/log.ts'
import { logEntry, type RaftLog, raftSnapshot } from '../../protocols/raft/schemas.ts'
import { SavedFormat } from '../../storage/format.ts'
import {
  keysWithPrefix,
  numberKey,
  onlyKey,
  type StorageChange,
  type StorageEntry,
  StorageError,
} from '../../storage/storage.ts'
import { type Branch, hasKnownInLog, historyOf, replay } from './branch.ts'
import { history } from './history/epoch-rules.ts'
import { fingerprint, type MachineState, machineState, type Reducers } from './machine.ts'
import { type Checkpoint, checkpoint } from './messages.ts'
import { ReplicatedStateError } from './public-types.ts'

const head = record({
  /** The peer that saved it. */
  user: peer,
  epoch: uint,
  floor: uint,
  isFenced: bool,
  isVoter: bool,
  history: nullable(history),
  digest: fingerprint.digest,
  raft: nullable(record({ term: uint, votedFor: nullable(peer), compactedIndex: uint, compactedTerm: uint })),
})
/** Enough to choose a disk without loading it. */
export type BranchSummary = Infer<typeof head> & { readonly node: PeerId }

/** Entries and snapshots hold commands and states as wire values, so a change to their schemas needs new versions too. @public */
export const replicaFormats = {
  head: new SavedFormat('replica', 2, head),
  snapshot: new SavedFormat('replica snapshot', 1, raftSnapshot),
  entry: new SavedFormat('replica log entry', 1, logEntry),
  known: new SavedFormat('replica checkpoint', 1, checkpoint),
  last: new SavedFormat('replica archive', 1, machineState),
}

const headPrefix = 'head/'
/** Includes the key under which earlier releases saved the whole replica. */
export const summaryKeys = { from: '', to: 'state/' }
const stateKey = (node: PeerId, part: string) => `state/${node}/${part}`
const entryKey = (node: PeerId, index: number) => stateKey(node, `log/${numberKey(index)}`)

export function summaryOf(branch: Branch, user: PeerId): BranchSummary {
  const { node, epoch, floor, isFenced, raft, known } = branch
  const { term = 0, votedFor = null, log } = raft ?? {}
  return {
    node,
    user,
    epoch,
    floor,
    isFenced,
    isVoter:
      raft !== null && isVoter(configurationAt(raft.log, raft.snapshot, lastIndex(raft.log)).configuration, node),
    history: historyOf(branch),
    digest: known?.machine.digest ?? '',
    raft: log ? { term, votedFor, compactedIndex: log.compactedIndex, compactedTerm: log.compactedTerm } : null,
  }
}

export const decodeSummaries = (entries: readonly StorageEntry[]): BranchSummary[] =>
  entries
    .filter(({ key }) => key.startsWith(headPrefix))
    .map(({ key, value }) => ({ ...replicaFormats.head.decode(value), node: peerId(key.slice(headPrefix.length)) }))

/** A suspended branch is never replayed, so its archive stays readable whatever becomes of the reducer. */
const separateKnown = (branch: Branch | undefined): Checkpoint | null =>
  branch === undefined || (branch.last === null && hasKnownInLog(branch)) ? null : branch.known

export function changesBetween(before: readonly Branch[], after: readonly Branch[], user: PeerId): StorageChange[] {
  const changes: StorageChange[] = []
  for (const { node } of before)
    if (!after.some(branch => branch.node === node))
      changes.push({ delete: onlyKey(headPrefix + node) }, { delete: keysWithPrefix(stateKey(node, '')) })
  for (const branch of after) {
    const { node, raft } = branch
    const old = before.find(other => other.node === node)
    if (branch === old) continue
    const set = <Value>(
      part: string,
      format: SavedFormat<Value>,
      was: Value | null = null,
      is: Value | null = null,
    ) => {
      if (is !== was)
        changes.push(is === null ? { delete: onlyKey(stateKey(node, part)) } : format.entry(stateKey(node, part), is))
    }
    changes.push(replicaFormats.head.entry(headPrefix + node, summaryOf(branch, user)))
    set('snapshot', replicaFormats.snapshot, old?.raft?.snapshot, raft?.snapshot)
    set('known', replicaFormats.known, separateKnown(old), separateKnown(branch))
    set('last', replicaFormats.last, old?.last, branch.last)
    if (raft !== null) changes.push(...logChanges(node, old?.raft?.log, raft.log))
  }
  return changes
}

/** Log entries are immutable, so an entry that is the same object is already saved. */
function logChanges(node: PeerId, old: RaftLog | undefined, log: RaftLog): StorageChange[] {
  const [first, end] = [log.compactedIndex + 1, lastIndex(log) + 1]
  const remove = (from: number, to: number) =>
    from < to ? [{ delete: { from: entryKey(node, from), to: entryKey(node, to) } }] : []
  return [
    ...(old === undefined ? [] : [...remove(old.compactedIndex + 1, first), ...remove(end, lastIndex(old) + 1)]),
    ...log.entries.flatMap((entry, offset) =>
      old !== undefined && findEntry(old, first + offset) === entry
        ? []
        : replicaFormats.entry.entry(entryKey(node, first + offset), entry),
    ),
  ]
}

export function decodeBranches(entries: readonly StorageEntry[], reducers: Reducers): Branch[] {
  return decodeSummaries(entries).map(({ node, epoch, floor, isFenced, history, digest, raft: hardState }) => {
    const under = <Value>(part: string, format: SavedFormat<Value>) =>
      entries.filter(({ key }) => key.startsWith(stateKey(node, part))).map(({ value }) => format.decode(value))
    const [[snapshot], [saved], [last = null]] = [
      under('snapshot', replicaFormats.snapshot),
      under('known', replicaFormats.known),
      under('last', replicaFormats.last),
    ]
    let raft: Branch['raft'] = null
    if (hardState !== null) {
      const { term, votedFor, ...start } = hardState
      raft = {
        term,
        votedFor,
        snapshot: snapshot ?? missing(),
        log: { ...start, entries: under('log/', replicaFormats.entry) },
      }
    }
    const known = saved ?? (history && recomputeKnown(raft ?? missing(), { ...history.committed, digest }, reducers))
    return { node, epoch, floor, raft, known, last, isFenced }
  })
}

function missing(): never {
  throw new StorageError('damaged', 'Part of the saved replica is missing.')
}

/** Raft replays the log after a restart, so a changed reducer would rewrite committed history unless we refused it here. */
export function recomputeKnown(
  raft: NonNullable<Branch['raft']>,
  { term, index, digest }: { term: number; index: number; digest: string },
  reducers: Reducers,
): Checkpoint {
  const { snapshot } = raft
  if (index <= snapshot.index)
    return { term: snapshot.term, index: snapshot.index, machine: snapshot.machine as MachineState }
  const machine = index <= lastIndex(raft.log) ? replay(raft, index, reducers) : missing()
  if (machine.digest === digest) return { term, index, machine }
  throw new ReplicatedStateError(
    'reducer-changed',
    'The reducer computes a different state or result for the saved commands than it did before. The saved replica is ' +
      'unchanged. Increase `version`, and pass the previous reducer in `migrations`.',
  )
}
