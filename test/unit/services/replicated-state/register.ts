// A compare-and-set register on replicated state. Its state also lists the commands that it has applied, so that a test
// can check that each took effect exactly once. This file runs in Node and in pages.

import type { ReplicatedState, ReplicatedStateError } from '../../../../src/services/replicated-state/public-types.ts'

export type Operation = { readonly id: number } & (
  | { readonly f: 'read'; readonly value: null }
  | { readonly f: 'write'; readonly value: number }
  | { readonly f: 'cas'; readonly value: readonly [number, number] }
)

/** In the terms of a Jepsen history. */
export type Completion = { readonly type: 'ok' | 'fail' | 'info'; readonly value?: number; readonly result?: boolean }

export const initial = { value: 0, applied: [] as number[] }
export type Register = ReplicatedState<typeof initial, Operation, boolean>

export function reducer(state: typeof initial, { id, f, value }: Operation) {
  const result = f === 'write' || (f === 'cas' && value[0] === state.value)
  return { state: { value: result ? id : state.value, applied: [...state.applied, id] }, result }
}

/** Its migration marks the state, and its reducer refuses a state that has been migrated twice or not at all. */
export const secondVersion = {
  version: 2,
  reducer(state: typeof initial & { migrationCount?: number }, operation: Operation) {
    if (state.migrationCount !== 1) throw new Error('the state has the wrong version')
    const next = reducer(state, operation)
    return { ...next, state: { ...next.state, migrationCount: 1 } }
  },
  migrations: [
    { from: 1, reducer, migrate: (state: any) => ({ ...state, migrationCount: (state.migrationCount ?? 0) + 1 }) },
  ],
}

export async function perform(register: Register, operation: Operation): Promise<Completion> {
  try {
    if (operation.f === 'read') return { type: 'ok', value: (await register.read()).value }
    const result = await register.dispatch(operation)
    return operation.f === 'cas' ? { type: 'ok', result } : { type: 'ok' }
  } catch (error) {
    if ((error as Error).name !== 'ReplicatedStateError') throw error
    return { type: (error as ReplicatedStateError).outcome === 'refused' ? 'fail' : 'info' }
  }
}
