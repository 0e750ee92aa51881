// Parses a vote's options from the typed list, or from a question such as `Zoo or sea?`.

import { languages } from '../../../locales/languages.ts'

/** The word for "or" in each supported language. It can depend on the next word: Spanish uses "u" before an "o". */
const wordsForOr = languages.flatMap(language =>
  ['a', 'o'].map(next =>
    new Intl.ListFormat(language, { type: 'disjunction' }).format(['a', next]).slice(1, -1).trim(),
  ),
)
const separator = new RegExp(`,?\\s+(?:${wordsForOr.join('|')})\\s+|,\\s*`, 'i')

/**
 * Uses the comma-separated list if there is one. Otherwise uses the question, provided that each option is a single
 * word.
 */
export function voteOptions(typed: string, question: string): readonly string[] {
  if (typed.trim() !== '')
    return [...new Set(typed.split(',').map(option => option.trim()))].filter(option => option !== '')
  const words = question.replace(/^[\s¿]+|[\s?]+$/g, '').split(separator)
  return words.length > 1 && words.every(word => /^\S+$/.test(word)) ? words.map(capitalize) : []
}

const capitalize = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1)
