// Plays the proof-of-work activity on a page's swarm, without a DOM.

// @module-tag ci

import { expect, it } from 'vitest'
import { proofOfWorkActivity } from '../../../../../src/services/activities/proof-of-work/definition.ts'
import { ProofOfWorkTour } from '../../../../../src/services/activities/proof-of-work/tour.ts'
import { expectCaption, follow, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(proofOfWorkActivity, ProofOfWorkTour)

async function playUntilReorganization(tour: ProofOfWorkTour): Promise<void> {
  await expectCaption(tour, 'Nobody has any coins yet.')
  await runExperiment(tour, 'Mine a block')
  await expectCaption(tour, 'You mined block 1 and earned the reward.')
  await runExperiment(tour, 'Pay 10 coins to Owl')
  await expectCaption(tour, 'The block confirms a payment')
  await runExperiment(tour, 'Partition the network')
  await expectCaption(tour, 'The network is partitioned: Elk and Fox cannot reach Owl and Yak.')
  await runExperiment(tour, 'Mine on both sides')
  await expectCaption(tour, 'When the partition heals')
  await runExperiment(tour, 'Heal the partition')
  await expectCaption(tour, /^Reorganization: .* A payment is unconfirmed again\.$/)
}

it('leads through a payment, a fork and a reorganization, and then starts over', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  await playUntilReorganization(tour)
  expect(events[0]).toMatchObject(['block', { height: 1, miner: 'Elk' }])
  expect(events.filter(([name]) => name === 'reorganization')).toEqual([
    ['reorganization', { peers: ['Owl', 'Yak'], abandonedBlocks: 1 }],
  ])
  await runExperiment(tour, 'Mine a block to confirm')
  await expectCaption(tour, 'The payment is confirmed again.')
  await runExperiment(tour, 'Partition it again')
})

it('shows a newcomer the chain as it is, and reports only later blocks', async () => {
  const first = openPage()
  await playUntilReorganization(first)
  const second = openPage()
  const { captions, events } = follow(second)
  await until(() => second.session.snapshot?.picture?.main.peers.length === 5)
  expect(captions.filter(caption => /Reorganization|mined block/.test(caption))).toEqual([])
  expect(events).toEqual([])

  await settle(first.session.perform('mine', {}, 'Owl'))
  await expectCaption(second, 'Owl mined block 5')
  expect(events).toMatchObject([['block', { height: 5, miner: 'Owl' }]])
})

it('pauses mining while the activity is hidden', async () => {
  const tour = openPage()
  await settle(tour.session.perform('setMining', { isMining: true }, 'Fox'))
  const miners = () => [...tour.session.models].filter(([, { isMining }]) => isMining).map(([{ name }]) => name)
  tour.setShown(false)
  expect(miners()).toEqual([])
  tour.setShown(true)
  expect(miners()).toEqual(['Fox'])
  tour.setShown(false)
  await tour.session.perform('setMining', { isMining: false }, 'Fox')
  tour.setShown(true)
  expect(miners()).toEqual([])
})

it('says why a payment fails', async () => {
  const { session } = openPage()
  await expect(settle(session.perform('pay', { to: 'Cat', amount: 1 }))).rejects.toThrow('is named "Cat"')
  await expect(settle(session.perform('pay', { to: 'Fox', amount: 1 }))).rejects.toThrow('The payment was rejected')
})
