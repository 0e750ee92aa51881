// The gossip overview gives each peer of a small swarm a seat of its own, and groups a large swarm by hop.

import { render } from 'lit'
import { expect, it } from 'vitest'
import { gossipOverviewStyles, renderGossipOverview } from '../../../../../src/elements/activities/gossip/overview.ts'
import { memberIds, type PeerId } from '../../../../../src/engine/core/ids.ts'
import { pictureAt } from '../../../../../src/services/activities/gossip/picture.ts'
import type { GossipReport } from '../../../../../src/services/activities/gossip/report.ts'
import { traceSpread } from '../../../../../src/services/activities/gossip/spread.ts'
import type { SwarmMember } from '../../../../../src/services/page/swarm-members.ts'
import { copy } from '../../../services/activities/gossip/copies.ts'
import { sceneOf, snapshotOf } from '../../../services/activities/scenes.ts'
import { figureSize, gardens, illegibleLabelsIn, mountDrawing } from '../drawings.ts'

const laptop = { width: 690, height: 414 }
const phone = { width: 356, height: 260 }

/** The rumor spreads along a binary tree, and the second peer also sends a duplicate back to the author. */
function overviewOf(
  ids: readonly PeerId[],
  position: number,
  size = laptop,
  changes?: (id: PeerId) => Partial<SwarmMember>,
  isFigure = false,
) {
  const reportOf = (index: number): GossipReport => {
    const copies = index === 0 ? [copy(null, 0), copy(ids[1] ?? '', 2)] : [copy(ids[(index - 1) >> 1] ?? '', index)]
    return { newest: { id: '1', text: 'Hi', copies }, mesh: null }
  }
  const scene = { ...sceneOf(new Map(ids.map((id, index) => [id, reportOf(index)])), changes), isFigure }
  return renderGossipOverview(snapshotOf(scene, pictureAt(scene, traceSpread(scene), position)), size)
}

const draw = (...[ids, position, size = laptop, changes]: Parameters<typeof overviewOf>) =>
  mountDrawing(overviewOf(ids, position, size, changes), size, [gossipOverviewStyles])

it('shows only the hops that the replay has reached', () => {
  const picture = draw(memberIds(12), 2)
  expect(picture.querySelectorAll('.member:not(.hollow)')).toHaveLength(7)
  expect(picture.querySelectorAll('.member[aria-label$="hop 2"]')).toHaveLength(4)
  expect(picture.querySelectorAll('.ring .arrow:not(.muted)')).toHaveLength(6)
})

it('fades a duplicate once it has arrived, and keeps count of it', () => {
  const picture = draw(memberIds(4), 2)
  const duplicate = picture.querySelector('.ring .arrow.muted') as Element
  expect(getComputedStyle(duplicate).opacity).toBe('1')
  render(overviewOf(memberIds(4), Infinity), picture)
  const [fade] = duplicate.getAnimations()
  expect(fade).toMatchObject({ transitionProperty: 'opacity' })
  fade?.finish()
  expect(getComputedStyle(duplicate).opacity).toBe('0')
  expect(picture.textContent).toContain('1 duplicate')
})

it('keeps the other peers in place when a peer starts a rumor, leaves or joins', () => {
  const all = memberIds(6)
  const numbers = [0, 1, 2, 3, 4, 1000]
  const placesOf = (indexes: readonly number[]) => {
    const ids = indexes.flatMap(index => all[index] ?? [])
    const picture = draw(ids, Infinity, laptop, id => ({ number: numbers[all.indexOf(id)] ?? 0 }))
    const discs = [...picture.querySelectorAll('.member')]
    return Object.fromEntries(
      discs.map(disc => [disc.querySelector('title')?.textContent, disc.getAttribute('transform')]),
    )
  }
  const places = placesOf([0, 1, 2, 3, 4, 5])
  expect(new Set(Object.values(places)).size).toBe(6)
  for (const indexes of [
    [0, 1, 2, 3],
    [3, 2, 1, 0],
    [0, 2, 3, 5],
    [2, 3, 4],
  ])
    expect(places).toMatchObject(placesOf(indexes))
})

const sizes = [{ width: 860, height: 414 }, laptop, { width: 430, height: 414 }, phone]

it.for(sizes.flatMap(size => [4, 8, 12].map(count => ({ ...size, count }))))(
  'draws $count peers without overlaps at $width × $height',
  ({ count, ...size }) => {
    const window = { key: '', place: 'tab', device: 'computer', number: 12 } as const
    const picture = draw(memberIds(count), Infinity, size, () => ({ name: 'Puma60', place: 'tab', window }))
    expect(illegibleLabelsIn(picture)).toEqual([])
    const parts = [...picture.querySelectorAll('.disc, .member text.halo')]
    expect(parts.filter(({ textContent }) => textContent === 'Tab 12')).toHaveLength(count)
    const overlap = (a: DOMRect, b: DOMRect) =>
      a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    const covers = (a: Element, b: Element) =>
      a.parentNode !== b.parentNode && overlap(a.getBoundingClientRect(), b.getBoundingClientRect())
    expect(parts.filter(part => parts.some(other => covers(part, other))).map(({ outerHTML }) => outerHTML)).toEqual([])
  },
)

it.for([13, 40, 300])('groups %i peers by hop, inside a phone’s overview', count => {
  const picture = draw(memberIds(count), 2, phone)
  expect(picture.textContent).toContain(`7 of ${count} peers know`)
  expect(picture.querySelectorAll('.arrow')).toHaveLength(0)
  const places = [...picture.querySelectorAll<SVGGElement>('.member')].map(dot => dot.transform.baseVal[0]!.matrix)
  expect(places.filter(({ e: x, f: y }) => x > 0 && x < 356 && y > 0 && y < 260)).toHaveLength(count)
})

it.for([282, 358, 680, 860].flatMap(width => [3, 7, 12].map(count => ({ width, count }))))(
  'shows the rumor and $count whole names in a figure that is $width px wide',
  ({ width, count }) => {
    const ids = memberIds(count)
    const size = figureSize('swarm-gossip', width)
    const overview = overviewOf(ids, Infinity, size, id => ({ name: gardens[ids.indexOf(id)]! }), true)
    const picture = mountDrawing(overview, size, [gossipOverviewStyles])
    expect(illegibleLabelsIn(picture)).toEqual([])
    expect(picture.querySelector('.heading')?.textContent).toBe('“Hi”')
    const names = [...picture.querySelectorAll('.inside')].map(({ textContent }) => textContent)
    expect(names).toEqual(gardens.slice(0, count))
  },
)
