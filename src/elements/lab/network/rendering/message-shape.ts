// SVG shapes of one message: marker, trail, lost message, and delivery arrow.

import { nothing, svg, type TemplateResult } from 'lit'
import { type MessageTypeMark, shapePath, unknownTypeMark } from '../../view/role-and-message-marks.ts'
import { type DiagramGeometry, messagePathOf, pointAlong } from '../layout/node-and-link-geometry.ts'
import type { InFlightMessageGroup, LostMessage } from '../state/network-traffic.ts'
import { crossPath } from './node-shape.ts'

const messageRadius = 7
/** How far a lost message falls while it fades, in pixels. */
const lostMessageFallHeight = 30
/** With reduced motion, messages advance in this many steps. */
const reducedMotionSteps = 4

export interface LinkIndices {
  readonly from: number
  readonly to: number
}

interface MessageShapeContext {
  readonly geometry: DiagramGeometry
  readonly messageTypeMarks: ReadonlyMap<string, MessageTypeMark>
  readonly hasReducedMotion: boolean
}

export interface MessageAppearance {
  readonly mark: MessageTypeMark
  readonly hasReducedMotion: boolean
  readonly isSelected: boolean
  readonly hasLabel: boolean
}

export function renderTrail(
  { from, to }: LinkIndices,
  geometry: DiagramGeometry,
  progress: number,
  { mark, hasReducedMotion }: MessageAppearance,
): TemplateResult {
  const path = messagePathOf(geometry, from, to)
  const end = pointAlong(path, hasReducedMotion ? 1 : progress)
  const ticks = hasReducedMotion
    ? Array.from({ length: reducedMotionSteps - 1 }, (_, index) => (index + 1) / reducedMotionSteps)
    : []
  return svg`<g class=${mark.hue}>
    <line class="trail" stroke-dasharray=${mark.dash} x1=${path.from.x} y1=${path.from.y} x2=${end.x} y2=${end.y} />
    ${ticks
      .filter(share => share <= progress)
      .map(
        share => svg`<circle class="tick" r="1.5" cx=${pointAlong(path, share).x} cy=${pointAlong(path, share).y} />`,
      )}
  </g>`
}

export function messagePositionOf(
  { from, to }: LinkIndices,
  geometry: DiagramGeometry,
  progress: number,
  hasReducedMotion: boolean,
) {
  return pointAlong(
    messagePathOf(geometry, from, to),
    hasReducedMotion ? Math.floor(progress * reducedMotionSteps) / reducedMotionSteps : progress,
  )
}

export function renderMessageShape(
  { count }: InFlightMessageGroup,
  { mark, isSelected, hasLabel }: MessageAppearance,
): TemplateResult {
  const label = `${mark.label}${count > 1 ? ` ×${count}` : ''}`
  return svg`${isSelected ? svg`<circle class="ring" r=${messageRadius + 6} />` : nothing}
    <path class="body" d=${shapePath(mark.shape, messageRadius)} />
    <circle class="target" r="13" />
    ${hasLabel || count > 1 ? svg`<text y=${-messageRadius - 4}>${label}</text>` : nothing}`
}

export function renderLostMessage(
  lost: LostMessage,
  linkIndices: LinkIndices,
  { geometry, messageTypeMarks, hasReducedMotion }: MessageShapeContext,
): TemplateResult {
  const mark = messageTypeMarks.get(lost.messageType) ?? unknownTypeMark
  const { x, y } = pointAlong(messagePathOf(geometry, linkIndices.from, linkIndices.to), lost.progress)
  const age = hasReducedMotion ? 0 : lost.age
  return svg`<g class="lost-message ${mark.hue}" transform="translate(${x} ${y + age * lostMessageFallHeight})" opacity=${1 - age * 0.9}>
    <path class="body" d=${shapePath(mark.shape, messageRadius)} />
    <path class="cross" d=${crossPath(messageRadius)} />
  </g>`
}

/** Arrow for the message delivered in the current step. */
export function renderDeliveredArrow(
  { from, to }: LinkIndices,
  geometry: DiagramGeometry,
  mark: MessageTypeMark,
): TemplateResult {
  const path = messagePathOf(geometry, from, to)
  const angle = (Math.atan2(path.to.y - path.from.y, path.to.x - path.from.x) * 180) / Math.PI
  return svg`<g class=${mark.hue}>
    <line class="delivered" stroke-dasharray=${mark.dash} x1=${path.from.x} y1=${path.from.y} x2=${path.to.x} y2=${path.to.y} />
    <path class="delivered-head" d="M2 0L-10 -6L-10 6Z" transform="translate(${path.to.x} ${path.to.y}) rotate(${angle})" />
  </g>`
}
