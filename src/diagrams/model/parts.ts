// Describes a diagram as plain data: a tree of parts that contain nodes, cells and messages. It does not depend on the
// DOM or Lit, so each protocol's `diagram.ts` can be tested in Node.

import type { DiagramCell, DiagramMessage, DiagramNode, Hue, IconName } from './marks.ts'

interface PartBase {
  /** Describes the part for screen readers. */
  readonly label?: string
  /** Messages can connect any nodes within this part, including those in nested parts. */
  readonly messages?: readonly DiagramMessage[]
}

/** A row or column header: text, a node with its caption, or several nodes. */
export type DiagramHeader = string | DiagramNode | readonly DiagramNode[]

export interface CellRow {
  readonly header: DiagramHeader
  readonly cells: readonly (DiagramCell | string | null)[]
  /** Draws a thick line after this many cells, marking the prefix that this node has committed. */
  readonly commitIndex?: number
}

/** Lays out parts side by side, stacking them when space is tight. */
export interface RowPart extends PartBase {
  readonly type: 'row'
  readonly parts: readonly Diagram[]
}

/** Stacks parts vertically. Add a title when comparing several columns. */
export interface ColumnPart extends PartBase {
  readonly type: 'column'
  readonly title?: string
  readonly parts: readonly Diagram[]
}

/** A number and its label. */
export interface MetricPart extends PartBase {
  readonly type: 'metric'
  /** Numbers are formatted for the reader's locale. Without a value, the part is just a legend for its hue. */
  readonly value?: number | string
  readonly text: string
  /** The color of the counted items in the accompanying part. */
  readonly hue?: Hue
}

/** An inline list of nodes with their captions. */
export interface NodesPart extends PartBase {
  readonly type: 'nodes'
  readonly title?: string
  readonly nodes: readonly DiagramNode[]
  /** A word to show between the nodes, such as "or". */
  readonly separator?: string
}

/** Up to 20 nodes, positioned in percent. Nodes with no position form a circle, or one row per partition. */
export interface NetworkPart extends PartBase {
  readonly type: 'network'
  readonly nodes: readonly (DiagramNode & {
    readonly x?: number
    readonly y?: number
    readonly isCaptionAbove?: boolean
    /** For nodes that are stacked in one column. The caption goes on the right, and the nodes shrink to fit. */
    readonly isCaptionBeside?: boolean
  })[]
  /** The node IDs in each partition, from top to bottom. */
  readonly partitions?: readonly (readonly string[])[]
  readonly icons?: readonly PlacedIcon[]
  /** Width divided by height. */
  readonly aspectRatio?: number
}

/** An icon between the nodes. Its center and width are percentages. */
export interface PlacedIcon {
  readonly icon: IconName
  readonly x: number
  readonly y: number
  readonly width: number
  readonly label: string
}

/** An additional value for the node above, such as a sibling. The rows share the height of a single row. */
export interface ContinuedRow extends Omit<CellRow, 'header'> {
  readonly header: null
}

/** A labeled divider between partitions, or null to reserve its space. All dividers share one row's height. */
export interface PartitionRow {
  readonly partition: string | null
}

/** Ordered data on several nodes, aligned by index: logs, queues, documents, carts or pieces of a file. */
export interface CellsPart extends PartBase {
  readonly type: 'cells'
  readonly columns?: readonly DiagramHeader[]
  readonly rows: readonly (CellRow | ContinuedRow | PartitionRow)[]
  /** Collapses this many leading columns into one narrow column. Columns that do not fit are always collapsed. */
  readonly collapsedColumns?: number
  /** Uses narrow, tightly packed cells for single letters and numbers. */
  readonly isCompact?: boolean
}

/** What each node knows about every other node, such as votes or vector clocks. */
export interface MatrixPart extends PartBase {
  readonly type: 'matrix'
  readonly columns: readonly DiagramHeader[]
  readonly rows: readonly CellRow[]
}

