// Draws the participants of a live run in the same windows as a swarm's peers, each with the nodes that it runs.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { LiveLabSession } from '../../../services/live-lab/live-lab-session.ts'
import type { SwarmMember, SwarmView } from '../../../services/page/swarm-members.ts'
import { renderWindows } from '../../room/windows.ts'
import { absenceText } from '../node-owners.ts'
import { nodeLabel } from './node-labels.ts'

export function renderParticipants(
  { cluster, session }: LiveLabSession,
  view: SwarmView,
  nameOf: (peer: PeerId) => string,
  t: Translator,
): TemplateResult {
  const nodesOf = (peer: PeerId) => cluster.nodes.filter(node => node.peer === peer)
  const absenceOf = (peer: PeerId) => {
    const [node] = nodesOf(peer)
    const host = node && session.hostOf(node.id)
    return host ? absenceText(host, t) : null
  }
  const renderNodes = (peer: PeerId) => {
    const nodes = nodesOf(peer).map(node => html`<span class="node">${nodeLabel(node, t)}</span> `)
    return html`<span class="nodes">${nodes.length === 0 ? html`<span class="quiet">${t('client')}</span>` : nodes}</span>`
  }
  const peers = new Set([cluster.self, ...cluster.otherParticipants, ...cluster.nodes.map(node => node.peer)])
  const members = view.members.filter(({ id, window }) => window !== null && peers.has(id) && absenceOf(id) === null)
  const windows = view.windows.filter(({ key }) => members.some(({ window }) => window?.key === key))
  // A participant has no window once it is gone, until it says where it runs, or if it runs outside a browser.
  const renderOther = (peer: PeerId) => {
    const absence = absenceOf(peer)
    return html`<li class="window ${absence === null ? '' : 'closed'}" part="window"><b>${absence ?? t('Participant')}</b>
      <div><span class="member">${absence === null ? html`<span class="peer">${nameOf(peer)}</span>` : nothing} ${renderNodes(peer)}</span></div></li>`
  }
  const others = [...peers].filter(peer => !members.some(({ id }) => id === peer))
  return renderWindows(
    { ...view, members, windows },
    { t, detailsOf: ({ id }: SwarmMember) => renderNodes(id), after: others.map(renderOther) },
  )
}
