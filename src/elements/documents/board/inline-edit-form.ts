// Inline form for the text of a card or the title of a column. Enter saves, Escape cancels.

import { html, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'

interface InlineEditFormOptions {
  readonly label: string
  readonly value: string
  readonly lengthMax: number
  readonly t: Translator
  /** `typed` is null if the edit was canceled or left empty. */
  readonly finish: (typed: string | null) => void
}

export function renderInlineEditForm({ label, value, lengthMax, t, finish }: InlineEditFormOptions): TemplateResult {
  const submit = (event: Event) => {
    event.preventDefault()
    const form = event.currentTarget as HTMLFormElement
    const typed = String(new FormData(form).get('words') ?? '').trim()
    form.reset()
    finish(typed || null)
  }
  const press = (event: KeyboardEvent) => {
    if (event.isComposing) return // Enter confirms the input method's suggestion
    if (event.key === 'Escape') finish(null)
    else if (event.key === 'Enter' && !event.shiftKey && event.target instanceof HTMLTextAreaElement) submit(event)
  }
  return html`<form class="line" @submit=${submit} @keydown=${press}>
    <textarea
      name="words"
      rows="2"
      aria-label=${label}
      placeholder=${label}
      maxlength=${lengthMax}
      .value=${value}
    ></textarea>
    <div class="row">
      <button class="primary">${t('Save')}</button>
      <button type="button" @click=${() => finish(null)}>${t('Cancel')}</button>
    </div>
  </form>`
}
