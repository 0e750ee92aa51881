// The modal dialog around <swarm-embed>. It is in the top layer, so neither a small frame nor a scaled slide confines it.

import { css, html, type LitElement, render } from 'lit'
import { loadTranslator } from '../../locales/load-translator.ts'
import { loadElement } from '../element-loaders.ts'
import { adoptStyles } from '../shared/lazy-loading.ts'
import { languageOf } from '../shared/surroundings.ts'
import type { Widget } from './snippets.ts'

const styles = css`
  /* Its top stays in place when a tab of another height opens. */
  .embed-dialog { inline-size: 50rem; max-inline-size: 94vw; margin-block-start: calc(clamp(var(--space-3), 50vh - 23rem, 2 * var(--space-6))); padding: 0; border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); color: var(--ink); }
  .embed-dialog::backdrop { background: rgb(0 0 0 / 40%); }
  .embed-dialog > div { padding: var(--space-2) var(--space-3) var(--space-3); }
  .embed-dialog header { display: flex; align-items: center; justify-content: space-between; }
  .embed-dialog h2 { font-size: var(--large); }
  .embed-dialog header button { border-color: transparent; }
`

export async function showEmbedDialog(host: LitElement, widget: Widget): Promise<void> {
  const [t] = await Promise.all([loadTranslator(languageOf(host), 'ui'), loadElement('swarm-embed')])
  if (host.shadowRoot!.querySelector('.embed-dialog') !== null) return // It was clicked twice while loading.
  const title = t('Embed “{title}”', { title: widget.title })
  const dialog = Object.assign(document.createElement('dialog'), { className: 'embed-dialog', ariaLabel: title })
  dialog.addEventListener('close', () => dialog.remove())
  dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close())
  const content = html`<div>
    <header><h2>${title}</h2><button type="button" aria-label=${t('Close')} @click=${() => dialog.close()}>✕</button></header>
    <swarm-embed .widget=${widget}></swarm-embed>
  </div>`
  render(content, dialog)
  adoptStyles(host, styles)
  host.shadowRoot!.prepend(dialog)
  dialog.showModal()
}
