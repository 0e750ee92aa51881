// A run's manifest: its identity, its configuration, and the peer that runs each node. Only an open run has other nodes too.

import { memberIds, type PeerId, peerId } from '../../engine/core/ids.ts'
import { bool, type Infer, intBetween, list, peer, record, textOf, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { randomId } from '../../network/base/identity/random-id.ts'

export const clusterNodesMax = 128
export const runIdSchema = textOf(32)
export const configSchema = textOf(16_384)
/** Until the year 2200, so that a time in microseconds is a safe integer. */
export const wallTimeMsMax = 7_258_118_400_000

const manifestNode = record({
  id: peer,
  peer,
  isBot: bool,
  /** Drawn by the peer and saved with its disks. If it now has another one, it has lost them (as in Kafka's KIP-853). */
  diskId: uint,
})
export type ManifestNode = Infer<typeof manifestNode>

/** A peer that offers to run nodes. */
export type NodePlacement = Pick<ManifestNode, 'peer' | 'diskId'>

export const runManifest = record({
  id: runIdSchema,
  /** The ID of the first run in a series of restarts. */
  firstRunId: runIdSchema,
  /** How many restarts came before this run. */
  generation: uint,
  /** The peer that started the run. It also admits latecomers, unless the run is open. */
  author: peer,
  /** When all initial nodes start, by the run's clock. */
  startMs: intBetween(0, wallTimeMsMax),
  protocol: textOf(128),
  config: configSchema,
  acceptsJoins: bool,
  /** The initial nodes were chosen regardless of the participants, so a restart keeps them. */
  isSizeFixed: bool,
  /** The nodes after these were added later. */
  initialCount: intBetween(1, clusterNodesMax),
  nodes: list(manifestNode, clusterNodesMax),
})
export type RunManifest = Infer<typeof runManifest>

/**
 * A peer could freeze a run permanently by publishing the largest number that a counter can hold. Counters are therefore capped
 * by the wall clock, which honest ones never reach and which always leaves room for one more.
 */
const isPlausibleCounter = (count: number): boolean => count <= Date.now()

export const isConsistent = ({ nodes, initialCount, generation }: RunManifest): boolean =>
  isPlausibleCounter(generation) &&
  initialCount <= nodes.length &&
  new Set(nodes.map(({ id }) => id)).size === nodes.length

/** Run IDs sort by age. */
export const newRunId = (): string => `${Date.now().toString(36).padStart(9, '0')}${randomId()}`

/** A manifest, or a run with its guests. */
type Roster = Pick<RunManifest, 'nodes'>

export const hostOf = ({ nodes }: Roster, node: PeerId): PeerId | undefined => nodes.find(({ id }) => id === node)?.peer

export const nodesOn = ({ nodes }: Roster, host: PeerId): PeerId[] =>
  nodes.filter(({ peer }) => peer === host).map(({ id }) => id)

/** Gives each participant one node, in order, and deals out the remaining nodes as bots. */
export const assignNodes = (
  ids: readonly PeerId[],
  hosts: readonly NodePlacement[],
  fallback: NodePlacement,
): ManifestNode[] =>
  ids.map((id, index) => ({ id, ...(hosts[index % hosts.length] ?? fallback), isBot: index >= hosts.length }))

/** Adds a latecomer's own node, or a bot with the given name. */
export function withNode(manifest: RunManifest, host: NodePlacement, bot: PeerId | null): RunManifest {
  const id = bot ?? memberIds(clusterNodesMax).find(id => hostOf(manifest, id) === undefined)!
  return { ...manifest, nodes: [...manifest.nodes, { id, ...host, isBot: bot !== null }] }
}

/**
 * A latecomer's node in an open run. Its ID names its peer and its disk, so no two guests can claim the same node, and nobody
 * has to assign one. A peer that has lost its disk becomes a different node.
 */
export const guestNode = ({ peer, diskId }: NodePlacement): ManifestNode => ({
  id: peerId(`${peer}/${diskId.toString(36)}`),
  peer,
  diskId,
  isBot: false,
})

/** The peer that runs a node, or ran it: a guest is forgotten when it leaves, but its ID still tells. */
export const ownerOf = (manifest: RunManifest, node: string): PeerId | undefined =>
  hostOf(manifest, node as PeerId) ?? (/^(.+)\/[0-9a-z]+$/.exec(node)?.[1] as PeerId | undefined)

/** The only way a manifest can change is by gaining nodes at its end. */
export const isExtensionOf = (next: RunManifest, current: RunManifest): boolean =>
  next.nodes.length > current.nodes.length &&
  deepEqual({ ...next, nodes: next.nodes.slice(0, current.nodes.length) }, current)

/** Negative if `left` takes precedence: the run that was restarted more often, or else the older one. */
export const compareRuns = (left: RunManifest, right: RunManifest): number =>
  right.generation - left.generation ||
  left.startMs - right.startMs ||
  (left.id === right.id ? right.nodes.length - left.nodes.length : left.id < right.id ? -1 : 1)

/** Of two unrelated open runs, the one whose series began first takes precedence, however often either was restarted. */
export const compareOpenRuns = (left: RunManifest, right: RunManifest): number =>
  left.firstRunId === right.firstRunId ? compareRuns(left, right) : left.firstRunId < right.firstRunId ? -1 : 1

export const isRestartOf = (next: RunManifest, current: RunManifest): boolean =>
  next.firstRunId === current.firstRunId && next.generation > current.generation
