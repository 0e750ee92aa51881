// The gossip overview names a small swarm's peers, and groups a large swarm by hop.

import { render } from 'lit'
import { expect, it } from 'vitest'
import { renderGossipOverview } from '../../../../../src/elements/activities/gossip/overview.ts'
import { memberIds } from '../../../../../src/engine/core/ids.ts'
import { pictureAt } from '../../../../../src/services/activities/gossip/picture.ts'
import type { GossipReport } from '../../../../../src/services/activities/gossip/report.ts'
import { traceSpread } from '../../../../../src/services/activities/gossip/spread.ts'
import { sceneOf, snapshotOf } from '../../../services/activities/scenes.ts'

/** The rumor spreads along a binary tree, and the replay has shown `position` hops. */
function draw(count: number, position: number, size = { width: 690, height: 414 }): HTMLElement {
  const ids = memberIds(count)
  const reportOf = (index: number): GossipReport => {
    const from = index === 0 ? null : ids[(index - 1) >> 1]!
    return { newest: { id: '1', text: 'Hi', copies: [{ from, via: 'push', atMs: index }] }, mesh: null }
  }
  const scene = sceneOf(new Map(ids.map((id, index) => [id, reportOf(index)])))
  const container = document.createElement('div')
  render(renderGossipOverview(snapshotOf(scene, pictureAt(scene, traceSpread(scene), position)), size), container)
  return container
}

it('shows only the hops that the replay has reached', () => {
  const picture = draw(12, 2)
  expect(picture.querySelectorAll('.member:not(.hollow)')).toHaveLength(7)
  expect(picture.querySelectorAll('.member[aria-label$="hop 2"]')).toHaveLength(4)
  expect(picture.querySelectorAll('.ring .arrow')).toHaveLength(6)
})

it.for([13, 40, 300])('groups %i peers by hop, inside a phone’s overview', count => {
  const picture = draw(count, 2, { width: 356, height: 260 })
  expect(picture.textContent).toContain(`7 of ${count} peers know`)
  expect(picture.querySelectorAll('.arrow')).toHaveLength(0)
  const places = [...picture.querySelectorAll<SVGGElement>('.member')].map(dot => dot.transform.baseVal[0]!.matrix)
  expect(places.filter(({ e: x, f: y }) => x > 0 && x < 356 && y > 0 && y < 260)).toHaveLength(count)
})
