// A main action is something that a reader does with one click, both in the simulator and in a live run.

import type { PeerId } from '../engine/core/ids.ts'
import type { Request } from '../engine/core/protocol.ts'
import type { Text } from '../engine/core/text.ts'
import type { AnswerDescription } from './request-forms.ts'

export type MainAction<Node = any, Options = any> = {
  /** The text of the button. */
  readonly label: Text
  /** Hides the button in variants of the protocol that it does not suit. */
  appliesTo?(options: Options, scenario: string): boolean
  /**
   * Chooses the node. False rules a node out, and the highest number wins. Among equals, a request goes to the reader's
   * own node, and a crash or pause to another one. By default any node will do.
   */
  target?(node: Node, id: PeerId, cluster: ClusterState<Node>): number | boolean
  /**
   * In a class, a student's device sends requests to its own node and knows no other node's state. If this action needs
   * more than that, list the ones that replace it there, each by how it differs.
   */
  readonly onOwnNode?: readonly OwnNodeAction<Node>[]
} & (RequestAction<Node> | FaultAction)

type OwnNodeAction<Node> = Partial<Pick<MainAction<Node>, 'label' | 'target'> & RequestAction<Node>>

interface RequestAction<Node> {
  /** The name of one of the lab's `requestForms`, or of a request of the protocol if it has no forms. */
  readonly request: string
  /** Sends a request to up to this many nodes at once, on different sides of a partition if there is one. */
  readonly nodeCount?: number
  /** The request spends a participant's money, so in a live run it goes only to the reader's own node. */
  readonly isPersonal?: true
  /** In a class, the student chooses the `classmate` of this request. This labels the menu. */
  readonly classmateLabel?: Text
  /** In a class, every student sends this request as a client, to a server of their choice. */
  readonly asClient?: ClientAction<Node>
  /** The form's fields, which override its defaults. */
  values?(context: RequestContext<Node>): Readonly<Record<string, unknown>>
  /** Protocol requests to send first, such as the rest of a burst. Their outcomes are not reported. */
  precededBy?(context: RequestContext<Node>): readonly { readonly node: PeerId; readonly request: Request<any> }[]
  /** Describes the outcome. This overrides the form's `describeResponse`. */
  describeResponse?(response: any, values: any, node: Node | undefined): AnswerDescription | null
}

export interface ClientAction<Node = any> {
  /** The text of the button. */
  readonly label: Text
  /** Labels the menu of `choices`. */
  readonly choiceLabel: Text
  /** What the student can ask for. `node` is the state of their own node, if the page has seen it. */
  choices(node: Node | undefined): { readonly all: readonly string[]; readonly suggested: string }
  /** The form's fields. */
  values(choice: string, user: string): Readonly<Record<string, unknown>>
  /** Asks a server that has refused for its leader, so that the student can be redirected. */
  readonly leaderRequest: Request<any>
}

export interface ClusterState<Node = any> {
  readonly members: readonly PeerId[]
  /** The state of every member that has not crashed. */
  readonly nodes: ReadonlyMap<PeerId, Node>
}

interface RequestContext<Node> extends ClusterState<Node> {
  /** The target and its state. */
  readonly id: PeerId
  readonly node: Node
  /** The target's zero-based index, if there are several targets. */
  readonly index: number
  /** The reader's name. Any further target gets another name, since it stands for another client. */
  readonly user: string
  /** Only in a class: the node of another student, and the name in that student's requests. */
  readonly classmate: { readonly id: PeerId; readonly user: string } | undefined
  readonly nowMs: number
}

interface FaultAction {
  /**
   * - `restart` applies to a crashed node.
   * - `traitor` starts the run over, with the node lying from the beginning.
   * - `partition` isolates the target, or splits the cluster into a minority and a majority if there is no `target`.
   * - `cut` drops the target's outgoing messages.
   *
   * While a `pause`, `partition` or `cut` is in effect, its button undoes it.
   */
  readonly fault: 'crash' | 'restart' | 'pause' | 'traitor' | 'partition' | 'cut'
  /** The button of a `crash` restarts the crashed node, so the lab needs no separate `restart` action. */
  readonly isToggle?: true
}