/** Vote tallies compared with the number needed for a quorum. */
export interface QuorumPart extends PartBase {
  readonly type: 'quorum'
  readonly members: number
  readonly needed?: number
  readonly tallies: readonly { readonly header?: string; readonly votes: readonly string[]; readonly hue?: Hue }[]
}

/** Shows whether a write quorum and a read quorum over the same replicas intersect. */
export interface QuorumOverlapPart extends PartBase {
  readonly type: 'quorum-overlap'
  readonly replicas: readonly (DiagramCell & { readonly node: DiagramNode })[]
  readonly written?: QuorumOutline
  readonly read?: QuorumOutline
}

interface QuorumOutline {
  readonly text: string
  /** Replaces `text` when the outline is too narrow for it. */
  readonly shortText?: string
  readonly ids: readonly string[]
}

/** Weighted votes compared with the total weight needed for a quorum. */
export interface WeightedVotesPart extends PartBase {
  readonly type: 'weighted-votes'
  readonly totalWeight: number
  readonly rows: readonly {
    readonly header: string
    readonly needed?: number
    readonly votes: readonly (DiagramCell & { readonly weight: number })[]
  }[]
}

/** A chain of blocks, including its forks. */
export interface BlockchainPart extends PartBase {
  readonly type: 'blockchain'
  /** A block with `nodes` does not exist yet. Those nodes are mining it. */
  readonly blocks: readonly (DiagramCell & {
    readonly id: string
    readonly parent?: string
    /** Header fields listed below the text, such as the block's hash and its parent's. */
    readonly fields?: readonly { readonly name: string; readonly value: string }[]
    readonly nodes?: readonly DiagramNode[]
  })[]
}

/** A tree, drawn top-down by default, such as a Merkle tree or the stages of a dataflow. */
export interface TreePart extends PartBase {
  readonly type: 'tree'
  /** `isOnPath` highlights the links from a node's parents. */
  readonly nodes: readonly (DiagramCell & {
    readonly id: string
    readonly parents?: readonly string[]
    readonly isOnPath?: boolean
  })[]
  readonly direction?: 'down' | 'right'
}

/** Nodes as the leaves of a binary trie of their keys, such as Kademlia's routing tree. */
export interface PrefixTreePart extends PartBase {
  readonly type: 'prefix-tree'
  /** Keys are binary strings of equal length. */
  readonly nodes: readonly (DiagramNode & { readonly key: string })[]
  /** Highlights the keys with this prefix. The empty string highlights all of them. */
  readonly prefix?: string
  /** How many leading digits of each key to print above its node. */
  readonly shownDigits?: number
  /** Brackets below the nodes, from left to right. */
  readonly buckets?: readonly { readonly size: number; readonly text: string }[]
}

/** A hash ring that shows which node owns each key range. Draw a lookup's hops as messages. */
export interface RingPart extends PartBase {
  readonly type: 'ring'
  /** Positions range from 0 to `size`. */
  readonly size: number
  /**
   * `rangeHue` and `rangeFill` style the range that ends at the node. A virtual node has no symbol. Its ID, which need
   * not be unique, labels its range if there is room. The selected node's ranges and keys are highlighted.
   */
  readonly nodes: readonly (DiagramNode & {
    readonly position: number
    readonly rangeHue?: Hue
    readonly rangeFill?: 'full' | 'light'
    readonly isVirtual?: boolean
  })[]
  readonly keys?: readonly {
    readonly position: number
    readonly text?: string
    /** The ID of the node that stores the key. */
    readonly holder?: string
    readonly hue?: Hue
    readonly fill?: 'full' | 'light'
    readonly isChanged?: boolean
  }[]
  readonly metric?: { readonly value: string; readonly text: string }
}

