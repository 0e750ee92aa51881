// Tests replicated state on slow, lossy and interrupted links. Run it with `--reporter=verbose` to see the measurements.

// @module-tag ci

import { describe, expect, it } from 'vitest'
import { historySeeds, isEndurance } from '../../../support/tiers.ts'
import { longSimulation } from '../../network/simulated-time.ts'
import { ImpairedGroup } from './impaired-group.ts'

describe.each(historySeeds(isEndurance ? 20 : 1))('with seed %i', longSimulation, seed => {
  it.for([520, 1200, 2000])('joins, reads, writes, fails over and hands over at %i ms', async ms => {
    const group = new ImpairedGroup(seed, ms)
    await group.join('a', 'b', 'c', 'd')
    expect(await group.work(8 * ms)).toEqual(['ok'])
    expect(group.leader).toBe('a')
    await group.failoverMs()
    await group.settle()
    const { leader, follower } = group
    await group.clock.advanceUntilSettled(group.registers.get(leader)!.leave())
    group.registers.delete(leader)
    expect(group.registers.get(follower)!.status).toMatchObject({ isAvailable: true, voterCount: 1 })
    await group.expectConsistent()
  })

  it('follows a round trip that jumps to 2 s and back', async () => {
    const group = new ImpairedGroup(seed, 20)
    await group.join('a', 'b', 'c')
    setTimeout(() => (group.roundTripMs = 2000), 3000)
    expect(await group.work(30_000)).toEqual(['ok'])
    group.roundTripMs = 20
    expect(await group.work(35_000)).toEqual(['ok'])
    expect(await group.failoverMs()).toBeLessThan(2500)
    await group.expectConsistent()
  })

  it.each([
    ['the leader', ['a']],
    ['a voter', ['c']],
    ['a learner', ['d']],
    ['the majority behind a nearby leader', ['b', 'c']],
  ])('serves every peer if only %s is slow', async (_, names) => {
    const group = new ImpairedGroup(seed, 20)
    for (const name of names) group.slowPeers.set(name, 2000)
    await group.join('a', 'b', 'c')
    await group.join('d')
    expect(await group.work(10_000)).toEqual(['ok'])
    expect(group.leader).toBe('a')
    await group.expectConsistent()
    await group.failoverMs()
    await group.expectConsistent()
  })

  it('does not wait for a slow learner to fail over', async () => {
    const group = new ImpairedGroup(seed, 20)
    group.slowPeers.set('d', 2000)
    await group.join('a', 'b', 'c', 'd')
    await group.work(10_000)
    expect(await group.failoverMs()).toBeLessThan(2500)
  })

  it('does not wait for one slow voter in five to fail over', async () => {
    const group = new ImpairedGroup(seed, 20)
    group.slowPeers.set('e', 2000)
    await group.join('a', 'b', 'c', 'd', 'e')
    await group.work(10_000)
    expect(await group.failoverMs()).toBeLessThan(2500)
  })

  it.each(['a', 'b'])('applies each command once if the messages of %s arrive 30 s late', async name => {
    const group = new ImpairedGroup(seed, 40)
    await group.join('a', 'b', 'c', 'd')
    await group.work(4000)
    group.blackOut(name, 30_000)
    const [late, other] = [group.registers.get(name)!, group.registers.get('c')!]
    const commands = [late, other].map((register, index) =>
      register.dispatch({ id: -1 - index, f: 'cas', value: [-1, 0] }, { timeoutMs: 60_000 }),
    )
    await group.until(() => other.state.applied.includes(-2), 2500)
    await group.work(8000)
    expect([...group.rooms.get('c')!.peers.values()]).toContainEqual(
      expect.objectContaining({ id: name, isReachable: false }),
    )
    expect(other.status.voters).toEqual(['a', 'b', 'c', 'd'].filter(voter => voter !== name))
    await group.work(25_000)
    await group.clock.advanceUntilSettled(Promise.all(commands))
    await group.expectConsistent()
    expect(other.state.applied.filter(id => id < 0)).toEqual([-2, -1])
  })

  it('fails over quickly right after a blackout', async () => {
    const group = new ImpairedGroup(seed, 20)
    await group.join('a', 'b', 'c')
    for (const name of ['a', 'b']) group.blackOut(name, 15_000)
    await group.clock.advance(20_000)
    await group.settle()
    expect(await group.failoverMs()).toBeLessThan(2500)
  })

  it('ignores a request to recover that arrives 30 s late', async () => {
    const group = new ImpairedGroup(seed, 20)
    await group.join('a', 'b', 'c', 'd', 'e')
    group.blackOut('e', 25_000) // It misses commands, so it will ask d to recover.
    await group.clock.advance(6000)
    await group.writeMs('a')
    for (const name of ['a', 'b', 'c']) group.blackOut(name, 70_000)
    const [d, e] = [group.registers.get('d')!, group.registers.get('e')!]
    await group.clock.advance(30_000)
    group.blackOut('d', 30_000)
    const recovering = e.recover({ timeoutMs: 1000 }).catch(error => error)
    await group.clock.advance(35_000)
    expect(await recovering).toMatchObject({ code: 'timeout', outcome: 'unknown' })
    expect(d.status.recoveryCount).toBe(0)
  })
})

it('keeps its leader for 70 s at 440 ms with 5% loss', { timeout: 600_000 }, async ({ annotate }) => {
  const seeds = historySeeds(isEndurance ? 20 : 6)
  let lostCount = 0
  for (const seed of seeds) {
    const group = new ImpairedGroup(seed, 440)
    await group.join('a', 'b', 'c')
    group.lossRate = 0.05
    const changes: (string | null)[] = []
    for (const register of group.registers.values()) {
      let last = register.status.leader
      register.subscribe((_, { leader }) => {
        if (leader !== last) changes.push(leader)
        last = leader
      })
    }
    expect(await group.work(70_000), `seed ${seed}`).toEqual(['ok'])
    const successors = changes.filter(leader => leader !== null && leader !== 'a')
    expect(successors, `seed ${seed}`).toEqual([])
    lostCount += changes.filter(leader => leader === null).length
    group.lossRate = 0
    await group.expectConsistent()
    await group.close()
  }
  await annotate(`a peer lost contact with the leader ${lostCount} times in ${seeds.length} runs`)
  // The first stalls come without warning, and three losses of one packet stall its link for seven seconds.
  expect(lostCount).toBeLessThanOrEqual(2 * seeds.length)
})

it.for([
  [20, 900],
  [100, 1400],
  [2000, 22_000],
] as const)('fails over at %i ms within a median of %i ms', longSimulation, async ([ms, limitMs], { annotate }) => {
  const timesMs: number[] = []
  for (const seed of historySeeds(20)) {
    const group = new ImpairedGroup(seed, ms)
    await group.join('a', 'b', 'c')
    await group.writeMs(group.follower)
    await group.clock.advance(3000 + 10 * seed)
    timesMs.push(await group.failoverMs())
    await group.close()
  }
  timesMs.sort((left, right) => left - right)
  const medianMs = timesMs[timesMs.length >> 1]
  await annotate(`failover at ${ms} ms: median ${medianMs} ms, slowest ${timesMs.at(-1)} ms`)
  expect(medianMs).toBeLessThanOrEqual(limitMs)
})
