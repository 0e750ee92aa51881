// Turns an application's reducer into the state machine that Raft replicates. States, commands and results stay
// encoded as JSON, so the reducer always works on a private copy, and sees the same value whether it was computed here
// or came from a snapshot.

import type { ReplicatedStateMachine } from '../../algorithms/replicated-state-machine.ts'
import { failCheck } from '../../engine/core/failed-check.ts'
import {
  bytesOf,
  enumOf,
  type Infer,
  isRecord,
  list,
  nullable,
  peer,
  record,
  type Schema,
  textOf,
  uint,
  variantOf,
} from '../../engine/core/schema.ts'
import { digest } from '../../engine/core/state-digest.ts'
import { json } from '../../network/base/encoding/value-schemas.ts'
import { emptyLineage, lineage, segmentId, withCommand } from './history/lineage.ts'
import type { CommandContext, Reducer } from './public-types.ts'

/** These leave room for headers within Raft's limits on a snapshot, a log entry and a session's cached responses. */
export const jsonBytesMax = { state: 64_000, command: 16_000, result: 4000 } as const
export const commandsPerBatchMax = 16
const errorLengthMax = 500

const [encoder, decoder] = [new TextEncoder(), new TextDecoder()]

class TooLargeError extends RangeError {}

/** Throws if the value is not JSON or is too large. */
export function encodeJson(value: unknown, kind: keyof typeof jsonBytesMax): Uint8Array {
  const bytes = encoder.encode(JSON.stringify(json.check(value, kind)))
  if (bytes.length <= jsonBytesMax[kind]) return bytes
  throw new TooLargeError(`${kind}: expected at most ${jsonBytesMax[kind]} bytes of JSON, got ${bytes.length}`)
}

export const decodeJson = (bytes: Uint8Array): any => JSON.parse(decoder.decode(bytes))

function encodedJson(kind: keyof typeof jsonBytesMax): Schema<Uint8Array> {
  const schema = bytesOf(jsonBytesMax[kind])
  const parse = (bytes: Uint8Array, path: string) => {
    try {
      decodeJson(bytes)
      return bytes
    } catch {
      return failCheck(path, 'JSON', bytes)
    }
  }
  return {
    ...schema,
    check: (value, path) => parse(schema.check(value, path), path),
    read: from => parse(schema.read(from), kind),
  }
}

/** `digest` covers every state and result that the first `count` commands produced. */
export const fingerprint = { count: uint, digest: textOf(16) }
/** `version` is the version of the application's reducer. */
export const machineState = record({ ...lineage, ...fingerprint, version: uint, json: encodedJson('state') })
export type MachineState = Infer<typeof machineState>

/** Commands from one peer, and the version of the reducer that they are meant for. */
export const batch = { version: uint, commands: list(bytesOf(jsonBytesMax.command), commandsPerBatchMax) }

/** The wire-format test records it. @public */
export const machineCommand = variantOf({
  /** The leader adds the other fields. It knows the sender from the authenticated connection. */
  batch: { ...batch, segment: segmentId, sender: peer, role: nullable(textOf(32)) },
  upgrade: { version: uint },
  /** The query for linearizable reads. */
  read: {},
})
export type MachineCommand = Infer<typeof machineCommand>

export function commandCountOf(logged: unknown): number {
  const { commands } = (logged ?? {}) as { commands?: unknown }
  return Array.isArray(commands) ? commands.length : 0
}

/** A result is empty if the reducer returned none. */
const reply = record({
  error: nullable(record({ code: enumOf('reducer', 'too-large', 'outdated'), message: textOf(4 * errorLengthMax) })),
  result: bytesOf(jsonBytesMax.result),
})
export type Reply = Infer<typeof reply>
export const batchResponse = record({ count: uint, sender: nullable(peer), replies: list(reply, commandsPerBatchMax) })
export type BatchResponse = Infer<typeof batchResponse>

export const initialMachineState = (initial: unknown, version: number): MachineState => ({
  ...emptyLineage,
  digest: '',
  version,
  json: encodeJson(initial, 'state'),
})

/** Both methods throw if this peer lacks the code for a version, which stops its replica before the step is saved. */
export interface Reducers {
  reducerOf(version: number): Reducer<any, any, unknown>
  upgrade(state: MachineState, version: number): MachineState
}

const none = new Uint8Array()

export function reducerMachine(
  reducers: Reducers,
  onApplied?: (state: MachineState) => void,
): ReplicatedStateMachine<MachineState, MachineCommand, BatchResponse> {
  return {
    name: 'reducer',
    command: machineCommand,
    response: batchResponse,
    state: machineState,
    initialState: initialMachineState(null, 1), // Never used: every replica starts from a snapshot.
    isQuery: ({ type }) => type === 'read',
    apply(state, logged) {
      // An upgrade adds nothing to the lineage, so it cannot make a history outrank one that has new commands.
      if (logged.type === 'upgrade') state = reducers.upgrade(state, logged.version)
      if (logged.type !== 'batch') return { state, response: { count: state.count, sender: null, replies: [] } }
      const { version, segment, sender, role, commands } = logged
      const reducer = reducers.reducerOf(state.version)
      const replies = commands.map((command): Reply => {
        if (version !== state.version) {
          const message = `The command is for version ${version}, and the state has version ${state.version}.`
          return { error: { code: 'outdated', message }, result: none }
        }
        const { json, error, result } = reduce(reducer, state.json, command, { sender, role })
        // The text of an error differs between JavaScript engines, so only its presence counts.
        const next = digest([state.digest, json, result, error !== null])
        state = { ...withCommand(state, segment), digest: next, version, json }
        return { error, result }
      })
      onApplied?.(state)
      return { state, response: { count: state.count, sender, replies } }
    },
  }
}

function reduce(
  reducer: Reducer<any, any, unknown>,
  json: Uint8Array,
  command: Uint8Array,
  context: CommandContext,
): Reply & { readonly json: Uint8Array } {
  try {
    const next: unknown = reducer(decodeJson(json), decodeJson(command), context)
    if (!isRecord(next) || !('state' in next)) throw new TypeError('expected it to return { state, result }')
    const result = next.result === undefined ? none : encodeJson(next.result, 'result')
    return { json: encodeJson(next.state, 'state'), result, error: null }
  } catch (error) {
    const code = error instanceof TooLargeError ? 'too-large' : 'reducer'
    const summary = code === 'too-large' ? "The reducer's output exceeds a size limit" : 'The reducer failed'
    const text = `${summary}: ${error instanceof Error ? error.message : String(error)}`
    // The round trip replaces lone surrogates, which cannot be sent.
    return {
      json,
      result: none,
      error: { code, message: decoder.decode(encoder.encode(text.slice(0, errorLengthMax))) },
    }
  }
}
