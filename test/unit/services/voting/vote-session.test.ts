// Pages in in-memory rooms must agree on a vote, even if some leave, join late, vote twice or start votes at the same
// time.

// @module-tag ci

import { setTimeout } from 'node:timers/promises'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { committeeMax, optionBytesMax } from '../../../../src/services/voting/limits.ts'
import { voteChannelName } from '../../../../src/services/voting/messages.ts'
import { voteNews } from '../../../../src/services/voting/vote-records.ts'
import { checkResultFile, resultFileText } from '../../../../src/services/voting/vote-result.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import { eventually } from '../../network/eventually.ts'
import { advanceTimeUntilSettled, longSimulation } from '../../network/simulated-time.ts'
import { beforeReads } from '../../storage/test-storage.ts'

useVotingPages()

import {
  countsOn,
  openPage,
  openPages,
  phaseOn,
  shareVerifications,
  useVotingPages,
  type VotingPage,
  zooOrSea,
} from './in-memory-votes.ts'

beforeEach(shareVerifications)

/** Begins a vote on the first page, and waits until all pages show it. */
async function begin(pages: readonly VotingPage[], draft = zooOrSea): Promise<void> {
  expect(await start(pages[0]!, draft)).toBe(true)
  await eventually(() => pages.map(phaseOn)).toEqual(pages.map(() => 'voting'))
}

const start = ({ session, room }: VotingPage, draft = zooOrSea): Promise<boolean> =>
  session.start(draft, [...room.peers.keys()])

const vote = ({ session }: VotingPage, choice: number): Promise<void> => session.vote!.vote(choice)

/** And no warning. */
const expectResult = (pages: readonly VotingPage[], counts: readonly number[]) =>
  eventually(() => pages.map(page => [phaseOn(page), countsOn(page), page.session.vote?.provenTraitors])).toEqual(
    pages.map(() => ['closed', counts, []]),
  )

