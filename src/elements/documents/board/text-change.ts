// The change between two versions of a short text, and a three-way merge for texts that are stored as plain strings.

import type { PlainTextChange } from '../../../services/documents/plain-text.ts'

/** The smallest single replacement, so that concurrent edits merge well. */
export function changeBetween(before: string, after: string): PlainTextChange {
  const shorter = Math.min(before.length, after.length)
  let start = 0
  while (start < shorter && before[start] === after[start]) start++
  if (splitsSurrogatePair(before, start)) start--
  let end = 0
  while (end < shorter - start && before[before.length - 1 - end] === after[after.length - 1 - end]) end++
  if (splitsSurrogatePair(before, before.length - end)) end--
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) }
}

interface TextVersions {
  /** The text when the user started to type. */
  readonly original: string
  /** The text after other people's edits. */
  readonly current: string
  readonly typed: string
}

/** If both changed the same characters, the typed text wins. */
export function mergeTexts({ original, current, typed }: TextVersions): string {
  if (typed === original || typed === current) return current
  const [theirs, own] = [changeBetween(original, current), changeBetween(original, typed)]
  if (theirs.to <= own.from) return applyChange(typed, theirs)
  return own.to <= theirs.from ? applyChange(current, own) : typed
}

const applyChange = (text: string, { from, to, insert }: PlainTextChange): string =>
  text.slice(0, from) + insert + text.slice(to)

/** yjs replaces both halves of a surrogate pair that gets split. */
const splitsSurrogatePair = (text: string, index: number): boolean => (text.codePointAt(index - 1) ?? 0) > 0xffff
