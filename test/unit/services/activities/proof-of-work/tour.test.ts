// Plays the proof-of-work activity on a page's swarm, without a DOM.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { proofOfWorkActivity } from '../../../../../src/services/activities/proof-of-work/definition.ts'
import { ProofOfWorkTour } from '../../../../../src/services/activities/proof-of-work/tour.ts'
import { closePage, expectCaption, follow, runExperiment, settle, swarmPages, until } from '../swarm-pages.ts'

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
  await expectCaption(tour, /^Owl’s 40 coins vanished\. Reorganization: .* A payment is unconfirmed again\.$/)
}

it('leads through a payment, a fork and a reorganization, and then starts over', async () => {
  const tour = openPage()
  const { events } = follow(tour)
  await playUntilReorganization(tour)
  expect(events[0]).toMatchObject(['block', { height: 1, miner: 'Elk' }])
  expect(events.filter(([name]) => name === 'reorganization')).toEqual([
    ['reorganization', { peers: ['Owl', 'Yak'], abandonedBlocks: 1, undonePayments: 1 }],
  ])
  await runExperiment(tour, 'Mine a block to confirm')
  await expectCaption(tour, 'The payment is confirmed again.')
  await runExperiment(tour, 'Partition it again')
})

/** With four tabs, each runs one peer. */
async function openTabs(count: number): Promise<[ProofOfWorkTour, ...ProofOfWorkTour[]]> {
  const first = openPage()
  const tabs: [ProofOfWorkTour, ...ProofOfWorkTour[]] = [first]
  await expectCaption(first, 'Nobody has any coins yet.')
  while (tabs.length < count) {
    const tab = openPage()
    tabs.push(tab)
    await until(() => first.swarm.peers.length === 5 - tabs.length && tab.session.isReady)
    await until(() => tabs.every(({ session }) => session.actor.recipients.length === 3))
  }
  return tabs
}

/** Returns the first of a laptop's tabs, and a phone's page. */
async function openLaptopAndPhone(tabCount: number): Promise<[ProofOfWorkTour, ProofOfWorkTour]> {
  const [laptop] = await openTabs(tabCount)
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  vi.stubGlobal('screen', { width: 390, height: 844 })
  const phone = openPage({}, { isOwn: false })
  await until(() => phone.session.snapshot?.picture?.main.peers.length === 5)
  return [laptop, phone]
}

async function expectPhoneToLoseItsCoins(laptop: ProofOfWorkTour, phone: ProofOfWorkTour): Promise<void> {
  for (const tour of [laptop, phone]) await expectCaption(tour, /^\w+’s 50 coins vanished\. Reorganization/)
  expect([laptop.session.actor.balance, phone.session.actor.balance]).toEqual([100, 0])
}

it('cuts off a phone from the laptop, and waits for it to mine', async () => {
  const [laptop, phone] = await openLaptopAndPhone(3)
  await runExperiment(laptop, 'Cut off the phone')
  await runExperiment(laptop, 'Mine 2 blocks here')
  await until(() => laptop.experiment?.label === 'Now mine on the phone')
  expect(laptop.experiment?.isInstruction).toBe(true)
  await runExperiment(phone, 'Mine on this phone')
  await runExperiment(laptop, 'Heal the partition')
  await expectPhoneToLoseItsCoins(laptop, phone)
})

it('lets a phone cut itself off, and offers to heal only once it has been outmined', async () => {
  const [laptop, phone] = await openLaptopAndPhone(4)
  await runExperiment(phone, 'Cut off this phone')
  await runExperiment(phone, 'Mine on this phone')
  await until(() => phone.experiment?.label === 'Now mine on the other side')
  await runExperiment(laptop, 'Mine 2 blocks here')
  await runExperiment(phone, 'Heal the partition')
  await expectPhoneToLoseItsCoins(laptop, phone)
})

it('mines on both sides from one of four tabs, without adding a peer', async () => {
  const tabs = await openTabs(4)
  const [first] = tabs
  await runExperiment(first, 'Mine a block')
  await runExperiment(first, 'Pay 10 coins')
  await runExperiment(first, 'Partition the network')
  await runExperiment(first, 'Mine 2 blocks here')
  await runExperiment(first, 'Now mine on the other side')
  await runExperiment(first, 'Heal the partition')
  await expectCaption(first, /(Owl|Yak)’s 50 coins vanished/)
  expect(tabs.map(({ swarm }) => swarm.peers.length)).toEqual([1, 1, 1, 1])
})

it('outmines its own side from a tab that is cut off', async () => {
  const tabs = await openTabs(4)
  const [first] = tabs
  const last = tabs[3]!
  await runExperiment(first, 'Mine a block')
  await runExperiment(first, 'Pay 10 coins')
  await runExperiment(first, 'Partition the network')
  for (const label of ['Mine on your side', 'Now mine on the other side', 'Heal the partition'])
    await runExperiment(last, label)
  await expectCaption(last, 'Yak’s 50 coins vanished.')
})

it('counts a lost peer’s coins on the chain, and not in its last report', async () => {
  const tabs = await openTabs(4)
  const [first] = tabs
  const second = tabs[1]!
  await runExperiment(first, 'Mine a block')
  await settle(first.session.perform('pay', { to: 'Fox', amount: 10 }))
  await until(() => second.session.actor.report.mempool.count === 1)
  closePage(first)
  await expectCaption(second, 'still records its 50 coins')
  await runExperiment(second, 'Mine a block to confirm')
  await expectCaption(second, 'still records its 40 coins')
})

it('shows a newcomer the chain as it is, and reports only later blocks', async () => {
  const first = openPage()
  await playUntilReorganization(first)
  const second = openPage({}, { isOwn: false })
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
