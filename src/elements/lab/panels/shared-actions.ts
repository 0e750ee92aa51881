// Shows the main actions of a live run's other participants.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { ActionReport } from '../../../services/live-lab/action-feed.ts'
import type { OutcomeContext } from '../faults/request-outcomes.ts'
import type { SwarmLiveCluster } from '../live-cluster/swarm-live-cluster.ts'

/** The label of a toggle's button while its fault is in effect. */
export function undoingLabel(step: 'heal' | 'restart' | 'resume', node: PeerId | null, t: Translator): string {
  if (step === 'heal') return t('Heal the network')
  return step === 'restart' ? t('Restart {node}', { node }) : t('Resume {node}', { node })
}

export function renderActionsOfOthers(
  cluster: SwarmLiveCluster | null,
  { session, t, formatter }: OutcomeContext,
): TemplateResult | typeof nothing {
  if (cluster === null || !session.isLive) return nothing
  const members = session.history.membersAt(session.history.length)
  const lines = cluster.actionsOfOthers().flatMap(({ name, action: index, step, node, outcome }) => {
    const action = session.lab.mainActions?.[index]
    if (action === undefined || !members.includes(node)) return []
    const label = step === 'perform' ? formatter.t(action.label) : undoingLabel(step, node, t)
    const namesNode = step === 'perform' && !('fault' in action && action.fault === 'partition')
    return html`<p data-outcome=${outcome}><b>${name}:</b> ${label}. ${namesNode ? outcomeText(outcome, node, t) : nothing}</p>`
  })
  return html`<div class="actions-of-others" role="status" aria-atomic="false">${lines}</div>`
}

function outcomeText(outcome: ActionReport['outcome'], node: PeerId, t: Translator): string {
  switch (outcome) {
    case 'waiting':
      return t('Waiting for {node}…', { node })
    case 'answered':
      return t('Answered by {node}.', { node })
    case 'refused':
      return t('Refused by {node}.', { node })
    case 'unknown':
      return t('No answer from {node}.', { node })
    case 'injected':
      return t('Applied to {node}.', { node })
  }
}
