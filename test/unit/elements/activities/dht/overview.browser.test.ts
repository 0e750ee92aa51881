// The DHT overview names up to 12 peers, draws the bystanders of a larger swarm as dots, and stays legible at every size.

import { expect, it } from 'vitest'
import { renderDhtOverview } from '../../../../../src/elements/activities/dht/overview.ts'
import { dhtStyles } from '../../../../../src/elements/activities/dht/styles.ts'
import type { Size } from '../../../../../src/elements/activities/frame/content.ts'
import { lookupAmong } from '../../../services/activities/dht/lookups.ts'
import { snapshotOf } from '../../../services/activities/scenes.ts'
import { figureSize, gardens, illegibleLabelsIn, mountDrawing } from '../drawings.ts'

const draw = ({ scene, story }: ReturnType<typeof lookupAmong>, size: Size, position = story.steps.length) =>
  mountDrawing(renderDhtOverview(snapshotOf(scene, story, position), size), size, dhtStyles)

const wide = { width: 690, height: 414 }
const sizes = [{ width: 890, height: 414 }, wide, { width: 430, height: 414 }, { width: 356, height: 260 }]

it('shows only the hops that the replay has reached', () => {
  const stepsAt = (position: number) =>
    [...draw(lookupAmong(5), wide, position).querySelectorAll('.step > text')].map(({ textContent }) => textContent)
  const [referral, value, check] = [/refers the lookup to/, /returns “/, /also checks/].map(pattern =>
    expect.stringMatching(pattern),
  )
  expect(stepsAt(0)).toEqual([referral])
  expect(stepsAt(3)).toEqual([referral, value, check])
})

it.for(sizes)('shows whom the asker knows, before and after a referral, at $width × $height', size => {
  const standingsAt = (position: number) => {
    const picture = draw(lookupAmong(5), size, position)
    expect(picture.querySelector('.routing')?.textContent).toMatch(/Capybara \d+ knows only Capybara \d+/)
    expect(picture.querySelectorAll('rect.contact')).toHaveLength(1)
    expect(picture.querySelectorAll('.member.hollow')).toHaveLength(3)
    return [...picture.querySelectorAll('.member')]
      .map(disc => disc.ariaLabel?.split(', ').at(-1)?.split(' ')[0])
      .sort()
  }
  expect(standingsAt(0)).toEqual(['asker', 'known', 'unknown', 'unknown', 'unknown'])
  expect(standingsAt(1)).toEqual(['asker', 'known', 'unknown', 'via', 'via'])
})

it.for(sizes.flatMap(size => [5, 8, 12, 40].map(count => ({ ...size, count }))))(
  'draws $count peers legibly at $width × $height',
  ({ count, ...size }) => {
    for (let swarm = 0; swarm < 8; swarm++) {
      const picture = draw(lookupAmong(count, swarm), size)
      expect(picture.querySelectorAll('.member')).toHaveLength(count)
      expect(picture.querySelectorAll('.member[aria-label*="distance"]')).toHaveLength(count > 12 ? 4 : count)
      expect(picture.querySelectorAll('.replica')).toHaveLength(2)
      expect(illegibleLabelsIn(picture), `swarm ${swarm}`).toEqual([])
    }
  },
)

it.for([282, 358, 680, 860].flatMap(width => [3, 5, 8, 12].map(count => ({ width, count }))))(
  'has room for the tree and for $count whole names in a figure that is $width px wide',
  ({ width, count }) => {
    const picture = draw(lookupAmong(count, 0, gardens), figureSize('swarm-dht', width))
    expect(illegibleLabelsIn(picture)).toEqual([])
    const labels = [...picture.querySelectorAll('text')].map(({ textContent }) => textContent)
    expect(labels).toEqual(expect.arrayContaining(gardens.slice(0, count)))
    const tree = picture.querySelector<SVGPathElement>('.branches')!.getBBox()
    expect(tree.x).toBeGreaterThan(8)
    expect(tree.width).toBeGreaterThan(40)
    expect(tree.height).toBeGreaterThan(100)
  },
)
