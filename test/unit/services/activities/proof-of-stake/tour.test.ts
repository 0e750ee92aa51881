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
  await expectCaption(tour, /^The payment from Elk to Fox is now permanent/)
  await runExperiment(tour, 'Take Yak offline')
  await expectCaption(tour, 'Without Yak, 75% of the stake still votes.')
  await runExperiment(tour, 'Take Owl offline')
  await expectCaption(tour, 'only 50% of the stake votes')
  await runExperiment(tour, 'Reconnect both')
  await expectCaption(tour, 'becoming permanent again')
  await runExperiment(tour, 'Make Yak vote twice')
  await expectCaption(tour, 'This is called slashing')
  await runExperiment(tour, 'Add a new peer')
  await runExperiment(tour, 'Stake Bee’s coins')
  await runExperiment(tour, /^Pay 10 coins/)

  expect(events.filter(([name]) => name === 'slashing')).toMatchObject([['slashing', { validator: 'Yak' }]])
  const slots = events.filter(([name]) => name === 'finalization').map(([, { slot }]) => slot)
  expect(slots.length).toBeGreaterThan(5)
  expect(slots).toEqual([...new Set(slots)].sort((a, b) => a - b))
}, 60_000)

it('never shows a partial tally on a healthy chain, and announces each proposer before its turn', async () => {
  const { session } = openPage()
  // The founders start a moment apart, so one of them can really miss the first votes.
  await until(() => session.snapshot?.picture?.tally?.voted.length === 4)
  const votes = new Set<string>()
  const announced = new Map<number, unknown>()
  session.subscribe(() => {
    const consensus = session.snapshot?.picture
    if (consensus == null) return
    votes.add(`${consensus.tally?.voted.length} in slot ${consensus.tally?.entry.slot}`)
    announced.set(consensus.slot + 1, consensus.nextProposer)
  })
  await until(() => announced.size > 7)
  expect([...votes].filter(tally => !tally.startsWith('4 in'))).toEqual([])
  const slots = session.snapshot?.picture?.slots ?? []
  expect(slots.map(({ proposer }) => proposer)).toEqual(slots.map(({ slot }) => announced.get(slot)))
})

it('does not tell a newcomer about an old slashing', async () => {
  const first = openPage()
  await until(() => first.session.isReady && first.session.actor.mayEquivocate)
  await settle(first.session.perform('equivocate', {}))
  await expectCaption(first, 'This is called slashing')
  await until(() => (first.session.snapshot?.picture?.slot ?? 0) > 15)
  const second = openPage({}, { isOwn: false })
  const { captions, events } = follow(second)
  await expectCaption(second, 'joined the running chain')
  expect(second.session.snapshot?.picture?.slashings).toHaveLength(1)
  expect(captions.filter(caption => caption.includes('slashing'))).toEqual([])
  expect(events.filter(([name]) => name === 'slashing')).toEqual([])
}, 60_000)