/** Timelines of locks, transactions or operations, with one lane for each. Messages connect events. */
export interface LanesPart extends PartBase {
  readonly type: 'lanes'
  readonly end: number
  readonly now?: number
  readonly lanes: readonly {
    readonly header: DiagramHeader
    readonly spans?: readonly (DiagramCell & { readonly start: number; readonly end: number })[]
    /** An event without a `result` is invisible, and serves only as an endpoint for messages. */
    readonly events?: readonly {
      readonly id?: string
      readonly time: number
      readonly hue?: Hue
      readonly result?: 'ok' | 'failed'
    }[]
  }[]
}

/** A space-time diagram: one line per process, events in order, messages between them. */
export interface SpaceTimePart extends PartBase {
  readonly type: 'space-time'
  readonly end: number
  readonly processes: readonly { readonly node: DiagramNode; readonly events: readonly ProcessEvent[] }[]
}

export interface ProcessEvent extends DiagramNode {
  readonly time: number
  readonly vectorClock?: readonly DiagramCell[]
  /**
   * The IDs of all events that happen before this one. Pointing at an event dims its future and hatches concurrent
   * events.
   */
  readonly past?: readonly string[]
  /** The event has not happened yet, and serves only as the destination of a message in flight. */
  readonly isFuture?: boolean
}

/** From 20 to several thousand nodes, drawn as dots that show their name on demand. Messages are lines. */
export interface SwarmPart extends PartBase {
  readonly type: 'swarm'
  readonly nodes: readonly DiagramNode[]
}

/** A line chart with labels next to the lines. */
export interface ChartPart extends PartBase {
  readonly type: 'chart'
  readonly x: ChartAxis
  readonly y: ChartAxis
  readonly series: readonly ChartSeries[]
  /** Lines are dotted beyond this x value. */
  readonly now?: number
  readonly threshold?: number
  /** Lets the reader drag the threshold to change a protocol option. */
  readonly thresholdOption?: ThresholdOption
  /** Shaded intervals on the x-axis. */
  readonly bands?: readonly { readonly start: number; readonly end: number; readonly text: string }[]
}

export interface ThresholdOption {
  readonly name: string
  readonly text: string
  /** The option's value per unit of the axis. */
  readonly perUnit: number
  /** The smallest increment, in axis units. */
  readonly step: number
}

/** The axis ends at the last tick. By default, ticks are derived from the data. */
export interface ChartAxis {
  readonly text: string
  readonly ticks?: readonly number[]
}

interface ChartSeries {
  readonly text?: string
  readonly hue?: Hue
  readonly points: readonly (readonly [x: number, y: number])[]
  readonly isDashed?: boolean
  readonly isArea?: boolean
}

/** An image made of equal tiles, listed row by row. A tile without pixels is drawn as a plain cell. */
export interface ImagePart extends PartBase {
  readonly type: 'image'
  /** The number of tiles in a row. */
  readonly columns: number
  /** Width divided by height. */
  readonly aspectRatio: number
  readonly tiles: readonly (DiagramCell & {
    /** One string per row and one digit per pixel: 0 to 8 are ever stronger shades of the hue, and 9 is the text color. */
    readonly pixels?: readonly string[]
  })[]
}

export type LayoutPart = RowPart | ColumnPart | MetricPart | NodesPart
export type ReplicaPart = CellsPart | MatrixPart | QuorumPart | QuorumOverlapPart | WeightedVotesPart
export type GraphPart = NetworkPart | SwarmPart | RingPart | PrefixTreePart | TreePart | BlockchainPart
export type Diagram = LayoutPart | ReplicaPart | GraphPart | LanesPart | SpaceTimePart | ChartPart | ImagePart

/** The parts that only some protocols use. Their code is loaded on demand. */
export const lazyPartTypes = [
  'blockchain',
  'chart',
  'image',
  'matrix',
  'prefix-tree',
  'quorum',
  'quorum-overlap',
  'ring',
  'space-time',
  'swarm',
  'tree',
  'weighted-votes',
] as const
export type LazyPart = Extract<Diagram, { readonly type: (typeof lazyPartTypes)[number] }>
