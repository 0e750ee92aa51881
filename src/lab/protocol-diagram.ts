// The interface through which a protocol draws its cluster at one moment, as plain data. Each protocol folder has a
// `diagram.ts` that composes the parts in `src/diagrams/model`.

import type { DiagramNode } from '../diagrams/model/marks.ts'
import type { CellRow, CellsPart, ContinuedRow, Diagram } from '../diagrams/model/parts.ts'
import type { PeerId } from '../engine/core/ids.ts'
import type { Message, ProtocolSchema } from '../engine/core/protocol.ts'
import type { TraceEvent } from '../engine/trace/event.ts'

/** A read-only snapshot of the whole cluster at one position in a run. */
export interface ClusterMoment<V extends ProtocolSchema = any, Node = any, Memory = any> {
  readonly nodes: readonly NodeMoment<Node>[]
  readonly messages: readonly MessageMoment<V>[]
  /** The members of each partition, or empty if there is no partition. An isolated node forms its own. */
  readonly partitions: readonly (readonly PeerId[])[]
  /** The cut links within a partition, one entry per direction. The lab draws these automatically. */
  readonly cutLinks: readonly { readonly from: PeerId; readonly to: PeerId }[]
  readonly atMs: number
  /** When the scenario ends, or the current time in a live run. */
  readonly endMs: number
  /** The protocol's options in this run. */
  readonly options: unknown
  /** The diagram's memory after observing every event up to this position. */
  readonly memory: Memory
  /** The names that the current caption puts in braces. */
  readonly mentioned: ReadonlySet<string>
  readonly selected: PeerId | null
  /** The node labeled "You", if the reader runs or plays one. */
  readonly ownNode?: PeerId | undefined
  /** Returns the translated name of a message, role, field or phrase, with its placeholders filled in. */
  text(name: string, fields?: Readonly<Record<string, unknown>>): string
  /** Translates scenario data, such as an item in a cart, if it has a display name. */
  translated(data: string): string
}

export interface NodeMoment<Node = any> {
  readonly id: PeerId
  readonly status: 'up' | 'paused' | 'down'
  readonly isHonest: boolean
  /** In a live run, true if the node's participant has left. */
  readonly isAbandoned?: boolean
  /** The last known state if the node is down, or undefined if it never ran. */
  readonly state: Node | undefined
  /** The state before the current event, or undefined if that event happened on another node. */
  readonly previousState: Node | undefined
}

/** A message in flight, or one that was just lost. */
export interface MessageMoment<V extends ProtocolSchema = any> {
  readonly id: string
  readonly from: PeerId
  readonly to: PeerId
  readonly body: Message<V>
  /** From 0 (just sent) to 1 (received). */
  readonly progress: number
  /** Set only for a message sent at this instant, whose arrival time cannot be inferred from `progress`. */
  readonly arrivalMs?: number | undefined
  readonly isLost: boolean
}

/** Draws the nodes and the cluster for one moment. The two methods can share work that `draw` does once. */
export interface MomentDiagram<Node = any> {
  /** Returns a node's role, hue, fill and caption. The lab adds its name and status (crashed, paused, Byzantine). */
  node(node: NodeMoment<Node>): Omit<DiagramNode, 'id'>
  /** Composes the results of `node` into a diagram. The default is a circle of nodes with their messages. */
  cluster?(nodes: readonly DiagramNode[]): Diagram
}

export interface ProtocolDiagram<V extends ProtocolSchema = any, Node = any, Memory = any> {
  draw(moment: ClusterMoment<V, Node, Memory>): MomentDiagram<Node>
  /** Creates plain data for facts that node state does not keep, such as who the past leaders were. */
  memory?(): Memory
  /** Updates the memory in place after each event. */
  observe?(memory: Memory, event: TraceEvent<V>): void
}

/** Builds the rows of a `cells` part, grouped by partition, with a labeled divider between the groups. */
export function rowsByPartition<Node>(
  { nodes, partitions }: Pick<ClusterMoment<any, Node>, 'nodes' | 'partitions'>,
  separator: string,
  rowsOf: (node: NodeMoment<Node>, index: number) => readonly (CellRow | ContinuedRow)[],
): CellsPart['rows'] {
  if (partitions.length === 0) return [...nodes.flatMap(rowsOf), { partition: null }]
  return partitions.flatMap((group, place) => [
    ...(place === 0 ? [] : [{ partition: separator }]),
    ...nodes.flatMap((node, index) => (group.includes(node.id) ? rowsOf(node, index) : [])),
  ])
}
