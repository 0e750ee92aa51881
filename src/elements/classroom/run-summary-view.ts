// What a student sees of a run: the diagram, nodes and property verdicts from the instructor's summary.

import { html, nothing, type TemplateResult } from 'lit'
import { guard } from 'lit/directives/guard.js'
import { type NodeNames, withNames } from '../../diagrams/model/node-names.ts'
import { parseDiagram } from '../../diagrams/parse-diagram.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { msg } from '../../engine/core/text.ts'
import type { Lab } from '../../lab/define-lab.ts'
import { displayNamesOf } from '../../lab/display-names.ts'
import { LocalizedFormatter } from '../../lab/localized-formatter.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import type { RunSummary, SummaryNode } from '../../services/classroom/run-summary.ts'
import { presenceOf } from '../../services/live-lab/lab-cluster.ts'
import { loadElement } from '../element-loaders.ts'
import { hostName, nodeNamesOf, ownerLabel, withoutBots } from '../lab/node-owners.ts'

export interface RunSummaryViewOptions {
  readonly summary: RunSummary
  /** Null on the projector. */
  readonly self: PeerId | null
  readonly lab: Lab
  readonly labTexts: LabTexts
  readonly t: Translator
}

export const statusMessages = {
  up: msg('running', {}, 'node status'),
  paused: msg('paused', {}, 'node status'),
  down: msg('crashed'),
}
const verdictSigns = { holds: '✓', violated: '✗', unknown: '?' }
const verdictMessages = { holds: msg('holds so far'), violated: msg('violated'), unknown: msg('not decided yet') }

export function renderRunSummary(options: RunSummaryViewOptions): TemplateResult {
  const { summary, self, lab, labTexts, t } = options
  const runsOwnCode = lab.onRealPeers?.ownCode !== undefined
  void loadElement('swarm-diagram')
  const hosts = new Map(
    summary.nodes.map(node => [
      node.id,
      { ...node, isYou: node.peer === self, presence: presenceOf(node), runsOwnCode },
    ]),
  )
  const hostOf = (node: PeerId) => hosts.get(node) ?? null
  const names = nodeNamesOf({ hostOf }, [...hosts.keys()], t)
  const owners = new Map([...hosts].map(([id, host]) => [id, ownerLabel(host, t, true)]))
  const ownNode = summary.nodes.find(({ peer, isBot }) => peer === self && !isBot)
  const groups = withNames(summary.partitions.map(group => group.join(', ')).join(' | '), names)
  return html`<section class="run-summary" aria-label=${labTexts.title}>
    <swarm-diagram lang=${summary.language} .t=${t} .labels=${{ owners, names: withoutBots(names, { hostOf }) }} .selected=${ownNode?.id ?? null}
      .diagram=${guard([summary.diagram], () => parseDiagram(summary.diagram))}></swarm-diagram>
    ${groups === '' ? nothing : html`<p>${t('The network is partitioned: {groups}', { groups })}</p>`}
    <div>
      <details class="nodes"><summary>${t('Nodes')}</summary>${renderNodes(options, names)}</details>
      ${summary.properties.length === 0 ? nothing : renderProperties(summary, names, labTexts, t)}
    </div>
  </section>`
}

function renderNodes({ summary, self, lab, labTexts, t }: RunSummaryViewOptions, names: NodeNames): TemplateResult {
  const formatter = new LocalizedFormatter(displayNamesOf(lab), labTexts.t)
  const hasRoles = summary.nodes.some(({ role }) => role !== null)
  const hostText = (node: SummaryNode) => {
    if (node.isBot) return html` <span class="quiet">${t('on {name}’s device', { name: hostName(node, t) })}</span>`
    return node.peer === self ? ` (${t('you')})` : nothing
  }
  const row = (node: SummaryNode) => html`<tr class=${node.peer === self ? 'own' : nothing}>
    <th scope="row" class="who">${names.get(node.id)}${hostText(node)}</th>
    ${hasRoles ? html`<td>${node.role === null ? nothing : formatter.role(node.role)}</td>` : nothing}
    <td class=${node.status}>${node.isReachable ? t(statusMessages[node.status]) : node.isReconnecting ? t('Reconnecting') : t('unreachable', {}, 'node status')}</td></tr>`
  return html`<table aria-label=${t('Nodes')}>
    <thead><tr><th scope="col">${t('Node')}</th>
      ${hasRoles ? html`<th scope="col">${t('Role')}</th>` : nothing}<th scope="col">${t('Status')}</th></tr></thead>
    <tbody>${summary.nodes.map(row)}</tbody>
  </table>`
}

export function renderProperties(
  { properties, isStalled }: Pick<RunSummary, 'properties' | 'isStalled'>,
  names: NodeNames,
  labTexts: LabTexts,
  t: Translator,
): TemplateResult {
  const violated = properties.filter(({ verdict }) => verdict === 'violated')
  const count = violated.length
  const [titles, descriptions] = [labTexts.propertyTitles, labTexts.properties].map(
    texts => new Map(Object.entries(texts)),
  )
  const places = violated.flatMap(({ id, node }) =>
    node !== null && names.has(node) && titles!.has(id)
      ? t('{property}, at {node}', { property: titles!.get(id)!, node: names.get(node)! })
      : [],
  )
  const withoutViolation = isStalled ? t('No progress: requests are not succeeding') : t('No property is violated')
  return html`<details class="verdicts">
    <summary class=${count === 0 && !isStalled ? nothing : 'error'}>${count === 0 ? withoutViolation : t('{count, plural, one {1 property is violated} other {{count} properties are violated}}', { count })}
      ${places.map(place => html`<b class="place">${place}</b>`)}</summary>
    <ul>${[...violated, ...properties.filter(property => !violated.includes(property))].map(
      ({ id, verdict }) => html`<li><span aria-hidden="true">${verdictSigns[verdict]}</span>
        <span><strong>${titles!.get(id)}</strong> ${descriptions!.get(id)} <span class="quiet small">${t(verdictMessages[verdict])}</span></span></li>`,
    )}</ul>
  </details>`
}
