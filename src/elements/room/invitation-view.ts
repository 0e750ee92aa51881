// Renders a room's invitation link, and the question that comes before a page contacts public servers.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { isLocalUrl } from '../../network/room/shared-page-url.ts'
import { canOpenTab, canOpenWindow, openTab } from '../../services/page/browser-tabs.ts'
import type { PageRoom } from '../../services/page/page-room.ts'
import { copyFrom } from '../shared/copy-text.ts'
import { qrCode } from '../shared/qr-code.ts'

export const invitationStyles = css`
  .invitation { display: grid; gap: var(--space-3); justify-items: start; inline-size: 100%; max-inline-size: 26rem; }
  .invitation svg { inline-size: min(14rem, 100%); justify-self: center; }
  .invitation label { display: grid; grid-template-columns: minmax(0, 1fr); inline-size: 100%; font-size: var(--small); }
  .invitation input {
    min-block-size: 2.25rem;
    padding-inline: var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  .open-window svg { display: block; inline-size: 1.25em; fill: none; stroke: currentColor; stroke-width: 1.5; }
  .invitation .note { color: var(--quiet); font-size: var(--small); }
`

/** `access` is a sentence that says what the link shares. */
export function renderInvitation(link: string, access: string, t: Translator): TemplateResult {
  if (!isHosted()) return renderNotHosted(t)
  const copy = async ({ target }: Event) => {
    const button = target as HTMLElement
    if (await copyFrom(button.parentElement!.querySelector('input')!)) button.textContent = t('Copied')
  }
  return html`<div class="invitation">
    <p>${t('Scan the code or open the link on another device.')} ${access}</p>
    ${qrCode(link, t('QR code'))}
    <label>${t('Invitation link')}
      <input readonly .value=${link} @focus=${({ target }: Event) => (target as HTMLInputElement).select()}>
    </label>
    <button type="button" class="quiet" part="button" .textContent=${t('Copy link')} @click=${copy}></button>
    <p class="note">${t('Participants can see each other’s IP addresses.')}
      ${isLocalUrl(link) ? t('This address only works on this computer. To invite other devices, open the page at an address that they can reach.') : nothing}</p>
  </div>`
}

export function renderPublicServerConsent(pageRoom: PageRoom, t: Translator): TemplateResult {
  if (!isHosted()) return renderNotHosted(t)
  return html`<div class="invitation">
    <p>${t('Devices on this site find each other through public Nostr relays and STUN servers. Those servers are run by third parties and see your IP address, but not your messages.')}</p>
    <button type="button" class="primary" @click=${() => pageRoom.allowPublicServers()}>${t('Use public servers')}</button>
  </div>`
}

const isHosted = (): boolean => /^https?:$/.test(location.protocol)

const renderNotHosted = (t: Translator): TemplateResult =>
  html`<p class="invitation">${t('This page has no web address that another device could open. To invite one, put the file on a web server.')}</p>`

/** Says what to do instead wherever a new tab would be blocked, or could not find this one. */
export function renderAnotherTab(url: () => string, t: Translator): TemplateResult {
  if (canOpenTab())
    return html`<button type="button" class="primary" part="button" @click=${() => openTab(url())}>${t('Open a tab')}</button>`
  const text =
    origin === 'null' && location.protocol !== 'file:'
      ? t('This frame is sandboxed, so it cannot connect to your other tabs.')
      : t('To add a tab, open this page again in another tab of your browser.')
  return html`<span class="quiet">${text}</span>`
}

/** A tab hides the one that opened it, so a wide screen also offers a small window. */
export function renderOpenWindow(open: () => void, t: Translator): TemplateResult | typeof nothing {
  if (!canOpenWindow()) return nothing
  const label = t('Open a small window beside this one')
  return html`<button type="button" class="open-window" part="button" aria-label=${label} title=${label} @click=${open}>
    <svg viewBox="0 0 18 14" aria-hidden="true"><path d="M1 1h9v12H1zM12.5 4H17v9h-4.5z"></path></svg></button>`
}
