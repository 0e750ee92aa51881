// Paints nodes and messages on a canvas, for diagrams with too many of them for SVG.

import { type Hue, hues } from '../../../../diagrams/model/marks.ts'
import type { Point } from '../../../../lab/layout/unit-circle.ts'
import { type MessageTypeMark, type RoleMark, shapePath } from '../../view/role-and-message-marks.ts'
import { type DiagramGeometry, messagePathOf, pointAlong } from '../layout/node-and-link-geometry.ts'
import type { LostMessage } from '../state/network-traffic.ts'
import type { NodeSnapshot } from '../state/node-snapshot.ts'
import type { LinkIndices } from './message-shape.ts'

export type CanvasColours = Readonly<Record<Hue | 'ink' | 'ground' | 'field', string>>

export interface PaintedMessage {
  readonly linkIndices: LinkIndices
  readonly mark: MessageTypeMark
  readonly position: Point
}

/** Above this count, trails would cover the diagram. */
const trailsMax = 600
const messageMarkRadius = 4.5
const leaderScale = 1.8

export class CanvasPainter {
  readonly #context: CanvasRenderingContext2D
  readonly #scale: number
  readonly #colours: CanvasColours
  readonly #sprites = new Map<string, HTMLCanvasElement>()

  constructor(canvas: HTMLCanvasElement, { width, height }: DiagramGeometry, colours: CanvasColours) {
    this.#context = canvas.getContext('2d')!
    this.#scale = Math.min(2, window.devicePixelRatio)
    this.#colours = colours
    const [wide, high] = [Math.round(width * this.#scale), Math.round(height * this.#scale)]
    if (canvas.width !== wide || canvas.height !== high) Object.assign(canvas, { width: wide, height: high })
    this.#context.setTransform(this.#scale, 0, 0, this.#scale, 0, 0)
    this.#context.clearRect(0, 0, width, height)
  }

  nodes(
    { nodePositions, nodeRadius }: DiagramGeometry,
    nodes: readonly NodeSnapshot[],
    roleOf: (node: NodeSnapshot) => RoleMark | null,
  ): void {
    nodes.forEach((node, index) => {
      const position = nodePositions[index]!
      this.#stamp(`node ${node.status} ${node.role}`, position, nodeRadius * leaderScale, context =>
        this.#paintNode(context, node, roleOf(node), nodeRadius),
      )
      if (!node.isHonest) this.ring(position, nodeRadius + 2)
    })
  }

  messages(geometry: DiagramGeometry, messages: readonly PaintedMessage[]): void {
    if (messages.length <= trailsMax) for (const message of messages) this.#trail(geometry, message)
    for (const { mark, position } of messages) {
      this.#stamp(`message ${mark.shape} ${mark.hue}`, position, messageMarkRadius, context => {
        context.fillStyle = this.#colours[mark.hue]
        context.fill(new Path2D(shapePath(mark.shape, messageMarkRadius)))
      })
    }
  }

  lostMessages(
    geometry: DiagramGeometry,
    lostMessages: readonly { readonly linkIndices: LinkIndices; readonly lost: LostMessage }[],
  ): void {
    const context = this.#context
    context.strokeStyle = this.#colours.ink
    context.lineWidth = 1.5
    context.beginPath()
    for (const { linkIndices, lost } of lostMessages) {
      const { x, y } = pointAlong(messagePathOf(geometry, linkIndices.from, linkIndices.to), lost.progress)
      const down = y + lost.age * 16
      context.moveTo(x - 3, down - 3)
      context.lineTo(x + 3, down + 3)
      context.moveTo(x + 3, down - 3)
      context.lineTo(x - 3, down + 3)
    }
    context.stroke()
  }

  ring({ x, y }: Point, radius: number): void {
    const context = this.#context
    context.strokeStyle = this.#colours.ink
    context.lineWidth = 2
    context.beginPath()
    context.arc(x, y, radius, 0, 2 * Math.PI)
    context.stroke()
  }

  #paintNode(context: CanvasRenderingContext2D, { status }: NodeSnapshot, role: RoleMark | null, radius: number): void {
    const isDown = status === 'down'
    const size = role?.isLeader === true ? radius * leaderScale : radius
    const path = new Path2D(isDown ? crossPathOf(radius) : shapePath(role?.shape ?? 'circle', size))
    context.lineWidth = isDown ? 1.5 : 1
    context.strokeStyle = isDown ? this.#colours.ink : this.#colours.ground
    context.fillStyle = role === null || status !== 'up' ? this.#colours.field : this.#colours[role.hue]
    if (!isDown) context.fill(path)
    context.stroke(path)
  }

  #trail(geometry: DiagramGeometry, { linkIndices, mark, position }: PaintedMessage): void {
    const context = this.#context
    const { from } = messagePathOf(geometry, linkIndices.from, linkIndices.to)
    context.lineWidth = 1
    context.globalAlpha = 0.45
    context.strokeStyle = this.#colours[mark.hue]
    context.setLineDash(mark.dash === 'none' ? [] : mark.dash.split(' ').map(Number))
    context.beginPath()
    context.moveTo(from.x, from.y)
    context.lineTo(position.x, position.y)
    context.stroke()
    context.setLineDash([])
    context.globalAlpha = 1
  }

  /**
   * Paints a shape once per `key`, centered on the origin, and copies it to each position. Copying to whole pixels is
   * several times faster than filling a path when the browser has no GPU.
   */
  #stamp(key: string, { x, y }: Point, radius: number, paint: (context: CanvasRenderingContext2D) => void): void {
    const scale = this.#scale
    // A polygon's corners and its outline extend beyond the radius.
    const half = Math.ceil((radius * 1.3 + 2) * scale)
    let sprite = this.#sprites.get(key)
    if (sprite === undefined) {
      sprite = Object.assign(document.createElement('canvas'), { width: 2 * half, height: 2 * half })
      const context = sprite.getContext('2d')!
      context.setTransform(scale, 0, 0, scale, half, half)
      paint(context)
      this.#sprites.set(key, sprite)
    }
    const corner = (center: number) => (Math.round(center * scale) - half) / scale
    this.#context.drawImage(sprite, corner(x), corner(y), (2 * half) / scale, (2 * half) / scale)
  }
}

/** A canvas cannot read custom properties or color schemes, so this reads the computed colors of probe elements. */
export function readCanvasColours(probes: readonly Element[]): CanvasColours {
  return Object.fromEntries(
    probes.map((probe, index) => [colourProbes[index]!, getComputedStyle(probe).color]),
  ) as CanvasColours
}

export const colourProbes: readonly (keyof CanvasColours)[] = [...hues, 'ink', 'ground', 'field']

const crossPathOf = (radius: number): string =>
  `M${-radius} ${-radius}L${radius} ${radius}M${radius} ${-radius}L${-radius} ${radius}`
