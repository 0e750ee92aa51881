// An application's reducers and migrations, by version.

import { decodeJson, encodeJson, type MachineState, type Reducers } from './machine.ts'
import { type JoinReplicatedStateOptions, type Migration, type Reducer, ReplicatedStateError } from './public-types.ts'

type AnyReducer = Reducer<any, any, unknown>

export class Application implements Reducers {
  readonly version: number
  readonly #reducer: AnyReducer
  readonly #migrations: readonly Migration[]

  constructor({ reducer, version = 1, migrations = [] }: JoinReplicatedStateOptions<any, any, unknown>) {
    const invalid = (message: string) => new ReplicatedStateError('invalid', message)
    if (typeof reducer !== 'function') throw invalid('The reducer must be a function.')
    if (!Number.isInteger(version) || version < 1 || version > 2 ** 32)
      throw invalid(`version: expected a whole number from 1, got ${version}.`)
    this.#migrations = migrations.toSorted((left, right) => left.from - right.from)
    if (!this.#migrations.every(({ from }, index) => from === version - migrations.length + index))
      throw invalid(`migrations: expected one from each earlier version, up to ${version - 1} and without gaps.`)
    this.version = version
    this.#reducer = reducer
  }

  /** Throws unless this peer can work with a state of that version. */
  check(version: number): void {
    if (version > this.version)
      throw new ReplicatedStateError(
        'outdated',
        `The state has been upgraded to version ${version}, and this peer runs version ${this.version}. Reload to update.`,
      )
    if (version < this.version - this.#migrations.length)
      throw new ReplicatedStateError(
        'reducer-changed',
        `The state has version ${version}, and there is no migration from that version. Add one to \`migrations\`.`,
      )
  }

  reducerOf(version: number): AnyReducer {
    this.check(version)
    return this.#migrations.find(({ from, reducer }) => from >= version && reducer)?.reducer ?? this.#reducer
  }

  upgrade(state: MachineState, version = this.version): MachineState {
    for (const either of [state.version, version]) this.check(either)
    if (version <= state.version) return state
    let { json } = state
    for (const { from, migrate } of this.#migrations) {
      try {
        if (migrate && from >= state.version && from < version) json = encodeJson(migrate(decodeJson(json)), 'state')
      } catch (cause) {
        const message = `The migration from version ${from} failed: ${cause instanceof Error ? cause.message : cause}`
        throw new ReplicatedStateError('reducer-changed', message, { cause })
      }
    }
    return { ...state, version, json }
  }
}
