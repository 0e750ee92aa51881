// What a reader can ask for: how often the most frequent words are in a text of their own.

import { textOf } from '../../core/schema.ts'
import type { RequestForm, RequestForms } from '../../lab/request-forms.ts'
import type { MapReduceNode } from './node-state.ts'
import type { MapReduce } from './schemas.ts'

const [lineCount, wordCount] = [5, 5]
const text = textOf(900)

const countText: RequestForm<MapReduce, MapReduceNode, { text: typeof text }> = {
  fields: { text },
  requestsFor({ text }) {
    const all = text.split(/\s+/).filter(word => word !== '')
    const perLine = Math.ceil(all.length / lineCount)
    const lines = Array.from({ length: lineCount }, (_, line) =>
      all
        .slice(line * perLine, (line + 1) * perLine)
        .join(' ')
        .slice(0, 200),
    )
    return [{ type: 'count', lines: lines.filter(line => line !== ''), words: mostFrequentWords(text) }]
  },
}

export const requestForms: RequestForms = { countText }

function mostFrequentWords(text: string): readonly string[] {
  const counts = new Map<string, number>()
  for (const word of text.toLowerCase().match(/\p{L}+/gu) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1)
  // Of two words that are equally frequent the longer one says more.
  const byCount = [...counts].sort(([one, left], [other, right]) => right - left || other.length - one.length)
  return byCount.slice(0, wordCount).map(([word]) => word.slice(0, 40))
}
