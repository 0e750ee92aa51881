// The <swarm-manual-delivery> element.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import {
  advanceToNextMessage,
  countInterventions,
  deliverMessage,
  isSentOrReceivedBy,
  type MessageInFlight,
  messagesInFlight,
  startManualDelivery,
  stopManualDelivery,
  violatedSafetyProperties,
} from '../../../lab/interactive/manual-delivery.ts'
import { isManualDelivery } from '../../../lab/interactive/manual-delivery-mode.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { LabViewElement } from '../view/base-element.ts'
import { LabTextsController } from '../view/texts-controller.ts'

/** More messages can be reached through the node filter. */
const messagesShownMax = 60

type DeliveryAction = 'deliver' | 'drop' | 'duplicate'

const actionForKey: Readonly<Record<string, DeliveryAction>> = { d: 'deliver', D: 'deliver', x: 'drop', X: 'drop' }

const errorMessages = {
  notReceived: msg('The receiver did not get the message.'),
  tooLate: msg('This message is no longer in flight.'),
}

const manualDeliveryStyles = css`
  section { display: grid; gap: var(--space-2); min-inline-size: 0; justify-items: stretch; }
  section > button { justify-self: start; }
  h3 { font-size: var(--text); }
  .count { font-weight: 650; }
  .verbs { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: end; }
  label { display: grid; gap: var(--space-1); font-size: var(--small); }
  select { min-block-size: 2.25rem; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); }
  ol { display: grid; gap: var(--space-1); max-block-size: 20rem; overflow-y: auto; }
  li { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-3); justify-content: space-between; align-items: center; padding: var(--space-1) var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-cell); }
  li:focus-within { border-color: var(--accent); box-shadow: inset 3px 0 var(--accent); }
  li button { min-block-size: 1.85rem; padding: 0 var(--space-2); font-size: var(--small); }
  .what { overflow-wrap: anywhere; font-size: var(--small); flex: 1 1 12rem; }
  .safety { padding: var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-surface); overflow-wrap: anywhere; }
  .safety .sign { display: inline-grid; place-items: center; inline-size: 1.4rem; block-size: 1.4rem; margin-inline-end: var(--space-1); border-radius: 50%; background: var(--blue); color: #fff; }
  .safety.violated { border-color: var(--vermillion); border-inline-start-width: 5px; }
  .safety.violated .sign { border-radius: var(--radius-cell); border: 2px solid var(--vermillion); background: none; color: var(--ink); }
  dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(8rem, 45%), 1fr)); gap: var(--space-2); }
  dl div { padding: var(--space-1) var(--space-2); background: var(--raised); border-radius: var(--radius-cell); }
  dt { font-size: var(--small); color: var(--quiet); }
  dd { font-weight: 650; }
`

/**
 * Holds messages in flight until the user delivers or drops them, and shows whether the safety properties hold.
 *
 * @tag swarm-manual-delivery
 * @csspart manual-delivery
 * @csspart tally
 */
export class SwarmManualDelivery extends LabViewElement {
  static override readonly styles = [baseStyles, manualDeliveryStyles]
  static override readonly properties = {
    ...LabViewElement.properties,
    filteredNode: { state: true },
    error: { state: true },
  }

  /** Shows only messages to or from this node. */
  declare private filteredNode: PeerId | null
  declare private error: 'notReceived' | 'tooLate' | null
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.session?.lab, language: this.#language.code }))

  constructor() {
    super()
    this.filteredNode = null
    this.error = null
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    if (session === null) return nothing
    const { t } = this.#language
    return html`<section part="manual-delivery">
      <h3>${t('Manual delivery')}</h3>
      ${session.run.isEnded ? html`<p class="quiet">${t('A recording cannot be changed.')}</p>` : this.#renderWaitingMessages(session)}
      ${this.#renderSafety(session)} ${this.#renderTally(session)}
    </section>`
  }

