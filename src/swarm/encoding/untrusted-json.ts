// `JSON.parse` for the text of a peer, protected against hash flooding (CVE-2025-27209). V8 interns keys and short values, and
// some of them collide whatever its seed: a megabyte of those blocks a page of Chromium for minutes, in a call that cannot be
// interrupted. So they are replaced by placeholders for that call, and put back within a time limit.

import { setField } from '../../core/sparse-record.ts'

/** The hash of a longer string is its length. */
export const hashedLengthMax = 16_383
/** Longer keys are slow to compare when they collide, and slow to parse, which would raise their own time limit. */
export const shortKeyLengthMax = 256
const longKeysLengthMax = 1024 * shortKeyLengthMax
/**
 * Digits are hashed by their value, and the other collisions need characters outside of ASCII, or long strings, whose length escaped
 * quotes could hide. A tilde begins a placeholder.
 */
const needsPlaceholder = /[\x80-\uffff]|\\["u]|"(?:\d{2,10}"|~|[^"]{16384})/
/**
 * Also one that is not terminated, or the search would begin again at each of its escaped quotes. The part without escapes is only
 * a shortcut, seven times as fast; repeating it after each escape would overflow the stack.
 */
const stringLiteral = /"[^"\\]*.*?(?:(?<!\\)(?:\\\\)*"|$)/gs
/** A value of more than ten characters is not interned. */
const padding = ' '.repeat(11)

/** Keys that do not collide take about as long as parsing their placeholders, on any computer. */
const keysMsMax = (parseMs: number): number => 50 + 8 * parseMs
/** What one key counts at most: garbage collection or a busy computer can pause any of them. */
const keyMsMax = 5

/** The same result as `JSON.parse`, but colliding keys throw a `RangeError`, as deep nesting may. */
export function parseUntrustedJson(text: string): unknown {
  if (!needsPlaceholder.test(text)) return JSON.parse(text)
  const startMs = performance.now()
  const strings: string[] = []
  const withPlaceholders = text.replace(stringLiteral, literal => {
    if (!needsPlaceholder.test(literal)) return literal
    const string = parseWithoutInterning(literal)
    // Of duplicate keys, the last one counts, however each is spelled.
    const canonical = literal.includes('\\') ? JSON.stringify(string) : literal
    return needsPlaceholder.test(canonical) ? `"~${strings.push(string) - 1}"` : canonical
  })
  const parsed: unknown = JSON.parse(withPlaceholders)
  return restoreStrings(parsed, strings, keysMsMax(performance.now() - startMs))
}

const parseWithoutInterning = (literal: string): string =>
  JSON.parse(`"${padding}${literal.slice(1)}`).slice(padding.length)

function restoreStrings(parsed: unknown, strings: readonly string[], limitMs: number): unknown {
  let keysMs = 0
  let longKeysLength = 0
  const originalOf = (text: string) => (isPlaceholder(text) ? strings[Number(text.slice(1))]! : text)

  function restore(value: any): unknown {
    if (typeof value === 'string') return originalOf(value)
    if (typeof value !== 'object' || value === null) return value
    if (Array.isArray(value)) return value.map(restore)
    const keys = Object.keys(value)
    for (const key of keys) value[key] = restore(value[key])
    return keys.some(isPlaceholder) ? restoreKeys(value) : value
  }

  function restoreKeys(object: object): object {
    const restored = {}
    for (const [key, value] of Object.entries(object)) {
      const original = originalOf(key)
      const startMs = performance.now()
      setField(restored, original, value)
      if (!isPlaceholder(key)) continue
      keysMs += Math.min(performance.now() - startMs, keyMsMax)
      if (original.length > shortKeyLengthMax) longKeysLength += original.length
      if (keysMs > limitMs || longKeysLength > longKeysLengthMax) throw new RangeError('JSON: its keys collide')
    }
    return restored
  }

  return restore(parsed)
}

const isPlaceholder = (text: string): boolean => text.startsWith('~')
