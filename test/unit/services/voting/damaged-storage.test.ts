// A damaged replica disk or accepted state must not cost a page anything else that it has saved.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { uintMax } from '../../../../src/engine/core/schema.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { SavedDisks } from '../../../../src/services/cluster/saved-disks.ts'
import { voteChannelName } from '../../../../src/services/voting/messages.ts'
import { SavedVote } from '../../../../src/services/voting/saved-vote.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import { advanceTimeUntil, advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { openPage, phaseOn, useVotingPages, zooOrSea } from './in-memory-votes.ts'

useVotingPages()

afterEach(() => void vi.useRealTimers())

const name = voteChannelName('')
const damage = Uint8Array.of(255)

/** Ann has finished two votes alone, and closed her page. */
async function saveTwoVotes() {
  vi.useFakeTimers()
  const store = memoryStorage()
  const page = openPage(new InMemoryNetwork(), 'ann', store)
  for (const choice of [0, 1]) {
    await advanceTimeUntilSettled(page.session.start(zooOrSea, []))
    await advanceTimeUntilSettled(page.session.vote!.vote(choice))
    await advanceTimeUntil(() => phaseOn(page) === 'closed')
  }
  page.session.close()
  const errors: unknown[] = []
  const disks = new SavedDisks(store, page.room, name, 'vote')
  const reloadWithDamaged = async (content: 'replica' | 'accepted') => {
    const { runId, values } = (await disks.load())!
    const key = [...values.keys()].find(key => `${content} ${page.session.vote!.id}`.startsWith(key))!
    await disks.save(runId, key, damage)
    const { session } = openPage(new InMemoryNetwork(), 'ann', store)
    await vi.advanceTimersByTimeAsync(1000)
    return session
  }
  return { saved: new SavedVote(disks, error => errors.push(error)), store, errors, reloadWithDamaged }
}

it('a view that has overflowed makes only the replica unreadable', async () => {
  const { saved } = await saveTwoVotes()
  const before = await saved.load()
  const { signed, replica } = before!.current!
  if (typeof replica !== 'object') expect.unreachable()
  await saved.saveReplica(signed, { ...replica, view: uintMax + 1 })
  expect(await saved.load()).toEqual({ ...before, current: { ...before!.current, replica: 'unreadable' } })
})

it('with an unreadable replica, a page keeps its key and both results, and starts no new replica', async () => {
  const { saved, reloadWithDamaged } = await saveTwoVotes()
  const { vote, previousVote } = await reloadWithDamaged('replica')
  expect([previousVote?.result.counts, vote?.result.counts, vote?.isVoter]).toEqual([[1, 0], [0, 1], true])
  expect((await saved.load())?.current?.replica).toBe('unreadable') // a new one saves when it starts
})

it('an unreadable accepted state affects only its own vote', async () => {
  const { reloadWithDamaged } = await saveTwoVotes()
  const { vote, previousVote } = await reloadWithDamaged('accepted')
  expect([previousVote?.result.counts, vote]).toEqual([[1, 0], null])
})

it('an unreadable vote is reported, and archived before the next one replaces it', async () => {
  const { saved, store, errors, reloadWithDamaged } = await saveTwoVotes()
  await reloadWithDamaged('replica')
  await saved.load()
  expect(errors).toMatchObject([{ code: 'damaged' }])
  await saved.save(null, null)
  const [archive] = await store.tables('archive/')
  expect((await store.read(archive!)).map(({ value }) => value)).toContainEqual(damage)
})

it("a saved vote expires by this page's clock, whatever start time the chair claims", async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  const electionAt = (startedMs: number) => ({
    election: { ...zooOrSea, chair: peerId('eve'), startedMs, voters: [] },
    acceptances: [],
  })
  const saved = new SavedVote(new SavedDisks(memoryStorage(), { id: '', self: peerId('ann') }, name, 'vote'), () => {})
  await saved.save({ signed: electionAt(8_640_000_000_000_000), own: null }, null)
  vi.advanceTimersByTime(24 * 3_600_000)
  expect(await saved.load()).toBe(null)
  await saved.save({ signed: electionAt(0), own: null }, null)
  expect(await saved.load()).not.toBe(null)
})
