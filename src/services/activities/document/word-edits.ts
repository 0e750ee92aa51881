// Turns an edit that names words into positions in one replica's text. A word owns the space before it, so that concurrent
// edits of neighboring words merge with one space between them.

export interface Range {
  readonly start: number
  readonly end: number
}

/** Replaces a range, which may be empty. */
export interface Splice extends Range {
  readonly inserted: string
}

/** The first occurrence that is not part of a longer word. */
export function findWords(text: string, words: string): Range | null {
  const splitsWord = (index: number) =>
    /[\p{L}\p{M}\p{N}]$/u.test(text.slice(Math.max(0, index - 2), index)) &&
    /^[\p{L}\p{M}\p{N}]/u.test(text.slice(index, index + 2))
  for (let start = text.indexOf(words); start >= 0; start = text.indexOf(words, start + 1)) {
    const end = start + words.length
    if (!splitsWord(start) && !splitsWord(end)) return { start, end }
  }
  return null
}

export function insertionAfter(text: string, { end }: Pick<Range, 'end'>, words: string): Splice {
  return { start: end, end, inserted: /\S/.test(text[end - 1] ?? '') ? spaced(words) : words }
}

export function insertionBefore(text: string, { start }: Range, words: string): Splice {
  if (text[start - 1] === ' ') return { start: start - 1, end: start - 1, inserted: spaced(words) }
  return { start, end: start, inserted: `${words} ` }
}

export function deletion(text: string, { start, end }: Range): Splice {
  if (text[start - 1] === ' ') return { start: start - 1, end, inserted: '' }
  const startsLine = (text[start - 1] ?? '\n') === '\n'
  return { start, end: startsLine && text[end] === ' ' ? end + 1 : end, inserted: '' }
}

export function replacement(text: string, range: Range, words: string): Splice {
  const { start, end } = deletion(text, range)
  return { start, end, inserted: start < range.start ? spaced(words) : words + text.slice(range.end, end) }
}

const spaced = (words: string): string => (/^[,.;:!?]/.test(words) ? words : ` ${words}`)
