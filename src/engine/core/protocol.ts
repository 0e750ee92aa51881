// The types of a protocol: a deterministic state machine that gets inputs and returns effects, and has no side effects
// of its own. So the same code runs in the simulator, on real peers, and in tests.

import type { Peers } from './cluster-members.ts'
import type { PeerId, RequestId } from './ids.ts'
import type { Fields, Infer, RecordOf, Schema, VariantOf, Variants } from './schema.ts'
import type { Random, RandomState } from './seeded-random.ts'

/** The schemas of everything that a node receives, sends or saves. */
export interface ProtocolSchema {
  /** Sent to other nodes. */
  readonly messages: Variants
  /** Received by the node itself, after a delay. */
  readonly timers: Variants
  /** Made by clients, answered at most once. */
  readonly requests: { readonly [name: string]: { readonly request: Fields; readonly response: Schema<any> } }
  /** Made by other nodes, answered once or not in time: `./calls.ts`. */
  readonly calls?: { readonly [name: string]: { readonly request: Fields; readonly response: Schema<any> } }
  /** Message types that carry a log or a snapshot. They are limited to 16 MiB, like durable state, instead of 64 KiB. */
  readonly largeMessages?: readonly string[]
  /** Emitted for observers: properties, views and the embedding application. */
  readonly events: Variants
  /** Long computations that run outside of the node, which gets the result as an input. */
  readonly jobs?: { readonly [name: string]: { readonly request: Fields; readonly result: Schema<any> } }
  /** What survives a crash. */
  readonly durable: Schema<any>
}

/** Milliseconds on a node's own clock, a whole number. Never compare the clocks of two nodes. */
export type Milliseconds = number

export type Message<V extends ProtocolSchema> = VariantOf<V['messages']> | CallMessage<V>
export type Timer<V extends ProtocolSchema> = VariantOf<V['timers']> | CallTimeout<V>
export type Event<V extends ProtocolSchema> = VariantOf<V['events']>
export type Durable<V extends ProtocolSchema> = Infer<V['durable']>
type RequestName<V extends ProtocolSchema> = keyof V['requests'] & string
type Response<V extends ProtocolSchema, N extends RequestName<V>> = Infer<V['requests'][N]['response']>
export type Request<V extends ProtocolSchema> = {
  [N in RequestName<V>]: { readonly type: N } & RecordOf<V['requests'][N]['request']>
}[RequestName<V>]
export type Calls<V extends ProtocolSchema> = NonNullable<V['calls']>
export type CallName<V extends ProtocolSchema> = keyof Calls<V> & string
/** A call is a message of its name, and the answer one with `Reply` behind the name. */
type CallMessage<V extends ProtocolSchema> =
  string extends CallName<V>
    ? never
    : {
        [N in CallName<V>]:
          | ({ readonly type: N; readonly callId: number } & RecordOf<Calls<V>[N]['request']>)
          | { readonly type: `${N}Reply`; readonly callId: number; readonly response: Infer<Calls<V>[N]['response']> }
      }[CallName<V>]
type CallTimeout<V extends ProtocolSchema> =
  CallMessage<V> extends never ? never : { readonly type: 'callTimeout'; readonly callId: number }
type Jobs<V extends ProtocolSchema> = NonNullable<V['jobs']>
export type JobName<V extends ProtocolSchema> = keyof Jobs<V> & string
export type Job<V extends ProtocolSchema> = {
  [N in JobName<V>]: { readonly type: N } & RecordOf<Jobs<V>[N]['request']>
}[JobName<V>]
export type JobResult<V extends ProtocolSchema, N extends JobName<V>> = Infer<Jobs<V>[N]['result']>

/** What a node receives, one at a time. */
export type Input<V extends ProtocolSchema> =
  | {
      readonly type: 'start'
      readonly durable: Durable<V> | undefined
      readonly random: RandomState
      /** Only in a live cluster, whose pages learn of joins and leaves at different moments. */
      readonly peers?: readonly PeerId[]
      /** Only in a recording that begins mid-run: a checkpoint. The node continues from this state instead of starting. */
      readonly state?: unknown
    }
  | { readonly type: 'message'; readonly from: PeerId; readonly message: Message<V> }
  | { readonly type: 'timer'; readonly timer: Timer<V> }
  | { readonly type: 'request'; readonly requestId: RequestId; readonly request: Request<V> }
  | { readonly type: 'done'; readonly job: Job<V>; readonly result: unknown }
  | { readonly type: 'peers'; readonly peers: readonly PeerId[] }

/** What a node asks its host to do. The host performs a save before the other effects of the step. */
export type Effect<V extends ProtocolSchema> =
  | { readonly type: 'save'; readonly durable: Durable<V> }
  | { readonly type: 'send'; readonly to: PeerId; readonly message: Message<V> }
  | { readonly type: 'set'; readonly timer: Timer<V>; readonly delayMs: Milliseconds }
  | { readonly type: 'cancel'; readonly timer: Timer<V> }
  | { readonly type: 'respond'; readonly requestId: RequestId; readonly response: unknown }
  | { readonly type: 'refuse'; readonly requestId: RequestId; readonly reason: string }
  | { readonly type: 'abandon'; readonly requestId: RequestId; readonly reason: string }
  | { readonly type: 'emit'; readonly event: Event<V> }
  | { readonly type: 'startJob'; readonly job: Job<V> }