describe('a vote among four pages', () => {
  it('ends with one result on all pages, and a file that proves it, once everybody has voted', async () => {
    const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    await begin(pages)
    await Promise.all(pages.map((page, index) => vote(page, index === 3 ? 1 : 0)))
    await expectResult(pages, [3, 1])
    for (const { session } of pages)
      expect(checkResultFile(resultFileText(session.vote!.record!))).toMatchObject({ type: 'genuine' })
  })

  it('continues without its leader, and without a page that leaves before voting', async () => {
    const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    await begin(pages)
    await pages[0]!.room.leave() // the first primary, and the chair
    const rest = pages.slice(1)
    await Promise.all(rest.map(page => vote(page, 1)))
    expect(rest.map(phaseOn)).toEqual(rest.map(() => 'voting'))
    await pages[1]!.session.vote!.end()
    await pages[2]!.session.vote!.end()
    expect(rest.map(phaseOn)).toEqual(rest.map(() => 'voting')) // two of four are not more than half
    await pages[3]!.session.vote!.end()
    await expectResult(rest, [0, 3])
  })

  it('counts the first ballot of a voter that sends two', async () => {
    const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    await begin(pages)
    await vote(pages[0]!, 0)
    await vote(pages[0]!, 1)
    await Promise.all(pages.slice(1).map(page => vote(page, 1)))
    await expectResult(pages, [1, 3])
    expect(pages[0]!.session.vote!.ownChoice).toBe(0)
  })

  it('is visible to a latecomer, who can vote once the chair admits it', async () => {
    const { network, pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    const [ann] = pages as [VotingPage]
    await begin(pages)
    const eve = openPage(network, 'eve')
    await eventually(() => phaseOn(eve)).toBe('voting')
    expect(eve.session.vote!.isVoter).toBe(false)
    await eve.session.join()
    await ann.session.vote!.admit(ann.session.latecomers[0]!)
    await eventually(() => eve.session.vote!.isVoter).toBe(true)
    expect(ann.session.latecomers).toEqual([])
    await Promise.all(pages.map(page => vote(page, 0)))
    expect(phaseOn(ann)).toBe('voting')
    await vote(eve, 1)
    await expectResult([...pages, eve], [4, 1])
  })

  it('keeps secret ballots sealed until all are cast', async () => {
    const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    await begin(pages, { ...zooOrSea, isSecret: true })
    await Promise.all(pages.slice(1).map(page => vote(page, 1)))
    const { choices } = pages[0]!.session.vote!.result
    expect(choices.map(({ choice }) => choice)).toEqual(['none', 'unopened', 'unopened', 'unopened'])
    expect(pages[1]!.session.vote!.ownChoice).toBe(1)
    await vote(pages[0]!, 0)
    await expectResult(pages, [1, 3])
  })

  it('continues on a page that was reloaded', async () => {
    const store = memoryStorage()
    const { network, pages } = await openPages('ann', 'ben', 'cleo')
    const dan = openPage(network, 'dan', store)
    await eventually(() => [...pages, dan].map(({ room }) => room.peers.size)).toEqual([3, 3, 3, 3])
    await begin([...pages, dan])
    await vote(dan, 1)
    dan.session.close()
    await dan.room.leave()
    await vote(pages[0]!, 1)
    const slowStore = beforeReads(store, () => setTimeout(1_500))
    const reloaded = openPage(network, 'dan', slowStore) // the others tell it of the vote before
    await eventually(() => reloaded.session.vote?.ownChoice).toBe(1)
    await Promise.all(pages.slice(1).map(page => vote(page, 0)))
    await expectResult([...pages, reloaded], [2, 2])
  })

  it('can be followed at once by one that another member starts', async () => {
    const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    await begin(pages)
    await Promise.all(pages.map(page => vote(page, 0)))
    await expectResult(pages, [4, 0])
    await begin(pages.toReversed())
    expect(pages.map(({ session }) => session.vote?.isVoter)).toEqual(pages.map(() => true))
  })

  it('starts only once if two members start it at the same time', async () => {
    const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    const [ann, , , dan] = pages as [VotingPage, VotingPage, VotingPage, VotingPage]
    const begun = await Promise.all([start(dan), start(ann)])
    expect(begun).toEqual([false, true])
    await eventually(() => pages.map(({ session }) => session.vote?.election.chair)).toEqual(pages.map(() => 'ann'))
  })
})

it("a randomly drawn committee agrees on twelve voters' ballots", longSimulation, async () => {
  vi.useFakeTimers() // twelve pages share one thread, and in real time would replace a primary that is only waiting for it
  const { pages } = await openPages(...'abcdefghijkl')
  await begin(pages)
  const committees = pages.map(({ session }) => session.vote!.committee)
  expect(new Set(committees.map(committee => committee.join())).size).toBe(1)
  expect(committees[0]).toHaveLength(committeeMax)
  await advanceTimeUntilSettled(Promise.all(pages.map((page, index) => vote(page, index % 2))))
  await expectResult(pages, [6, 6])
})

describe('traitors that vote twice and equivocate', () => {
  it('one of four cannot change the result, whatever its position', async () => {
    for (const traitor of ['ann', 'dan']) {
      const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
      await begin(pages, { ...zooOrSea, traitors: [peerId(traitor)] })
      await Promise.all(pages.map(page => vote(page, 0)))
      const honest = pages.filter(({ room }) => room.self !== traitor)
      await eventually(() => honest.map(phaseOn)).toEqual(honest.map(() => 'closed'))
      expect(new Set(honest.map(page => countsOn(page)!.join())).size).toBe(1)
      expect(countsOn(honest[0]!)![0]).toBeGreaterThanOrEqual(3)
      expect(honest.map(({ session }) => session.vote!.provenTraitors)).toEqual([[], [], []])
    }
  })

  it('two of four get two results signed, and each page names them', async () => {
    const { pages } = await openPages('ann', 'ben', 'cleo', 'dan')
    const traitors = ['ann', 'cleo'].map(peerId)
    await begin(pages, { ...zooOrSea, traitors })
    await Promise.all(pages.map(page => vote(page, 0)))
    const honest = [pages[1]!, pages[3]!]
    await eventually(() => honest.map(({ session }) => [...session.vote!.provenTraitors].sort())).toEqual([
      traitors,
      traitors,
    ])
  })
})

it('a vote starts even if an option is truncated after a space', async () => {
  const { pages } = await openPages('ann', 'ben')
  await begin(pages, { ...zooOrSea, options: [`${'x'.repeat(optionBytesMax - 1)} and more`, 'Sea'] })
})

it('a page that has left a vote is free for the next one after a reload', async () => {
  const store = memoryStorage()
  const { network, pages } = await openPages('ann', 'ben')
  const [ann, ben] = pages as [VotingPage, VotingPage]
  const dan = openPage(network, 'dan', store)
  await eventually(() => ann.room.peers.size).toBe(2)
  await begin([ann, ben, dan])
  for (const { session } of [ann, ben, dan]) session.abandon()
  dan.session.close()
  await dan.room.leave()
  const reloaded = openPage(network, 'dan', store)
  await eventually(() => reloaded.room.peers.size + ben.room.peers.size).toBe(4)
  expect(await start(ben)).toBe(true)
})

it('a latecomer that was never admitted follows the next vote', async () => {
  const { pages } = await openPages('ann', 'ben', 'cleo')
  const [ann, ben, cleo] = pages as [VotingPage, VotingPage, VotingPage]
  await ann.session.start(zooOrSea, [])
  await eventually(() => phaseOn(ben)).toBe('voting')
  await ben.session.join()
  await vote(ann, 0)
  await expectResult(pages, [1, 0])
  await cleo.session.start(zooOrSea, [])
  await eventually(() => ben.session.vote!.election.chair).toBe('cleo')
})

it('a vote and its result reach a newcomer after the chair has left, and an idle room publishes nothing', async () => {
  vi.useFakeTimers()
  const { network, pages } = await openPages('ann', 'ben')
  await begin(pages)
  await advanceTimeUntilSettled(Promise.all(pages.map(page => vote(page, 0))))
  await expectResult(pages, [2, 0])
  pages[0]!.session.close()
  await pages[0]!.room.leave()
  const cleo = openPage(network, 'cleo')
  await vi.advanceTimersByTimeAsync(3000)
  await expectResult([cleo], [2, 0])
  const changed = vi.fn()
  cleo.room.records(voteChannelName(''), voteNews).subscribe(changed)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(changed).not.toHaveBeenCalled()
})
