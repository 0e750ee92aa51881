// Tests the peers behind <swarm-vote> in memory: preset ballots, traitors, the recorded PBFT rounds and the captions.

// @module-tag ci

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { PbftRounds, roundsMax } from '../../../../src/elements/activities/vote/pbft-rounds.ts'
import { stepsOf } from '../../../../src/elements/activities/vote/rounds-view.ts'
import { voteCaption } from '../../../../src/elements/activities/vote/vote-caption.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import { InMemoryNetwork } from '../../../../src/network/network-adapters/in-memory.ts'
import { BallotQueue, VotePeer } from '../../../../src/services/voting/vote-peer.ts'
import { join } from '../../network/room/in-memory-rooms.ts'
import { useVotingPages, zooOrSea } from './in-memory-votes.ts'

useVotingPages()

const peers: VotePeer[] = []
let rounds: PbftRounds
beforeEach(() => {
  vi.useFakeTimers()
  rounds = new PbftRounds()
})
afterEach(() => {
  for (const peer of peers.splice(0)) peer.close()
})
vi.setConfig({ testTimeout: 120_000 })

async function open(count: number): Promise<void> {
  const network = new InMemoryNetwork()
  const queue = new BallotQueue()
  for (const name of ['ann', 'ben', 'cleo', 'dan', 'eve'].slice(0, count)) {
    const room = join(network, peerId(name), { name })
    const options = { question: '', presetChoice: 0, queue, changed() {} }
    peers.push(new VotePeer(room, { ...options, observe: observed => void rounds.add(room.self, observed) }))
  }
  await vi.advanceTimersByTimeAsync(1000)
}

async function hold(traitorNames: readonly string[], chair = peers[0]!): Promise<void> {
  for (const peer of peers) peer.setTraitor(traitorNames.includes(peer.id))
  await vi.advanceTimersByTimeAsync(1000)
  const ids = peers.map(({ id }) => id)
  const draft = { ...zooOrSea, traitors: ids.filter(id => chair.isTraitor(id)) }
  const started = chair.session.start(draft, ids.toSpliced(ids.indexOf(chair.id), 1))
  await vi.advanceTimersByTimeAsync(15_000)
  expect(await started).toBe(true)
}

const voteOf = (index: number) => peers[index]!.session.vote!
const captionOf = (index: number) =>
  voteCaption(voteOf(index), {
    t: english,
    language: 'en',
    isPresent: () => true,
    needsBallot: false,
    rounds: rounds.of(voteOf(index).id),
  })

it('casts preset ballots, and records the three phases of each', async () => {
  await open(4)
  peers[3]!.presetChoice = 1
  await hold([])
  expect(peers.map((_, index) => voteOf(index).result.counts)).toEqual(peers.map(() => [3, 1]))
  const recorded = rounds.of(voteOf(0).id)
  expect(recorded.map(({ sequenceNumber }) => sequenceNumber)).toEqual([1, 2, 3, 4])
  const steps = stepsOf(recorded[0]!, voteOf(0))
  expect(steps.map(step => [step[0]!.label, step.length])).toEqual([
    ['PRE-PREPARE Zoo', 3],
    ['PREPARE', 9],
    ['COMMIT', 12],
  ])
})

it.each([4, 5])('holds with one traitor of %i, which starts as the primary', async count => {
  await open(count)
  await hold(['dan'])
  expect(rounds.of(voteOf(0).id)[0]!.messages[0]).toMatchObject({ phase: 'PRE-PREPARE', from: 'dan' })
  expect(new Set([0, 1, 2].map(index => voteOf(index).checkCode)).size).toBe(1)
  for (const index of [0, 1, 2]) expect(captionOf(index)).toContain('The result holds.')
})

it('narrates the view change that replaces a traitorous primary of five', async () => {
  await open(5)
  const captions = new Set<string>()
  const add = rounds.add.bind(rounds)
  vi.spyOn(rounds, 'add').mockImplementation((...observation) => {
    const round = add(...observation)
    if (round !== null && peers[0]!.session.vote !== null) captions.add(captionOf(0))
    return round
  })
  await hold(['dan'])
  expect([...captions].slice(0, 3)).toEqual([
    expect.stringMatching(/^The primary, dan, is a traitor/),
    expect.stringMatching(/^A view change is under way.* dan, with ann/),
    expect.stringMatching(/^A view change has replaced dan with ann/),
  ])
})

it.each([
  ['ann', 'ben'],
  ['ben', 'dan'],
  ['cleo', 'dan'],
])('violates safety if %s and %s are traitors among four', async (...traitors) => {
  await open(4)
  await hold(traitors)
  for (const index of peers.keys()) expect(captionOf(index)).toContain('Safety is violated.')
})

it('loses liveness with two traitors of five, and lets another peer start over', async () => {
  await open(5)
  await hold(['ben', 'dan'])
  expect(voteOf(0).result.counts).toEqual([0, 0])
  expect(captionOf(0)).toContain('Liveness is lost.')
  await hold([], peers[2])
  expect(voteOf(0).result.counts).toEqual([5, 0])
})

it('keeps a bounded number of rounds', async () => {
  await open(2)
  await hold([])
  const [from, to] = [peers[1]!.id, peers[0]!.id]
  for (let view = 1; view <= roundsMax; view++) {
    const message = { type: 'commit', proposal: { view, sequenceNumber: 1, digest: '' } } as const
    rounds.add(to, { vote: voteOf(0), from, to, message })
  }
  expect(rounds.of(voteOf(0).id)).toHaveLength(roundsMax)
})
