// Makes up the reports of a swarm in which the peer that is farthest from a key has found it in two hops.

import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { byDistance, type DhtOperation, type DhtReport } from '../../../../../src/services/activities/dht/report.ts'
import { storyOf } from '../../../../../src/services/activities/dht/story.ts'
import { sceneOf } from '../scenes.ts'

/** With `names`, all the peers are on the page, as they are in a figure. */
export function lookupAmong(count: number, swarm = 0, names: readonly string[] = []) {
  const ids = Array.from({ length: count }, (_, index) => peerId(`s${swarm}p${index}`))
  const sorted = byDistance(ids, 'exam')
  const [first, second, third] = sorted as [PeerId, PeerId, PeerId]
  const [caller, closest] = [sorted.at(-1)!, [first, second]]
  const call = { type: 'FIND_VALUE', tookMs: 3, hop: 2, hasValue: true, referrals: [] } as const
  const operation: DhtOperation = {
    type: 'get',
    key: 'exam',
    value: 'Friday',
    hasFailed: false,
    contacts: [third],
    source: { peer: first, hops: 2 },
    closest,
    missing: [],
    endedAtMs: 1,
    tookMs: 9,
    calls: [
      { ...call, to: third, hop: 1, hasValue: false, referrals: closest },
      { ...call, to: first },
      { ...call, to: second },
    ],
  }
  const reportOf = (id: PeerId): DhtReport => ({
    contacts: id === third ? [...closest, caller] : [third],
    replicas: closest.includes(id) ? [{ key: 'exam', from: caller }] : [],
    operation: id === caller ? operation : null,
  })
  const scene = sceneOf(
    new Map(ids.map(id => [id, reportOf(id)])),
    id => {
      const index = ids.indexOf(id)
      const name = names[index]
      if (name !== undefined) return { name, place: 'page' }
      return { name: `Capybara ${10 + index}`, ...(index % 3 === 2 && { place: 'device' }) }
    },
    { contacts: [], replicas: [], operation: null },
  )
  return { scene, story: storyOf(scene, { caller, operation }, 2) }
}
