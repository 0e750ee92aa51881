// Panel that invites others to a document: by link, or by manually exchanged messages if there is no server.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { roomLink } from '../../network/room/link.ts'
import type { Room } from '../../network/room/room.ts'
import { InvitationController } from '../room/invitation-controller.ts'

export class InvitationPanel {
  readonly #host: LitElement
  readonly #invitation: InvitationController

  constructor(host: LitElement) {
    this.#host = host
    this.#invitation = new InvitationController(host)
  }

  render(room: Room, t: Translator): TemplateResult {
    return html`<section class="panel invite" part="invite" aria-label=${t('Invite')}>
      ${this.#invitation.render(room, t('Anyone with the link can open all the documents in this room, and edit those that have no owner.'), t)}
      ${renderPeerCommand(room, t)}
    </section>`
  }

  /** Call this when the room changes, since an invitation or answer is valid for only one room. */
  reset(): void {
    this.#invitation.reset()
  }

  /** Shows an invitation from the URL, for the user to accept. */
  async offer(handed: string): Promise<void> {
    this.#host.requestUpdate()
    await this.#host.updateComplete
    this.#invitation.offer(handed)
  }
}

function renderPeerCommand(room: Room, t: Translator): TemplateResult {
  const heading = html`<h3>${t('Always-on peer')}</h3>`
  if (!room.address?.relays.length)
    return html`${heading}<p class="quiet-text">${t('An always-on peer keeps documents available after every browser has closed. It needs a relay, and this page has none.')}</p>`
  // A quote in the link would end the shell's quoting.
  const command = `npx --offline tabswarm peer '${roomLink(room).replaceAll("'", '%27')}' --data tabswarm-data`
  return html`${heading}
    <label class="command">${t('To keep this room’s documents available after every browser has closed, run this command on a computer that stays on:')}
      <textarea readonly rows="3" spellcheck="false" .value=${command}
        @focus=${({ target }: Event) => (target as HTMLTextAreaElement).select()}></textarea>
    </label>
    ${room.address.hasPassword ? html`<p class="quiet-text">${t('Set the environment variable TABSWARM_PASSWORD to the room’s password first.')}</p>` : nothing}`
}
