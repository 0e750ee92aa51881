// The public interface of replicated state.

import type { PeerId } from '../../engine/core/ids.ts'

/**
 * Computes the next state, and optionally a result for the peer that dispatched the command. Every peer runs it, so it
 * must be synchronous and deterministic. States, commands and results are JSON. Throwing rejects the command.
 */
export type Reducer<State, Command, Result = undefined> = (
  state: State,
  command: Command,
) => { readonly state: State; readonly result?: Result }

export interface JoinReplicatedStateOptions<State, Command, Result = undefined> {
  /** Must behave the same on every peer. */
  readonly reducer: Reducer<State, Command, Result>
  /** Where this peer saves its replica. Default: IndexedDB, or memory where that is unavailable. */
  readonly storage?: 'browser' | 'memory' | ReplicaStorage
  /**
   * `preferred` is for always-on peers: while one is available, only they vote. A `never` peer is a learner, unless it
   * created or recovered the state and no other peer can take over. Default: `preferred` with a custom `storage` outside
   * a browser, and otherwise `auto`.
   */
  readonly voter?: 'preferred' | 'auto' | 'never'
  /** Cancels opening. It has no effect once the promise has resolved. */
  readonly signal?: AbortSignal
}

export interface CreateReplicatedStateOptions<State, Command, Result = undefined>
  extends JoinReplicatedStateOptions<State, Command, Result> {
  readonly initial: State
}

/** Holds one value per replicated state. Two peers must never share a storage. Keys match `[a-z0-9-]+`. */
export interface ReplicaStorage {
  load(key: string): Promise<Uint8Array | undefined>
  /** Replaces the value atomically, and resolves once it would survive a crash. Calls for one key never overlap. */
  save(key: string, value: Uint8Array): Promise<void>
}

export interface DispatchOptions {
  readonly signal?: AbortSignal
  /** How long to keep retrying. Default: 10,000, or longer on a slow network. */
  readonly timeoutMs?: number
}

export interface ReplicatedState<State, Command, Result = undefined> {
  /** Other peers pass this to `joinReplicatedState`, so put it in your app's link. */
  readonly id: string
  /** The latest committed state that this peer knows, which may be stale. It is deeply frozen, and stays the same object until it changes. */
  readonly state: State
  /** It stays the same object until it changes. */
  readonly status: ReplicatedStateStatus
  /**
   * Calls the listener now, and whenever `state` or `status` changes. Returns a function that unsubscribes. It fits
   * React's `useSyncExternalStore`.
   */
  readonly subscribe: (listener: (state: State, status: ReplicatedStateStatus) => void) => () => void
  /**
   * Commits a command exactly once, and resolves with the reducer's result. One peer's commands apply in call order.
   * Rejects only with a `ReplicatedStateError`, whose `outcome` says whether the command may have been applied.
   */
  dispatch(command: Command, options?: DispatchOptions): Promise<Result>
  /** A linearizable read: the result includes every command that was committed before this call. */
  read(options?: DispatchOptions): Promise<State>
  /**
   * Continues without a majority that is permanently lost, from the most recent replica that is reachable. The old
   * voters are fenced, and **commands that only they stored are lost**. Does nothing if the state is available.
   * Otherwise, unless `status.canRecover` is true, it rejects with the code `offline` or `too-early`.
   */
  recover(options?: DispatchOptions): Promise<void>
  /** Hands this peer's vote and leadership to others, then stops. It waits at most five seconds (longer on a slow network), or until the signal aborts. */
  leave(options?: { readonly signal?: AbortSignal }): Promise<void>
}

export interface ReplicatedStateStatus {
  /** Whether this peer can commit commands right now. */
  readonly isAvailable: boolean
  /**
   * Why it cannot, or null if it can.
   * - `connecting`: looking for a leader or catching up. Calls wait for it to end.
   * - `offline`: this peer is disconnected or cannot reach any relay, so it cannot tell whether the voters are running.
   * - `no-majority`: this peer is online, but too few voters are reachable. It ends when they return, or with `recover()`.
   * - `diverged`, `storage`, `failed`, `left`: this replica has stopped. Join again to get a new one.
   */
  readonly reason: 'connecting' | 'offline' | 'no-majority' | 'diverged' | 'storage' | 'failed' | 'left' | null
  /** The reason as an English sentence, or an empty string. */
  readonly message: string
  /** Whether this peer has been online for 20 seconds without finding a majority, which `recover()` requires. */
  readonly canRecover: boolean
  readonly role: 'leader' | 'voter' | 'learner'
  readonly leader: PeerId | null
  /** The voters that are reachable, including the leader and possibly this peer. */
  readonly voters: readonly PeerId[]
  /** The number of voters, reachable or not. */
  readonly voterCount: number
  /** The reachable peers that receive the state but do not vote, possibly including this one. */
  readonly learners: readonly PeerId[]
  /**
   * Whether the state is available and all of its voters are reachable `preferred` peers. Every tab can then close without
   * losing a committed command or blocking the state.
   */
  readonly isHeldByAlwaysOnPeers: boolean
  /** How often the state has been recovered. When it grows, `state` may lose commands. */
  readonly recoveryCount: number
  /** False if this peer's replica is only in memory. */
  readonly isPersistent: boolean
}

/**
 * - `invalid`: an ID, initial state or command is malformed or too large.
 * - `reducer`: the reducer threw, or returned something that is not JSON.
 * - `reducer-changed`: the reducer does not reproduce this peer's saved replica, which is left as it was.
 * - `too-early`: `recover()` was called before `status.canRecover` became true.
 * - `too-large`: the state or the result that the reducer returned exceeds its size limit.
 * - `interrupted`: a recovery or an expired session made it impossible to retry the command safely.
 * - `timeout`, `aborted`: the caller's limit ended the wait.
 * - Any other code is the `reason` of the status.
 */
export type ReplicatedStateErrorCode =
  | 'invalid'
  | 'reducer'
  | 'reducer-changed'
  | 'too-early'
  | 'too-large'
  | 'interrupted'
  | 'timeout'
  | 'aborted'
  | Exclude<ReplicatedStateStatus['reason'], 'connecting' | null>

export class ReplicatedStateError extends Error {
  override readonly name = 'ReplicatedStateError'
  readonly code: ReplicatedStateErrorCode
  /** `refused`: the call had no effect and never will. `unknown`: it may have had one, or may have one later. */
  readonly outcome: 'refused' | 'unknown'

  constructor(
    code: ReplicatedStateErrorCode,
    message: string,
    { outcome = 'refused', ...options }: { readonly outcome?: 'refused' | 'unknown'; readonly cause?: unknown } = {},
  ) {
    super(message, options)
    this.code = code
    this.outcome = outcome
  }
}
