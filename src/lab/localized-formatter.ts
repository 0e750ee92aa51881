// Formats identifiers and plain data in the reader's language, such as `RequestVote (term: 2)`.

import { withNames } from '../diagrams/model/node-names.ts'
import { toHex } from '../engine/core/bytes.ts'
import { ellipsize } from '../engine/core/ellipsize.ts'
import { isRecord } from '../engine/core/schema.ts'
import type { Text, TextValue, TextValues } from '../engine/core/text.ts'
import type { Translator } from '../locales/translator.ts'
import { commonDisplayNames, type DisplayNames, messageOf, splitCamelCase } from './display-names.ts'

const itemsShownMax = 12
const bytesShownMax = 8
/** Enough for a JSON-RPC call. */
const textLengthMax = 80

export class LocalizedFormatter {
  /** Translates with the lab's catalogs. */
  readonly t: Translator
  readonly language: string
  /** What to call each node in place of its ID. */
  readonly #nodeNames: ReadonlyMap<string, string>
  readonly #displayNames: DisplayNames
  readonly #unnamedT: Translator
  #named: LocalizedFormatter | null = null
  readonly #numberFormats = new Map<number | undefined, Intl.NumberFormat>()

  constructor(displayNames: DisplayNames, t: Translator, nodeNames: ReadonlyMap<string, string> = new Map()) {
    this.#nodeNames = nodeNames
    this.#displayNames = { ...commonDisplayNames, ...displayNames }
    this.#unnamedT = t
    this.language = t.language
    this.t = withNodeNames(t, nodeNames)
  }

  /** The same formatter with these node names. It is expensive to build, so it is kept until the names are replaced. */
  naming(nodeNames: ReadonlyMap<string, string>): LocalizedFormatter {
    if (nodeNames.size === 0) return this
    if (this.#named === null || this.#named.#nodeNames !== nodeNames)
      this.#named = new LocalizedFormatter(this.#displayNames, this.#unnamedT, nodeNames)
    return this.#named
  }

  has(identifier: string): boolean {
    return this.#entry(identifier) !== undefined
  }

  /** Returns an identifier's display name, or else splits it into words: `lastLogIndex` becomes "last log index". */
  readonly name = (identifier: string): string => this.#entry(identifier) ?? splitCamelCase(identifier)

  /** Returns the display name of a node's role. */
  readonly role = (role: string): string => this.#entry(`role.${role}`) ?? this.name(role)

  /** Returns a node's name, or a text with the nodes in it named. */
  readonly node = (id: string): string => withNames(id, this.#nodeNames)

  /** Without `fractionDigits`, shows up to three decimal places. */
  readonly number = (value: number, fractionDigits?: number): string => {
    let format = this.#numberFormats.get(fractionDigits)
    if (format === undefined) {
      const digits = { minimumFractionDigits: fractionDigits, maximumFractionDigits: fractionDigits }
      format = new Intl.NumberFormat(this.language, fractionDigits === undefined ? {} : digits)
      this.#numberFormats.set(fractionDigits, format)
    }
    return format.format(value)
  }

  /** `field` is the name of the field that holds the value, if any. */
  readonly value = (value: unknown, field = ''): string => {
    if (typeof value === 'string')
      return this.#nodeNames.get(value) ?? this.#entry(`${field}.${value}`) ?? quoted(withNames(value, this.#nodeNames))
    if (typeof value === 'number') return this.number(value)
    if (typeof value === 'boolean' || value == null) return this.name(`${value ?? null}`)
    if (value instanceof Uint8Array)
      return `0x${toHex(value.subarray(0, bytesShownMax))}${value.length > bytesShownMax ? '…' : ''}`
    if (value instanceof Map)
      return `{${listed([...value], ([key, item]) => `${this.value(key)}: ${this.value(item)}`)}}`
    if (value instanceof Set || Array.isArray(value)) return `[${listed([...value], item => this.value(item, field))}]`
    return isRecord(value) && typeof value.type === 'string'
      ? this.variant(value as { readonly type: string })
      : `(${this.#fields(value)})`
  }

  /** Formats a message, timer, request, event or job. */
  readonly variant = ({ type, ...fields }: { readonly type: string }): string => {
    const inside = this.#fields(fields)
    return inside === '' ? this.name(type) : `${this.name(type)} (${inside})`
  }

  #fields(fields: object): string {
    const shown = Object.entries(fields).filter(([field, value]) => value !== 0 || this.#entry(`${field}.0`) !== '')
    return listed(shown, ([field, value]) => `${this.name(field)}: ${this.value(value, field)}`)
  }

  /** Ignores entries with placeholders, such as `bike {bike}`. Those are diagram phrases rather than names. */
  #entry(key: string): string | undefined {
    const text = Object.hasOwn(this.#displayNames, key) ? this.#displayNames[key] : undefined
    return text === undefined || messageOf(text).includes('{') ? undefined : this.t(text)
  }
}

/** Returns a translator that replaces the node IDs in its placeholder values with those nodes' names. */
export function withNodeNames(t: Translator, names: ReadonlyMap<string, string>): Translator {
  if (names.size === 0) return t
  const named = (value: TextValue): TextValue => {
    if (typeof value === 'string') return withNames(value, names)
    return typeof value === 'object' && value !== null ? { ...value, values: allNamed(value.values) } : value
  }
  const allNamed = (values: TextValues = {}): TextValues =>
    Object.fromEntries(Object.entries(values).map(([placeholder, value]) => [placeholder, named(value)]))
  const translate = (text: string | Text, values?: TextValues, context?: string) =>
    t(typeof text === 'string' ? text : { ...text, values: allNamed(text.values) }, allNamed(values), context)
  return Object.assign(translate, { language: t.language, number: t.number })
}

function listed<T>(items: readonly T[], textOf: (item: T) => string): string {
  const texts = items.slice(0, itemsShownMax).map(textOf)
  return [...texts, ...(items.length > itemsShownMax ? [`… +${items.length - itemsShownMax}`] : [])].join(', ')
}

/** Quotes text that contains spaces or punctuation. Simple tokens, including times of day, stay unquoted. */
function quoted(text: string): string {
  const short = ellipsize(text, textLengthMax)
  return /^[\p{L}\p{N}_][\p{L}\p{N}_.:-]*$/u.test(short) ? short : `“${short}”`
}
