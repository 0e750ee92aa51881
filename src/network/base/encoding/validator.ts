// Lets an application use a Standard Schema validator, such as Zod's or Valibot's, in place of a built-in schema.

import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { decode } from '../../../engine/core/codec.ts'
import { bytesOf, type Schema } from '../../../engine/core/schema.ts'
import { multipartBytesMax } from './multipart-payload.ts'
import { decodeIfValid, encodeWithSchema } from './schema-codec.ts'
import { jsonOrBytes } from './value-schemas.ts'

/**
 * A built-in schema, or a synchronous [Standard Schema](https://standardschema.dev) validator. You send its `Input` and
 * receive its `Output`, which differ if it has defaults or transforms.
 */
export type Validator<Output, Input = Output> = Schema<Output> | StandardSchema<Input, Output>

/** The part of `StandardSchemaV1` that we use. The specification allows copying it, which spares users a dependency. */
interface StandardSchema<Input = unknown, Output = Input> {
  readonly '~standard': {
    readonly version: 1
    readonly validate: (value: unknown) => StandardResult<Output> | Promise<StandardResult<Output>>
    readonly types?: { readonly input: Input; readonly output: Output } | undefined
  }
}

type StandardResult<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly StandardIssue[] }

interface StandardIssue {
  readonly message: string
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined
}

/** Returns the validator's output, or throws a `MalformedError` that names the first invalid field. */
export function validate<Output>(validator: Validator<Output, unknown>, value: unknown, path: string): Output {
  if (!('~standard' in validator)) return validator.check(value, path)
  const result = validator['~standard'].validate(value)
  // Waiting for it would let later messages, requests and streams overtake this one.
  if ('then' in result) return refusePromise(validator, result, path)
  if (!result.issues) return result.value
  const { message = 'invalid value', path: segments = [] } = result.issues[0] ?? {}
  const keys = segments.map(segment => String(typeof segment === 'object' ? segment.key : segment))
  throw new MalformedError(`${[path, ...keys].join('.')}: ${message}`)
}

const reportedValidators = new WeakSet<StandardSchema>()

/** Zod also returns a promise, a rejected one, when a synchronous transform or refinement throws. */
function refusePromise(validator: StandardSchema, result: Promise<unknown>, path: string): never {
  const warnOnce = () => {
    // A peer that only receives has no call that could fail, and would otherwise drop every value in silence.
    if (!reportedValidators.has(validator)) console.warn(`${path}: asynchronous validators are not supported`)
    reportedValidators.add(validator)
  }
  result.then(warnOnce, () => {})
  throw new TypeError(`${path}: expected a synchronous validator, but this one is asynchronous or threw an exception`)
}

/** Validates and encodes a value. Throws if a receiver with the same validator would drop it. */
export function encodeValue(validator: Validator<unknown>, value: unknown, path: string): Uint8Array {
  if (!('~standard' in validator)) return encodeWithSchema(validator, validator.check(value, path))
  // The input travels, because a transform's output need not be JSON, or valid input for the receiver.
  const bytes = value === undefined ? new Uint8Array() : encodeWithSchema(input, input.check(value, path))
  // Validate what will arrive: JSON omits an undefined field, and turns an undefined item into null.
  validate(validator, decodeInput(bytes, path), path)
  return bytes
}

/** Returns null if the value is invalid. */
export function decodeValue<Output>(
  validator: Validator<Output, unknown>,
  bytes: Uint8Array,
  path: string,
): { readonly value: Output } | null {
  if (!('~standard' in validator)) return decodeIfValid(validator, bytes, path)
  try {
    return { value: validate(validator, decodeInput(bytes, path), path) }
  } catch {
    return null // Any peer can make a transform such as `new URL(text)` throw.
  }
}

/** The schema of the bytes that `encodeValue` writes. */
export const encodingOf = (validator: Validator<unknown>): Schema<unknown> =>
  '~standard' in validator ? input : validator

/** The encoding of a channel without schemas. Channels and records enforce their own, lower size limits. */
const input = jsonOrBytes(bytesOf(multipartBytesMax))

const decodeInput = (bytes: Uint8Array, path: string): unknown =>
  bytes.length === 0 ? undefined : decode(input, bytes, path, multipartBytesMax)
