// The injected faults that belong to no single peer: those of the network, and nodes that were removed from the run.
// They form one last-writer-wins value, so peers agree on them after a reload or a partition without reading any log.

import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, list, peer, record, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { type Fault, fault } from '../../engine/faults/fault.ts'
import { healthyNetwork, networkLatency } from '../../engine/faults/network-conditions.ts'
import { clusterNodesMax } from './manifest.ts'

export const networkFaultsMax = 200

/** No simulated latency: the real network has its own. */
export const liveNetwork = { ...healthyNetwork, ...networkLatency(0, 0) }

export const runConditions = record({
  version: uint,
  /** Breaks ties between versions. */
  author: peer,
  /** The network faults since the last `heal`, oldest first. */
  network: list(fault, networkFaultsMax),
  removed: list(peer, clusterNodesMax),
})
export type RunConditions = Infer<typeof runConditions>

export const initialConditions: RunConditions = { version: 0, author: '-' as PeerId, network: [], removed: [] }

export const compareVersions = (left: RunConditions, right: RunConditions): number =>
  left.version - right.version || (left.author === right.author ? 0 : left.author < right.author ? -1 : 1)

/** Every other fault is injected by the peer that runs its node. */
export const isShared = (fault: Fault): boolean => !('node' in fault) || fault.type === 'join' || fault.type === 'leave'

export function withFault({ version, network, removed }: RunConditions, fault: Fault, author: PeerId): RunConditions {
  const next = { version: version + 1, author, network, removed }
  if (fault.type === 'heal') return { ...next, network: [] }
  if (!('node' in fault))
    return { ...next, network: [...network.filter(earlier => settingOf(earlier) !== settingOf(fault)), fault] }
  const others = removed.filter(node => node !== fault.node)
  return { ...next, removed: fault.type === 'leave' ? [...others, fault.node] : others }
}

/** The faults that turn one set of conditions into another. */
export function faultsBetween(before: RunConditions, after: RunConditions): Fault[] {
  const wanted = after.network.filter(fault => !('node' in fault))
  const settings = new Set(wanted.map(settingOf))
  const earlier = new Map(before.network.map(fault => [settingOf(fault), fault]))
  const added = wanted.filter(fault => !deepEqual(earlier.get(settingOf(fault)), fault))
  // Only `heal` can take a setting back.
  const isIncremental = [...earlier.keys()].every(setting => settings.has(setting))
  const missingFrom = (nodes: readonly PeerId[], other: readonly PeerId[]) =>
    nodes.filter(node => !other.includes(node))
  return [
    ...(isIncremental ? added : [{ type: 'heal' } as const, ...wanted]),
    ...missingFrom(after.removed, before.removed).map(node => ({ type: 'leave', node }) as const),
    ...missingFrom(before.removed, after.removed).map(node => ({ type: 'join', node }) as const),
  ]
}

/** A later fault overrides an earlier one with the same setting. */
const settingOf = (fault: Fault): string =>
  JSON.stringify([fault.type === 'mend' ? 'cut' : fault.type, 'from' in fault && [fault.from, fault.to]])
