// A branch is what one replica has of one epoch: a Raft node's disk, and the latest state that it knows to be committed.

import { type PeerId, peerId } from '../../engine/core/ids.ts'
import type { Durable } from '../../engine/core/protocol.ts'
import { randomId, randomInteger } from '../../network/base/identity/random-id.ts'
import { configurationAt, isSingleVoter, simpleConfiguration } from '../../protocols/raft/configuration.ts'
import { applyEntry } from '../../protocols/raft/figure-2.ts'
import { createLog, entriesFrom, lastIndex, lastTerm, termAt } from '../../protocols/raft/log.ts'
import { options as raftOptions } from '../../protocols/raft/options.ts'
import { raftDecisions } from '../../protocols/raft/protocol.ts'
import type { Raft } from '../../protocols/raft/schemas.ts'
import { replicatedStateOptions } from '../node/protocol-options.ts'
import type { History } from './history/epoch-rules.ts'
import { contains, headOf } from './history/lineage.ts'
import { commandCountOf, type MachineState, type Reducers, reducerMachine } from './machine.ts'
import type { Checkpoint } from './messages.ts'

export interface Branch {
  /** The Raft node's name. It is saved with the node's promises, so a peer that loses those returns as another node. */
  readonly node: PeerId
  /** Zero until the replica has heard of an epoch. */
  readonly epoch: number
  readonly floor: number
  /** Null until the node's first save. */
  readonly raft: Durable<Raft> | null
  readonly known: Checkpoint | null
  /** The state at the end of the log, or null unless the node is suspended. */
  readonly last: MachineState | null
  /** A fenced node never runs again. */
  readonly isFenced: boolean
}

export const emptyBranch = (epoch: number, floor = 0): Branch => ({
  node: peerId(randomId()),
  epoch,
  floor,
  raft: null,
  known: null,
  last: null,
  isFenced: false,
})

/** The first node of a group. Its log starts after a snapshot, so every other node gets the state through InstallSnapshot. */
export function foundingBranch(machine: MachineState, { epoch, floor }: Pick<Branch, 'epoch' | 'floor'>): Branch {
  const [branch, first] = [emptyBranch(epoch, floor), { index: 1, term: 1 }]
  const snapshot = { ...first, configuration: simpleConfiguration([branch.node], []), sessions: [], machine }
  const raft = { term: 1, votedFor: null, snapshot, log: createLog(first, []) }
  return { ...branch, raft, known: { ...first, machine } }
}

/**
 * An only voter elects itself in the term after its saved one. If its disk came from a backup, it has led that term before, and
 * two logs could hold different entries with the same index and term. Skipping a random number of terms avoids that.
 */
export function withUnusedTerm(raft: Durable<Raft>, node: PeerId): Durable<Raft> {
  const { configuration } = configurationAt(raft.log, raft.snapshot, lastIndex(raft.log))
  if (!isSingleVoter(configuration) || configuration.incoming[0] !== node) return raft
  return { ...raft, term: raft.term + 1 + randomInteger(16), votedFor: null }
}

/** Whether replaying the log yields `known`, or a later committed state. Otherwise it came from another replica, or from a fork. */
export function hasKnownInLog(branch: Branch): branch is Branch & { raft: Durable<Raft>; known: Checkpoint } {
  const { raft, known } = branch
  if (raft === null || known === null || raft.snapshot.index === 0) return false
  if (known.index > raft.snapshot.index) return termAt(raft.log, known.index) === known.term
  return contains(raft.snapshot.machine as MachineState, headOf(known.machine)) !== false
}

export function historyOf(branch: Branch): History | null {
  const { epoch, floor, known } = branch
  if (known === null) return null
  const committed = { term: known.term, index: known.index }
  const log = hasKnownInLog(branch) ? branch.raft.log : createLog(committed, [])
  const reach = entriesFrom(log, Math.max(known.index, log.compactedIndex) + 1).reduce(
    (count, { content }) => count + (content.type === 'command' ? commandCountOf(content.command) : 0),
    known.machine.count,
  )
  const last = { term: lastTerm(log), index: lastIndex(log) }
  return { epoch, head: headOf(known.machine), committed, last, reach: Math.max(reach, floor) }
}

/** The state after a saved log's entries up to `index`, whether or not they are committed. */
export function replay({ snapshot, log }: Durable<Raft>, index: number, reducers: Reducers): MachineState {
  const options = { ...raftOptions.defaultOptions, ...replicatedStateOptions, machine: reducerMachine(reducers) }
  const rules = { options, decisions: raftDecisions }
  const applied = { log, machine: snapshot.machine, sessions: [...snapshot.sessions] }
  for (let next = snapshot.index + 1; next <= index; next++) applyEntry(applied, next, rules)
  return applied.machine as MachineState
}

/** Includes the end of the log, which may hold commands that a leader committed without telling this node. */
export function lastStateOf(branch: Branch, reducers: Reducers): MachineState | null {
  if (hasKnownInLog(branch)) return replay(branch.raft, lastIndex(branch.raft.log), reducers)
  return branch.known?.machine ?? null
}
