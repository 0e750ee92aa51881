// Plays the proof-of-stake activity on a page's swarm, without a DOM.

// @module-tag ci

import { expect, it } from 'vitest'
import { proofOfStakeActivity } from '../../../../../src/services/activities/proof-of-stake/definition.ts'
import { ProofOfStakeTour } from '../../../../../src/services/activities/proof-of-stake/tour.ts'
import { expectCaption, follow, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(proofOfStakeActivity, ProofOfStakeTour)

it('leads through a payment, a stall and a slashing, and then replaces the slashed validator', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  await runExperiment(tour, 'Pay 10 coins to Fox')
  await expectCaption(tour, /^The payment from Elk to Fox in slot \d+ is finalized/)
  await runExperiment(tour, 'Take Yak offline')
  await expectCaption(tour, 'Without Yak, 75% of the stake still attests.')
  await runExperiment(tour, 'Take Owl offline')
  await expectCaption(tour, 'only 50% of the stake attests')
  await runExperiment(tour, 'Reconnect both')
  await expectCaption(tour, 'Finality has resumed')
  await runExperiment(tour, 'Make Yak vote twice')
  await expectCaption(tour, 'That validator was slashed')
  await runExperiment(tour, 'Add a new peer')
  await runExperiment(tour, 'Stake Bee’s coins')
  await runExperiment(tour, /^Pay 10 coins/)

  expect(events.filter(([name]) => name === 'slashing')).toMatchObject([['slashing', { validator: 'Yak' }]])
  const slots = events.filter(([name]) => name === 'finalization').map(([, { slot }]) => slot)
  expect(slots.length).toBeGreaterThan(5)
  expect(slots).toEqual([...new Set(slots)].sort((a, b) => a - b))
}, 60_000)

it('does not tell a newcomer about an old slashing', async () => {
  const first = openPage()
  await until(() => first.session.isReady && first.session.actor.mayEquivocate)
  await settle(first.session.perform('equivocate', {}))
  await expectCaption(first, 'That validator was slashed')
  await until(() => (first.session.snapshot?.picture?.slot ?? 0) > 15)
  const second = openPage()
  const { captions, events } = follow(second)
  await expectCaption(second, 'Bee joined the running chain')
  expect(second.session.snapshot?.picture?.slashings).toHaveLength(1)
  expect(captions.filter(caption => caption.includes('slashed'))).toEqual([])
  expect(events.filter(([name]) => name === 'slashing')).toEqual([])
}, 60_000)
