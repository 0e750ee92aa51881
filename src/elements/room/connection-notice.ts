// This controller tells the user when an element's room contacts third-party servers, and why other devices cannot be
// reached. It also asks for consent if the page's link wants those servers.

import { css, html, type LitElement, nothing, type ReactiveController, type TemplateResult } from 'lit'
import type { Room } from '../../network/room/room.ts'
import { type ConnectionStatus, connectionStatusOf } from '../../services/page/connection-status.ts'
import { pageRoomOf } from '../../services/page/page-room.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { incompatibilityText, publicServersText, unreachedDevicesText } from './connectivity-steps.ts'
import { invitationStyles, renderPublicServerConsent } from './invitation-view.ts'

export const connectionNoticeStyles = css`
  ${invitationStyles}
  .connection-notice { display: grid; gap: var(--space-2); font-size: var(--small); }
  .connection-notice [role='alert'] { border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-2); }
`

export class ConnectionNotice implements ReactiveController {
  readonly language: LocalizeController
  readonly #host: LitElement
  readonly #room: () => Room | null | undefined
  #status: ConnectionStatus | null = null
  #shownText = ''

  constructor(host: LitElement, room: () => Room | null | undefined) {
    this.#host = host
    this.#room = room
    this.language = new LocalizeController(host)
    host.addController(this)
  }

  /** A host that is removed from the page releases its room and updates once more, which removes the listener. */
  hostUpdate(): void {
    const room = this.#room()
    this.#status?.removeEventListener('change', this.#onChange)
    this.#status = room ? connectionStatusOf(room) : null
    this.#status?.addEventListener('change', this.#onChange)
    this.#shownText = this.#sentences.join()
  }

  render(): TemplateResult | typeof nothing {
    const room = this.#room()
    if (room && pageRoomOf(room).needsConsent) return renderPublicServerConsent(pageRoomOf(room), this.language.t)
    const [servers, ...problems] = this.#sentences
    if (servers === '' && problems.length === 0) return nothing
    return html`<div class="connection-notice">
      ${servers === '' ? nothing : html`<p class="quiet">${servers}</p>`}
      ${problems.map(problem => html`<p role="alert">${problem}</p>`)}
    </div>`
  }

  /**
   * Updates only if the text changed, because strangers can trigger failures at will and an update may render a whole
   * document.
   */
  readonly #onChange = (): void => {
    if (this.#sentences.join() !== this.#shownText) this.#host.requestUpdate()
  }

  get #sentences(): readonly [servers: string, ...problems: string[]] {
    if (this.#status === null) return ['']
    const { meetsAnywhere, servers, failures } = this.#status
    const { t } = this.language
    const problems = [incompatibilityText(this.#room()?.incompatibilities ?? [], t), unreachedDevicesText(failures, t)]
    return [meetsAnywhere ? publicServersText(servers !== 'failed', t) : '', ...problems.filter(text => text !== '')]
  }
}
