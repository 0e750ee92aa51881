// One peer's view of suspicions, refutations and departures in a large room.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import {
  checkIntervalMs,
  failureTimeoutMs,
  successorProbeIntervalMs,
  suspicionTimeoutMs,
} from '../../../../../src/network/messaging/gossip/failure-detector.ts'
import { digestIntervalMs, refutationIntervalMs } from '../../../../../src/network/messaging/gossip/member-table.ts'
import { leaveRooms } from '../../room/in-memory-rooms.ts'
import { ann, bob, cleo, eve, joinLargeRoom } from './scripted-gossip.ts'

afterEach(leaveRooms)

async function joinWithBob() {
  const scripted = await joinLargeRoom([bob])
  await scripted.announce()
  /** Undefined once Bob has left. */
  const isReachableAfter = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms)
    return scripted.room.peers.get(bob)?.isReachable
  }
  return { ...scripted, isReachableAfter }
}

it('a suspect becomes unreachable, and later leaves', async () => {
  const { announce, isReachableAfter } = await joinWithBob()
  await announce({}, 'suspected')
  expect(await isReachableAfter(suspicionTimeoutMs - 2 * checkIntervalMs)).toBe(true)
  expect(await isReachableAfter(2 * checkIntervalMs)).toBe(false)
  expect(await isReachableAfter(failureTimeoutMs - 2 * suspicionTimeoutMs)).toBe(false)
  expect(await isReachableAfter(suspicionTimeoutMs)).toBeUndefined()
})

it.each(['suspected', 'departed'] as const)(
  'a refutation outranks being %s, even if that is repeated',
  async status => {
    const { announce, isReachableAfter } = await joinWithBob()
    await announce({}, status)
    expect(await isReachableAfter(suspicionTimeoutMs)).toBe(status === 'suspected' ? false : undefined)
    await announce({ incarnation: 2 })
    await announce({}, status)
    expect(await isReachableAfter(2 * suspicionTimeoutMs)).toBe(true)
  },
)

it('waits longer for a refutation on a slow network', async () => {
  const { announce, statusOfEve, isReachableAfter } = await joinWithBob()
  statusOfEve.roundTripMs = 1000
  await announce({}, 'departed')
  expect(await isReachableAfter(suspicionTimeoutMs + 4000)).toBe(true)
  expect(await isReachableAfter(1000)).toBeUndefined()
})

it('does not count the time for which the page was suspended', async () => {
  const { announce, isReachableAfter } = await joinWithBob()
  await announce({}, 'suspected')
  const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + failureTimeoutMs)
  expect(await isReachableAfter(checkIntervalMs)).toBe(true)
  now.mockRestore()
})

it('a peer that reaches no neighbor shows everyone as unreachable, but suspects nobody', async () => {
  const { statusOfEve, isReachableAfter } = await joinWithBob()
  statusOfEve.isReachable = false
  expect(await isReachableAfter(30_000)).toBe(false)
  statusOfEve.isReachable = true
  expect(await isReachableAfter(checkIntervalMs)).toBe(true)
})

it('notices hundreds of members that have vanished without a witness', async () => {
  const others = Array.from({ length: 200 }, (_, index) => peerId(`peer${index}`))
  const { room, announce } = await joinLargeRoom(others)
  for (const member of others) await announce({ member })
  expect(room.peers.size).toBe(201)
  await vi.advanceTimersByTimeAsync(successorProbeIntervalMs + 6 * suspicionTimeoutMs + failureTimeoutMs)
  expect([...room.peers.keys()]).toEqual([eve])
})

it('refutes at once, and then at most once per interval', async () => {
  const { announce, sentEntriesOf } = await joinLargeRoom([bob])
  for (let count = 0; count < 5; count++) await announce(sentEntriesOf(ann).at(-1)!.announcement, 'suspected')
  expect(sentEntriesOf(ann)).toHaveLength(2)
  await vi.advanceTimersByTimeAsync(refutationIntervalMs)
  expect(sentEntriesOf(ann)).toHaveLength(3)
})

it('outranks its announcement from before a reload, when the clock was ahead', async () => {
  const { announce, sentEntriesOf } = await joinLargeRoom([bob])
  const incarnation = Date.now() + 3_600_000
  await announce({ member: ann, incarnation })
  expect(sentEntriesOf(ann).at(-1)!.announcement.incarnation).toBeGreaterThan(incarnation)
})

it('asks for missing entries only if a digest differs', async () => {
  const { sent, tell, announce } = await joinWithBob()
  await vi.advanceTimersByTimeAsync(digestIntervalMs)
  const digest = sent.splice(0).findLast(({ type }) => type === 'digest')!
  await tell(digest)
  expect(sent).toEqual([])
  await announce({ incarnation: 2 })
  await tell(digest)
  expect(sent).toMatchObject([{ type: 'summary' }])
})

it('ignores the announcement of a peer that it has not discovered', async () => {
  const { room, announce } = await joinWithBob()
  await announce({ member: cleo })
  expect([...room.peers.keys()]).toEqual([eve, bob])
})
