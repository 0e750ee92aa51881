// Steers the proof-of-work activity as a page's author does.

// @module-tag ci

import { expect, it } from 'vitest'
import { proofOfWorkActivity } from '../../../../../src/services/activities/proof-of-work/definition.ts'
import { ProofOfWorkTour } from '../../../../../src/services/activities/proof-of-work/tour.ts'
import { act, expectCaption, follow, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(proofOfWorkActivity, ProofOfWorkTour)

function openFigure(settings: Parameters<typeof openPage>[0] = { blocks: 2 }): ProofOfWorkTour {
  const tour = openPage(settings)
  tour.session.isFigure = true
  return tour
}

/** In the order Elk, Fox, Owl, Yak. */
const balancesOf = ({ session }: ProofOfWorkTour) => [...session.models.values()].map(({ balance }) => balance)
const namesOf = ({ session, swarm }: ProofOfWorkTour, role: string) =>
  session.peersNamed(role).map(id => swarm.nameOf(id))

it('mines the starting blocks quietly and in turn, before any action', async () => {
  const tour = openFigure({ blocks: 5 })
  const { events, captions } = follow(tour)
  const block = await act(tour, 'mine')
  expect(block).toMatchObject({ height: 6, miner: 'Elk', payments: 0 })
  expect(balancesOf(tour)).toEqual([150, 50, 50, 50])
  expect(events).toEqual([['block', block]])
  expect(captions.filter(caption => !caption.startsWith('Joining'))).toEqual([
    expect.stringContaining('Miners have added 5 blocks'),
    expect.stringContaining(
      `Elk mined block 6 and earned the reward. Finding the nonce took ${block.attempts.toLocaleString('en')} hash`,
    ),
  ])
})

it('does not mine the starting blocks again in a second tab, or after starting over', async () => {
  const first = openPage({ blocks: 2 })
  await expectCaption(first, 'Miners have added 2 blocks')
  const second = openPage({ blocks: 2 })
  await until(() => second.session.isReady && second.session.actor.report.blocks[0]?.height === 2)
  expect(await act(second, 'mine')).toMatchObject({ height: 3 })
  await act(first, 'startOver')
  expect(await act(first, 'mine')).toMatchObject({ height: 1 })
})

it.for([8, 14])('requires %i zero bits', async difficulty => {
  const tour = openFigure({ difficulty })
  const { hash, height } = await act(tour, 'mine', { blocks: 3 })
  const limit = 2n ** BigInt(256 - difficulty)
  const target = BigInt(`0x${tour.session.actor.target}`)
  expect(height).toBe(3)
  expect(BigInt(`0x${hash}`)).toBeLessThan(limit)
  expect(target).toBeLessThan(limit)
  expect(target).toBeGreaterThan((limit * 99n) / 100n)
})

it('undoes a payment in a reorganization, and confirms it again', async () => {
  const tour = openFigure()
  const { events, captions } = follow(tour)
  await act(tour, 'partition', { peers: 'Elk, Fox' })
  const payment = await act(tour, 'pay', { peer: 'Fox', to: 'Elk', amount: 30 })
  expect(payment).toEqual({ payer: 'Fox', payee: 'Elk', amount: 30 })
  expect(tour.caption).toContain('A payment is waiting in the mempool.')
  expect(await act(tour, 'mine', { peer: 'Elk' })).toMatchObject({ height: 3, payments: 1 })
  expect(await act(tour, 'mine', { peer: 'Owl', blocks: 2 })).toMatchObject({ height: 4, payments: 0 })
  expect(balancesOf(tour)).toEqual([130, 20, 100, 0])
  expect(['miner', 'richest', 'ahead', 'behind'].map(role => namesOf(tour, role))).toEqual([
    ['Owl'],
    ['Elk'],
    ['Owl', 'Yak'],
    ['Elk', 'Fox'],
  ])

  await act(tour, 'heal')
  await until(() => events.at(-1)?.[0] === 'reorganization')
  expect(events.at(-1)?.[1]).toEqual({ peers: ['Elk', 'Fox'], abandonedBlocks: 1, undonePayments: 1 })
  expect(balancesOf(tour)).toEqual([50, 50, 100, 0])
  expect(await act(tour, 'mine', { peer: 'Fox' })).toMatchObject({ height: 5, payments: 1 })
  expect(captions.join(' ')).not.toMatch(/\byou/i)
})

it.for([
  ['crash', 'restart'],
  ['disconnect', 'reconnect'],
] as const)('catches up after %s and %s', async ([fail, recover]) => {
  const tour = openFigure()
  await act(tour, fail, { peer: 'Elk' })
  expect(await act(tour, 'mine')).toMatchObject({ height: 3, miner: 'Fox' })
  await act(tour, recover, { peer: 'Elk' })
  expect(await act(tour, 'mine')).toMatchObject({ height: 4, miner: 'Elk' })
  expect(balancesOf(tour)).toEqual([100, 100, 0, 0])
})

it('says why it cannot pay', async () => {
  const tour = openFigure()
  const pay = (to: string, amount: number) => act(tour, 'pay', { to, amount })
  await expect(pay('Fox', 51)).rejects.toThrow('Elk cannot pay 51 coins with a balance of 50 coins.')
  await expect(pay('Elk', 1)).rejects.toThrow('Elk cannot be both the payer and the payee.')
  await expect(pay('Fox, Owl', 1)).rejects.toThrow('A payment goes to exactly one peer.')
  await expect(pay('Cat', 1)).rejects.toThrow('No peer is named “Cat”.')
  await pay('Fox', 50)
  await expect(pay('Owl', 1)).rejects.toThrow('Elk’s earlier transactions are already spending these coins.')
})
