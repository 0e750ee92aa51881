// Decodes a message through its channel's schema into a name, fields and the range of bytes that each field takes.
// Secrets are removed here, so nothing that an inspector keeps or shows contains them.

import { ByteReader, MalformedError } from '../../engine/core/byte-reader-writer.ts'
import { toHex } from '../../engine/core/bytes.ts'
import { ellipsize } from '../../engine/core/ellipsize.ts'
import { isRecord, type Schema } from '../../engine/core/schema.ts'
import type { TrafficFormat } from '../../network/transport/traffic-tap.ts'
import { isSecretField, looksSecret } from './secrets.ts'

export interface MessageField {
  /** Such as `proposal.view`. */
  readonly path: string
  /** Null for a secret. */
  readonly text: string | null
  readonly start: number
  readonly end: number
  /** It belongs to a wrapper around the protocol's message. */
  readonly isEnvelope: boolean
}

export interface Dissection {
  /** The innermost `type`, as the schema spells it. Null if the message has none. */
  readonly type: string | null
  /** The message is an app's JSON. */
  readonly isJson: boolean
  readonly isDecoded: boolean
  /** The protocol's own come first. */
  readonly fields: readonly MessageField[]
  readonly omittedFieldCount: number
  /** The first `shownBytesMax`, with `hiddenByte` in place of each byte of a secret. */
  readonly bytes: Int16Array
}

export const hiddenByte = -1
const shownBytesMax = 512
const fieldsMax = 40
const textLengthMax = 120
/** Decoding a snapshot or a page of a file would stall the page. */
const decodedBytesMax = 131_072
const decodedValuesMax = 5000
/** Larger or deeper JSON is shown as one field. */
const splitBytesMax = 8192
const depthMax = 8
/** The fields in which a service wraps a protocol's message. */
const wrappingFields = ['message', 'request', 'operation']

interface Span {
  readonly name: string
  readonly start: number
  end: number
  readonly children: Span[]
}

/** A decoded value with its place in the message. `parts` is empty for a value that is shown as a whole. */
interface Part {
  readonly name: string
  readonly value: unknown
  readonly start: number
  readonly end: number
  readonly type?: string
  readonly parts: readonly Part[]
}

/** Schemas announce each field to their reader, for the sake of error messages. That also reveals the field's bytes. */
class SpanReader extends ByteReader {
  readonly root: Span
  readonly #open: Span[] = []

  constructor(bytes: Uint8Array, start: number) {
    super(bytes, 'message', decodedValuesMax)
    this.root = { name: '', start, end: start + bytes.length, children: [] }
  }

  override enterField(name: string): void {
    super.enterField(name)
    const span = { name, start: this.root.end - this.remaining, end: 0, children: [] }
    const parent = this.#open.at(-1) ?? this.root
    parent.children.push(span)
    this.#open.push(span)
  }

  override leaveField(): void {
    super.leaveField()
    const span = this.#open.pop()
    if (span !== undefined) span.end = this.root.end - this.remaining
  }
}

/** `knownSecrets` are hidden wherever they appear. */
export function dissect(bytes: Uint8Array, format: TrafficFormat, knownSecrets: readonly string[] = []): Dissection {
  const { schema, secretFields = [] } = format
  const shown = Int16Array.from(bytes.subarray(0, shownBytesMax))
  const root = schema !== null && bytes.length <= decodedBytesMax ? read(schema, bytes, 0) : null
  // Without the fields' names, there is no telling which bytes are secret.
  if (root === null)
    return {
      type: null,
      isJson: false,
      isDecoded: false,
      fields: [],
      omittedFieldCount: 0,
      bytes: shown.fill(hiddenByte),
    }

  const isJson = schema?.name.startsWith('JSON') === true && !(root.value instanceof Uint8Array)
  const { message, envelope } = unwrap(isJson ? splitJson(root, bytes) : root, bytes, format.payload)
  const fields: MessageField[] = []
  const addFields = (part: Part, parent: readonly string[], isEnvelope: boolean) => {
    const { name, value, start, end, type, parts } = part
    const path = name === '' ? parent : [...parent, name]
    const isListed = secretFields === 'all' ? parts.length === 0 : secretFields.includes(name)
    const isSecret =
      (isListed && typeof value !== 'number') ||
      isSecretField(name, value) ||
      (parts.length === 0 && looksSecret(searchableText(value), knownSecrets))
    const add = (text: string | null, until = end) =>
      fields.push({ path: path.join('.') || 'value', text, start, end: until, isEnvelope })
    if (isSecret) {
      shown.fill(hiddenByte, start, end)
      return void add(null)
    }
    if (type !== undefined && name !== '') add(type, parts[0]?.start)
    else if (parts.length === 0 && type === undefined && value !== undefined) add(textOf(value))
    for (const inner of parts) addFields(inner, path, isEnvelope)
  }
  addFields({ ...message, name: '' }, [], false)
  for (const part of envelope) addFields(part, [], true)

  const jsonType = isRecord(message.value) && fields.find(({ path }) => path === 'type')?.text
  return {
    type: message.type ?? (jsonType || null),
    isJson,
    isDecoded: true,
    fields: fields.slice(0, fieldsMax),
    omittedFieldCount: Math.max(0, fields.length - fieldsMax),
    bytes: shown,
  }
}

