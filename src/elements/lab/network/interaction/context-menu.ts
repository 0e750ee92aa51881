// Renders the context menu for a node, a link, a message or the whole network.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../../engine/core/ids.ts'
import type { Fault } from '../../../../engine/faults/fault.ts'
import { injectFaults } from '../../../../lab/interactive/inject-faults.ts'
import type { LabSession } from '../../../../lab/interactive/session.ts'
import type { RecordedMessage } from '../../../../lab/recording/message-history.ts'
import { adoptStyles } from '../../../shared/lazy-loading.ts'
import type { LocalizeController } from '../../../shared/localize-controller.ts'
import { scaleOf } from '../../../shared/surroundings.ts'
import { FormatterController } from '../../view/formatter-controller.ts'
import { contextMenuStyles } from './context-menu-styles.ts'
import { renderMessageMenu } from './message-menu.ts'
import { renderNodeMenu } from './node-menu.ts'
import { partitionFault } from './partition-fault.ts'

export type ContextMenuTarget =
  | { readonly type: 'node'; readonly peer: PeerId }
  | { readonly type: 'link'; readonly from: PeerId; readonly to: PeerId }
  | { readonly type: 'message'; readonly message: RecordedMessage }
  | { readonly type: 'network' }

const defaultAmounts = { latency: 100, loss: 200, bytesPerMs: 100 } as const
const amountMax = 60_000
/** Larger networks have no checkbox list of nodes. */
const listedNodesMax = 200

/** Looks one level deeper if the focus is inside a diagram, which has its own shadow root. */
const focusedElementIn = ({ activeElement }: ShadowRoot): Element | null =>
  activeElement?.shadowRoot?.activeElement ?? activeElement

type ContextMenuHost = LitElement & { readonly session: LabSession | null }

export class ContextMenu {
  readonly #host: ContextMenuHost
  readonly #language: LocalizeController
  readonly #formatter: FormatterController
  readonly #lookInside: ((peer: PeerId) => void) | null
  #target: ContextMenuTarget | null = null
  /** Gets the focus back when the menu closes. */
  #previousFocus: Element | null = null
  #error = ''

  /** `lookInside` shows a node's state. Pass null if the host has nowhere to show it. */
  constructor(host: ContextMenuHost, language: LocalizeController, lookInside: ((peer: PeerId) => void) | null = null) {
    this.#host = host
    this.#language = language
    this.#formatter = new FormatterController(host)
    this.#lookInside = lookInside
    adoptStyles(host, contextMenuStyles)
  }

  /** Opens next to a point in window coordinates. */
  async open(target: ContextMenuTarget, x: number, y: number): Promise<void> {
    this.#previousFocus = focusedElementIn(this.#host.renderRoot as ShadowRoot)
    await this.#language.loaded
    this.#target = target
    this.#error = ''
    this.#host.requestUpdate()
    await this.#host.updateComplete
    const popover = this.#popover
    if (popover === null) return
    popover.showPopover()
    const { width, height } = popover.getBoundingClientRect()
    const zoom = scaleOf(popover) // The top layer escapes the page's transforms, but not its `zoom`.
    popover.style.left = `${Math.max(8, Math.min(x + 8, window.innerWidth - width - 8)) / zoom}px`
    popover.style.top = `${Math.max(8, Math.min(y + 8, window.innerHeight - height - 8)) / zoom}px`
    popover.querySelector<HTMLElement>('.verbs button, input')?.focus()
  }

