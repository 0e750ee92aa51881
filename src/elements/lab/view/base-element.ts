// This base class finds a view's lab session and renders the view when the session changes. A view can be nested in a
// <swarm-lab>, name one with `for`, or be given a `session`.

import { LitElement, type PropertyValues } from 'lit'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { FormatterController } from './formatter-controller.ts'
import { selectionOf } from './selection.ts'

/**
 * Requests the enclosing lab's session. `callback` is called immediately, and again whenever the lab opens another
 * session.
 */
export class LabSessionRequestEvent extends Event {
  readonly callback: (session: LabSession | null) => void

  constructor(callback: (session: LabSession | null) => void) {
    super('swarm-session-request', { bubbles: true, composed: true })
    this.callback = callback
  }
}

export abstract class LabViewElement extends LitElement {
  static override readonly properties = {
    session: { attribute: false },
    for: { type: String },
  }

  /** The lab session to show. You don't need to set it if the view is inside a lab or has a `for` attribute. */
  declare session: LabSession | null
  /** The `id` of the `<swarm-lab>` to show. Defaults to the lab that contains this view. */
  declare for: string
  readonly #formatter = new FormatterController(this)
  #subscribedSession: LabSession | null = null
  #unsubscribe: () => void = () => {}

  constructor() {
    super()
    this.session = null
    this.for = ''
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#subscribe()
    if (this.session !== null) return
    const target = this.for === '' ? this : (this.getRootNode() as Document | ShadowRoot).getElementById(this.for)
    if (target?.closest(':not(:defined)') === null) this.#requestSession(target)
    else if (target !== null) void customElements.whenDefined('swarm-lab').then(() => this.#requestSession(target)) // the lab element is still loading
  }

  /** Formats the run's names and values in the user's language. */
  protected get formatter(): LocalizedFormatter {
    return this.#formatter.formatter
  }

  #requestSession(target: HTMLElement): void {
    if (this.isConnected) target.dispatchEvent(new LabSessionRequestEvent(session => void (this.session = session)))
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#unsubscribe()
  }

  /** Compares the session directly, because `changed` omits changes made while rendering was skipped. */
  protected override willUpdate(_: PropertyValues): void {
    if (this.session !== this.#subscribedSession) this.#subscribe()
  }

  #subscribe(): void {
    this.#unsubscribe()
    const { session } = this
    this.#subscribedSession = session
    if (session === null) return void (this.#unsubscribe = () => {})
    const redraw = () => this.requestUpdate()
    const stops = [session.watch(redraw), selectionOf(session).watch(redraw)]
    this.#unsubscribe = () => stops.forEach(stop => void stop())
  }
}