function read(schema: Schema<unknown>, bytes: Uint8Array, start: number): Part | null {
  try {
    const reader = new SpanReader(bytes, start)
    const value = schema.read(reader)
    reader.expectEnd()
    return partOf(reader.root, value)
  } catch (error) {
    if (error instanceof MalformedError) return null
    throw error
  }
}

function partOf({ name, start, end, children }: Span, value: unknown): Part {
  const [first] = children
  // A variant announces its type like a field, after the byte that encodes it.
  if (
    isRecord(value) &&
    children.length === 1 &&
    first !== undefined &&
    first.name === value.type &&
    first.start > start
  )
    return { ...partOf(first, value), name, start, type: first.name }
  const fields = (isRecord(value) || Array.isArray(value) ? value : {}) as Record<string, unknown>
  // A map or a set names its entries in a way of its own.
  const isPlain = children.every(child => Object.hasOwn(fields, child.name))
  return { name, value, start, end, parts: isPlain ? children.map(child => partOf(child, fields[child.name])) : [] }
}

/** Descends to the protocol's message, and collects the fields of the wrappers around it. */
function unwrap(
  outer: Part,
  bytes: Uint8Array,
  payload: Schema<unknown> | undefined,
): { message: Part; envelope: Part[] } {
  const carrier = outer.value instanceof Uint8Array ? outer : outer.parts.find(({ name }) => name === 'bytes')
  const isNodeMessage = carrier === outer || outer.type === 'nodeMessage'
  if (payload !== undefined && isNodeMessage && carrier?.value instanceof Uint8Array) {
    const start = carrier.end - carrier.value.length
    const message = read(payload, bytes.subarray(start, carrier.end), start)
    if (message !== null) return { message, envelope: outer.parts.filter(part => part !== carrier) }
  }
  const wrapped = outer.parts.find(({ name, type }) => type !== undefined && wrappingFields.includes(name))
  if (wrapped === undefined) return { message: outer, envelope: [] }
  const { message, envelope } = unwrap(wrapped, bytes, undefined)
  return { message, envelope: [...envelope, ...outer.parts.filter(part => part !== wrapped)] }
}

/** JSON is one value to its schema. Its fields can be located if the sender wrote it as `JSON.stringify` does. */
function splitJson(root: Part, bytes: Uint8Array): Part {
  if (bytes.length > splitBytesMax) return root
  const encoder = new TextEncoder()
  const lengthOf = (value: unknown) => encoder.encode(JSON.stringify(value)).length
  const encoded = encoder.encode(JSON.stringify(root.value))
  const start = root.end - encoded.length
  if (start < 0 || encoded.some((byte, index) => byte !== bytes[start + index])) return root
  const split = (name: string, value: unknown, from: number, depth: number): Part => {
    let next = from + 1
    const entries = typeof value === 'object' && value !== null && depth < depthMax ? Object.entries(value) : []
    const parts = entries.map(([key, inner]) => {
      const part = split(key, inner, next + (Array.isArray(value) ? 0 : lengthOf(key) + 1), depth + 1)
      next = part.end + 1
      return part
    })
    return { name, value, start: from, end: parts.length > 0 ? next : from + lengthOf(value), parts }
  }
  return split('', root.value, start, 0)
}

const jsonOf = (value: unknown): string =>
  JSON.stringify(value, (_, inner) => {
    if (inner instanceof Map) return Object.fromEntries(inner)
    if (inner instanceof Set) return [...inner]
    return inner instanceof Uint8Array ? toHex(inner.subarray(0, textLengthMax)) : inner
  }) ?? ''

const searchableText = (value: unknown): string =>
  value instanceof Uint8Array ? new TextDecoder().decode(value) : typeof value === 'string' ? value : jsonOf(value)

const textOf = (value: unknown): string =>
  ellipsize(
    value instanceof Uint8Array
      ? toHex(value.subarray(0, textLengthMax))
      : typeof value === 'string'
        ? value
        : jsonOf(value),
    textLengthMax,
  )
