// The proof-of-work overview names a small swarm's peers and counts a large swarm's, at every size.

import { adoptStyles, render } from 'lit'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { Size } from '../../../../../src/elements/activities/frame/content.ts'
import { drawingStyles } from '../../../../../src/elements/activities/frame/drawing.ts'
import { overviewStyles, renderOverview } from '../../../../../src/elements/activities/proof-of-work/overview.ts'
import { blockTreeOf } from '../../../../../src/services/activities/proof-of-work/block-tree.ts'
import { forkedScene } from '../../../services/activities/proof-of-work/reports.ts'
import { snapshotOf } from '../../../services/activities/scenes.ts'

function draw(count: number, size: Size): ShadowRoot {
  const host = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => host.remove())
  Object.assign(host.style, { width: `${size.width}px`, height: `${size.height}px`, fontFamily: 'sans-serif' })
  const root = host.attachShadow({ mode: 'open' })
  adoptStyles(root, [drawingStyles, overviewStyles])
  const scene = forkedScene(count)
  render(renderOverview(snapshotOf(scene, blockTreeOf(scene)), size), root)
  return root
}

const textsOf = (root: ShadowRoot, selector: string) => [...root.querySelectorAll(selector)].map(e => e.textContent)

function partsOutside(root: ShadowRoot): string[] {
  const bounds = root.host.getBoundingClientRect()
  const isInside = ({ left, right, top, bottom }: DOMRect) =>
    left >= bounds.left && right <= bounds.right && top >= bounds.top && bottom <= bounds.bottom + 2
  return [...root.querySelectorAll('text, circle, .block rect')]
    .filter(part => part.getBoundingClientRect().width > 0 && !isInside(part.getBoundingClientRect()))
    .map(part => part.outerHTML)
}

describe.for([
  { width: 890, height: 414 },
  { width: 690, height: 414 },
  { width: 430, height: 414 },
  { width: 356, height: 260 },
])('at $width × $height', size => {
  it('accounts for each of 12 peers, at its tip and in the balances', () => {
    const picture = draw(12, size)
    const unnamed = textsOf(picture, '.peer-count').reduce((sum, text) => sum + Number(text), 0)
    expect(picture.querySelectorAll('.member').length + unnamed).toBe(12)
    expect(picture.querySelectorAll('.member[aria-label$="height 3"]')).toHaveLength(4)
    expect(picture.querySelectorAll('.balance')).toHaveLength(12)
    expect(partsOutside(picture)).toEqual([])
  })

  it('counts 40 peers by branch, and sums up the smaller balances', () => {
    const picture = draw(40, size)
    expect(textsOf(picture, '.peer-count')).toEqual(['27 peers', '13 peers'])
    expect([...picture.querySelectorAll('.balance')].at(-1)!.ariaLabel).toMatch(/^(31|33|35) others: /)
    expect(partsOutside(picture)).toEqual([])
  })
})
