// A Lit directive that marks a lab's glossary terms in its text. The text appears at once, and gains its marks when the glossary
// has loaded.

import { html } from 'lit'
import { AsyncDirective, directive } from 'lit/async-directive.js'
import type { Lab } from '../../../lab/define-lab.ts'
import type { Segment } from '../../../lab/glossary-terms.ts'
import { loadElement } from '../../element-loaders.ts'
import { nextPaint } from '../../shared/lazy-loading.ts'

type Splitter = (text: string) => Segment[]
type Render = (markTerms: (text: string) => unknown) => unknown

class WithTerms extends AsyncDirective {
  #key = ''
  #split: Splitter = text => [text]
  #render: Render = () => ''

  render({ terms = [] }: Pick<Lab, 'terms'>, language: string, render: Render): unknown {
    this.#render = render
    const key = [language, ...terms].join()
    if (key !== this.#key) {
      this.#key = key
      this.#split = text => [text]
      if (terms.length > 0) this.#load(key, terms, language).catch(reportError)
    }
    return this.#marked()
  }

  async #load(key: string, ids: readonly string[], language: string): Promise<void> {
    await nextPaint()
    const [{ loadGlossary, termSplitter }] = await Promise.all([
      import('../../../lab/glossary-terms.ts'),
      loadElement('swarm-term'),
    ])
    const glossary = await loadGlossary(language)
    if (key !== this.#key) return
    this.#split = termSplitter(glossary.filter(({ id }) => ids.includes(id)))
    if (this.isConnected) this.setValue(this.#marked())
  }

  /** Marks only the first use of each term. */
  #marked(): unknown {
    const seen = new Set<string>()
    return this.#render(text =>
      this.#split(text).map(segment => {
        if (typeof segment === 'string') return segment
        if (seen.has(segment.term.id)) return segment.text
        seen.add(segment.term.id)
        return html`<swarm-term .definition=${segment.term.definition}>${segment.text}</swarm-term>`
      }),
    )
  }
}

/** Use it as `withTerms(lab, language, markTerms => markTerms(text))`. */
export const withTerms = directive(WithTerms)
