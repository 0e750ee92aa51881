// The status of a node at the current position.

import type { PeerId } from '../../../../engine/core/ids.ts'
import { isRecord } from '../../../../engine/core/schema.ts'
import { roleNameOf } from '../../../../engine/trace/value-formatter.ts'
import type { LabSession } from '../../../../lab/interactive/session.ts'
import type { RunningTimer } from '../../../../lab/recording/replayed-node.ts'

export interface NodeSnapshot {
  readonly peer: PeerId
  readonly role: string | null
  readonly status: 'up' | 'paused' | 'down'
  readonly isHonest: boolean
  readonly isSaving: boolean
  /** The protocol's logical clock; null if it has none. */
  readonly epoch: Epoch | null
  /** Remaining fraction of each timer, soonest first. */
  readonly timers: readonly number[]
}

interface Epoch {
  readonly field: string
  readonly value: number
}

const timersShownMax = 3
/** State fields that are logical clocks, most common first. */
const epochFields = ['term', 'epoch', 'view', 'ballot', 'round', 'height', 'incarnation', 'sequenceNumber'] as const

/** `hasTimers`: false for large clusters, whose nodes are drawn as dots. */
export function nodeSnapshotAt(session: LabSession, peer: PeerId, hasTimers = true): NodeSnapshot {
  const replayedNode = session.replayedNode(peer)
  const { node, status, isHonest, isSaving } = replayedNode
  return {
    peer,
    role: roleNameOf(node),
    status,
    isHonest,
    isSaving,
    epoch: epochOf(node),
    timers: hasTimers ? timersOf(replayedNode.timers, session.atMs) : [],
  }
}

function timersOf(timers: readonly RunningTimer[], atMs: number): NodeSnapshot['timers'] {
  return timers
    .toSorted((left, right) => left.dueAtMs - right.dueAtMs)
    .slice(0, timersShownMax)
    .map(({ setAtMs, dueAtMs }) => remainingFractionOf(atMs, setAtMs, dueAtMs))
}

export function epochOf(node: unknown): Epoch | null {
  if (!isRecord(node)) return null
  const field = epochFields.find(field => typeof node[field] === 'number')
  return field === undefined ? null : { field, value: node[field] as number }
}

function remainingFractionOf(atMs: number, setAtMs: number, dueAtMs: number): number {
  if (dueAtMs <= setAtMs) return 0
  return Math.max(0, Math.min(1, (dueAtMs - atMs) / (dueAtMs - setAtMs)))
}
