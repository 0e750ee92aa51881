// Plays all six tours while their peers move into tabs of their own, and after one of those tabs has closed.

// @module-tag ci

import { describe, expect, it, vi } from 'vitest'
import type { ActivityDefinition } from '../../../../src/services/activities/definition.ts'
import { dhtActivity } from '../../../../src/services/activities/dht/definition.ts'
import { byDistance } from '../../../../src/services/activities/dht/report.ts'
import { DhtTour } from '../../../../src/services/activities/dht/tour.ts'
import { documentActivity } from '../../../../src/services/activities/document/definition.ts'
import { DocumentTour } from '../../../../src/services/activities/document/tour.ts'
import { gossipActivity } from '../../../../src/services/activities/gossip/definition.ts'
import { GossipTour } from '../../../../src/services/activities/gossip/tour.ts'
import { proofOfStakeActivity } from '../../../../src/services/activities/proof-of-stake/definition.ts'
import { ProofOfStakeTour } from '../../../../src/services/activities/proof-of-stake/tour.ts'
import { proofOfWorkActivity } from '../../../../src/services/activities/proof-of-work/definition.ts'
import { ProofOfWorkTour } from '../../../../src/services/activities/proof-of-work/tour.ts'
import type { Tour, TourOptions } from '../../../../src/services/activities/tour.ts'
import { voteActivity } from '../../../../src/services/activities/vote/definition.ts'
import { VoteTour } from '../../../../src/services/activities/vote/tour.ts'
import type { PageSwarm } from '../../../../src/services/page/swarm.ts'
import { closePage, expectCaption, runExperiment, settle, swarmPages, until } from './swarm-pages.ts'

interface Case {
  readonly definition: ActivityDefinition
  readonly TourClass: new (swarm: PageSwarm, options: TourOptions<any>) => Tour
  /** What the first tab does while it still runs all four peers. By default, it performs the first suggestion. */
  begin?(tour: Tour): Promise<unknown>
  /** What Fox's tab says once Elk's has closed. */
  readonly loss: string | RegExp
  /** What it then suggests, and a caption that this leads to. */
  readonly steps: readonly (string | RegExp)[]
  readonly outcome: string | RegExp
}

const cases: readonly Case[] = [
  {
    definition: gossipActivity,
    TourClass: GossipTour,
    loss: 'The rumor survives, because Fox, Owl, and Yak know it too.',
    steps: ['Take Owl offline', 'Spread another rumor', 'Reconnect Owl'],
    outcome: /Owl missed the pushes/,
  },
  {
    definition: dhtActivity,
    TourClass: DhtTour,
    // The first suggestion may add a fifth peer, and Elk must be one of the holders.
    async begin({ session, swarm }) {
      const keys = Array.from({ length: 200 }, (_, index) => `${index}`)
      const ids = swarm.peers.map(({ id }) => id)
      const key = keys.find(key => byDistance(ids, key)[0] === ids[0])
      await settle(session.perform('store', { key, value: 'Friday' }, 'Elk'))
    },
    loss: /Its copy of “\d+” is gone, but .* still holds? one\./,
    steps: [/^Look it up/],
    outcome: /Even without Elk, the lookup found “\d+” = “Friday”/,
  },
  {
    definition: documentActivity,
    TourClass: DocumentTour,
    loss: 'Every other peer has its own replica, so the text is safe and editing goes on.',
    steps: ['Take Owl offline', 'Edit your replica', 'Edit Owl’s replica', 'Reconnect Owl'],
    outcome: 'inserted at the same position',
  },
  {
    definition: proofOfWorkActivity,
    TourClass: ProofOfWorkTour,
    loss: 'The other peers have the whole chain, which still records its 50 coins.',
    steps: ['Mine a block', 'Pay 10 coins to Yak', 'Partition the network', 'Mine 2 blocks here'],
    outcome: 'Block 5 cannot cross the partition',
  },
  {
    definition: proofOfStakeActivity,
    TourClass: ProofOfStakeTour,
    loss: 'The other validators hold 75% of the stake, enough to finalize blocks.',
    steps: ['Take Yak offline', 'Reconnect Yak', 'Make Fox vote twice'],
    outcome: 'This is called slashing',
  },
  {
    definition: voteActivity,
    TourClass: VoteTour,
    loss: 'The result stands: a quorum of 3 signed it, and the other peers have a copy.',
    steps: ['Make Owl a traitor', 'Add a second traitor'],
    outcome: 'Safety is lost.',
  },
]

const untilIdle = (tour: Tour) => until(() => tour.experiment?.isBusy === false)

