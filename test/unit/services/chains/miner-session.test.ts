// These tests run miners on the in-memory network: mining, forks, and peers that come and go.

// @module-tag ci

import { expect, test, vi } from 'vitest'
import { MinerSession } from '../../../../src/services/chains/miner-session.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { balanceOf, chainPeers, pay, until } from './chain-peers.ts'

const peers = chainPeers(MinerSession.open)
const heightOf = ({ status }: MinerSession) => status.blocks.at(-1)?.number ?? -1

async function mine(session: MinerSession, count = 1): Promise<void> {
  for (let block = 0; block < count; block++) await advanceTimeUntilSettled(session.mineBlock())
  await vi.advanceTimersByTimeAsync(100)
}

test('an idle chain mines nothing and causes no redraws', async () => {
  const sessions = await peers.open('ann', 'bob', 'cat')
  await vi.advanceTimersByTimeAsync(5000)
  peers.onChange.mockClear()
  await vi.advanceTimersByTimeAsync(30_000)
  expect(sessions.map(heightOf)).toEqual([0, 0, 0])
  expect(peers.onChange).not.toHaveBeenCalled()
})

test('a mined block meets the target, reaches the other peers and confirms a payment', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await mine(ann)
  expect(ann.attempt).toMatchObject({ hash: bob.node!.blockchain.tip, minedHeight: 1 })
  expect(BigInt(`0x${ann.attempt!.hash}`)).toBeLessThanOrEqual(BigInt(`0x${ann.target}`))
  expect(peers.onBlockMessage).toHaveBeenCalledWith('ann', 'bob')
  await pay(ann, bob, 20)
  await mine(ann)
  expect([balanceOf(bob, 'ann'), balanceOf(bob, 'bob')]).toEqual([80, 20])
})

test('a page reports each block message once, including those to a newcomer in another tab', async () => {
  for (const name of ['ann', 'bob']) peers.local.add(name)
  const [ann] = await peers.open('ann', 'bob')
  await peers.open('cat')
  await mine(ann)
  expect(peers.onBlockMessage.mock.calls).toEqual([
    ['ann', 'bob'],
    ['ann', 'cat'],
  ])
})

test('a payment is pending on every peer until a block confirms it', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await mine(ann)
  const redrawnCounts: number[] = []
  peers.onChange.mockImplementation(() => redrawnCounts.push(bob.pendingPaymentCount))
  await pay(ann, bob, 20)
  await until(() => redrawnCounts.includes(1), 1000)
  peers.onChange.mockReset()
  await mine(bob)
  expect([ann.pendingPaymentCount, ann.status.blocks.at(-1)!.paymentCount]).toEqual([0, 1])
})

test('continuous mining extends the chain until it is turned off', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  ann.setMining(true)
  await until(() => heightOf(bob) >= 3)
  expect(bob.statuses.get(ann.cluster.self)?.isMining).toBe(true)
  ann.setMining(false)
  await vi.advanceTimersByTimeAsync(1000)
  const height = heightOf(bob)
  await vi.advanceTimersByTimeAsync(30_000)
  expect(heightOf(bob)).toBe(height)
  expect(balanceOf(bob, 'ann')).toBe(50 * height)
})

test('a partition forks the chain, and healing it abandons the shorter branch', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  bob.partition()
  await until(() => ann.sides !== null)
  expect(ann.sides).toEqual([['bob'], ['ann']])
  await mine(ann, 3)
  await mine(bob, 2)
  await until(() => ann.statuses.get(bob.cluster.self)?.blocks.length === 3)
  expect([heightOf(ann), heightOf(bob), balanceOf(bob, 'bob')]).toEqual([3, 2, 100])

  ann.heal()
  await until(() => ann.statuses.get(bob.cluster.self)!.reorganization !== null)
  expect(bob.status.reorganization).toEqual({ abandonedBlocks: 2, isNews: true })
  expect([heightOf(bob), balanceOf(bob, 'bob'), bob.blocksFrom(1).length]).toEqual([3, 0, 5])
  expect(ann.status.reorganization).toBeNull()
  await mine(ann)
  expect(bob.status.reorganization).toEqual({ abandonedBlocks: 2, isNews: false })
})

test('a newcomer joins the existing chain, even during a partition', async () => {
  const [ann] = await peers.open('ann', 'bob')
  ann.partition()
  await mine(ann, 2)
  const [cat] = await peers.open('cat')
  await until(() => heightOf(cat) === 2)
  expect(ann.sides).toEqual([['ann', 'cat'], ['bob']])
  expect(cat.restartedFor).toBeNull()
})

test('a newcomer restarts the chain if the peer that could admit it has left', async () => {
  const [, bob] = await peers.open('ann', 'bob')
  await mine(bob)
  bob.setMining(true)
  await peers.close('ann')
  await peers.open('cat')
  await until(() => bob.restartedFor === 'cat')
  expect(bob.cluster.nodes.map(({ peer }) => peer)).toEqual(['bob', 'cat'])
  expect([heightOf(bob), bob.attempt, bob.status.isMining]).toEqual([0, null, false])
})

test('a reload keeps the chain', async () => {
  const [before] = await peers.open('ann', 'bob')
  await mine(before, 2)
  await peers.close('ann', 'bob')
  const [ann, bob] = await peers.open('ann', 'bob')
  await mine(bob)
  expect([heightOf(ann), balanceOf(ann, 'ann')]).toEqual([3, 100])
})

test('a peer that comes back without its disk gets a node in a new chain', async () => {
  const [ann] = await peers.open('ann', 'bob')
  await peers.close('bob')
  peers.eraseDisk('bob')
  const [bob] = await peers.open('bob')
  await until(() => ann.restartedFor === 'bob')
  await mine(bob)
  expect(balanceOf(ann, 'bob')).toBe(50)
})
