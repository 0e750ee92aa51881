// SVG layer of the network diagram: links, trails, nodes and messages, each focusable and with a context menu.

import { nothing, svg, type TemplateResult } from 'lit'
import { guard } from 'lit/directives/guard.js'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../../../engine/core/ids.ts'
import type { RecordedMessage } from '../../../../lab/recording/message-history.ts'
import { selectionOf } from '../../view/selection.ts'
import { labelPositionOf } from '../layout/node-and-link-geometry.ts'
import type { NodeSnapshot } from '../state/node-snapshot.ts'
import type { NetworkViewModel } from '../view-model.ts'
import { renderLinks } from './link-lines.ts'
import { accessibleNodeName, labelLinesOf, renderNodeLabel, renderNodeShape } from './node-shape.ts'

/** User interactions with the diagram. */
export interface DiagramInteractions {
  /** The item with the keyboard focus. */
  readonly focusedItem: PeerId | RecordedMessage | null
  /** Changes when the node of the current event should flash; null during fast playback. */
  readonly flashKey: number | null
  openNodeMenu(peer: PeerId, event: MouseEvent): void
  openMessageMenu(message: RecordedMessage, event: MouseEvent): void
  openLinkMenu(from: PeerId, to: PeerId, event: MouseEvent): void
}

/** `messagesInFlight` is null until that module is loaded. */
export function renderSvgLayer(
  viewModel: NetworkViewModel,
  interactions: DiagramInteractions,
  messagesInFlight: typeof import('./messages-in-flight.ts') | null,
): TemplateResult {
  const { session, geometry, nodes, t } = viewModel
  const dependencies = [
    geometry.nodePositions,
    geometry.width,
    session.history.networkConditionsAt(session.position),
    session.members,
    t,
  ]
  return svg`<defs><pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <rect class="hatch-ground" width="6" height="6" /><path class="hatch-line" d="M0 0V6" />
    </pattern></defs>
    ${messagesInFlight === null ? nothing : guard(dependencies, () => messagesInFlight.renderPartitions(viewModel))}
    ${guard(dependencies, () => renderLinks(session, geometry, t, interactions.openLinkMenu))}
    ${messagesInFlight?.renderTrails(viewModel)}
    ${nodes.map((node, index) => renderNode(viewModel, interactions, node, index))}
    ${messagesInFlight?.renderMessages(viewModel, interactions)}`
}

function renderNode(
  viewModel: NetworkViewModel,
  interactions: DiagramInteractions,
  node: NodeSnapshot,
  index: number,
): TemplateResult {
  const { session, geometry, t, formatter, hasReducedMotion } = viewModel
  const selection = selectionOf(session)
  const { x, y } = geometry.nodePositions[index]!
  const { nodeRadius: radius, labelDetail } = geometry
  const label =
    labelDetail === 'nothing'
      ? null
      : labelPositionOf(geometry, index, 1 + labelLinesOf(node, labelDetail, t, formatter).length)
  const role = viewModel.roleMarkOf(node)
  const isHovered = selection.hovered.peer === node.peer
  const isFlashing = interactions.flashKey !== null && !hasReducedMotion && isLastStepOf(viewModel, node.peer)
  return svg`<g class="node ${node.status} ${role?.hue ?? ''} ${isHovered ? 'hovered' : ''}" role="button" aria-haspopup="dialog"
    tabindex=${interactions.focusedItem === node.peer ? 0 : -1} aria-label=${accessibleNodeName(node, t, formatter)}
    @click=${(event: MouseEvent) => interactions.openNodeMenu(node.peer, event)}
    @pointerenter=${() => selection.hover({ peer: node.peer })}>
    <g transform="translate(${x} ${y})">
      <circle class="target" r=${Math.max(12, radius + 6)} />
      ${renderNodeShape(node, { role, radius, isSelected: selection.peer === node.peer })}
      ${isFlashing ? keyed(interactions.flashKey, svg`<circle class="flash" r=${radius + 4} />`) : nothing}
    </g>
    ${label === null ? svg`<title>${accessibleNodeName(node, t, formatter)}</title>` : renderNodeLabel(node, label, labelLinesOf(node, labelDetail, t, formatter))}
  </g>`
}

function isLastStepOf({ session: { currentEvent } }: NetworkViewModel, peer: PeerId): boolean {
  return currentEvent?.type === 'step' && currentEvent.node === peer
}
