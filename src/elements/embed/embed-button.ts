// Opens the Embed dialog of an element. The dialog's code loads on the first click.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { isSingleFile } from '../shared/site-url.ts'
import type { Widget } from './snippets.ts'

export async function openEmbedDialog(host: LitElement, widget: Omit<Widget, 'tag'>): Promise<void> {
  const { showEmbedDialog } = await import('./embed-dialog.ts')
  await showEmbedDialog(host, { ...widget, tag: host.localName })
}

/** A calculator's heading, with its Embed button. */
export function renderHeading(host: LitElement, title: string, t: Translator): TemplateResult {
  const button = html`<button type="button" aria-haspopup="dialog" @click=${() => openEmbedDialog(host, { title, attributes: {} })}>${t('Embed')}</button>`
  return html`<div class="heading"><h3 id="title">${title}</h3>${isSingleFile ? nothing : button}</div>`
}
