// Renders a node's menu, which lists the common actions and keeps the rest under "More".

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../../engine/core/ids.ts'
import type { LabSession } from '../../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../../lab/localized-formatter.ts'
import { mayDisturbNetwork } from '../../../../lab/permitted-faults.ts'
import type { Translator } from '../../../../locales/translator.ts'
import { adversaryActions, type NodeFaultAction, nodeFaultActions } from '../../faults/node-fault-actions.ts'

interface NodeMenuOptions {
  readonly t: Translator
  readonly formatter: LocalizedFormatter
  inject(action: NodeFaultAction): void
  /** Null if the host has nowhere to show a node's state. */
  readonly lookInside: (() => void) | null
  /** Lets keyboard users reach a link's menu. */
  switchToLink(to: string): void
}

export function renderNodeMenu(
  session: LabSession,
  peer: PeerId,
  { t, formatter, inject, lookInside, switchToLink }: NodeMenuOptions,
): TemplateResult {
  const actions = nodeFaultActions(session, peer, t)
  const adversaries = adversaryActions(session, peer, formatter)
  const buttons = (shown: readonly NodeFaultAction[]) =>
    shown.map(action => html`<button type="button" @click=${() => inject(action)}>${action.label}</button>`)
  return html`<div class="verbs list">
      ${buttons(actions.filter(({ isCommon }) => isCommon))}
      ${lookInside === null ? nothing : html`<button type="button" @click=${lookInside}>${t('Inspect state')}</button>`}
    </div>
    ${
      adversaries.length === 0
        ? nothing
        : html`<details><summary>${t('Choose a Byzantine behavior')}</summary><div class="verbs list">${buttons(adversaries)}</div></details>`
    }
    <details ?hidden=${!mayDisturbNetwork(session.run)}>
      <summary>${t('More')}</summary>
      <div class="verbs list">${buttons(actions.filter(({ isCommon }) => !isCommon))}</div>
      <label class="field">${t('Edit link to')}
        <select @change=${(event: Event) => switchToLink((event.target as HTMLSelectElement).value)}>
          <option value=""></option>
          ${session.members.filter(other => other !== peer).map(other => html`<option value=${other}>${other}</option>`)}
        </select></label>
    </details>`
}
