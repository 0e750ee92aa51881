// Lists the injected faults above an activity's overview, so that they stay in sight outside the Network view.

import { css, html, nothing } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { Tour } from '../../../services/activities/tour.ts'
import type { ListedFault } from '../../../services/page/injected-faults.ts'
import type { Content } from './content.ts'

export const faultStripStyles = css`
  .frame:has(> .faults) { --strip: calc(2 * var(--text)); }
  .faults { grid-area: overview; align-self: start; display: flex; gap: var(--space-2); align-items: center; min-inline-size: 0; block-size: var(--strip); padding-inline: var(--space-3) var(--space-2); overflow: auto hidden; scrollbar-width: thin; background: var(--bad-ground); font-size: var(--small); white-space: nowrap; }
  .faults button { flex: none; min-block-size: 1.85em; padding-inline: 0.6em; border-color: var(--vermillion); border-radius: var(--radius-round); font-weight: 400; outline-offset: -2px; }
  .faults button::after { content: '✕' / ''; margin-inline-start: 0.5em; }
  .faults ~ .overview { margin-block-start: var(--strip); }
`

export function renderFaultStrip({ injectedFaults, swarm, session: { t } }: Tour): Content {
  // Every overview already shows that a peer is offline.
  if (injectedFaults.every(({ type }) => type === 'offline')) return nothing
  const remove = ({ undo }: ListedFault, button: HTMLElement) => {
    const neighbor = button.nextElementSibling ?? button.previousElementSibling
    const successor = neighbor?.localName === 'button' ? neighbor : button.closest('.frame')?.querySelector('.next')
    if (successor instanceof HTMLElement) successor.focus({ preventScroll: true })
    for (const fault of undo) swarm.faults.inject(fault)
  }
  return html`<div class="faults" role="group" aria-label=${t('Injected faults')}><b>${t('Injected:')}</b>${repeat(
    injectedFaults,
    ({ key }) => key,
    fault =>
      html`<button type="button" aria-label=${t('Remove the fault: {fault}', { fault: fault.label })}
        @click=${({ currentTarget }: Event) => remove(fault, currentTarget as HTMLElement)}>${fault.label}</button>`,
  )}</div>`
}
