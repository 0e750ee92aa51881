// The few bits that the DHT overview shows put peers in the same order as their real XOR distances.

import { expect, it } from 'vitest'
import { memberIds, type PeerId } from '../../../../../src/engine/core/ids.ts'
import { ShortIds } from '../../../../../src/services/activities/dht/id-tree.ts'
import { bitsOf, byDistance } from '../../../../../src/services/activities/dht/report.ts'

const everyone = memberIds(2000)

function expectRealOrder(peers: readonly PeerId[]): void {
  const ids = new ShortIds(peers)
  for (let number = 0; number < 20; number++) {
    const key = `key ${number}`
    const distances = byDistance(peers, key).map(peer => ids.distance(peer, key))
    expect(distances).toEqual([...new Set(distances)].sort((a, b) => a - b))
  }
}

it('shows only leading bits, and at least four', () => {
  const peers = ['00', '01', '1'].map(prefix => everyone.find(peer => bitsOf(peer).startsWith(prefix))!)
  const ids = new ShortIds(peers)
  expect(peers.map(peer => ids.of(peer))).toEqual(peers.map(peer => bitsOf(peer).slice(0, 4)))
})

it.for([1, 2, 5, 12])('keeps the order of distances among %i peers', count => {
  for (let start = 0; start < 600; start += 12) expectRealOrder(everyone.slice(start, start + count))
})

it('abbreviates a long shared prefix, and still keeps the order', () => {
  const prefixes = everyone.map(peer => bitsOf(peer).slice(0, 18))
  const shared = prefixes.find((prefix, index) => prefixes.indexOf(prefix) < index)
  const twins = everyone.filter((_, index) => prefixes[index] === shared)
  const peers = [...twins, ...everyone.slice(-3)]
  expect(new ShortIds(peers).of(twins[0]!)).toMatch(/^(?=.*…)[01…]{4,8}$/)
  expectRealOrder(peers)
})
