// Reactive controller that loads an element's translator for the language of the nearest `lang` attribute, and follows its
// changes.

import type { LitElement, ReactiveController } from 'lit'
import { type Language, matchLanguage } from '../../locales/languages.ts'
import { loadTranslator } from '../../locales/load-translator.ts'
import type { Translator } from '../../locales/translator.ts'
import { english } from '../../locales/translator.ts'
import { ancestorsOf, languageOf } from './surroundings.ts'

export class LocalizeController implements ReactiveController {
  readonly #host: LitElement
  readonly #catalogNames: readonly string[]
  readonly #langObserver = new MutationObserver(() => this.#updateLanguage())
  #code: Language | null = null
  #t = english
  /** Resolves once the host's language has loaded. If loading fails, it still resolves and the text stays unchanged. */
  loaded: Promise<void> | null = null

  /** The `ui` catalog is always loaded. */
  constructor(host: LitElement, ...moreCatalogNames: readonly string[]) {
    this.#host = host
    this.#catalogNames = ['ui', ...moreCatalogNames]
    host.addController(this)
  }

  /** English until the catalog has loaded. */
  get t(): Translator {
    return this.#t
  }

  get code(): Language {
    return this.#code ?? 'en'
  }

  hostConnected(): void {
    for (const ancestor of ancestorsOf(this.#host))
      this.#langObserver.observe(ancestor, { attributes: true, attributeFilter: ['lang'] })
    this.#updateLanguage()
  }

  hostDisconnected(): void {
    this.#langObserver.disconnect()
  }

  #updateLanguage(): void {
    const code = matchLanguage(languageOf(this.#host))
    if (code !== this.#code) this.loaded = this.#load(code).catch(reportError)
  }

  async #load(code: Language): Promise<void> {
    this.#code = code
    const t = await loadTranslator(code, ...this.#catalogNames)
    if (this.#code !== code) return // changed again while loading
    this.#t = t
    this.#host.requestUpdate()
  }
}
