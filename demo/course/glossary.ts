// Connects the course to the glossary: a page that lists every term, and definitions for the terms that a chapter emphasizes.

import { isFormOf, type Term } from '../../src/lab/glossary-terms.ts'
import { escapeHtml } from '../shared/escape-html.ts'

/** A word with several meanings, such as "partition", is defined only in a chapter that introduces one of them. */
export function defineEmphasizedTerms(html: string, chapter: string, glossary: readonly Term[]): string {
  return html.replace(/<em>([^<]+)<\/em>/g, (emphasis, text: string) => {
    const candidates = glossary.filter(term => isFormOf(term, text.replace(/[.:]$/, '')))
    const term = candidates.length === 1 ? candidates[0] : candidates.find(term => term.chapter === chapter)
    return term ? `<swarm-term definition="${escapeHtml(term.definition)}">${emphasis}</swarm-term>` : emphasis
  })
}

export function renderGlossary(
  glossary: readonly Term[],
  language: string,
  titleOf: (chapter: string) => string,
): string {
  const entries = glossary
    .toSorted((a, b) => a.forms[0]!.localeCompare(b.forms[0]!, language))
    .map(
      ({ id, chapter, forms, definition }) => `<dt id="${id}">${escapeHtml(forms[0]!)}</dt>
      <dd>${escapeHtml(definition)} <a href="./${chapter}.html">${titleOf(chapter)}</a></dd>`,
    )
  return `<dl class="glossary">${entries.join('\n')}</dl>`
}
