// Renders a room's invitation link, and the question that comes before a page contacts public servers.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { isLocalUrl } from '../../network/room/shared-page-url.ts'
import type { PageRoom } from '../../services/page/page-room.ts'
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
  .invitation .note { color: var(--quiet); font-size: var(--small); }
`

/** `access` is a sentence that says what the link shares. */
export function renderInvitation(link: string, access: string, t: Translator): TemplateResult {
  const copy = async ({ target }: Event) => {
    await navigator.clipboard.writeText(link)
    Object.assign(target!, { textContent: t('Copied') })
  }
  return html`<div class="invitation">
    <p>${t('Scan the code or open the link on another device.')} ${access}</p>
    ${qrCode(link, t('QR code'))}
    <label>${t('Invitation link')}
      <input readonly .value=${link} @focus=${({ target }: Event) => (target as HTMLInputElement).select()}>
    </label>
    ${
      navigator.clipboard // only available in secure contexts
        ? html`<button type="button" class="quiet" part="button" .textContent=${t('Copy link')} @click=${copy}></button>`
        : nothing
    }
    <p class="note">${t('Participants can see each other’s IP addresses.')}
      ${isLocalUrl(link) ? t('This address only works on this computer. To invite other devices, open the page at an address that they can reach.') : nothing}</p>
  </div>`
}

export function renderPublicServerConsent(pageRoom: PageRoom, t: Translator): TemplateResult {
  return html`<div class="invitation">
    <p>${t('Devices on this site find each other through public Nostr relays and STUN servers. Those servers are run by third parties and see your IP address, but not your messages.')}</p>
    <button type="button" class="primary" @click=${() => pageRoom.allowPublicServers()}>${t('Use public servers')}</button>
  </div>`
}
