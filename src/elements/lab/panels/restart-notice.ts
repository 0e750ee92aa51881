// Tells the reader, above the diagram, that their live run has been replaced or resumed. The notice stays until it is
// dismissed, because the restart usually happens while this tab is in the background.

import { css, html, type LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { Translator } from '../../../locales/translator.ts'
import { adoptStyles } from '../../shared/lazy-loading.ts'
import type { SwarmLiveCluster } from '../live-cluster/swarm-live-cluster.ts'

const styles = css`
  .restart-notice { order: 1; flex-basis: 100%; }
  .restart-notice:empty { position: absolute; }
  .restart-notice p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
    margin-block: 0 var(--space-1);
    padding-inline: var(--space-3);
    border-inline-start: 4px solid var(--accent);
    border-radius: var(--radius-cell);
    background: color-mix(in oklab, var(--accent) 12%, var(--ground));
    font-size: var(--small);
  }
  .restart-notice span { flex: 1 1 16rem; overflow-wrap: anywhere; }
  .restart-notice .quiet-button { color: var(--ink); text-decoration: underline; }
  @media (pointer: fine) {
    .restart-notice .quiet-button { min-block-size: 1.5rem; }
  }
  @media (prefers-reduced-motion: no-preference) {
    .restart-notice p { animation: restart-notice 1.5s ease-out; }
  }
  @keyframes restart-notice {
    from { box-shadow: 0 0 0 4px var(--accent); }
  }
`

export class RestartNotice {
  readonly #host: LitElement
  readonly #dismissed = new WeakSet<LabSession>()

  constructor(host: LitElement) {
    this.#host = host
    adoptStyles(host, styles)
  }

  render(session: LabSession, cluster: SwarmLiveCluster | null, t: Translator): TemplateResult | typeof nothing {
    if (cluster === null) return nothing
    const restart = session.isLive && !this.#dismissed.has(session) ? cluster.latestRestart : null
    /** Either button removes the notice, which would take the keyboard focus with it. */
    const close = (action: () => unknown) => () => {
      this.#host.renderRoot.querySelector<HTMLElement>('.lab')?.focus({ preventScroll: true })
      action()
      this.#host.requestUpdate()
    }
    const notice =
      restart &&
      html`<p><span>${restart.text}</span>
        <button type="button" class="quiet-button" @click=${close(restart.act)}>${restart.actionLabel}</button>
        <button type="button" class="quiet-button" @click=${close(() => this.#dismissed.add(session))}>${t('Dismiss')}</button></p>`
    return html`<div class="restart-notice" role="status">${notice ? keyed(session, notice) : nothing}</div>`
  }
}
