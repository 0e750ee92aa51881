// SVG layer of messages in flight, with trails, lost messages, the last delivery, and partitions. Loaded after the
// first paint.

import { nothing, svg, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { unknownTypeMark } from '../../view/role-and-message-marks.ts'
import { selectionOf } from '../../view/selection.ts'
import type { InFlightMessageGroup } from '../state/network-traffic.ts'
import type { NetworkViewModel } from '../view-model.ts'
import {
  type MessageAppearance,
  messagePositionOf,
  renderDeliveredArrow,
  renderLostMessage,
  renderMessageShape,
  renderTrail,
} from './message-shape.ts'
import type { DiagramInteractions } from './svg-layer.ts'

/** Above this count, labels would overlap. */
const labelsMax = 40

export { messagesInFlightStyles } from './messages-in-flight-styles.ts'
export { renderPartitions } from './partition-overlay.ts'

/** Rendered behind the nodes. */
export function renderTrails(viewModel: NetworkViewModel): TemplateResult {
  const { geometry, traffic, usesCanvas } = viewModel
  const messages = usesCanvas ? [] : traffic.messages
  return svg`${messages.map(message =>
    withLinkIndices(viewModel, message.message, linkIndices =>
      renderTrail(linkIndices, geometry, message.progress, appearanceOf(viewModel, message)),
    ),
  )}
    ${renderLastDelivery(viewModel)}`
}

/** Rendered on top of the nodes. */
export function renderMessages(
  viewModel: NetworkViewModel,
  interactions: DiagramInteractions,
): TemplateResult | typeof nothing {
  const { traffic, usesCanvas } = viewModel
  if (usesCanvas) return nothing
  return svg`${repeat(
    traffic.messages,
    ({ message }) => message,
    message => renderMessage(viewModel, interactions, message),
  )}
    ${traffic.lost.map(lost => withLinkIndices(viewModel, lost, linkIndices => renderLostMessage(lost, linkIndices, viewModel)))}`
}

type LinkEnds = Parameters<NetworkViewModel['linkIndicesOf']>[0]
type LinkIndicesOfMessage = NonNullable<ReturnType<NetworkViewModel['linkIndicesOf']>>

function withLinkIndices(
  { linkIndicesOf }: NetworkViewModel,
  ends: LinkEnds,
  draw: (linkIndices: LinkIndicesOfMessage) => TemplateResult,
): TemplateResult | typeof nothing {
  const linkIndices = linkIndicesOf(ends)
  return linkIndices === null ? nothing : draw(linkIndices)
}

/** Shows the message delivered by the current step, if playback is exactly there. */
function renderLastDelivery(viewModel: NetworkViewModel): TemplateResult | typeof nothing {
  const { session, geometry, messageTypeMarks } = viewModel
  const { currentEvent } = session
  if (currentEvent?.type !== 'step' || currentEvent.input.type !== 'message' || currentEvent.atMs !== session.atMs)
    return nothing
  const mark = messageTypeMarks.get(currentEvent.input.message.type)
  const ends = { from: currentEvent.input.from, to: currentEvent.node }
  return mark === undefined
    ? nothing
    : withLinkIndices(viewModel, ends, linkIndices => renderDeliveredArrow(linkIndices, geometry, mark))
}

function renderMessage(
  viewModel: NetworkViewModel,
  interactions: DiagramInteractions,
  message: InFlightMessageGroup,
): TemplateResult | typeof nothing {
  const { session, geometry, t, formatter, hasReducedMotion } = viewModel
  const { message: recordedMessage, count, progress } = message
  return withLinkIndices(viewModel, recordedMessage, linkIndices => {
    const appearance = appearanceOf(viewModel, message)
    const { x, y } = messagePositionOf(linkIndices, geometry, progress, hasReducedMotion)
    const name = t('{what} from {from} to {to}', {
      what: formatter.variant(recordedMessage.body),
      from: recordedMessage.from,
      to: recordedMessage.to,
    })
    const isHovered = selectionOf(session).hovered.message === recordedMessage
    return svg`<g class="message ${appearance.mark.hue} ${isHovered ? 'hovered' : ''}" transform="translate(${x} ${y})"
      role="button" aria-haspopup="dialog" tabindex=${interactions.focusedItem === recordedMessage ? 0 : -1}
      aria-label=${count > 1 ? `${name}, ${t('{count} times', { count })}` : name}
      @click=${(event: MouseEvent) => interactions.openMessageMenu(recordedMessage, event)}
      @pointerenter=${() => selectionOf(session).hover({ message: recordedMessage })}>${renderMessageShape(message, appearance)}</g>`
  })
}

function appearanceOf(
  { session, messageTypeMarks, hasReducedMotion, traffic }: NetworkViewModel,
  { messageType, message }: InFlightMessageGroup,
): MessageAppearance {
  const isSelected = selectionOf(session).message === message
  return {
    mark: messageTypeMarks.get(messageType) ?? unknownTypeMark,
    hasReducedMotion,
    isSelected,
    hasLabel: traffic.messages.length <= labelsMax,
  }
}
