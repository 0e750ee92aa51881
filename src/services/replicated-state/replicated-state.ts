// Creates and joins replicated state. Raft loads on first use, so a page that does not call these never downloads it.

import type { Room } from '../../network/room/room.ts'
import type {
  CommandContext,
  CreateReplicatedStateOptions,
  JoinReplicatedStateOptions,
  ReplicatedState,
} from './public-types.ts'

/** Starts a new state with a random ID, and with this peer as its only voter. Other peers need that ID to join. */
export function createReplicatedState<State, Command, Result = undefined>(
  room: Room,
  options: CreateReplicatedStateOptions<State, Command, Result>,
): Promise<ReplicatedState<State, Command, Result>>
/** Infers the result of a reducer that returns objects of several shapes. */
export function createReplicatedState<State, Command, Output extends { readonly result?: unknown }>(
  room: Room,
  options: Omit<CreateReplicatedStateOptions<State, Command>, 'reducer'> & {
    readonly reducer: (state: State, command: Command, context: CommandContext) => Output & { readonly state: State }
  },
): Promise<ReplicatedState<State, Command, Output['result']>>
export async function createReplicatedState(room: Room, options: CreateReplicatedStateOptions<any, any, unknown>) {
  return await (await import('./open-state.ts')).createState(room, options)
}

/**
 * Joins a state that some peer has created, or resumes it from disk. Resolves once this peer has caught up, or has a
 * copy and cannot reach a majority yet, in which case the copy may be stale. It never creates a state,
 * however long the room seems empty.
 */
export function joinReplicatedState<State, Command, Result = undefined>(
  room: Room,
  id: string,
  options: JoinReplicatedStateOptions<State, Command, Result>,
): Promise<ReplicatedState<State, Command, Result>>
/** Infers the result of a reducer that returns objects of several shapes. */
export function joinReplicatedState<State, Command, Output extends { readonly result?: unknown }>(
  room: Room,
  id: string,
  options: Omit<JoinReplicatedStateOptions<State, Command>, 'reducer'> & {
    readonly reducer: (state: State, command: Command, context: CommandContext) => Output & { readonly state: State }
  },
): Promise<ReplicatedState<State, Command, Output['result']>>
export async function joinReplicatedState(
  room: Room,
  id: string,
  options: JoinReplicatedStateOptions<any, any, unknown>,
) {
  return await (await import('./open-state.ts')).joinState(room, id, options)
}
