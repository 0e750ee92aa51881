// Reactive controller that loads the texts of a lab in the element's language, and reloads them when the lab or the language
// changes.

import type { LitElement, ReactiveController } from 'lit'
import type { Lab } from '../../../lab/define-lab.ts'
import { englishLabTexts, type LabTexts, loadLabTexts } from '../../../lab/texts.ts'

interface TextSource<Texts> {
  /** Shown until the right language is loaded. */
  english(lab: Lab): Texts
  load(lab: Lab, language: string): Promise<Texts>
}

const labTexts: TextSource<LabTexts> = { english: englishLabTexts, load: loadLabTexts }

export class LabTextsController<Texts = LabTexts> implements ReactiveController {
  readonly #host: LitElement
  readonly #labAndLanguage: () => { readonly lab: Lab | undefined; readonly language: string }
  readonly #source: TextSource<Texts>
  #lab: Lab | undefined
  #language = ''
  #texts: Texts | null = null

  constructor(
    host: LitElement,
    labAndLanguage: () => { readonly lab: Lab | undefined; readonly language: string },
    source = labTexts as TextSource<any>,
  ) {
    this.#host = host
    this.#labAndLanguage = labAndLanguage
    this.#source = source
    host.addController(this)
  }

  /** English until the translation is loaded; null while there is no lab. */
  get texts(): Texts | null {
    return this.#texts
  }

  hostUpdate(): void {
    const { lab, language } = this.#labAndLanguage()
    if (lab === this.#lab && language === this.#language) return
    const isNewLab = lab !== this.#lab
    this.#lab = lab
    this.#language = language
    if (isNewLab) this.#texts = lab === undefined ? null : this.#source.english(lab)
    if (lab !== undefined) void this.#load(lab, language)
  }

  async #load(lab: Lab, language: string): Promise<void> {
    const texts = await this.#source.load(lab, language)
    if (lab !== this.#lab || language !== this.#language) return // changed again while loading
    this.#texts = texts
    this.#host.requestUpdate()
  }
}
