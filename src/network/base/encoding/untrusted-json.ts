// `JSON.parse` for text from a peer. V8 interns keys and short values, and a megabyte of colliding ones blocks a page for
// minutes (hash flooding, CVE-2025-27209). So a text with many strings is parsed token by token, which interns no values
// and limits the distinct keys. The limit depends only on the text, so a sender knows whether its message will be accepted.

import { setField } from '../../../engine/core/sparse-record.ts'

/** So few strings are harmless, and most texts have no more. */
export const nativeStringsMax = 128

/** Colliding keys take quadratic time. With this many, a text still takes a fraction of a second. */
export const distinctKeysMax = 8192

/**
 * A long key counts as several, because it is slow to compare. So does a non-ASCII key: those can be made to have
 * identical hashes under any seed.
 */
const weightOf = (key: string): number => Math.ceil((key.length + 1) / 64) * (/[^\p{ASCII}]/u.test(key) ? 8 : 1)

const tooManyKeysError = () =>
  new RangeError(
    `JSON: expected at most ${distinctKeysMax} distinct keys, or fewer if they are long or not ASCII; use an array`,
  )

/** Throws a `RangeError` if the JSON value has so many keys that `parseUntrustedJson` may refuse it. */
export function assertKeysFit(value: unknown): void {
  const keys = new Set<string>()
  const collect = (part: unknown): void => {
    if (typeof part !== 'object' || part === null) return
    if (!Array.isArray(part)) for (const key of Object.keys(part)) keys.add(key)
    for (const child of Object.values(part)) collect(child)
  }
  collect(value)
  if ([...keys].reduce((sum, key) => sum + weightOf(key), 0) > distinctKeysMax) throw tooManyKeysError()
}

/** The same result as `JSON.parse`, but too many distinct keys throw a `RangeError`, and deep nesting may overflow the stack. */
export function parseUntrustedJson(text: string): unknown {
  let position = -1
  for (let quoteCount = 0; quoteCount <= 2 * nativeStringsMax; quoteCount++) {
    position = text.indexOf('"', position + 1)
    if (position < 0) return JSON.parse(text)
  }
  return parseTokens(text)
}

/**
 * A string, a number or word, or another character. Also a string without an end, or the search would begin again at each of its
 * escaped quotes. `[^"\\]*` is only a shortcut: repeating it after each escape would overflow the stack.
 */
const token = /"[^"\\]*.*?(?:(?<!\\)(?:\\\\)*"|$)|[\w.+-]+|[^ \t\n\r]/gs

function parseTokens(text: string): unknown {
  const tokens = new RegExp(token)
  const nextToken = () => tokens.exec(text)?.[0] ?? unexpected()
  const keys = new DistinctKeys()

  function parseValue(first: string): unknown {
    if (first === '[') return parseArray()
    if (first === '{') return parseObject()
    return first.startsWith('"') ? parseString(first) : JSON.parse(first)
  }

  function parseArray(): unknown[] {
    const array: unknown[] = []
    parseItems(']', first => array.push(parseValue(first)))
    return array.slice() // `push` reserves 17 items, which triples the memory of nested arrays
  }

  function parseObject(): object {
    const object = {}
    parseItems('}', first => {
      const key = first.startsWith('"') && nextToken() === ':' ? parseString(first) : unexpected()
      setField(object, keys.add(key), parseValue(nextToken()))
    })
    return object
  }

  function parseItems(end: string, parseItem: (first: string) => void): void {
    const first = nextToken()
    if (first === end) return
    parseItem(first)
    for (let separator = nextToken(); separator !== end; separator = nextToken())
      parseItem(separator === ',' ? nextToken() : unexpected())
  }

  const value = parseValue(nextToken())
  return tokens.test(text) ? unexpected() : value
}

/** The keys of one text. It is a sorted list, because they could be made to collide in a `Set`. */
class DistinctKeys {
  readonly #sorted: string[] = []
  #weight = 0

  /** Returns the key's first copy, which the engine has to intern only once. */
  add(key: string): string {
    let [low, high] = [0, this.#sorted.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#sorted[middle]! < key) low = middle + 1
      else high = middle
    }
    if (this.#sorted[low] === key) return this.#sorted[low]!
    this.#weight += weightOf(key)
    if (this.#weight > distinctKeysMax) throw tooManyKeysError()
    this.#sorted.splice(low, 0, key)
    return key
  }
}

/** A value of more than ten characters is not interned. */
const padding = ' '.repeat(11)
const parseString = (literal: string): string => JSON.parse(`"${padding}${literal.slice(1)}`).slice(padding.length)

function unexpected(): never {
  throw new SyntaxError('JSON: unexpected token')
}
