// The Share dialog: creates a note's links, shows them, replaces them, and gives the command for an always-on peer.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { displayNameLengthMax, sanitizeDisplayName } from '../../src/elements/documents/collaborators.ts'
import { animalsIn } from '../../src/elements/shared/animal-names.ts'
import { copyFrom } from '../../src/elements/shared/copy-text.ts'
import { qrCode } from '../../src/elements/shared/qr-code.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { isLocalUrl } from '../../src/network/room/shared-page-url.ts'
import { authorIn, chosenName, rename } from '../../src/services/page/person.ts'
import { canEdit, hasRelay, isProtected, linkTo, type NoteAccess, newAccess } from './access.ts'
import { displayedTitle } from './content.ts'
import type { Note } from './library.ts'

export interface ShareOptions {
  readonly note: Note
  readonly notes: readonly Note[]
  /** Resolves to an explanation if it fails. */
  readonly setAccess: (access: NoteAccess | null) => Promise<string | null>
  readonly t: Translator
}

export const publicServersText = (t: Translator): string =>
  t(
    'This site has no relay, so devices find each other through public Nostr relays and STUN servers. Those are run by third parties, who see your IP address but not your notes.',
  )

export class ShareDialog {
  readonly #host: LitElement
  #isOpen = false
  #right: 'edit' | 'view' = 'edit'
  #showsQrCode = false
  #includesOtherNotes = true
  /** The text that was copied last. */
  #copied = ''
  #result: { readonly text: string; readonly isError: boolean } | null = null

  constructor(host: LitElement) {
    this.#host = host
  }

