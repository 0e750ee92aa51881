// Sets up and steers the proof-of-stake activity as a page's author does.

// @module-tag ci

import { expect, it } from 'vitest'
import { parseSetting } from '../../../../../src/services/activities/definition.ts'
import { proofOfStakeActivity } from '../../../../../src/services/activities/proof-of-stake/definition.ts'
import { ProofOfStakeTour } from '../../../../../src/services/activities/proof-of-stake/tour.ts'
import { validatorOptions } from '../../../../../src/services/node/protocol-options.ts'
import { act, expectCaption, follow, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(proofOfStakeActivity, ProofOfStakeTour)

function openFigure(stakes: readonly number[], settings = {}) {
  const tour = openPage({ stakes, pace: 1000, leak: 300, ...settings })
  tour.session.isFigure = true
  const { events, captions } = follow(tour)
  const detailsOf = (event: string) => events.filter(([name]) => name === event).map(([, detail]) => detail)
  const untilSlotsLater = (count: number) => {
    const target = chainOf(tour).slot + count
    return until(() => chainOf(tour).slot >= target)
  }
  return { tour, captions, detailsOf, untilSlotsLater }
}

const chainOf = ({ session }: ProofOfStakeTour) => session.snapshot!.picture!
const stakesOf = (tour: ProofOfStakeTour) =>
  chainOf(tour).voters.map(({ peer, stake }) => `${tour.swarm.nameOf(peer)} ${stake}`)

it('counts stake, not validators, and keeps its caption while nothing but the slot changes', async () => {
  const { tour, captions, detailsOf, untilSlotsLater } = openFigure([10, 70, 10, 10])
  await act(tour, 'crash', { peer: 'Elk, Owl, Yak' })
  await expectCaption(tour, '70% of the stake still votes')
  const captionCount = captions.length
  await untilSlotsLater(30)
  expect(chainOf(tour).finalizedSlot).toBeGreaterThan(15)
  expect(captions.slice(captionCount)).toEqual([])
  expect(detailsOf('turnout').at(-1)).toEqual({ percent: 70, absent: ['Elk', 'Owl', 'Yak'], isStalled: false })
  expect(detailsOf('stall')).toEqual([])
})

it('announces a stall and the recovery once each, and leaks nothing before its time', async () => {
  const { tour, detailsOf, untilSlotsLater } = openFigure([20, 40, 20, 20])
  await until(() => detailsOf('finalization').length > 0)
  await act(tour, 'crash', { peer: 'largest' })
  await untilSlotsLater(3)
  const { finalizedSlot } = chainOf(tour)
  await untilSlotsLater(25)
  expect(chainOf(tour).finalizedSlot).toBe(finalizedSlot)
  expect(stakesOf(tour)).toEqual(['Elk 20', 'Fox 40', 'Owl 20', 'Yak 20'])
  await act(tour, 'restart', { peer: 'absent' })
  await until(() => detailsOf('recovery').length > 0)
  await untilSlotsLater(5)
  expect(detailsOf('stall')).toMatchObject([{ percent: 60 }])
  expect(detailsOf('recovery')).toHaveLength(1)
})

it('resolves a double vote with the penalty, which grows with the stake', async () => {
  const { tour, detailsOf } = openFigure([40, 30, 20, 10])
  const small = await act(tour, 'equivocate', { peer: 'smallest' })
  expect(small).toMatchObject({ validator: 'Yak', stake: 10, penalty: 3 })
  await expect(act(tour, 'equivocate', { peer: 'Yak' })).rejects.toThrow('Yak has already voted twice')
  const large = await act(tour, 'equivocate', { peer: 'largest' })
  expect(large).toMatchObject({ validator: 'Elk', stake: 40, penalty: 40 })
  expect(detailsOf('slashing')).toEqual([small, large])
})

it('lets the peers without a stake deposit one, and says why a request is impossible', async () => {
  const { tour } = openFigure([50, 0])
  await expect(act(tour, 'unstake', { peer: 'Elk' })).rejects.toThrow('Elk is the last validator')
  await expect(act(tour, 'equivocate', { peer: 'Yak' })).rejects.toThrow('Yak is not an active validator.')
  await expect(act(tour, 'stake', { amount: 101 })).rejects.toThrow('Fox has only 100 coins to stake.')
  await expect(act(tour, 'stake', { amount: 5, peer: 1 })).rejects.toThrow('Elk already has a stake.')
  expect(await act(tour, 'stake', { amount: 20 })).toEqual({ validator: 'Fox', stake: 20 })
  await until(() => stakesOf(tour).length === 2)
  expect(await act(tour, 'unstake', { peer: 'smallest' })).toEqual({ validator: 'Fox', stake: 20 })
})

it('gives each running peer its own stake again when it starts over', async () => {
  const { tour } = openFigure([40, 30, 20, 10])
  await act(tour, 'crash', { peer: 'Fox' })
  const { id } = chainOf(tour)
  await act(tour, 'startOver', { peer: 'Yak' })
  await until(() => (tour.session.snapshot?.picture?.id ?? id) !== id)
  expect(stakesOf(tour)).toEqual(['Elk 40', 'Owl 20', 'Yak 10'])
})

it('stores a bounded number of blocks, even through a stall that the leak has to end', async () => {
  const { tour, detailsOf, untilSlotsLater } = openFigure([20, 40, 20, 20], { leak: 5, pace: 500 })
  await act(tour, 'crash', { peer: 'largest' })
  await until(() => detailsOf('recovery').length > 0)
  await untilSlotsLater(60)
  expect(tour.session.actor.node?.tree.size).toBeLessThan(30)
})

it('defaults to the options that the sweep checks', () => {
  const { pace, leak } = proofOfStakeActivity.settings
  expect(validatorOptions).toMatchObject({ slotMs: pace.default, leakAfterEpochs: leak.default })
})

it.each(['40 30', '40, -1', '0, 0', '1.5', '40,', '1000001', '1,'.repeat(12) + 1])('rejects the stakes "%s"', text => {
  expect(() => parseSetting('stakes', proofOfStakeActivity.settings.stakes, text)).toThrow('must list up to 12')
})
