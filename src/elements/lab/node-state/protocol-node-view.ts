// Loads and renders the custom view of a node's state that some labs have.

import { type CSSResult, html, type LitElement, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Lab } from '../../../lab/define-lab.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import type { NodeView, NodeViewContext } from '../../../lab/node-view.ts'
import type { Translator } from '../../../locales/translator.ts'
import { adoptStyles } from '../../shared/lazy-loading.ts'

/** A node that is up at the session's position. */
export interface ShownNode {
  readonly session: LabSession
  readonly peer: PeerId
  /** The state paths to highlight. */
  readonly changes: ReadonlySet<string>
  readonly t: Translator
  readonly formatter: LocalizedFormatter
}

export class ProtocolNodeView {
  readonly #host: LitElement
  #lab: Lab | null = null
  #view: NodeView | null = null
  /** The last request from the view could not be performed. */
  #isTooLate = false

  constructor(host: LitElement) {
    this.#host = host
  }

  render({ session, peer, changes, t, formatter }: ShownNode): TemplateResult | typeof nothing {
    if (session.lab !== this.#lab) void this.#load(session.lab)
    if (this.#view === null) return nothing
    const request: NodeViewContext['request'] = (asked, request) => {
      this.#isTooLate = !session.perform({ type: 'request', node: asked, request })
      this.#host.requestUpdate()
    }
    const { members, atMs } = session
    const { node, timers } = session.replayedNode(peer)
    return html`${this.#isTooLate ? html`<p role="alert">${t('This is no longer possible at this point of the run.')}</p>` : nothing}
      ${this.#view.render({ peer, node, members, timers, atMs, changedPaths: changes, t: formatter.t, nameOf: formatter.node, request })}`
  }

  async #load(lab: Lab): Promise<void> {
    this.#lab = lab
    this.#view = null
    const loaded = await lab.nodeView?.()
    if (loaded === undefined || lab !== this.#lab) return
    adoptStyles(this.#host, loaded.view.styles as CSSResult)
    this.#view = loaded.view
    this.#host.requestUpdate()
  }
}
