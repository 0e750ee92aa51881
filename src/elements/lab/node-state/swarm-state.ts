// The <swarm-state> element.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { currentChangesOf } from '../../../lab/interactive/state-diff.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { LabViewElement } from '../view/base-element.ts'
import { selectionOf } from '../view/selection.ts'
import { ProtocolNodeView } from './protocol-node-view.ts'
import { renderStateTree, stateTreeStyles } from './state-tree.ts'
import { renderTimers, timerListStyles } from './timer-list.ts'

/** Larger clusters have a select instead of buttons. */
const nodeButtonsMax = 12

const nodeStatusMessages = {
  up: msg('up'),
  paused: msg('paused'),
  down: msg('down'),
}

/**
 * Shows one node's state and timers at the current position, with the latest changes highlighted.
 *
 * @tag swarm-state
 * @csspart state
 * @csspart tree
 */
export class SwarmState extends LabViewElement {
  static override readonly styles = [
    baseStyles,
    stateTreeStyles,
    timerListStyles,
    css`
      nav { display: flex; flex-wrap: wrap; gap: var(--space-1); margin-block-end: var(--space-3); }
      nav button { min-inline-size: 2.75rem; padding: 0 var(--space-2); }
      nav button[aria-pressed='true'], nav button[aria-pressed='true']:hover:not(:disabled) { background: var(--accent); color: var(--on-accent); border-color: transparent; }
      nav .down { text-decoration: line-through; }
      .standing { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-3); margin-block-end: var(--space-2); color: var(--quiet); }
      .standing strong { color: var(--ink); }
      h3 { margin-block: var(--space-3) var(--space-1); font-size: var(--small); }
    `,
  ]

  readonly #language = new LocalizeController(this)
  readonly #protocolView = new ProtocolNodeView(this)

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    if (session === null) return nothing
    const { t } = this.#language
    const peer = this.#shownNode(session)
    return html`<section part="state" aria-label=${t('State')}>
      ${this.#renderNodePicker(session, peer)} ${peer === null ? nothing : this.#renderNode(session, peer)}
    </section>`
  }

  /** The selected node, or the node of the current event. */
  #shownNode(session: LabSession): PeerId | null {
    const { peer } = selectionOf(session)
    if (peer !== null && session.members.includes(peer)) return peer
    const { currentEvent } = session
    return currentEvent?.type === 'step' ? currentEvent.node : (session.members[0] ?? null)
  }

  #renderNodePicker(session: LabSession, chosen: PeerId | null): TemplateResult {
    const { t } = this.#language
    const { members } = session
    const pick = (peer: PeerId) => selectionOf(session).select({ peer })
    if (members.length > nodeButtonsMax) {
      return html`<nav aria-label=${t('Nodes')}>
        <select
          aria-label=${t('Nodes')}
          @change=${(event: Event) => pick((event.target as HTMLSelectElement).value as PeerId)}
        >
          ${members.map(peer => html`<option value=${peer} .selected=${peer === chosen}>${peer}</option>`)}
        </select>
      </nav>`
    }
    return html`<nav aria-label=${t('Nodes')}>
      ${members.map(
        peer =>
          html`<button
            type="button"
            class=${session.replayedNode(peer).status}
            aria-pressed=${peer === chosen ? 'true' : 'false'}
            @click=${() => pick(peer)}
          >
            ${peer}
          </button>`,
      )}
    </nav>`
  }

  #renderNode(session: LabSession, peer: PeerId): TemplateResult {
    const { t } = this.#language
    const { status, isHonest, isSaving } = session.replayedNode(peer)
    const changes = currentChangesOf(session, peer)
    // All reads of a peer's history share one replayed node, which `currentChangesOf` has just rewound.
    const { node } = session.replayedNode(peer)
    const context = { session, peer, changes, t, formatter: this.formatter }
    return html`<div class="standing">
        <strong>${peer}</strong>
        <span>${t(nodeStatusMessages[status])}</span>
        ${isHonest ? nothing : html`<span>${t('Byzantine')}</span>`} ${isSaving ? html`<span>${t('writing to disk')}</span>` : nothing}
      </div>
      ${
        node === undefined
          ? html`<p class="quiet">${t('This node is down. Only its saved state remains.')}</p>`
          : html`${this.#protocolView.render(context)} ${renderStateTree(node, context)}
            <h3>${t('Timers')}</h3>
            ${renderTimers(context)}`
      }`
  }
}