describe.each(cases)('$definition.kind', ({ definition, TourClass, begin, loss, steps, outcome }) => {
  const openPage = swarmPages(definition, TourClass)

  it('tells the same story after three moves, and goes on without the first tab', async () => {
    const first = openPage()
    await until(() => first.session.isReady)
    await (begin?.(first) ?? runExperiment(first, /./))
    await vi.advanceTimersByTimeAsync(10_000)
    await untilIdle(first)
    const story = first.session.snapshot?.caption

    const tabs = [first]
    const hasEveryone = ({ session: { isReady, snapshot } }: Tour) =>
      isReady &&
      snapshot?.scene.peers.members.filter(({ isOnline }) => isOnline).length === 4 &&
      snapshot.scene.silent.length === 0
    const open = async () => {
      const tab = openPage()
      tabs.push(tab)
      await until(() => first.swarm.peers.length === 5 - tabs.length && tabs.every(hasEveryone))
      return tab
    }
    const second = await open()
    await open()
    await open()
    await vi.advanceTimersByTimeAsync(3000)
    await untilIdle(first)
    expect(first.session.snapshot?.caption).toBe(story)

    closePage(first)
    await expectCaption(second, 'Elk’s tab has left.')
    await expectCaption(second, loss)
    for (const step of steps) {
      await runExperiment(second, step)
      await vi.advanceTimersByTimeAsync(500)
    }
    await expectCaption(second, outcome)
  }, 60_000)
})

/** Opens Elk's tab, which keeps Owl and Yak, and then Fox's. */
async function openTwoTabs<ItsTour extends Tour>(openPage: () => ItsTour): Promise<[ItsTour, ItsTour]> {
  const first = openPage()
  await until(() => first.session.isReady)
  const second = openPage()
  const hasEveryone = ({ session }: Tour) => session.isReady && session.snapshot?.scene.reports.size === 4
  await until(() => first.swarm.peers.length === 3 && [first, second].every(hasEveryone))
  await vi.advanceTimersByTimeAsync(3000)
  return [first, second]
}

describe.each([
  [gossipActivity, GossipTour, 'spread', { text: 'Mine' }, 'No other peer had heard its newest rumor'],
  [dhtActivity, DhtTour, 'store', { key: 'mine', value: '1' }, 'No online peer has another copy of “mine”'],
  [documentActivity, DocumentTour, 'insert', { text: 'mine' }, 'Its offline edits are only on its disk.'],
  [proofOfWorkActivity, ProofOfWorkTour, 'mine', {}, 'Its newest block had reached no other peer'],
] as const)('an offline peer’s tab', (definition, TourClass: Case['TourClass'], action, parameters, loss) => {
  const openPage = swarmPages(definition, TourClass)

  it(`takes with it what only that peer had in ${definition.kind}`, async () => {
    const [first, second] = await openTwoTabs(openPage)
    for (const peer of second.swarm.peers) second.swarm.setOnline(peer, false)
    await settle(second.session.perform(action, parameters))
    await vi.advanceTimersByTimeAsync(1000)
    closePage(second)
    await expectCaption(first, `Fox’s tab has left. ${loss}`)
  })
})

describe('proof of stake with a validator offline', () => {
  const openPage = swarmPages(proofOfStakeActivity, ProofOfStakeTour)

  it('says that losing another one stalls finality, and offers to reconnect the first', async () => {
    const [first, second] = await openTwoTabs(openPage)
    await until(() => first.session.snapshot?.picture?.voters.length === 4)
    for (const peer of first.swarm.peers.slice(2)) first.swarm.setOnline(peer, false)
    closePage(second)
    await expectCaption(first, 'Fox’s tab has left. Only 50% of the stake still votes.')
    await runExperiment(first, 'Reconnect Yak')
    await expectCaption(first, 'becoming permanent again')
  }, 60_000)
})

describe('an open vote', () => {
  const openPage = swarmPages(voteActivity, VoteTour)

  it('goes on without a replica, and can be ended without its ballot', async () => {
    const [first, second] = await openTwoTabs(openPage)
    await until(() => first.session.voterCount === 4)
    await settle(first.session.perform('start', {}))
    await runExperiment(first, 'Vote for Tabs')
    await until(() => second.session.actor.canCast)
    closePage(second)
    await expectCaption(first, 'Fox’s tab has left. A quorum takes 3 replicas, and 3 are left, so the vote can go on.')
    await runExperiment(first, 'End voting now')
    await until(() => first.session.snapshot?.picture.summary?.verdict.type === 'holds')
  }, 60_000)
})
