// The <swarm-faults> element.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Fields } from '../../../engine/core/schema.ts'
import { injectFaults } from '../../../lab/interactive/inject-faults.ts'
import {
  nodeToAsk,
  ownClientNameOf,
  requestFormsOf,
  type SentRequest,
  sendRequest,
} from '../../../lab/interactive/send-request.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { mayDisturbNetwork } from '../../../lab/permitted-faults.ts'
import type { RequestForm } from '../../../lab/request-forms.ts'
import { clientName, onProfileChange } from '../../../services/page/person.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import {
  type ControlContext,
  InvalidFieldError,
  readSchemaControls,
  renderSchemaControl,
} from '../../shared/schema-control.ts'
import { LabViewElement } from '../view/base-element.ts'
import { selectionOf } from '../view/selection.ts'
import { adversaryActions, type NodeFaultAction, nodeFaultActions } from './node-fault-actions.ts'
import { PendingEventList } from './pending-event-list.ts'
import { renderRequestOutcomes } from './request-outcomes.ts'
import { faultStyles } from './styles.ts'

/** Default amounts of link faults: per mille, ms, per mille. */
const defaultLinkAmounts = { loss: 200, delay: 100, duplicate: 200 } as const

/** Enough to show a sale through each of two leaders, followed by a lookup. */
const outcomesShownMax = 3

type ActionError = { readonly where: 'next' | 'node' | 'network' | 'request'; readonly text: () => string }

/**
 * Lists every manual action on a run: pending messages and timers, faults and client requests. It offers keyboard and
 * screen reader users everything the diagrams offer by click. A student who may not inject faults sees only the requests.
 *
 * @tag swarm-faults
 * @fires {Event} swarm-cluster-action - The user injected a fault.
 * @csspart faults
 * @csspart next
 */
export class SwarmFaults extends LabViewElement {
  static override readonly styles = [baseStyles, faultStyles]
  static override readonly properties = {
    ...LabViewElement.properties,
    error: { state: true },
    request: { state: true },
    sentRequests: { state: true },
  }

  declare private error: ActionError | null
  declare private request: string
  /** Newest first. */
  declare private sentRequests: readonly SentRequest[]
  #stopWatchingName: () => void = () => {}
  readonly #language = new LocalizeController(this)
  readonly #pendingEvents = new PendingEventList(this)

  constructor() {
    super()
    this.error = null
    this.request = ''
    this.sentRequests = []
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#stopWatchingName = onProfileChange(() => this.requestUpdate())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#stopWatchingName()
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    if (session === null) return nothing
    const { t } = this.#language
    if (session.run.isEnded) return html`<p class="quiet">${t('This run is a recording and cannot be changed.')}</p>`
    const requestForm = html`${this.#renderRequestForm(session)} ${this.#renderError('request')}
      ${renderRequestOutcomes(this.sentRequests, { session, t, formatter: this.formatter })}`
    if (!mayDisturbNetwork(session.run))
      return html`<section aria-label=${t('Client request')}>${requestForm}</section>`
    return html`<section part="faults" aria-label=${t('Actions')}>
      <details name="verbs" open>
        <summary>${t('Node')}</summary>
        ${this.#renderNodeFaults(session)} ${this.#renderError('node')}
      </details>
      <details name="verbs">
        <summary>${t('Network')}</summary>
        ${this.#renderNetworkFaults(session)} ${this.#renderError('network')}
      </details>
      <details name="verbs">
        <summary>${t('Client request')}</summary>
        ${requestForm}
      </details>
      <h3>${t('Pending events')}</h3>
      ${this.#pendingEvents.render({ session, t, formatter: this.formatter, perform: action => this.#showResult(session.perform(action), 'next') })}
      ${this.#renderError('next')}
    </section>`
  }

