// Renders an invitation for other devices, and the question that comes first when that takes public servers.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import { isLocalUrl } from '../../../network/room/shared-page-url.ts'
import { qrCode } from '../../shared/qr-code.ts'

export const invitePanelStyles = css`
  .invitation { display: grid; gap: var(--space-3); justify-items: start; max-inline-size: 26rem; }
  .invitation svg { inline-size: min(14rem, 100%); justify-self: center; }
  .invitation label { display: grid; inline-size: 100%; font-size: var(--small); }
  .invitation input {
    min-block-size: 2.25rem;
    padding-inline: var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
`

/** Whether a Tabswarm relay serves this page. A static host has none, so other devices need public servers there. */
export const pageHasRelay = (): boolean => document.querySelector('meta[name="tabswarm-relay"]') !== null

export function renderInvitation(link: string, t: Translator): TemplateResult {
  return html`<div class="invitation">
    <p>${t('Scan the code or open the link on another device. Anyone with the link can join.')}</p>
    ${qrCode(link, t('QR code'))}
    <label>${t('Invitation link')}
      <input readonly .value=${link} @focus=${({ target }: Event) => (target as HTMLInputElement).select()}>
    </label>
    ${isLocalUrl(link) ? html`<p class="quiet">${t('This address only works on this computer. To invite other devices, open the page at an address that they can reach.')}</p>` : nothing}
  </div>`
}

export function renderPublicServerConsent(accept: () => void, t: Translator): TemplateResult {
  return html`<div class="invitation">
    <p>${t('Devices on this site find each other through public Nostr relays and STUN servers. Those servers are run by third parties and see your IP address, but not your messages.')}</p>
    <button type="button" class="primary" @click=${accept}>${t('Use public servers')}</button>
  </div>`
}
