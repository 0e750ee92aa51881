// Legend of the network diagram: roles, node states and message types, with their current counts.

import { html, nothing, svg, type TemplateResult } from 'lit'
import type { LocalizedFormatter } from '../../../../lab/localized-formatter.ts'
import { type MessageTypeMark, type RoleMark, shapePath } from '../../view/role-and-message-marks.ts'
import type { NetworkViewModel } from '../view-model.ts'
import { crossPath } from './node-shape.ts'

export function renderLegend({
  messageTypeMarks,
  traffic,
  nodes,
  roleMarkOf,
  t,
  formatter,
}: NetworkViewModel): TemplateResult {
  const roles = new Map<string, { readonly mark: RoleMark; count: number }>()
  for (const node of nodes) {
    const mark = node.status === 'down' ? null : roleMarkOf(node)
    if (mark === null) continue
    const known = roles.get(mark.name)
    if (known === undefined) roles.set(mark.name, { mark, count: 1 })
    else known.count++
  }
  const down = nodes.filter(({ status }) => status === 'down').length
  const paused = nodes.filter(({ status }) => status === 'paused').length
  const byzantineCount = nodes.filter(({ isHonest }) => !isHonest).length
  return html`<div class="legend" part="legend">
    <ul aria-label=${t('Nodes')}>
      ${[...roles.values()].map(({ mark, count }) => renderRoleEntry(mark, count, formatter))}
      ${renderNodeFaultEntry(down, t('down'), crossPath(4))} ${renderNodeFaultEntry(paused, t('paused'), 'M-3 -4V4M3 -4V4')}
      ${renderNodeFaultEntry(byzantineCount, t('Byzantine'), 'M-6 3L-3 -3L0 3L3 -3L6 3')}
    </ul>
    <ul aria-label=${t('Messages')}>
      ${[...messageTypeMarks.values()].map(kind => renderMessageTypeEntry(kind, traffic.countByMessageType.get(kind.name) ?? 0, formatter))}
    </ul>
    ${traffic.notDrawnCount === 0 ? nothing : html`<p>${t('{count} more messages are in flight and not drawn.', { count: traffic.notDrawnCount })}</p>`}
  </div>`
}

const renderRoleEntry = (
  { name, shape, hue }: RoleMark,
  count: number,
  formatter: LocalizedFormatter,
): TemplateResult =>
  html`<li class="role ${hue}">
    <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true"><path class="body" d=${shapePath(shape, 5.5)} /></svg>
    ${formatter.role(name)} <b class="number">${formatter.number(count)}</b>
  </li>`

const renderMessageTypeEntry = (
  { name, label, shape, hue, dash }: MessageTypeMark,
  count: number,
  formatter: LocalizedFormatter,
): TemplateResult =>
  html`<li class=${hue}>
    <svg width="38" height="14" viewBox="-30 -7 38 14" aria-hidden="true">
      <line x1="-30" x2="-6" y1="0" y2="0" stroke-dasharray=${dash} /><path class="body" d=${shapePath(shape, 5)} />
    </svg>
    <b>${label}</b> ${formatter.name(name)} ${count === 0 ? nothing : html`<b class="number">${formatter.number(count)}</b>`}
  </li>`

function renderNodeFaultEntry(count: number, word: string, sign: string): TemplateResult | typeof nothing {
  if (count === 0) return nothing
  return html`<li>
    <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
      ${svg`<path d=${sign} fill="none" stroke="currentColor" stroke-width="2" />`}
    </svg>
    ${word} <b class="number">${count}</b>
  </li>`
}
