// The lobby: code, link and QR code of a class, large enough for the last row.

import { html, nothing, type TemplateResult } from 'lit'
import type { ClassroomTexts } from '../../locales/classroom/texts.ts'
import { qrCode } from '../qr-code.ts'
import { isLocalUrl } from '../room/shared-page-url.ts'
import { classCodeOf, formatCode } from './class-keys.ts'
import { classLink, typedAddress } from './join-link.ts'

export function renderLobby(keyHash: string, texts: ClassroomTexts): TemplateResult {
  const link = classLink(keyHash)
  return html`<section class="lobby" part="lobby" aria-label=${texts.classCode}>
    <a href=${link} target="_blank" rel="noopener">${qrCode(link, texts.qrCode)}</a>
    <div>
      <p class="lead">${texts.howToJoin}</p>
      <p class="lead">${texts.orOpen}</p>
      <p class="address">${typedAddress()}</p>
      <p class="lead">${texts.andType}</p>
      <p class="class-code">${formatCode(classCodeOf(keyHash))}</p>
      ${isLocalUrl(link) ? html`<p class="trouble">${texts.localhostHint}</p>` : nothing}
    </div>
  </section>`
}

export const renderRecoveryCode = (recoveryCode: string, texts: ClassroomTexts): TemplateResult =>
  html`<details class="recovery"><summary>${texts.showRecoveryCode}</summary>
    <p><code>${formatCode(recoveryCode)}</code></p>
    <p class="quiet small">${texts.recoveryCodeHint}</p>
  </details>`
