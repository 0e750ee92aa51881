// The proof-of-stake overview names up to 12 validators, counts more, and fits its frame at every size.

import { render } from 'lit'
import { afterEach, expect, it } from 'vitest'
import { controlStyles } from '../../../../../src/elements/activities/frame/styles.ts'
import { overviewStyles, renderOverview } from '../../../../../src/elements/activities/proof-of-stake/overview.ts'
import { baseStyles } from '../../../../../src/elements/shared/base-styles.ts'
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
    name: `Puma${id.slice(1)}`,
    isOnline: online.includes(id),
  }))
  const host = document.body.appendChild(document.createElement('div'))
  host.style.cssText = `position: relative; width: ${size.width}px; height: ${size.height}px; font-family: sans-serif`
  const root = host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [baseStyles.styleSheet!, controlStyles.styleSheet!, overviewStyles.styleSheet!]
  render(renderOverview(consensusOf(scene)!, scene, size), root)
  return root
}

const textsOf = (root: ShadowRoot, selector: string) =>
  [...root.querySelectorAll(selector)].map(part => part.textContent)

const overflowingParts = (root: ShadowRoot) =>
  [...root.querySelectorAll('.stake-steps, .headline strong, .voter, .slot')]
    .filter(part => part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 1)
    .map(part => `${part.className}: ${part.textContent}`)

it.for(sizes)('names 12 validators, and keeps the finalized slot in view, at $width px', size => {
  const root = draw(12, size)
  const names = textsOf(root, '.voter strong, .voter-key span').map(text => /Puma\d+/.exec(text)?.[0])
  expect(new Set(names)).toEqual(new Set(memberIds(12).map(id => `Puma${id.slice(1)}`)))
  expect(root.querySelectorAll('.voter.voted')).toHaveLength(6)
  expect(textsOf(root, '.band > p > strong')).toEqual(['Permanent', 'Agreed', 'Pending'])
  expect(textsOf(root, '.band.finalized .slot strong')).toEqual(['Block 108'])
  expect(overflowingParts(root)).toEqual([])
})

it.for(sizes)('counts 40 validators at $width px', size => {
  const root = draw(40, size)
  expect(textsOf(root, '.voter strong, .voter-key')).toEqual([])
  expect(textsOf(root, '.failing .headline > *')).toEqual([
    '20 of 40 voted',
    '50% of the stake: too little',
    'Blocks up to 108 cannot be undone',
    'Stalled',
  ])
  expect(overflowingParts(root)).toEqual([])
})
