// Opens the Embed dialog of an element. The dialog's code loads on the first click.

import type { LitElement } from 'lit'
import type { Widget } from './snippets.ts'

/** The text of the caption that the page has given the element. */
export const captionOf = (host: Element): string =>
  host.querySelector(':scope > [slot=caption]')?.textContent?.replace(/\s+/g, ' ').trim() ?? ''

export async function openEmbedDialog(host: LitElement, widget: Omit<Widget, 'tag'>): Promise<void> {
  const { showEmbedDialog } = await import('./embed-dialog.ts')
  await showEmbedDialog(host, { ...widget, tag: host.localName, caption: captionOf(host) })
}