  render(session: LabSession): TemplateResult {
    const { t } = this.#language
    const target = this.#target
    return html`<div class="menu" part="menu" popover="auto" role="dialog" aria-label=${this.#titleOf(target)}
      @keydown=${this.#onKeyDown}>
      ${
        target === null
          ? nothing
          : html`<p class="title">${this.#titleOf(target)}</p>
          <button type="button" class="close" aria-label=${t('Close')} @click=${() => this.#close()}>✕</button>
          ${this.#renderTarget(session, target)}
          ${this.#error === '' ? nothing : html`<p class="error" role="alert">${this.#error}</p>`}`
      }
    </div>`
  }

  get #popover(): HTMLElement | null {
    return this.#host.renderRoot.querySelector<HTMLElement>('.menu')
  }

  readonly #onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') return this.#close()
    const isField = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (isField || step === 0) return
    event.preventDefault()
    const items = [...this.#popover!.querySelectorAll<HTMLElement>('button:not(.close), summary')]
    const shown = items.filter(item => item.checkVisibility()) // skips the actions in a collapsed "More" section
    shown.at((shown.indexOf(event.target as HTMLElement) + step) % shown.length)?.focus()
  }

  #close(): void {
    this.#popover?.hidePopover()
    if (this.#previousFocus instanceof SVGElement || this.#previousFocus instanceof HTMLElement)
      this.#previousFocus.focus()
  }

  #titleOf(target: ContextMenuTarget | null): string {
    const { t } = this.#language
    switch (target?.type) {
      case 'node':
        return target.peer
      case 'link':
        return t('Link from {from} to {to}', { from: target.from, to: target.to })
      case 'message':
        return t('{what} from {from} to {to}', {
          what: this.#formatter.formatter.name(target.message.body.type),
          from: target.message.from,
          to: target.message.to,
        })
      default:
        return t('Network')
    }
  }

  #renderTarget(session: LabSession, target: ContextMenuTarget): TemplateResult | typeof nothing {
    const isClosed = session.run.isEnded
    const closed = html`<p class="quiet">${this.#language.t('This run is a recording and cannot be changed.')}</p>`
    switch (target.type) {
      case 'message':
        return renderMessageMenu(session, target.message, {
          t: this.#language.t,
          formatter: this.#formatter.formatter,
          perform: action => this.#showResult(session.perform(action)),
          showError: why => this.#showError(why),
        })
      case 'node':
        return isClosed ? closed : this.#renderNode(session, target.peer)
      case 'link':
        return isClosed ? closed : this.#renderLink(target.from, target.to)
      case 'network':
        return isClosed ? closed : this.#renderNetwork(session)
    }
  }

  #renderNode(session: LabSession, peer: PeerId): TemplateResult {
    const lookInside = () => {
      this.#close()
      this.#lookInside?.(peer)
    }
    return renderNodeMenu(session, peer, {
      t: this.#language.t,
      formatter: this.#formatter.formatter,
      inject: action => this.#inject(action),
      lookInside: this.#lookInside === null ? null : lookInside,
      switchToLink: to => this.#switchToLink(peer, to),
    })
  }

  #switchToLink(from: PeerId, to: string): void {
    if (to !== '') this.#target = { type: 'link', from, to: to as PeerId }
    this.#host.requestUpdate()
  }

  #renderLink(from: PeerId, to: PeerId): TemplateResult {
    const { t } = this.#language
    const there = { from, to }
    const back = { from: to, to: from }
    const both = (fault: (ends: typeof there) => Fault) => [fault(there), fault(back)]
    return html`<div class="verbs">
        ${this.#renderFaultButton(`${t('Cut')} ${from} → ${to}`, [{ type: 'cut', ...there }])}
        ${this.#renderFaultButton(`${t('Cut')} ${to} → ${from}`, [{ type: 'cut', ...back }])}
        ${this.#renderFaultButton(
          `${t('Cut')} ${from} ↔ ${to}`,
          both(ends => ({ type: 'cut', ...ends })),
        )}
        ${this.#renderFaultButton(
          t('Repair'),
          both(ends => ({ type: 'mend', ...ends })),
        )}
      </div>
      <form @submit=${(event: SubmitEvent) => {
        const [verb, amount] = readAmount(event)
        if (verb === 'latency')
          this.#injectFaults(both(ends => ({ type: 'delay', lowMs: amount, highMs: amount, ...ends })))
        else this.#injectFaults(both(ends => ({ type: 'loss', perMille: Math.min(1_000, amount), ...ends })))
      }}>
        ${this.#renderAmountField(`${t('Set the latency')} (${t('ms')})`, 'latency')} ${this.#renderAmountField(`${t('Lose messages')} (‰)`, 'loss')}
      </form>`
  }

  #renderNetwork(session: LabSession): TemplateResult {
    const { t } = this.#language
    const { members } = session
    return html`<form @submit=${(event: SubmitEvent) => {
      event.preventDefault()
      const away = new FormData(event.target as HTMLFormElement).getAll('away') as PeerId[]
      this.#injectFaults([partitionFault(members, away)])
    }}>
        ${
          members.length > listedNodesMax
            ? nothing
            : html`<fieldset>
            <legend>${t('Nodes to separate from the others')}</legend>
            ${members.map(peer => html`<label><input type="checkbox" name="away" value=${peer} />${peer}</label>`)}
          </fieldset>
          <div class="verbs"><button class="primary">${t('Partition')}</button>${this.#renderFaultButton(t('Heal the network'), [{ type: 'heal' }])}</div>`
        }
      </form>
      <form @submit=${(event: SubmitEvent) => this.#injectFaults([{ type: 'bandwidth', bytesPerMs: readAmount(event)[1] }])}>
        ${this.#renderAmountField(t('Bandwidth of each link (bytes per ms, 0: unlimited)'), 'bytesPerMs')}
      </form>`
  }

  #renderAmountField(label: string, verb: keyof typeof defaultAmounts): TemplateResult {
    const { t } = this.#language
    return html`<label class="field">${label}
        <input name=${verb} type="number" min="0" max=${amountMax} step="1" .value=${`${defaultAmounts[verb]}`} /></label>
      <div class="verbs"><button value=${verb} aria-label=${`${t('Apply')}: ${label}`}>${t('Apply')}</button></div>`
  }

  #renderFaultButton(label: string, faults: readonly Fault[]): TemplateResult {
    return html`<button type="button" @click=${() => this.#injectFaults(faults)}>${label}</button>`
  }

  #injectFaults(faults: readonly Fault[]): void {
    this.#inject({ faults })
  }

  #inject(action: Parameters<typeof injectFaults>[1]): void {
    const { session } = this.#host
    this.#showResult(session !== null && injectFaults(session, action))
  }

  #showResult(isDone: boolean): void {
    if (isDone) this.#close()
    else this.#showError(this.#language.t('This is no longer possible at this point of the run.'))
  }

  #showError(why: string): void {
    this.#error = why
    this.#host.requestUpdate()
  }
}

/** The value of the submit button and the amount entered for it, clamped to the allowed range. */
function readAmount(event: SubmitEvent): readonly [verb: string, amount: number] {
  event.preventDefault()
  const verb = (event.submitter as HTMLButtonElement | null)?.value ?? ''
  const typed = Number(new FormData(event.target as HTMLFormElement).get(verb))
  return [verb, Math.max(0, Math.min(amountMax, Math.trunc(typed) || 0))]
}
