// Renders an overview with its real styles, and finds the labels that cannot be read.

import { type CSSResult, render } from 'lit'
import { onTestFinished } from 'vitest'
import type { Size } from '../../../../src/elements/activities/frame/content.ts'
import { frameStyles } from '../../../../src/elements/activities/frame/styles.ts'
import { figureHeights } from '../../../../src/elements/reserved-space.ts'
import { baseStyles } from '../../../../src/elements/shared/base-styles.ts'

export const gardens =
  'Kew,Wisley,Eden Project,Hidcote,Sissinghurst,Stourhead,Bodnant,Great Dixter,Nymans,Rousham,Levens Hall,Stowe'.split(
    ',',
  )

/** The default size of a compact figure's drawing in a column of this width. */
export function figureSize(tag: keyof typeof figureHeights, width: number): Size {
  const [wide, narrow] = figureHeights[tag]
  return { width, height: 16 * (width < 600 ? narrow : wide) }
}

export function mountDrawing(drawing: unknown, size: Size, styles: readonly CSSResult[]): ShadowRoot {
  const host = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => host.remove())
  Object.assign(host.style, { width: `${size.width}px`, height: `${size.height}px` })
  const root = host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [baseStyles, frameStyles, ...styles].flatMap(({ styleSheet }) => styleSheet ?? [])
  render(drawing, root)
  return root
}

export function illegibleLabelsIn(root: ShadowRoot): string[] {
  const bounds = root.host.getBoundingClientRect()
  const labels = [...root.querySelectorAll('text')]
    .map(label => ({ text: label.textContent, box: label.getBoundingClientRect() }))
    .filter(({ box }) => box.width > 0)
  const overlapX = (a: DOMRect, b: DOMRect) => Math.min(a.right, b.right) - Math.max(a.left, b.left)
  const overlapY = (a: DOMRect, b: DOMRect) => Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)
  return labels.flatMap(({ text, box }, index) => [
    ...(overlapX(box, bounds) < box.width - 2 || overlapY(box, bounds) < box.height - 3 ? [`cut off: ${text}`] : []),
    ...labels
      .slice(index + 1)
      .filter(other => overlapX(box, other.box) > 4 && overlapY(box, other.box) > 7)
      .map(other => `“${other.text}” covers “${text}”`),
  ])
}