  async open(): Promise<void> {
    this.#update(() => {
      this.#isOpen = true
      this.#right = 'edit'
      this.#showsQrCode = false
      this.#copied = ''
      this.#result = null
    })
    await this.#host.updateComplete
    this.#dialog?.showModal()
  }

  close(): void {
    this.#dialog?.close()
  }

  render(options: ShareOptions): TemplateResult | typeof nothing {
    const { note, t } = options
    if (!this.#isOpen) return nothing
    return html`<dialog aria-labelledby="share-title" @close=${() => this.#update(() => (this.#isOpen = false))}>
      <div class="heading"><h2 id="share-title">${t('Share “{title}”', { title: displayedTitle(note, t) })}</h2>
        <button type="button" @click=${() => this.close()}>${t('Close')}</button></div>
      <p class=${this.#result?.isError ? 'error' : 'good'} role="status">${this.#result?.text ?? nothing}</p>
      ${note.access === null ? this.#renderPrivate(options) : this.#renderShared(options, note.access)}
    </dialog>`
  }

  #renderPrivate(options: ShareOptions): TemplateResult {
    const { t } = options
    const submit = (event: SubmitEvent) => {
      event.preventDefault()
      const name = sanitizeDisplayName(`${new FormData(event.target as HTMLFormElement).get('name') ?? ''}`)
      if (name !== '') rename({ tabIndex: 0 }, name)
      void this.#setAccess(options, newAccess(), null)
    }
    return html`<form @submit=${submit}>
      <p>${t('This note is private: it is stored only in this browser. Sharing gives it one link for editing and one for viewing. Its history stays on this device.')}</p>
      ${hasRelay() ? nothing : html`<p>${publicServersText(t)}</p>`}
      ${
        chosenName() === ''
          ? html`<label>${t('Your name, as others will see it')}
            <input name="name" autofocus maxlength=${displayNameLengthMax} autocomplete="nickname" placeholder=${authorIn(animalsIn(t)).name} /></label>`
          : nothing
      }
      <button class="primary" autofocus>${t('Create links')}</button>
    </form>`
  }

  #renderShared(options: ShareOptions, access: NoteAccess): TemplateResult {
    const { note, t } = options
    const rights = [
      ...(canEdit(access) ? (['edit'] as const) : []),
      ...(access.owner === '' ? [] : (['view'] as const)),
    ]
    const right = rights.includes(this.#right) ? this.#right : rights[0]!
    const link = linkTo(note.kind, access, right)
    const rightButton = (one: typeof right) =>
      html`<button type="button" aria-pressed=${one === right} @click=${() => this.#update(() => (this.#right = one))}>${one === 'edit' ? t('Can edit') : t('Can view')}</button>`
    return html`<div class="switch" role="group" aria-label=${t('Access')}>${rights.map(rightButton)}</div>
      <div class="row">
        <input readonly aria-label=${right === 'edit' ? t('Edit link') : t('View link')} .value=${link} @focus=${selectAll} />
        <button type="button" class="primary" autofocus @click=${this.#copy}>${this.#copied === link ? t('Copied') : t('Copy link')}</button>
        <button type="button" aria-expanded=${this.#showsQrCode} @click=${() => this.#update(() => (this.#showsQrCode = !this.#showsQrCode))}>${t('QR code')}</button>
      </div>
      ${this.#showsQrCode ? qrCode(link, t('QR code')) : nothing}
      <p>${right === 'edit' ? t('Anyone with this link can edit this note.') : t('Anyone with this link can read this note, but cannot change it.')} ${t('Your other notes stay private.')}
        ${isProtected(access) ? nothing : t('This is an old link, which others may be able to guess. Replace it below.')}
        ${isLocalUrl(link) ? t('This address only works on this computer. To invite other devices, open the page at an address that they can reach.') : nothing}</p>
      <p class="quiet">${t('Changes sync while two devices have Notes open.')} ${t('Participants can see each other’s IP addresses.')}</p>
      ${canEdit(access) ? keyed(access.room, html`${this.#renderPeerCommand(options)}${this.#renderRevoking(options)}`) : nothing}`
  }

  #renderPeerCommand({ note, notes, t }: ShareOptions): TemplateResult {
    const others = notes.filter(other => other.id !== note.id && other.access !== null && canEdit(other.access))
    // A quote in a link would end the shell's quoting.
    const links = [note, ...(this.#includesOtherNotes ? others : [])].map(
      ({ kind, access }) => `'${linkTo(kind, access!, 'edit').replaceAll("'", '%27')}'`,
    )
    const command = `npx --offline tabswarm peer ${links.join(' ')} --data tabswarm-data`
    const toggleOthers = () => this.#update(() => (this.#includesOtherNotes = !this.#includesOtherNotes))
    return html`<details>
      <summary>${t('Keep it available with an always-on peer')}</summary>
      ${
        hasRelay()
          ? html`<p id="peer-help">${t('Run this command on a computer that stays on. It can read the note, and serves it while every browser is closed.')}</p>
            ${
              others.length === 0
                ? nothing
                : html`<label class="check"><input type="checkbox" .checked=${this.#includesOtherNotes} @change=${toggleOthers} />
                  ${t('{count, plural, one {Also keep my other shared note} other {Also keep my # other shared notes}}', { count: others.length })}</label>`
            }
            <div class="row">
              <textarea readonly rows="3" spellcheck="false" aria-label=${t('Command')} aria-describedby="peer-help" .value=${command} @focus=${selectAll}></textarea>
              <button type="button" @click=${this.#copy}>${this.#copied === command ? t('Copied') : t('Copy command')}</button>
            </div>`
          : html`<p>${t('An always-on peer keeps documents available after every browser has closed. It needs a relay, and this page has none.')}</p>`
      }
    </details>`
  }

  #renderRevoking(options: ShareOptions): TemplateResult {
    const { t } = options
    const replace = () =>
      this.#setAccess(
        options,
        newAccess(),
        t(
          'The old links no longer reach your copy. Send a new one to everyone who should keep access, including any always-on peer.',
        ),
      )
    return html`<details>
      <summary>${t('Revoke access')}</summary>
      <p>${t('Your copy and its history stay here, and stop syncing with the current links. People who have those links keep what they have already received.')}</p>
      ${hasRelay() || options.note.access?.publicServers === 'allowed' ? nothing : html`<p>${publicServersText(t)}</p>`}
      <div class="row">
        <button type="button" @click=${replace}>${t('Continue under new links')}</button>
        <button type="button" @click=${() => this.#setAccess(options, null, t('This note is private again.'))}>${t('Stop sharing')}</button>
      </div>
    </details>`
  }

  async #setAccess({ setAccess }: ShareOptions, access: NoteAccess | null, success: string | null): Promise<void> {
    const problem = await setAccess(access)
    const text = problem ?? success
    this.#update(() => (this.#result = text === null ? null : { text, isError: problem !== null }))
    await this.#host.updateComplete
    this.#dialog?.querySelector<HTMLElement>('button.primary')?.focus()
  }

  readonly #copy = async ({ target }: Event): Promise<void> => {
    const field = (target as Element).parentElement!.querySelector<HTMLInputElement>('input, textarea')!
    if (await copyFrom(field)) this.#update(() => (this.#copied = field.value))
  }

  get #dialog(): HTMLDialogElement | null {
    return this.#host.renderRoot.querySelector('dialog')
  }

  #update(change: () => unknown): void {
    change()
    this.#host.requestUpdate()
  }
}

const selectAll = ({ target }: Event): void => (target as HTMLInputElement).select()
