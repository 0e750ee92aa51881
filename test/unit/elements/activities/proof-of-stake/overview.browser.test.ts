// The proof-of-stake overview names up to 12 validators, counts more, and keeps its labels apart at every size.

import { render } from 'lit'
import { afterEach, expect, it } from 'vitest'
import { drawingStyles } from '../../../../../src/elements/activities/frame/drawing.ts'
import { overviewStyles, renderOverview } from '../../../../../src/elements/activities/proof-of-stake/overview.ts'
import { memberIds } from '../../../../../src/engine/core/ids.ts'
import { consensusOf } from '../../../../../src/services/activities/proof-of-stake/consensus.ts'
import { chainWith, reportsOf } from '../../../services/activities/proof-of-stake/reports.ts'
import { sceneOf } from '../../../services/activities/scenes.ts'

const sizes = [890, 690, 430].map(width => ({ width, height: 414 })).concat({ width: 356, height: 260 })
afterEach(() => document.body.replaceChildren())

/** Half of the validators are offline, and finality stalled long ago. */
function draw(count: number, size: (typeof sizes)[number]): ShadowRoot {
  const online = memberIds(count / 2)
  const chain = chainWith(count, { slot: 120, justifiedSlot: 109, finalizedSlot: 108 })
  const scene = sceneOf(reportsOf(count, chain), id => ({
    name: `Capybara ${id.slice(1)}`,
    isOnline: online.includes(id),
  }))
  const host = document.body.appendChild(document.createElement('div'))
  host.style.cssText = `width: ${size.width}px; height: ${size.height}px; font-family: sans-serif`
  const root = host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [drawingStyles.styleSheet!, overviewStyles.styleSheet!]
  render(renderOverview(consensusOf(scene)!, online, scene, size), root)
  return root
}

const textsOf = (root: ShadowRoot, selector: string) =>
  [...root.querySelectorAll(selector)].map(part => part.textContent)

function overlappingLabels(root: ShadowRoot): string[] {
  const labels = [...root.querySelectorAll('text')].map(label => ({ label, box: label.getBoundingClientRect() }))
  const overlaps = (a: DOMRect, b: DOMRect) =>
    a.left < b.right && b.left < a.right && a.top + 3 < b.bottom && b.top + 3 < a.bottom
  const isCovered = ({ label, box }: (typeof labels)[number]) =>
    labels.some(other => other.label !== label && overlaps(box, other.box))
  return labels.filter(isCovered).map(({ label }) => label.textContent)
}

it.for(sizes)('names 12 validators, and keeps the finalized slot in view, at $width px', size => {
  const root = draw(12, size)
  expect(textsOf(root, '.voter[aria-hidden] text').filter(text => /^(You|Capybara \d+)/.test(text))).toHaveLength(12)
  expect(root.querySelectorAll('.bar .attested')).toHaveLength(6)
  expect(root.querySelectorAll('.bar .absent')).toHaveLength(6)
  expect(textsOf(root, '.band > text')).toEqual(['Finalized', 'Justified', 'Not justified'])
  expect(textsOf(root, '.band.good .slot text')[0]).toBe('Slot 108')
  expect(overlappingLabels(root)).toEqual([])
})

it.for(sizes)('counts 40 validators at $width px', size => {
  const root = draw(40, size)
  expect(textsOf(root, '.voter text')).toEqual([])
  expect(textsOf(root, 'text')).toEqual(expect.arrayContaining(['50%', '20 of 40 validators have attested']))
  expect(textsOf(root, '.verdict strong')).toEqual(['Finality has stalled at slot 108.'])
  expect(overlappingLabels(root)).toEqual([])
})
