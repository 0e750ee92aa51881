// The lobby: code, link and QR code of a class, large enough for the last row.

import { html, nothing, render, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { formatCode, shortIdOf } from '../../network/roster/owner-key.ts'
import { qrCode } from '../qr-code.ts'
import { isLocalUrl } from '../room/shared-page-url.ts'
import { classLink, typedAddress } from './join-link.ts'

export function renderLobby(keyHash: string, t: Translator): TemplateResult {
  const link = classLink(keyHash)
  return html`<section class="lobby" part="lobby" aria-label=${t('Class code')}>
    <a href=${link} target="_blank" rel="noopener">${qrCode(link, t('QR code of the link to this class'))}</a>
    <div>
      <p class="lead">${t('Scan this code to join.')}</p>
      <p class="lead">${t('Or open this address')}</p>
      <p class="address">${typedAddress()}</p>
      <p class="lead">${t('and type the class code:')}</p>
      <p class="class-code">${formatCode(shortIdOf(keyHash))}</p>
      ${isLocalUrl(link) ? html`<p class="error">${t('This link works on this computer only. For a class, open this page at the address that the relay has printed.')}</p>` : nothing}
    </div>
  </section>`
}

/** Only a click or key puts the code into the page: a link with a text fragment (`#:~:text=`) can open a closed `<details>`. */
export function renderRecoveryCode(recoveryCode: string, t: Translator): TemplateResult {
  const content = html`<p><code>${formatCode(recoveryCode)}</code></p>
    <p class="quiet small">${t('With it, you can lead this class from another device if this one fails. So can everybody else who knows it.')}</p>`
  const toggleContent = ({ target }: Event) => {
    const details = (target as HTMLElement).closest('details')!
    render(details.open ? nothing : content, details) // `open` changes after the click
  }
  return html`<details class="recovery"><summary @click=${toggleContent}>${t('Recovery code')}</summary></details>`
}
