// The class that a TypeScript solution extends.

/** Every message, request and event is a JSON object with a `type`. Its numbers must be integers. */
export interface Tagged {
  readonly type: string
  readonly [field: string]: any
}

/** One node of the cluster. Its fields are lost in a crash; only what it saves survives. */
export interface Node<
  Message extends { readonly type: string } = Tagged,
  Request extends { readonly type: string } = Tagged,
  Saved = any,
> {
  /** This node's ID, such as `n1`. */
  readonly id: string
  /** The IDs of all nodes, including this one, in the same order on every node. */
  readonly nodes: readonly string[]
  /** The IDs of the other nodes. */
  readonly peers: readonly string[]
  /** This node's clock, in milliseconds. */
  readonly now: number

  /** Called at startup and after every crash, with the last value that was saved, or null. */
  onStart(saved: Saved | null): void
  onMessage(sender: string, message: Message): void
  onTimer(name: string): void
  /** Handles a client's request. Pass `id` to `respond` or `refuse`, now or later. IDs are unique but unordered. */
  onRequest(id: number, request: Request): void

  /** Sends a copy of the message. The recipient may be this node. */
  send(to: string, message: Message): void
  /** Sends the message to every other node. */
  broadcast(message: Message): void
  /** Calls `onTimer(name)` once, after the delay. Setting a timer that is already running restarts it. */
  setTimer(name: string, delayMs: number): void
  cancelTimer(name: string): void
  /** Replaces the value on disk. The handler's messages and responses leave only after the write has finished. */
  save(value: Saved): void
  respond(id: number, response?: unknown): void
  /** Tells the client that its request had no effect and never will. */
  refuse(id: number, reason?: string): void
  /** Reports one of the assignment's events to the tests. */
  emit(event: Tagged): void
  /** Returns a random integer from `low` to `high`, inclusive. */
  random(low: number, high: number): number
}

/** The base class of a solution. The grader replaces it with an implementation that is bound to one simulated node. */
export const Node = class {
  constructor() {
    throw new Error('A solution runs only in the grader. Use the Assignments page or `tabswarm grade`.')
  }
} as new <
  Message extends { readonly type: string } = Tagged,
  Request extends { readonly type: string } = Tagged,
  Saved = any,
>() => Node<Message, Request, Saved>