  #renderWaitingMessages(session: LabSession): TemplateResult {
    const { t } = this.#language
    if (!isManualDelivery(session))
      return html`<p>${t('Take control of the network: every message is held until you deliver or drop it, while timers keep running. Can you block progress or violate a property?')}</p>
        <button type="button" class="primary" @click=${() => startManualDelivery(session)}>${t('Hold all messages')}</button>`
    const all = messagesInFlight(session)
    const { filteredNode } = this
    const shown = filteredNode === null ? all : all.filter(pending => isSentOrReceivedBy(pending, filteredNode))
    return html`<p class="count number" role="status">${t('{count, plural, one {1 message in flight} other {{count} messages in flight}}', { count: all.length })} ${this.error && t(errorMessages[this.error])}</p>
      <div class="verbs">
        <label>${t('Sender or receiver')}
          <select @change=${(event: Event) => this.#filterByNode(event)}>
            <option value="" .selected=${filteredNode === null}>${t('all nodes')}</option>
            ${session.members.map(peer => html`<option value=${peer} .selected=${peer === filteredNode}>${peer}</option>`)}
          </select></label>
        <button type="button" class="on" @click=${() => advanceToNextMessage(session)}>${t('Continue to the next message')}</button>
      </div>
      ${shown.length === 0 ? html`<p class="quiet">${t('No messages are in flight. Continue until a node sends one.')}</p>` : this.#renderList(shown)}
      <p><button type="button" @click=${() => stopManualDelivery(session)}>${t('Stop manual delivery')}</button> <small class="quiet">${t('Releases all held messages and resumes automatic delivery.')}</small></p>`
  }

  #renderList(shown: readonly MessageInFlight[]): TemplateResult {
    const { t } = this.#language
    return html`<ol @keydown=${this.#onKeyDown}>${shown.slice(0, messagesShownMax).map(pending => this.#renderMessage(pending))}</ol>
      ${shown.length > messagesShownMax ? html`<p class="quiet">${t('and {count} more', { count: shown.length - messagesShownMax })}</p>` : nothing}
      <div class="verbs">
        <button type="button" @click=${() => this.#applyToAll('deliver', shown)}>${t('Deliver all {count}', { count: shown.length })}</button>
        <button type="button" @click=${() => this.#applyToAll('drop', shown)}>${t('Drop all {count}', { count: shown.length })}</button>
      </div>
      <p class="quiet"><small>${t('Keys in the list: ↑ ↓ select, D delivers, X drops.')}</small></p>`
  }

  #renderMessage(pending: MessageInFlight): TemplateResult {
    const { t } = this.#language
    const text = this.formatter.variant(pending.message)
    const button = (label: string, action: DeliveryAction) =>
      html`<button type="button" aria-label=${`${label}: ${t('{what} from {from} to {to}', { what: text, from: pending.from, to: pending.to })}`}
        @click=${() => this.#apply(action, pending)}>${label}</button>`
    return html`<li data-id=${pending.id}>
      <span class="what"><b>${pending.from} → ${pending.to}</b> ${text}</span>
      <span class="verbs">${button(t('Deliver'), 'deliver')} ${button(t('Drop'), 'drop')} ${button(t('Duplicate'), 'duplicate')}</span>
    </li>`
  }

  #renderSafety(session: LabSession): TemplateResult {
    const { t } = this.#language
    const violated = violatedSafetyProperties(session)
    if (violated.length === 0)
      return html`<p class="safety" role="status"><b class="sign" aria-hidden="true">✓</b> ${t('No safety property is violated.')}</p>`
    return html`<div role="status">
      ${violated.map(({ id, description }) => {
        const property = this.#labTexts.texts?.properties[id] ?? description
        return html`<p class="safety violated"><b class="sign" aria-hidden="true">✗</b> ${t('{id} is violated: {description}', { id, description: property })}</p>`
      })}
    </div>`
  }

  #renderTally(session: LabSession): TemplateResult {
    const { t } = this.#language
    const { formatter } = this
    const { messagesSent, interventions, crashes, operationsAnswered, messagesPerOperation } =
      countInterventions(session)
    const rows: readonly (readonly [string, number | null])[] = [
      [t('Messages sent'), messagesSent],
      [t('Delivered manually'), interventions.deliver],
      [t('Dropped manually'), interventions.drop],
      [t('Duplicated manually'), interventions.duplicate],
      [t('Edited manually'), interventions.corrupt],
      [t('Node crashes'), crashes],
      [t('Operations answered'), operationsAnswered],
      [t('Messages per operation'), messagesPerOperation],
    ]
    return html`<dl part="tally">${rows.map(([name, count]) => html`<div><dt>${name}</dt><dd class="number">${count === null ? '–' : formatter.number(count)}</dd></div>`)}</dl>`
  }

  #filterByNode(event: Event): void {
    const { value } = event.target as HTMLSelectElement
    this.filteredNode = value === '' ? null : (value as PeerId)
  }

  /** Keyboard navigation in the list, which takes precedence over the lab's shortcuts. */
  #onKeyDown = (event: KeyboardEvent): void => {
    const row = (event.target as Element).closest('li')
    const action = actionForKey[event.key]
    const next = { ArrowDown: row?.nextElementSibling, ArrowUp: row?.previousElementSibling }[event.key]
    const pending = messagesInFlight(this.session!).find(({ id }) => `${id}` === row?.dataset.id)
    if (event.ctrlKey || event.altKey || event.metaKey || (action === undefined && next === undefined)) return
    event.preventDefault()
    if (action === undefined) next?.querySelector('button')?.focus()
    else if (pending !== undefined) void this.#applyAndKeepFocus(action, pending, row!)
  }

  /** Moves the focus to the next message, or to the button below an empty list. */
  async #applyAndKeepFocus(action: DeliveryAction, pending: MessageInFlight, row: Element): Promise<void> {
    const index = [...row.parentElement!.children].indexOf(row)
    this.#apply(action, pending)
    await this.updateComplete
    const rows = this.renderRoot.querySelectorAll('li')
    const near = rows[Math.min(index, rows.length - 1)]?.querySelector('button')
    ;(near ?? this.renderRoot.querySelector<HTMLButtonElement>('.on'))?.focus()
  }

  #apply(action: DeliveryAction, pending: MessageInFlight): void {
    const { session } = this
    if (session === null) return
    const isThere = messagesInFlight(session).some(({ id }) => id === pending.id)
    const isDone =
      action === 'deliver' ? deliverMessage(session, pending) : session.perform({ type: action, pendingId: pending.id })
    this.error = isDone ? null : isThere ? 'notReceived' : 'tooLate'
  }

  #applyToAll(action: DeliveryAction, all: readonly MessageInFlight[]): void {
    for (const pending of all) this.#apply(action, pending)
  }
}
