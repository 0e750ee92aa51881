// The DHT overview names up to 12 peers, draws the bystanders of a larger swarm as dots, and stays legible at every size.

import { render } from 'lit'
import { afterEach, expect, it } from 'vitest'
import { renderDhtOverview } from '../../../../../src/elements/activities/dht/overview.ts'
import { dhtStyles } from '../../../../../src/elements/activities/dht/styles.ts'
import type { Size } from '../../../../../src/elements/activities/frame/content.ts'
import { frameStyles } from '../../../../../src/elements/activities/frame/styles.ts'
import { baseStyles } from '../../../../../src/elements/shared/base-styles.ts'
import { lookupAmong } from '../../../services/activities/dht/lookups.ts'
import { snapshotOf } from '../../../services/activities/scenes.ts'

afterEach(() => document.body.replaceChildren())

function draw({ scene, story }: ReturnType<typeof lookupAmong>, size: Size, position = story.steps.length): ShadowRoot {
  const host = document.body.appendChild(document.createElement('div'))
  Object.assign(host.style, { width: `${size.width}px`, height: `${size.height}px` })
  const root = host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [baseStyles, frameStyles, ...dhtStyles].map(({ styleSheet }) => styleSheet!)
  render(renderDhtOverview(snapshotOf(scene, story, position), size), root)
  return root
}

function illegibleLabelsIn(root: ShadowRoot): string[] {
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
