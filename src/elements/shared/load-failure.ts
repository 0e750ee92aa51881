// Takes the place of a part whose code could not be downloaded.

import { html, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'

/** A retry removes the button, so the focus moves to the nearest ancestor that has a `tabindex`. */
export function renderLoadFailure(message: string, retry: () => void, t: Translator): TemplateResult {
  const onClick = ({ target }: Event) => {
    const container = (target as Element).closest<HTMLElement>('[tabindex]')
    container?.focus({ preventScroll: true })
    retry()
  }
  return html`<div class="load-failure">
    <p role="alert">${message} ${t('You may be offline, or a file may be missing from this site. If trying again does not help, reload the page.')}</p>
    <button type="button" @click=${onClick}>${t('Try again')}</button>
  </div>`
}
