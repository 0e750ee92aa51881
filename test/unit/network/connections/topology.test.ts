// Topology of large rooms: one graph for all members, with bounded degree, connected, with a small diameter, and
// stable. Each claim is checked for several random rooms.

// @module-tag ci

import { describe, expect, it } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { largeRoomNeighborsMax, neighborsOf, ringOf } from '../../../../src/network/connections/topology.ts'
import { fullMeshNeighborsMax } from '../../../../src/network/transport/network-adapter.ts'

const roomSizes = [14, 30, 60, 128] as const
const seeds = [1, 2, 3] as const

const membersOf = (seed: number, size: number): PeerId[] =>
  Array.from({ length: size }, (_, number) => peerId(`12D3KooW${seed}.${number * 7919}`))

const graphOf = (members: readonly PeerId[]) => new Map(members.map(self => [self, neighborsOf(self, members)]))

const edgesOf = (members: readonly PeerId[]): string[] =>
  [...graphOf(members)].flatMap(([self, neighbors]) =>
    [...neighbors].filter(other => self < other).map(other => `${self} ${other}`),
  )

function stepsFrom(start: PeerId, graph: ReadonlyMap<PeerId, ReadonlySet<PeerId>>): Map<PeerId, number> {
  const steps = new Map([[start, 0]])
  for (const [peer, distance] of steps) {
    for (const next of graph.get(peer) ?? []) if (graph.has(next) && !steps.has(next)) steps.set(next, distance + 1)
  }
  return steps
}

describe('up to thirteen members', () => {
  it('form a full mesh', () => {
    const members = membersOf(1, fullMeshNeighborsMax + 1)
    for (const [self, neighbors] of graphOf(members)) {
      expect([...neighbors].sort()).toEqual(members.filter(peer => peer !== self).sort())
    }
    expect(neighborsOf(members[0]!, []).size).toBe(0)
  })
})

for (const size of roomSizes) {
  describe(`${size} members`, () => {
    it.each(seeds)('form an undirected graph with degree eight and diameter four at most (seed %i)', seed => {
      const graph = graphOf(membersOf(seed, size))
      for (const [self, neighbors] of graph) {
        expect(neighbors.size).toBeLessThanOrEqual(largeRoomNeighborsMax)
        expect(neighbors.size).toBeGreaterThanOrEqual(largeRoomNeighborsMax / 2)
        for (const other of neighbors) expect(graph.get(other)!.has(self)).toBe(true)
        const steps = stepsFrom(self, graph)
        expect(steps.size).toBe(size)
        expect(Math.max(...steps.values())).toBeLessThanOrEqual(4)
      }
    })
    it.each(seeds)(
      'stay connected when a third of them leaves at once, before the graph is recomputed (seed %i)',
      seed => {
        const members = membersOf(seed, size)
        const graph = graphOf(members)
        for (let at = 0; at < size; at += 3) graph.delete(members[at]!)
        expect(stepsFrom(members[1]!, graph).size).toBe(graph.size)
      },
    )
    it.each(seeds)('compute the same graph in whatever order they were discovered (seed %i)', seed => {
      const members = membersOf(seed, size)
      const self = members[3]!
      expect([...neighborsOf(self, members.toReversed())].sort()).toEqual([...neighborsOf(self, members)].sort())
    })
    it.each(seeds)('lose at most four edges to a newcomer, and gain only edges to it (seed %i)', seed => {
      const [newcomer, ...members] = membersOf(seed, size + 1) as [PeerId, ...PeerId[]]
      const before = edgesOf(members)
      const after = edgesOf([newcomer, ...members])
      expect(before.filter(edge => !after.includes(edge)).length).toBeLessThanOrEqual(largeRoomNeighborsMax / 2)
      expect(after.filter(edge => !before.includes(edge) && !edge.split(' ').includes(newcomer))).toEqual([])
    })
    it.each(seeds)('are linked to their successors, whom the failure detector watches (seed %i)', seed => {
      const members = membersOf(seed, size)
      const ring = ringOf(members).map(({ peer }) => peer)
      for (const [at, self] of ring.entries()) expect(neighborsOf(self, members)).toContain(ring[(at + 1) % size])
    })
  })
}
