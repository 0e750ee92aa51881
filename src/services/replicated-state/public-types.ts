// The public interface of replicated state.

import type { PeerId } from '../../engine/core/ids.ts'
import type { KeyValueStorage } from '../../storage/storage.ts'

/**
 * Computes the next state, and optionally a result for the peer that dispatched the command. Every peer runs it, so it
 * must be synchronous and deterministic. States, commands and results are JSON. Throwing rejects the command.
 */
export type Reducer<State, Command, Result = undefined> = (
  state: State,
  command: Command,
  context: CommandContext,
) => { readonly state: State; readonly result?: Result }

/** What the leader recorded about a command. The sender cannot forge it, unless it is a voter. */
export interface CommandContext {
  /** The peer that dispatched the command. */
  readonly sender: PeerId
  /** The sender's role at that time, such as `owner`. Null if it had none, or the room has no owner. */
  readonly role: string | null
}

/** Takes a state from one version of your app to the next. */
export interface Migration {
  /** The earlier version. */
  readonly from: number
  /** That version's reducer, for saved commands. Omit it if the next version's reducer treats them the same. */
  readonly reducer?: Reducer<any, any, unknown>
  /** Returns the next version's state, deterministically. Omit it if the state's shape has not changed. */
  readonly migrate?: (state: any) => unknown
}

/** The last state of a history that lost to a longer one, after a recovery or a restored backup. */
export interface ArchivedState {
  readonly id: string
  /** The app's version at that time. The state is not migrated. */
  readonly version: number
  /** How many commands led to the state, since it was created. */
  readonly commandCount: number
  readonly state: unknown
}

export interface JoinReplicatedStateOptions<State, Command, Result = undefined> {
  /** Must behave the same on every peer that has the same `version`. */
  readonly reducer: Reducer<State, Command, Result>
  /** Increase it whenever the reducer changes, and add a migration. Default: 1. */
  readonly version?: number
  /** One for each earlier version that a saved state may have. */
  readonly migrations?: readonly Migration[]
  /** Where this peer saves its replica. Default: `room.storage`. */
  readonly storage?: 'memory' | KeyValueStorage
  /**
   * In a room with an owner, only members with one of these roles vote or recover, as in `['owner', 'ta']`. Every peer must pass
   * the same list. By default, every member is trusted to vote.
   */
  readonly voterRoles?: readonly string[]
  /**
   * `preferred` is for always-on peers: while one is available, only they vote. A `never` peer is a learner, unless it
   * created or recovered the state and no other peer can take over. Default: `preferred` with persistent storage outside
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

export interface DispatchOptions {
  readonly signal?: AbortSignal
  /** How long to keep retrying. Default: 10,000, or longer on a slow network. */
  readonly timeoutMs?: number
}

export interface ReplicatedState<State, Command, Result = undefined> {
  /** Other peers pass this to `joinReplicatedState`, so put it in your app's link. */
  readonly id: string
  /** The latest committed state that this peer knows, which may be stale. It is deeply frozen, and stays the same object until it changes. */
  readonly state: Readonly<State>
  /** It stays the same object until it changes. */
  readonly status: ReplicatedStateStatus
  /**
   * States with commands that this peer had and that `state` has lost. They stay on disk until you discard them. The list stays
   * the same object until it changes.
   */
  readonly archives: readonly ArchivedState[]
  /** Deletes an archive, typically after the user has exported it. */
  discardArchive(id: string): Promise<void>
  /**
   * Calls the listener now, and whenever `state`, `status` or `archives` changes. Returns a function that unsubscribes. It fits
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
   * Continues without a majority that is permanently lost, from the most recent replica that is reachable. If the old voters
   * return, **the history with more commands wins**, and the other is archived. Does nothing if the state is available.
   * Otherwise, unless `status.canRecover` is true, it rejects with the code `offline`, `storage-full`, `incompatible` or `too-early`.
   */
  recover(options?: DispatchOptions): Promise<void>
  /** Hands this peer's vote and leadership to others, then stops. It waits at most five seconds (longer on a slow network), or until the signal aborts. */
  leave(options?: { readonly signal?: AbortSignal }): Promise<void>
}

export type StopReason = 'outdated' | 'reducer-changed' | 'diverged' | 'storage' | 'failed' | 'left'

export interface ReplicatedStateStatus {
  /** Whether this peer can commit commands right now. */
  readonly isAvailable: boolean
  /**
   * Why it cannot, or null if it can.
   * - `connecting`: looking for a leader or catching up. Calls wait for it to end.
   * - `upgrading`: the state has an earlier `version`, which a voter still runs. Reads work, and commands wait.
   * - `offline`: this peer is disconnected or cannot reach any relay, so it cannot tell whether the voters are running.
   * - `no-majority`: this peer is online, but too few voters are reachable. It ends when they return, or with `recover()`.
   * - `storage-full`: this peer, or a voter that the majority needs, has no space to save. It ends by itself once there is.
   * - `incompatible`: too few voters are reachable, and a peer or relay runs another release of Tabswarm.
   * - `outdated`: the state has a later `version`, so this replica has stopped. Ask the user to reload.
   * - `reducer-changed`, `diverged`, `storage`, `failed`, `left`: this replica has stopped. Join again to get a new one.
   */
  readonly reason:
    | 'connecting'
    | 'upgrading'
    | 'offline'
    | 'no-majority'
    | 'storage-full'
    | 'incompatible'
    | StopReason
    | null
  /** The reason as an English sentence, or an empty string. */
  readonly message: string
  /** Whether this peer may vote and has been online for 20 seconds without finding a majority, which `recover()` requires. */
  readonly canRecover: boolean
  readonly role: 'leader' | 'voter' | 'learner'
  readonly leader: PeerId | null
  /** The voters that are reachable, including the leader and possibly this peer. */
  readonly voters: readonly PeerId[]
  /** The number of voters, reachable or not. */
  readonly voterCount: number
  /**
   * The reachable peers that receive the state but do not vote, possibly including this one. In a room of more than 13, the
   * list can lag by a second for every four members.
   */
  readonly learners: readonly PeerId[]
  /**
   * Whether the state is available and all of its voters are reachable `preferred` peers. Every tab can then close without
   * losing a committed command or blocking the state.
   */
  readonly isHeldByAlwaysOnPeers: boolean
  /** How many recoveries preceded the current group of voters. It decreases if an earlier group returns with more commands. */
  readonly recoveryCount: number
  /** False if this peer's replica is only in memory. */
  readonly isPersistent: boolean
}

/**
 * - `invalid`: an ID, initial state or command is malformed or too large.
 * - `reducer`: the reducer threw, or returned something that is not JSON.
 * - `reducer-changed`: the reducer does not reproduce the saved commands, or a migration is missing or threw. Nothing is lost.
 * - `too-early`: `recover()` was called before `status.canRecover` became true.
 * - `too-large`: the state or the result that the reducer returned exceeds its size limit.
 * - `interrupted`: a recovery or an expired session made it impossible to retry the command safely.
 * - `timeout`, `aborted`: the caller's limit ended the wait.
 * - Any other code is the `reason` of the status.
 */
export type ReplicatedStateErrorCode =
  | 'invalid'
  | 'reducer'
  | 'too-early'
  | 'too-large'
  | 'interrupted'
  | 'timeout'
  | 'aborted'
  | Exclude<ReplicatedStateStatus['reason'], 'connecting' | 'upgrading' | null>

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
