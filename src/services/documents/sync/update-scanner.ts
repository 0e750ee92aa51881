// Skims the numbers, strings and values in a yjs update, and counts the objects that yjs would create for them.

import { documentObjectsMax, nestingDepthMax, sizeFactors } from '../limits.ts'

/** yjs cannot have written these bytes. */
export class MalformedUpdate extends Error {
  override readonly name: string = 'MalformedUpdate'
}

/** The update contains something that only a newer version of yjs can write, or a value that yjs could not encode again. */
export class UnsupportedUpdate extends MalformedUpdate {
  override readonly name = 'UnsupportedUpdate'
}

/** The update alone exceeds what any document may contain. */
export class OversizedUpdate extends MalformedUpdate {
  override readonly name = 'OversizedUpdate'
}

export const anyObjectTag = 118
const anyArrayTag = 117
const anyBytesTag = 116

/** The memory that values take, relative to a yjs item. */
const objectsPerValue = 1 / 8
const objectsPerContainer = 1 / 2
const objectsPerKey = 1

/** Configured like lib0's decoder. */
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

export class UpdateScanner {
  /** Never more than the bytes that were read. */
  objects = 0
  readonly #bytes: Uint8Array
  readonly #view: DataView
  #offset = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  }

  countObjects(count: number): void {
    this.objects += count
    this.limit('objects', this.objects, documentObjectsMax)
  }

  /** Stops early if the update is too large for any document. */
  limit(field: string, count: number, countMax: number): void {
    if (count > sizeFactors.firstDiff * countMax) throw new OversizedUpdate(`update.${field}: too many`)
  }

  fail(field: string, got: string): never {
    throw new MalformedUpdate(`update.${field}: unexpected ${got}, before byte ${this.#offset}`)
  }

  byte(field: string): number {
    if (this.#offset >= this.#bytes.length) this.fail(field, 'end')
    return this.#bytes[this.#offset++]!
  }

  /** Little-endian groups of seven bits. Most of an update consists of these, so the loop avoids a call per byte. */
  varUint(field: string): number {
    const bytes = this.#bytes
    let at = this.#offset
    let value = 0
    let unit = 1
    let byte: number
    do {
      if (at >= bytes.length) this.fail(field, 'end')
      byte = bytes[at++]!
      value += (byte & 0x7f) * unit
      unit *= 0x80
    } while (byte >= 0x80)
    this.#offset = at
    if (!Number.isSafeInteger(value)) this.fail(field, 'number beyond the safe integers')
    return value
  }

  skip(length: number, field: string): void {
    if (length > this.#bytes.length - this.#offset) this.fail(field, 'end')
    this.#offset += length
  }

  /** Returns the length in UTF-16 units. ASCII is checked four bytes at a time, without decoding it. */
  text(field: string): number {
    const length = this.varUint(field)
    const words = this.#view
    const start = this.#offset
    const end = start + length
    this.skip(length, field)
    let at = start
    while (at + 4 <= end && (words.getInt32(at) & 0x80808080) === 0) at += 4
    while (at < end && words.getUint8(at) < 0x80) at++
    return at === end ? length : this.#decodeFrom(field, start).length
  }

  decodedText(field: string): string {
    const length = this.varUint(field)
    this.skip(length, field)
    return this.#decodeFrom(field, this.#offset - length)
  }

  json(mayBeUndefined: boolean): void {
    const text = this.decodedText('json')
    this.countObjects(objectsOfJson(text))
    if (mayBeUndefined && text === 'undefined') return
    try {
      JSON.parse(text)
    } catch {
      this.fail('json', 'text')
    }
  }

  array(field: string, read: () => void): number {
    const count = this.varUint(field)
    for (let item = 0; item < count; item++) read()
    return count
  }

  /** A value of lib0's `writeAny`. */
  any(depth: number): void {
    if (depth > nestingDepthMax) throw tooDeep('any')
    const tag = this.byte('any')
    this.countObjects(tag >= anyBytesTag && tag <= anyObjectTag ? objectsPerContainer : objectsPerValue)
    if (tag === anyObjectTag) this.array('any', () => this.#entry(depth + 1))
    else if (tag === anyArrayTag) this.array('any', () => this.any(depth + 1))
    else if (tag === 125) this.#varInt()
    else if (tag === 119) this.text('any')
    else if (tag === anyBytesTag) this.skip(this.varUint('any'), 'any')
    else if (tag === 124) this.skip(4, 'any')
    else if (tag === 123 || tag === 122) this.skip(8, 'any')
    else if (tag < 120 || tag > 127) this.fail('any', `tag ${tag}`) // 120, 121, 126 and 127 are true, false, null and undefined
  }

  expectEnd(): void {
    if (this.#offset < this.#bytes.length) this.fail('end', `${this.#bytes.length - this.#offset} bytes`)
  }

  /** lib0 would make bytes under `__proto__` the object's prototype, and then fail to encode the document again. */
  #entry(depth: number): void {
    this.countObjects(objectsPerKey)
    const keyOffset = this.#offset
    this.text('any')
    if (this.#bytes[this.#offset] === anyBytesTag) {
      this.#offset = keyOffset
      if (this.decodedText('any') === '__proto__') throw new UnsupportedUpdate('update.any: bytes as a prototype')
    }
    this.any(depth)
  }

  /** A variable-length integer whose first byte contains a sign bit. */
  #varInt(): void {
    const first = this.byte('any')
    const magnitude = first < 0x80 ? 0 : (first & 0x3f) + 0x40 * this.varUint('any')
    if (!Number.isSafeInteger(magnitude)) this.fail('any', 'number beyond the safe integers')
  }

  #decodeFrom(field: string, start: number): string {
    try {
      return decoder.decode(this.#bytes.subarray(start, this.#offset))
    } catch {
      return this.fail(field, 'invalid UTF-8')
    }
  }
}

/** An upper bound, computed before the text is parsed. Throws if it is nested too deeply for `JSON.stringify`. */
function objectsOfJson(text: string): number {
  let objects = objectsPerValue
  let depth = 0
  for (let at = 0; at < text.length; at++) {
    const character = text[at]!
    if (character === '"') at = closingQuoteOf(text, at)
    else if (character === ',') objects += objectsPerValue
    else if (character === ':') objects += objectsPerKey
    else if (character === '}' || character === ']') depth--
    else if (character === '{' || character === '[') {
      objects += objectsPerContainer
      if (++depth > nestingDepthMax) throw tooDeep('json')
    }
  }
  return objects
}

function closingQuoteOf(text: string, openingQuote: number): number {
  let at = openingQuote + 1
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1
  return at
}

const tooDeep = (field: string) => new UnsupportedUpdate(`update.${field}: nesting deeper than ${nestingDepthMax}`)