/** All that a handler can read and do besides its node. Effects are recorded, and performed after the step. */
export interface Context<V extends ProtocolSchema, Options = unknown, Decisions = unknown> {
  readonly self: PeerId
  /** The other members; never includes `self`. */
  readonly peers: Peers
  /** With which the cluster started: the same for all nodes, also for one that joins later and has other peers then. */
  readonly initialMembers: readonly PeerId[]
  readonly nowMs: Milliseconds
  readonly random: Random
  /** The protocol's options, with defaults filled in. They are the same on every node. */
  readonly options: Options
  /** The protocol's decision functions, or a mutant's replacements for them. */
  readonly decisions: Decisions

  send(to: PeerId, message: Message<V>): void
  broadcast(message: Message<V>): void
  /** The saved value must not be changed afterwards. */
  save(durable: Durable<V>): void
  /** Timers are identified by their value: setting an equal one again moves it. */
  setTimer(timer: Timer<V>, delayMs: Milliseconds): void
  cancelTimer(timer: Timer<V>): void
  respond<N extends RequestName<V>>(requestId: RequestId<N>, response: Response<V, N>): void
  /** The request had no effect and never will. */
  refuse(requestId: RequestId, reason: string): void
  /** It is no longer known whether the request takes effect: its client learns `unknown`. */
  abandon(requestId: RequestId, reason: string): void
  emit(event: Event<V>): void
  /** The result arrives at `onJobDone`, unless the node crashes before. */
  startJob(job: Job<V>): void
}

export interface Protocol<V extends ProtocolSchema, Node> extends Handlers<V, Node, Context<V>> {
  readonly name: string
  readonly schema: V
  /** What handlers see as `ctx.options` and `ctx.decisions`. */
  readonly options?: object
  readonly decisions?: object
  /**
   * For protocols with signed messages: signs a message again that a Byzantine node has changed. Such a node has its own key,
   * but not that of others.
   */
  signAgain?(message: Message<V>, sender: PeerId): Message<V>
}

/** `Ctx` is the context of the protocol, extended by a layer such as calls between nodes. */
export interface Handlers<V extends ProtocolSchema, Node, Ctx> {
  /** Called for the first start and for each restart, with the last saved state. */
  start(ctx: Ctx, durable: Durable<V> | undefined): Node
  readonly onMessage: {
    readonly [N in keyof V['messages'] & string]: (
      node: Node,
      message: { readonly type: N } & RecordOf<V['messages'][N]>,
      from: PeerId,
      ctx: Ctx,
    ) => void
  }
  readonly onTimer: {
    readonly [N in keyof V['timers'] & string]: (
      node: Node,
      timer: { readonly type: N } & RecordOf<V['timers'][N]>,
      ctx: Ctx,
    ) => void
  }
  readonly onRequest: {
    readonly [N in RequestName<V>]: (
      node: Node,
      request: { readonly type: N } & RecordOf<V['requests'][N]['request']>,
      requestId: RequestId<N>,
      ctx: Ctx,
    ) => void
  }
  /** Called after members joined or left. */
  onPeers?(node: Node, peers: Peers, ctx: Ctx): void
  readonly onJobDone?: {
    readonly [N in JobName<V>]: (node: Node, result: JobResult<V, N>, ctx: Ctx) => void
  }
  /** How each job is computed, and its duration in the simulator. */
  readonly jobs?: {
    readonly [N in JobName<V>]: JobDefinition<RecordOf<Jobs<V>[N]['request']>, JobResult<V, N>>
  }
}

/** The handlers that are found by name, and the part of the schema with these names. Every layer passes all of them. */
export const namedHandlers = {
  onMessage: 'messages',
  onTimer: 'timers',
  onRequest: 'requests',
  onJobDone: 'jobs',
} as const satisfies {
  readonly [K in Exclude<
    keyof Handlers<ProtocolSchema, unknown, unknown>,
    'start' | 'onPeers' | 'jobs'
  >]: keyof ProtocolSchema
}

export interface JobDefinition<RequestFields, Result> {
  run(request: RequestFields): Result
  /** How long it takes where its duration is modelled. */
  durationMs(request: RequestFields, random: Random): Milliseconds
  /** A node needs only the latest result: another job of this type ends the one before, unless its result is on its way. */
  readonly endsPrevious?: true
  /** In a browser's live cluster, the workers of the page's miner search a nonce for the job's `header`, instead of `run`. */
  readonly worker?: 'miner'
}

/** For collections of protocols with different schemas. */
export type AnyProtocol = Protocol<any, any>
