// Neighbors of a member in a large room, when dials are slow, and when somebody announces invented peers.

import { expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { NeighborSelection, neighborTimeoutMs } from '../../../../src/network/connections/neighbor-selection.ts'
import { neighborsOf } from '../../../../src/network/connections/topology.ts'

vi.mock(import('../../../../src/network/connections/topology.ts'), { spy: true })

const self = peerId('self')
const peers = (kind: string, count: number): PeerId[] =>
  Array.from({ length: count }, (_, number) => peerId(`${kind}${number}`))

it('computes the topology only when the members change', () => {
  const [known, selection] = [peers('member', 30), new NeighborSelection()]
  vi.mocked(neighborsOf).mockClear()
  for (const members of [known, known.toReversed(), known.with(0, peerId('newcomer'))])
    selection.select(self, members, [], 0)
  expect(neighborsOf).toHaveBeenCalledTimes(2)
})

it('finds two of six members among a hundred fake peers within two minutes, and all within ten', () => {
  const members = peers('member', 6)
  const known = [...members, ...peers('invented', 100)]
  const selection = new NeighborSelection()
  const connected: PeerId[] = []
  const proceed = (fromMs: number, untilMs: number) => {
    for (let nowMs = fromMs; nowMs < untilMs; nowMs += neighborTimeoutMs) {
      selection.select(self, known, connected, nowMs)
      connected.push(...members.filter(peer => selection.neighbors.has(peer) && !connected.includes(peer)))
    }
  }
  proceed(0, 120_000)
  expect(connected.length).toBeGreaterThan(1)
  proceed(120_000, 600_000)
  expect(connected.sort()).toEqual(members)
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
