// Lists a node's running timers and the time that each has left.

import { css, html, type TemplateResult } from 'lit'
import type { ShownNode } from './protocol-node-view.ts'

export const timerListStyles = css`
  .timers { display: grid; gap: var(--space-1); font-size: var(--small); }
  .timers li { display: flex; justify-content: space-between; gap: var(--space-3); overflow-wrap: anywhere; }
`

export function renderTimers({ session, peer, t, formatter }: ShownNode): TemplateResult {
  const { timers } = session.replayedNode(peer)
  if (timers.length === 0) return html`<p class="quiet">${t('No timers are set.')}</p>`
  return html`<ul class="timers">
    ${timers.map(
      ({ timer, dueAtMs }) => html`<li>
        <span>${formatter.variant(timer)}</span
        ><span class="number quiet">${t('in {ms} ms', { ms: formatter.number(Math.max(0, dueAtMs - session.atMs), 0) })}</span>
      </li>`,
    )}
  </ul>`
}
