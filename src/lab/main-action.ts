// A main action is something that a reader does with one click, both in the simulator and in a live run.

import type { PeerId } from '../engine/core/ids.ts'
import type { Text } from '../engine/core/text.ts'

export type MainAction<Node = any> = {
  /** The text of the button. */
  readonly label: Text
  /**
   * Chooses the node. False rules a node out, and the highest number wins. Among equals, the reader's own node comes
   * first, except for a crash. By default any node will do.
   */
  target?(node: Node, id: PeerId): number | boolean
} & (
  | {
      /** The name of one of the lab's `requestForms`, or of a request of the protocol if it has no forms. */
      readonly request: string
      /** The form's fields, which override its defaults. `node` is the target, and `user` is the reader's name. */
      values?(context: { readonly node: Node; readonly user: string }): Readonly<Record<string, unknown>>
    }
  | {
      /** `restart` applies to a crashed node. `traitor` starts the run over, with the node lying from the beginning. */
      readonly fault: 'crash' | 'restart' | 'traitor'
    }
)
