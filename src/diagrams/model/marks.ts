// The plain-data building blocks of every diagram part: nodes, cells and messages.

/** Shows ownership. The four hues are distinguishable with common color vision deficiencies. The default is gray. */
export type Hue = 'blue' | 'vermillion' | 'green' | 'purple'
export const hues: readonly Hue[] = ['blue', 'vermillion', 'green', 'purple']

type Thing = 'arrow' | 'bed' | 'bicycle' | 'car' | 'flame' | 'person' | 'pizza' | 'plane'
export type IconName = Thing | 'castle' | 'room'

/**
 * A cluster member or client. Its shape shows its role, its hue and fill show its data, and its badge shows its status.
 */
export interface DiagramNode {
  /** Identifies the node for selection, messages and animation. It is displayed unless `label` or `icon` is set. */
  readonly id: string
  readonly label?: string
  readonly icon?: IconName | undefined
  /** In degrees, clockwise. */
  readonly iconRotation?: number
  /** Drawn as a circle, crown, diamond, jagged circle and square, respectively. */
  readonly role?: 'member' | 'leader' | 'candidate' | 'byzantine' | 'client'
  readonly hue?: Hue | undefined
  /** Defaults to `full` if the node has a hue, and `empty` otherwise. `absent` draws a dashed outline. */
  readonly fill?: 'full' | 'light' | 'empty' | 'absent'
  readonly badge?: 'crashed' | 'paused' | 'slow' | 'locked' | 'isolated'
  /** Draws a ring around the node to show that it changed in the last step. */
  readonly isChanged?: boolean
  readonly caption?: string
  /** Smaller text below the caption. */
  readonly detail?: string
}

/** Drawn solid, dashed, hatched, as an empty outline and as plain text, respectively, or in an undone style. */
export type CellStatus = 'committed' | 'pending' | 'closed' | 'missing' | 'plain' | UndoneStatus
type UndoneStatus = 'deleted' | 'lost' | 'unavailable' | 'slashed'

/** A single value, such as a log entry, block, vote or time span. */
export interface DiagramCell {
  readonly text?: string
  readonly detail?: string
  readonly icon?: IconName | undefined
  /** A small label in the corner, such as a log entry's term. */
  readonly mark?: string
  /** The overwritten value, shown struck through. */
  readonly previous?: string
  readonly hue?: Hue | undefined
  /** Defaults to `committed`. */
  readonly status?: CellStatus
  readonly isChanged?: boolean
}

/** A message between two of a part's nodes or events, which it refers to by ID. */
export interface DiagramMessage {
  readonly from: string
  readonly to: string
  /** Distinguishes messages with the same endpoints, so that each one animates separately. */
  readonly id?: string
  readonly text?: string
  /** Replaces `text` in a narrow diagram. */
  readonly shortText?: string
  /** Pins the label at this fraction of the route, if there is room. By default the label follows the message. */
  readonly textAt?: number
  readonly hue?: Hue | undefined
  /** From 0 (just sent) to 1 (received, the default). */
  readonly progress?: number
  /** The message is lost at the point given by `progress`. */
  readonly isLost?: boolean
  /** Draws a dashed arrow to show that a Byzantine sender tampered with the message. */
  readonly isForged?: boolean
}
