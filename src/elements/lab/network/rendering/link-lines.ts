// SVG lines for the links between nodes.

import { nothing, svg, type TemplateResult } from 'lit'
import type { PeerId } from '../../../../engine/core/ids.ts'
import { isLinkCut } from '../../../../engine/faults/network-conditions.ts'
import type { LabSession } from '../../../../lab/interactive/session.ts'
import type { Translator } from '../../../../locales/translator.ts'
import type { DiagramGeometry } from '../layout/node-and-link-geometry.ts'

/** Larger clusters are drawn without links. */
const linkedNodesMax = 9

export function renderLinks(
  session: LabSession,
  geometry: DiagramGeometry,
  t: Translator,
  open: (from: PeerId, to: PeerId, event: MouseEvent) => void,
): readonly TemplateResult[] {
  const { members } = session
  if (members.length > linkedNodesMax) return []
  const conditions = session.history.networkConditionsAt(session.position)
  const isParted = (left: PeerId, right: PeerId) =>
    isLinkCut(conditions, left, right) && isLinkCut(conditions, right, left)
  return pairsOf(members.length).map(([from, to]) =>
    renderLink(geometry, members, from, to, isParted(members[from]!, members[to]!), t, open),
  )
}

function renderLink(
  { nodePositions }: DiagramGeometry,
  members: readonly PeerId[],
  from: number,
  to: number,
  isCut: boolean,
  t: Translator,
  open: (from: PeerId, to: PeerId, event: MouseEvent) => void,
): TemplateResult {
  const [start, end] = [nodePositions[from]!, nodePositions[to]!]
  return svg`<g class="link" @click=${(event: MouseEvent) => open(members[from]!, members[to]!, event)}>
    <title>${t('Link from {from} to {to}', { from: members[from]!, to: members[to]! })}</title>
    ${isCut ? nothing : svg`<line class="line" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y} />`}
    <line class="target" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y} />
  </g>`
}

const pairsOf = (count: number): readonly (readonly [number, number])[] =>
  Array.from({ length: count }, (_, from) =>
    Array.from({ length: count - from - 1 }, (_, next) => [from, from + 1 + next] as const),
  ).flat()
