// SVG shape of one node: role by shape and letter, timers as arcs, and badges for its status.

import { nothing, svg, type TemplateResult } from 'lit'
import { msg } from '../../../../engine/core/text.ts'
import type { LocalizedFormatter } from '../../../../lab/localized-formatter.ts'
import type { Translator } from '../../../../locales/translator.ts'
import { arcPath, jaggedCirclePath, type RoleMark, shapePath } from '../../view/role-and-message-marks.ts'
import type { DiagramGeometry, LabelPosition } from '../layout/node-and-link-geometry.ts'
import type { NodeSnapshot } from '../state/node-snapshot.ts'

export interface NodeAppearance {
  readonly role: RoleMark | null
  readonly radius: number
  readonly isSelected: boolean
}

const timerGap = 4
const nameLengthMax = 12

/** The shape is centered on the origin. */
export function renderNodeShape(node: NodeSnapshot, { role, radius, isSelected }: NodeAppearance): TemplateResult {
  const isDown = node.status === 'down'
  const shape = isDown || role === null ? 'circle' : role.shape
  const inner = radius * 0.86
  return svg`
    ${node.timers.map((remainingFraction, index) => svg`<path class="timer" d=${arcPath(radius + 5 + index * timerGap, remainingFraction)} />`)}
    ${isSelected ? svg`<circle class="ring" r=${radius + 9} />` : nothing}
    ${node.isHonest ? nothing : svg`<path class="teeth" d=${jaggedCirclePath(radius + 4)} />`}
    ${role?.isLeader === true && !isDown ? svg`<circle class="crown" r=${radius + 1} />` : nothing}
    <path class="body" d=${shapePath(shape, inner)} />
    ${isDown ? svg`<path class="cross" d=${crossPath(radius * 0.5)} />` : renderRoleLetter(role, radius)}
    ${node.status === 'paused' ? renderBadge(radius, svg`<path class="bars" d="M-2.5 -3.5V3.5M2.5 -3.5V3.5" />`) : nothing}
    ${node.isSaving ? renderBadge(-radius, svg`<path class="bars" d="M-3.5 2.5H3.5M0 -4V0.5" />`) : nothing}`
}

export function renderNodeLabel(
  { peer }: NodeSnapshot,
  { x, y, anchor }: LabelPosition,
  lines: readonly string[],
): TemplateResult {
  return svg`<g text-anchor=${anchor}>
    <text class="name" x=${x} y=${y}>${truncatedNodeName(peer)}</text>
    ${lines.map((line, index) => svg`<text class="fact" x=${x} y=${y + 16 * (index + 1)}>${line}</text>`)}
  </g>`
}

const nodeStatusMessages = {
  up: msg('up'),
  paused: msg('paused'),
  down: msg('down'),
}

/** Lines below the name: the epoch, then any fault. */
export function labelLinesOf(
  node: NodeSnapshot,
  labelDetail: DiagramGeometry['labelDetail'],
  t: Translator,
  formatter: LocalizedFormatter,
): readonly string[] {
  if (labelDetail !== 'all') return []
  const error = node.status === 'up' ? (node.isHonest ? null : t('Byzantine')) : t(nodeStatusMessages[node.status])
  const parts = [epochTextOf(node, formatter), error].filter(part => part !== null)
  return parts.length === 0 ? [] : [parts.join(', ')]
}

/** For example `n2, leader, term 3, up`. */
export function accessibleNodeName(node: NodeSnapshot, t: Translator, formatter: LocalizedFormatter): string {
  const role = node.role === null ? null : formatter.role(node.role)
  const parts: (string | null)[] = [node.peer, role, epochTextOf(node, formatter), t(nodeStatusMessages[node.status])]
  if (!node.isHonest) parts.push(t('Byzantine'))
  if (node.isSaving) parts.push(t('writing to disk'))
  return parts.filter(part => part !== null).join(', ')
}

/** Such as `term 3`. */
const epochTextOf = ({ epoch }: NodeSnapshot, { name, number }: LocalizedFormatter): string | null =>
  epoch === null ? null : `${name(epoch.field)} ${number(epoch.value)}`

export const truncatedNodeName = (name: string): string =>
  name.length <= nameLengthMax ? name : `${name.slice(0, 4)}…${name.slice(-6)}`

export const crossPath = (half: number): string =>
  `M${-half} ${-half}L${half} ${half}M${half} ${-half}L${-half} ${half}`

function renderRoleLetter(role: RoleMark | null, radius: number): TemplateResult | typeof nothing {
  if (role === null || radius < 8) return nothing
  const down = role.shape === 'triangle' ? radius * 0.12 : 0
  return svg`<text class="letter" y=${down + radius * 0.31} font-size=${radius * 0.85}>${role.letter}</text>`
}

const renderBadge = (aside: number, sign: TemplateResult): TemplateResult =>
  svg`<g transform="translate(${aside * 0.75} ${-Math.abs(aside) * 0.75})"><circle class="badge" r="8" />${sign}</g>`
