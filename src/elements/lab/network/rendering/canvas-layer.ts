// Canvas layer of the network diagram, for many messages or nodes: painting and hit testing.

import { html, type TemplateResult } from 'lit'
import type { PeerId } from '../../../../engine/core/ids.ts'
import type { Point } from '../../../../lab/layout/unit-circle.ts'
import type { RecordedMessage } from '../../../../lab/recording/message-history.ts'
import { unknownTypeMark } from '../../view/role-and-message-marks.ts'
import { selectionOf } from '../../view/selection.ts'
import type { NetworkViewModel } from '../view-model.ts'
import { CanvasPainter, colourProbes, readCanvasColours } from './canvas-painter.ts'
import { messagePositionOf } from './message-shape.ts'

/** In pixels. */
const messageHitRadius = 7
const nodeHitRadius = 20

/** The hidden probe elements resolve the page's CSS colors for the canvas. */
export const renderCanvas = (): TemplateResult =>
  html`<canvas aria-hidden="true"></canvas>${colourProbes.map(name => html`<i class="probe ${name}"></i>`)}`

export function paintCanvas(root: ParentNode, viewModel: NetworkViewModel): void {
  const canvas = root.querySelector('canvas')
  if (canvas === null) return
  const colours = readCanvasColours([...root.querySelectorAll('.probe')])
  const { session, geometry, nodes, traffic, messageTypeMarks, hasReducedMotion } = viewModel
  const painter = new CanvasPainter(canvas, geometry, colours)
  const paintedMessages = traffic.messages.flatMap(({ message, messageType, progress }) => {
    const linkIndices = viewModel.linkIndicesOf(message)
    if (linkIndices === null) return []
    const position = messagePositionOf(linkIndices, geometry, progress, hasReducedMotion)
    return [{ linkIndices, mark: messageTypeMarks.get(messageType) ?? unknownTypeMark, position }]
  })
  const lostMessages = traffic.lost.flatMap(lost => {
    const linkIndices = viewModel.linkIndicesOf(lost)
    return linkIndices === null ? [] : [{ linkIndices, lost }]
  })
  const isCrowd = geometry.layoutStyle === 'crowd'
  if (isCrowd) painter.nodes(geometry, nodes, viewModel.roleMarkOf)
  painter.messages(geometry, paintedMessages)
  painter.lostMessages(geometry, lostMessages)
  if (!isCrowd) return
  const { peer, hovered } = selectionOf(session)
  for (const marked of [peer, hovered.peer ?? null]) {
    const index = marked === null ? -1 : session.members.indexOf(marked)
    if (index >= 0) painter.ring(geometry.nodePositions[index]!, geometry.nodeRadius + 4)
  }
}

/** Messages are tested first, because they are painted on top. */
export function hitTestCanvas(viewModel: NetworkViewModel, at: Point): PeerId | RecordedMessage | null {
  const { session, geometry, traffic, usesCanvas, hasReducedMotion } = viewModel
  if (!usesCanvas) return null
  const messages = traffic.messages.flatMap(({ message, progress }) => {
    const linkIndices = viewModel.linkIndicesOf(message)
    return linkIndices === null
      ? []
      : [{ item: message, position: messagePositionOf(linkIndices, geometry, progress, hasReducedMotion) }]
  })
  const nodes = session.members.map((item, index) => ({ item, position: geometry.nodePositions[index]! }))
  return (
    nearest(messages, at, messageHitRadius) ??
    (geometry.layoutStyle === 'crowd' ? nearest(nodes, at, nodeHitRadius) : null)
  )
}

function nearest<T>(
  items: readonly { readonly item: T; readonly position: Point }[],
  at: Point,
  reach: number,
): T | null {
  let [found, least]: [T | null, number] = [null, reach]
  for (const { item, position } of items) {
    const distance = Math.hypot(position.x - at.x, position.y - at.y)
    if (distance < least) [found, least] = [item, distance]
  }
  return found
}
