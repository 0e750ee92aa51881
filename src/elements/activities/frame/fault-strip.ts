// Lists the injected faults above an activity's overview, so that they stay in sight outside the Network view. It also
// explains why the overview still shows both sides of a fault.

import { css, html, nothing } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { Tour } from '../../../services/activities/tour.ts'
import type { ListedFault } from '../../../services/page/injected-faults.ts'
import type { Content } from './content.ts'

export const faultStripStyles = css`
  .frame:has(> .faults) { --strip: calc(2 * var(--text)); }
  .faults { grid-area: overview; align-self: start; display: flex; gap: var(--space-2); align-items: center; min-inline-size: 0; block-size: var(--strip); padding-inline: var(--space-3) var(--space-2); overflow: hidden; background: var(--bad-ground); font-size: var(--small); white-space: nowrap; }
  .faults > div { flex: 1; display: flex; gap: var(--space-1); min-inline-size: 0; overflow: auto hidden; scrollbar-width: thin; }
  .faults button { display: flex; align-items: center; min-inline-size: 7em; min-block-size: 1.85em; padding-inline: 0.6em; border-color: var(--vermillion); border-radius: var(--radius-round); font-weight: 400; outline-offset: -2px; }
  .faults button > span { flex: 1; padding-block: 0.15em; overflow: hidden; text-overflow: ellipsis; }
  .faults button::after { content: '✕' / ''; margin-inline-start: 0.5em; }
  .faults > p { flex: none; inline-size: 28em; font-size: calc(0.72 * var(--text)); line-height: 1.2; white-space: normal; }
  .faults > .brief { display: none; inline-size: 18em; }
  @container (width < 52em) {
    .faults { padding-inline: var(--space-2) var(--space-1); }
    .faults > :is(b, .full) { display: none; }
    .faults > .brief { display: block; }
  }
  .faults ~ .overview { margin-block-start: var(--strip); }
`

export function renderFaultStrip({ injectedFaults, swarm, session: { t } }: Tour): Content {
  const { active } = swarm.faults
  // In a public swarm, the list leaves out the faults that other pages have injected.
  const isAnyCutOff = swarm.view.members.some(({ id }) => active.isOffline(id) || active.sideOf(id))
  if (injectedFaults.length === 0 && !isAnyCutOff) return nothing
  const remove = ({ undo }: ListedFault, button: HTMLElement) => {
    const neighbor = button.nextElementSibling ?? button.previousElementSibling
    const successor = neighbor?.localName === 'button' ? neighbor : button.closest('.frame')?.querySelector('.next')
    if (successor instanceof HTMLElement) successor.focus({ preventScroll: true })
    for (const fault of undo) swarm.faults.inject(fault)
  }
  return html`<div class="faults" role="group" aria-label=${t('Injected faults')}>${injectedFaults.length === 0 ? nothing : html`<b>${t('Injected:')}</b>`}<div>${repeat(
    injectedFaults,
    ({ key }) => key,
    fault =>
      html`<button type="button" aria-label=${t('Remove the fault: {fault}', { fault: fault.label })} title=${fault.label}
        @click=${({ currentTarget }: Event) => remove(fault, currentTarget as HTMLElement)}><span>${fault.label}</span></button>`,
  )}</div>
    <p class="full">${t('Observer’s view: faults block the protocol’s messages, but this view still gets every peer’s reports.')}</p>
    <p class="brief">${t('Observer’s view: faults block messages, but not peers’ reports.')}</p>
  </div>`
}
