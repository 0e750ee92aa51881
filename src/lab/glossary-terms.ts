// Translates the glossary and finds its terms in running text.

import { loadTranslator } from '../locales/load-translator.ts'
import { glossaryByChapter } from './glossary.ts'

export interface Term {
  readonly id: string
  readonly chapter: string
  /** The ways to write it. The first is the headword. */
  readonly forms: readonly string[]
  readonly definition: string
}

export async function loadGlossary(language: string): Promise<readonly Term[]> {
  const t = await loadTranslator(language, 'glossary')
  return Object.entries(glossaryByChapter).flatMap(([chapter, entries]) =>
    Object.entries(entries).map(([id, [forms, definition]]) => ({
      id,
      chapter,
      forms: t(forms, {}, id).split(/\s*,\s*/),
      definition: t(definition),
    })),
  )
}

export type Segment = string | { readonly text: string; readonly term: Term }

/** Returns a function that splits text at these terms. The longest form wins, so "stale read" is not cut short at "stale". */
export function termSplitter(terms: readonly Term[]): (text: string) => Segment[] {
  if (terms.length === 0) return text => [text]
  const forms = terms
    .flatMap(term => term.forms.map(form => ({ form, term })))
    .sort((a, b) => b.form.length - a.form.length)
  const alternatives = forms.map(({ form }) => `(${formPattern(form)})`)
  const pattern = new RegExp(`(?<![\\p{L}\\d_-])(?:${alternatives.join('|')})(?![\\p{L}\\d_-])`, 'giu')
  return text => {
    const segments: Segment[] = []
    let end = 0
    for (const { 0: found, index, ...groups } of text.matchAll(pattern)) {
      const { term } = forms.find((_, position) => groups[position + 1] !== undefined)!
      segments.push(text.slice(end, index), { text: found, term })
      end = index + found.length
    }
    return [...segments, text.slice(end)].filter(segment => segment !== '')
  }
}

/** Whether the whole text is one of the term's forms. */
export function isFormOf({ forms }: Term, text: string): boolean {
  const initial = text.charAt(0).toLowerCase() // Compiling a pattern for every form would slow down the site's build.
  return forms.some(form => form[0]!.toLowerCase() === initial && new RegExp(`^${formPattern(form)}$`, 'i').test(text))
}

const formPattern = (form: string): string => form.split(' ').map(wordPattern).join('\\s')

/** Any word may be plural, because Spanish and Portuguese adjectives agree with their nouns. */
const wordPattern = (word: string): string => `${word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?:e?s)?`
