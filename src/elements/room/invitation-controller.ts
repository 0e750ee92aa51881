// Invitations to a room: by link, or by manual signaling in a dialog if there is no server.

import { html, type LitElement, nothing, type ReactiveController, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import { InvitationError, type InvitationErrorCode } from '../../network/discovery/invitations/invitation-error.ts'
import { linkFields, withLinkFields } from '../../network/room/link.ts'
import type { Room } from '../../network/room/room.ts'
import { isLocalUrl } from '../../network/room/shared-page-url.ts'
import { pageLinkFields } from '../../services/page/page-link.ts'
import { pageRoomOf } from '../../services/page/page-room.ts'
import { copyFrom } from '../shared/copy-text.ts'
import { qrCode } from '../shared/qr-code.ts'
import { renderInvitation } from './invitation-view.ts'

/** Why an invitation or its answer was not accepted. */
type InvitationErrorKey = InvitationErrorCode | 'other'

type ManualSignalingState =
  | { readonly type: 'idle' }
  | { readonly type: 'busy' }
  | { readonly type: 'received' }
  | { readonly type: 'connected' }
  | { readonly type: 'invitation' | 'answer'; readonly text: string; readonly isCopied: boolean }
  | { readonly type: 'error'; readonly error: InvitationErrorKey }

const invitationErrorMessages = {
  invalid: msg('This text is incomplete. Copy all of it.'),
  'older-version': msg('The other device runs an older version. Ask its user to reload the page, then start over.'),
  'newer-version': msg('The other device runs a newer version. Reload this page to update, then start over.'),
  forged: msg('This text was changed on the way, or is not meant for you.'),
  expired: msg('This invitation has expired. Ask for a new one.'),
  used: msg('This text was already used. Each invitation is valid for one device.'),
  'other-room': msg('This invitation is for another room.'),
  own: msg('This is your own invitation. Send it to the other device.'),
  'not-asked': msg('This answer does not belong to an open invitation.'),
  'too-many': msg('There are too many open invitations. Wait until some have expired.'),
  unreachable: msg('The two devices cannot reach each other. Are both on the same network?'),
  other: msg('The connection failed. Try again.'),
}

const signalingMessages = {
  invitation: msg('Invitation'),
  answer: msg('Answer'),
}

function linkWithInvitation(link: string, text: string): string {
  const fields = linkFields(link)
  fields.set('invitation', text)
  return withLinkFields(link, fields).href
}

let takenInvitation: string | null = null

/** The invitation in the page's link. Each is returned only once, because several elements on a page can share a room. */
export function takeInvitationFromLink(): string | null {
  const handed = pageLinkFields().get('invitation')
  return handed === takenInvitation ? null : (takenInvitation = handed)
}

export class InvitationController implements ReactiveController {
  readonly #host: LitElement
  #signaling: ManualSignalingState = { type: 'idle' }
  hasAcceptedInvitation = false

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostDisconnected(): void {
    this.reset()
  }

  reset(): void {
    this.hasAcceptedInvitation = false
    this.#setState({ type: 'idle' })
  }

  open(): void {
    this.#dialog()?.showModal()
  }

  /** Fills in an invitation from a link. The page does not connect to the sender until the user accepts it. */
  offer(text: string): void {
    this.#setState({ type: 'received' })
    this.open()
    const field = this.#dialog()?.querySelector<HTMLTextAreaElement>('form textarea')
    if (field != null) field.value = text
  }

  #discardOffer(): void {
    if (this.#signaling.type !== 'received') return
    this.#dialog()?.querySelector('form')?.reset()
    this.#setState({ type: 'idle' })
  }

  async #accept(room: Room, text: string): Promise<void> {
    await this.#attempt(async () => {
      const answer = await room.accept(text)
      this.hasAcceptedInvitation = true
      return answer === null ? { type: 'connected' } : { type: 'answer', text: answer, isCopied: false }
    })
  }

  /** `access` says what the link shares. */
  render(room: Room, access: string, t: Translator): TemplateResult {
    const link = pageRoomOf(room).linkTo()
    return html`<h3>${t('Invite')}</h3>
      ${renderInvitation(link, access, t)}
      <button class="quiet" part="button" @click=${() => this.open()}>${t('Invite without a server')}…</button>
      ${this.#renderDialog(link, room, t)}`
  }

  #renderDialog(link: string, room: Room, t: Translator): TemplateResult {
    const isBusy = this.#signaling.type === 'busy'
    return html`<dialog part="dialog" aria-labelledby="by-hand" @close=${() => this.#discardOffer()}>
      <header><h3 id="by-hand">${t('Invite without a server')}</h3>
        <button class="quiet" part="button" @click=${() => this.#dialog()?.close()}>${t('Close')}</button></header>
      <p class="quiet-text">${t('Two devices connect by exchanging two texts: an invitation and its answer. Send them by any means, or scan the QR code.')}</p>
      <button part="button" ?hidden=${this.#signaling.type === 'received'} ?disabled=${isBusy}
        @click=${() => void this.#createInvitation(room)}>${t('Create an invitation')}</button>
      <div class="handed" aria-live="polite">${this.#renderSignaling(link, t)}</div>
      <form @submit=${(event: SubmitEvent) => this.#acceptTyped(event, room)}>
        <label>${t('Received invitation or answer')}<textarea name="handed" rows="3" required spellcheck="false"></textarea></label>
        <button part="button" ?disabled=${isBusy}>${t('Accept')}</button>
      </form>
    </dialog>`
  }

  #renderSignaling(link: string, t: Translator): TemplateResult | typeof nothing {
    const signaling = this.#signaling
    if (signaling.type === 'idle') return nothing
    if (signaling.type === 'received')
      return html`<p>${t('Your link contains an invitation. Accept it only if you trust its sender, who then sees your IP address and can enter this room.')}</p>`
    if (signaling.type === 'busy') return html`<p>${t('Connecting…')}</p>`
    if (signaling.type === 'connected') return html`<p class="good">${t('Connected.')}</p>`
    if (signaling.type === 'error') return html`<p class="error">${t(invitationErrorMessages[signaling.error])}</p>`
    const { text, isCopied } = signaling
    // A camera app can open a link directly. A localhost link is useless on another device, so in that case the code
    // holds only the text.
    const code = signaling.type === 'invitation' && !isLocalUrl(link) ? linkWithInvitation(link, text) : text
    return html`<p>${signaling.type === 'invitation' ? t('Send this invitation to one other device. It is valid for ten minutes. Then paste the answer below.') : t('Send this answer to the person who invited you.')}</p>
      ${qrCode(code, t('QR code of the invitation'))}
      <label>${t(signalingMessages[signaling.type])}<textarea readonly rows="3" .value=${text}></textarea></label>
      <div class="row">
        ${
          navigator.clipboard
            ? html`<button class="quiet" part="button" @click=${({ target }: Event) => void this.#copySignalingText(signaling.type, target as Element)}>
              ${isCopied ? t('Copied') : t('Copy')}</button>`
            : nothing
        }
        ${
          'share' in navigator
            ? html`<button class="quiet" part="button" @click=${() => void navigator.share({ text }).catch(() => {})}>
              ${t('Share')}</button>`
            : nothing
        }
      </div>`
  }

  #acceptTyped(event: SubmitEvent, room: Room): void {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const text = String(new FormData(form).get('handed') ?? '')
    form.reset()
    void this.#accept(room, text)
  }

  async #createInvitation(room: Room): Promise<void> {
    await this.#attempt(async () => ({ type: 'invitation', text: await room.invite(), isCopied: false }))
  }

  async #copySignalingText(type: 'invitation' | 'answer', button: Element): Promise<void> {
    const field = button.closest('.row')!.previousElementSibling!.querySelector('textarea')!
    this.#setState({ type, text: field.value, isCopied: await copyFrom(field) })
  }

  async #attempt(run: () => Promise<ManualSignalingState>): Promise<void> {
    this.#setState({ type: 'busy' })
    try {
      this.#setState(await run())
    } catch (error) {
      this.#setState({ type: 'error', error: error instanceof InvitationError ? error.code : 'other' })
    }
  }

  #setState(signaling: ManualSignalingState): void {
    this.#signaling = signaling
    this.#host.requestUpdate()
  }

  #dialog(): HTMLDialogElement | null {
    return this.#host.renderRoot.querySelector('dialog')
  }
}
