// Neighbors of a member in a large room, when dials are slow, and when somebody announces invented peers.

import { expect, it } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { NeighborSelection, neighborTimeoutMs } from '../../../../src/network/connections/neighbor-selection.ts'
import { neighborsOf } from '../../../../src/network/connections/topology.ts'

const self = peerId('self')
const peers = (kind: string, count: number): PeerId[] =>
  Array.from({ length: count }, (_, number) => peerId(`${kind}${number}`))

/** How many of six members a page has found among a hundred fake peers after this time. */
function foundCount(page: PeerId, durationMs: number): number {
  const members = peers('member', 6)
  const known = [...members, ...peers('invented', 100)]
  const selection = new NeighborSelection()
  const connected: PeerId[] = []
  for (let nowMs = 0; nowMs < durationMs; nowMs += neighborTimeoutMs) {
    selection.select(page, known, connected, nowMs)
    connected.push(...members.filter(peer => selection.neighbors.has(peer) && !connected.includes(peer)))
  }
  return connected.length
}

// The order of the attempts is pseudorandom, so a single page can be unlucky.
it('among a hundred fake peers, most pages find two of six members within two minutes, and all find six within ten', () => {
  const pages = peers('page', 20)
  expect(pages.filter(page => foundCount(page, 120_000) >= 2).length).toBeGreaterThanOrEqual(15)
  expect(pages.filter(page => foundCount(page, 600_000) < 6)).toEqual([])
})

it('a neighbor that is reached late replaces its substitute, so that all members agree about the topology again', () => {
  const known = peers('member', 30)
  const topology = neighborsOf(self, known)
  const [late, ...others] = topology
  const selection = new NeighborSelection()
  const neighborsAt = (nowMs: number, connected: readonly PeerId[]) => {
    selection.select(self, known, connected, nowMs)
    return selection.neighbors
  }
  expect(neighborsAt(0, [])).toEqual(topology)
  expect(neighborsAt(neighborTimeoutMs, others).size).toBeGreaterThan(topology.size)
  expect(neighborsAt(2 * neighborTimeoutMs, others)).toContain(late)
  expect(neighborsAt(3 * neighborTimeoutMs, [...others, late!])).toEqual(topology)
})