  #renderError(where: ActionError['where']): TemplateResult {
    const text = this.error?.where === where ? this.error.text() : ''
    return html`<p class="error" role="status">${text}</p>`
  }

  // Node faults

  #renderNodeFaults(session: LabSession): TemplateResult {
    const { t } = this.#language
    const node = this.#selectedNode(session)
    if (node === null) return html``
    const buttons = (actions: readonly NodeFaultAction[]) =>
      html`<div class="verbs">
        ${actions.map(action => html`<button type="button" @click=${() => this.#inject(action, 'node')}>${action.label}</button>`)}
      </div>`
    const adversaries = adversaryActions(session, node, this.formatter)
    return html`${this.#renderNodeChoice(session, node)} ${buttons(nodeFaultActions(session, node, t))}
      ${adversaries.length === 0 ? nothing : html`<details><summary>${t('Choose a Byzantine behavior')}</summary>${buttons(adversaries)}</details>`}`
  }

  #renderNodeChoice(session: LabSession, node: PeerId | null): TemplateResult {
    return html`<label
        >${this.#language.t('Node')}
        <select @change=${(event: Event) => selectionOf(session).select({ peer: selectedValue(event) as PeerId })}>
          ${session.members.map(peer => html`<option value=${peer} .selected=${peer === node}>${peer}</option>`)}
        </select></label
      >`
  }

  /** Pass `form` when choosing the target of a request rather than a fault. */
  #selectedNode(session: LabSession, form?: RequestForm): PeerId | null {
    const { members } = session
    const chosen = members.find(peer => peer === selectionOf(session).peer)
    return chosen ?? (form ? nodeToAsk(session, form) : members[0]) ?? null
  }

  // Link and network faults

  #renderNetworkFaults(session: LabSession): TemplateResult {
    const { t } = this.#language
    const names = (label: string, name: string) =>
      html`<label
        >${label}<select name=${name}>
          <option value="">${t('all nodes')}</option>
          ${session.members.map(peer => html`<option value=${peer}>${peer}</option>`)}
        </select></label
      >`
    return html`<form class="groups" @submit=${(event: SubmitEvent) => this.#submitPartition(event, session)}>
        <label
          >${t('Groups')}
          <input name="groups" autocomplete="off" spellcheck="false" placeholder=${t('n1 n2 | n3 n4 n5')} .value=${twoHalvesText(session.members)}
        /></label>
        <button>${t('Partition')}</button>
        <button type="button" @click=${() => this.#inject({ faults: [{ type: 'heal' }] }, 'network')}>${t('Heal the network')}</button>
      </form>
      <form class="link" @submit=${(event: SubmitEvent) => this.#submitLinkFault(event)}>
        ${names(t('From'), 'from')} ${names(t('To'), 'to')}
        <label
          >${t('Amount')}<input name="amount" type="number" min="0" max="60000" step="1" placeholder="200"
        /></label>
        <div class="verbs">
          <button value="cut">${t('Cut')}</button> <button value="mend">${t('Repair')}</button>
          <button value="loss">${t('Lose messages')} <small>(‰)</small></button>
          <button value="delay">${t('Set the latency')} <small>(${t('ms')})</small></button>
          <button value="duplicate">${t('Duplicate messages')} <small>(‰)</small></button>
        </div>
      </form>`
  }

  #submitPartition(event: SubmitEvent, session: LabSession): void {
    event.preventDefault()
    const groups = parsePartitionGroups(formFieldReader(event)('groups'), session.members)
    if (groups === null)
      this.error = {
        where: 'network',
        text: () => `${this.#language.t('Groups')}: ${this.#language.t('n1 n2 | n3 n4 n5')}`,
      }
    else this.#inject({ faults: [{ type: 'partition', groups }] }, 'network')
  }

  #submitLinkFault(event: SubmitEvent): void {
    event.preventDefault()
    const field = formFieldReader(event)
    const ends = { from: (field('from') || null) as PeerId | null, to: (field('to') || null) as PeerId | null }
    const verb = (event.submitter as HTMLButtonElement | null)?.value ?? ''
    if (verb === 'cut' || verb === 'mend') return this.#inject({ faults: [{ type: verb, ...ends }] }, 'network')
    if (verb !== 'loss' && verb !== 'delay' && verb !== 'duplicate') return
    const amount = Math.trunc(Number(field('amount') || defaultLinkAmounts[verb]))
    const perMille = Math.min(1_000, amount)
    if (verb === 'delay')
      this.#inject({ faults: [{ type: 'delay', lowMs: amount, highMs: amount, ...ends }] }, 'network')
    else this.#inject({ faults: [{ type: verb, perMille, ...ends }] }, 'network')
  }

  // Client requests

  #renderRequestForm(session: LabSession): TemplateResult {
    const { t } = this.#language
    const forms = requestFormsOf(session)
    const name = Object.hasOwn(forms, this.request) ? this.request : Object.keys(forms)[0]
    if (name === undefined) return html`<p class="quiet">${t('This protocol does not accept client requests.')}</p>`
    const node = this.#selectedNode(session, forms[name])
    return html`<form class="request" novalidate @submit=${(event: SubmitEvent) => this.#submitRequest(event, session, name, forms[name]!)}>
      ${this.#renderNodeChoice(session, node)}
      <label
        >${t('Request')}
        <select @change=${(event: Event) => (this.request = selectedValue(event))}>
          ${Object.keys(forms).map(one => html`<option value=${one} .selected=${one === name}>${this.formatter.name(one)}</option>`)}
        </select></label
      >
      ${Object.entries((forms[name]?.fields ?? {}) as Fields).map(([field, schema]) =>
        renderSchemaControl(field, schema, initialValueOf(forms[name]!, field, session), this.#controlContext(session)),
      )}
      <button>${t('Send to {node}', { node: node ?? '' })}</button>
    </form>`
  }

  #controlContext({ members }: LabSession): ControlContext {
    return { formatter: this.formatter, t: this.#language.t, members }
  }

  #submitRequest(event: SubmitEvent, session: LabSession, name: string, form: RequestForm): void {
    event.preventDefault()
    const node = this.#selectedNode(session, form)
    if (node === null) return
    try {
      const sent = sendRequest(session, node, name, this.#readValues(event.target as HTMLFormElement, session, form))
      this.error =
        sent === null
          ? { where: 'request', text: () => this.#language.t('This is no longer possible at this point of the run.') }
          : null
      if (sent === null) return
      this.sentRequests = [sent, ...this.sentRequests].slice(0, outcomesShownMax)
      void this.#showOutcome()
    } catch (error) {
      if (!(error instanceof InvalidFieldError)) throw error
      this.error = { where: 'request', text: () => error.message }
    }
  }

  /** Throws `InvalidFieldError`. */
  #readValues(element: HTMLFormElement, session: LabSession, form: RequestForm): SentRequest['values'] {
    const values = readSchemaControls(element, form.fields, this.#controlContext(session))
    const blank = form.requiredFields?.find(field => String(values[field]).trim() === '')
    if (blank !== undefined)
      throw new InvalidFieldError(this.#language.t('Fill in “{field}”.', { field: this.formatter.name(blank) }))
    return values
  }

  async #showOutcome(): Promise<void> {
    await this.updateComplete
    this.renderRoot.querySelector('.outcomes p')?.scrollIntoView({ block: 'nearest' })
  }

  #inject(action: Parameters<typeof injectFaults>[1], where: ActionError['where']): void {
    this.#showResult(this.session !== null && injectFaults(this.session, action), where)
  }

  #showResult(isDone: boolean, where: ActionError['where']): void {
    this.error = isDone
      ? null
      : { where, text: () => this.#language.t('This is no longer possible at this point of the run.') }
    if (isDone && where !== 'next') this.dispatchEvent(new Event('swarm-cluster-action'))
  }
}

const initialValueOf = ({ nameField, defaults }: RequestForm, field: string, session: LabSession): unknown =>
  field === nameField ? (ownClientNameOf(session) ?? clientName()) : defaults?.[field]

const selectedValue = (event: Event): string => (event.target as HTMLSelectElement).value

function formFieldReader(event: SubmitEvent): (name: string) => string {
  const typed = new FormData(event.target as HTMLFormElement)
  return name => String(typed.get(name) ?? '')
}

/** Parses text such as `n1 n2 | n3 n4 n5`. Returns null if a name is unknown or listed twice. */
export function parsePartitionGroups(text: string, members: readonly PeerId[]): readonly (readonly PeerId[])[] | null {
  const groups = text.split('|').map(group => group.split(/[\s,]+/).filter(name => name !== ''))
  const names = groups.flat()
  const isKnown = names.every(name => (members as readonly string[]).includes(name))
  if (!isKnown || new Set(names).size < names.length || names.length === 0) return null
  return groups.filter(group => group.length > 0) as PeerId[][]
}

/** Suggests a partition into two halves. */
export function twoHalvesText(members: readonly PeerId[]): string {
  const middle = Math.ceil(members.length / 2)
  return `${members.slice(0, middle).join(' ')} | ${members.slice(middle).join(' ')}`
}
