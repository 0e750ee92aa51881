// Renders the lobby, which shows the class code, link and QR code large enough to read from the back row.

import { html, nothing, render, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { isLocalUrl } from '../../network/room/shared-page-url.ts'
import { formatCode, shortIdOf } from '../../network/roster/owner-key.ts'
import type { PageRoom } from '../../services/page/page-room.ts'
import { renderPublicServerConsent } from '../room/invitation-view.ts'
import { qrCode } from '../shared/qr-code.ts'
import { classLink, typedAddress } from './join-link.ts'

export function renderLobby(keyHash: string, pageRoom: PageRoom, t: Translator): TemplateResult {
  const link = classLink(pageRoom)
  return html`<section class="lobby" part="lobby" aria-label=${t('Class code')}>
    <a href=${link} target="_blank" rel="noopener">${qrCode(link, t('QR code for joining this class'))}</a>
    <div>
      <p class="lead">${t('Scan this code to join.')}</p>
      <p class="lead">${t('Or open this address')}</p>
      <p class="address">${typedAddress(pageRoom)
        .split(/(?=[/#])/)
        .map(part => html`<wbr />${part}`)}</p>
      <p class="lead">${t('and type the class code:')}</p>
      <p class="class-code">${formatCode(shortIdOf(keyHash))}</p>
      ${isLocalUrl(link) ? html`<p class="error">${t('This link works only on this computer. To let students join, open this page at the network address that the relay printed.')}</p>` : nothing}
      ${pageRoom.servers === 'none' ? html`<p class="no-relay">${t('This site has no relay, so only tabs of this browser can join for now.')}</p>${renderPublicServerConsent(pageRoom, t)}` : nothing}
    </div>
  </section>`
}

/**
 * The code is rendered only after a click or key press, because a text fragment link (`#:~:text=`) can open a closed
 * `<details>`.
 */
export function renderRecoveryCode(recoveryCode: string, t: Translator): TemplateResult {
  const content = html`<p><code>${formatCode(recoveryCode)}</code></p>
    <p class="quiet small">${t('Write this code down so that you can resume the class on another device. Keep it private, because anyone who has it can control the class.')}</p>`
  const toggleContent = ({ target }: Event) => {
    const details = (target as HTMLElement).closest('details')!
    render(details.open ? nothing : content, details) // `open` changes after the click
  }
  return html`<details class="recovery"><summary @click=${toggleContent}>${t('Recovery code')}</summary></details>`
}
