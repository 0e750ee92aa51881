// These tests run miners on the in-memory network: mining, forks, and peers that come and go.

// @module-tag ci

import { describe, expect, test, vi } from 'vitest'
import { MinerModel } from '../../../../../src/services/activities/chains/miner-model.ts'
import { advanceTimeUntilSettled } from '../../../network/simulated-time.ts'
import { balanceOf, chainPeers, pay, until } from './chain-peers.ts'

const peers = chainPeers(MinerModel.open)
const heightOf = ({ report }: MinerModel) => report.blocks[0]?.height ?? -1
const runOf = ({ cluster }: MinerModel) => cluster.manifest.id

async function mine(model: MinerModel, count = 1): Promise<void> {
  for (let block = 0; block < count; block++) await advanceTimeUntilSettled(model.mineBlock())
  await vi.advanceTimersByTimeAsync(100)
}

async function cutOff(model: MinerModel, other: MinerModel): Promise<void> {
  peers.partition(model, [model.cluster.self])
  await until(() => other.report.side !== null)
}

test('an idle chain mines nothing and causes no redraws', async () => {
  const models = [...(await peers.open('ann', 'bob')), ...(await peers.open('cat'))]
  await vi.advanceTimersByTimeAsync(5000)
  peers.onChange.mockClear()
  await vi.advanceTimersByTimeAsync(30_000)
  expect(models.map(heightOf)).toEqual([0, 0, 0])
  expect(peers.onChange).not.toHaveBeenCalled()
})

test('a mined block meets the target and reaches the other peers', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await mine(ann)
  expect(ann.attempt).toMatchObject({ hash: bob.node!.blockchain.tip, minedHeight: 1 })
  expect(BigInt(`0x${ann.attempt!.hash}`)).toBeLessThanOrEqual(BigInt(`0x${ann.target}`))
  expect(bob.report.blocks[0]).toMatchObject({ height: 1, miner: 'ann' })
})

test('a payment is pending on every peer until a block confirms it', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await mine(ann)
  const redrawnCounts: number[] = []
  peers.onChange.mockImplementation(() => redrawnCounts.push(bob.report.mempool.count))
  await pay(ann, bob, 20)
  await until(() => redrawnCounts.includes(1), 1000)
  peers.onChange.mockReset()
  expect(ann.payment!.status).toEqual({ type: 'pending' })
  await mine(bob)
  expect(ann.report.blocks[0]!.payments).toEqual({ count: 1, first: { payer: 'ann', payee: 'bob', amount: 20 } })
  expect(ann.payment!.status).toEqual({ type: 'confirmed', confirmations: 1 })
  expect([ann.balance, bob.balance, ann.report.mempool.count]).toEqual([30, 70, 0])
})

test('a payment beyond the balance is refused', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await mine(ann)
  await pay(ann, bob, 51)
  expect(ann.payment).toMatchObject({ amount: 51, balance: 50, status: { type: 'refused' } })
})

test('continuous mining extends the chain until it is turned off, and the report stays within its schema', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  ann.setMining(true)
  await until(() => heightOf(bob) >= 10, 300_000)
  expect(ann.reportSchema.check(ann.report, 'report').isMining).toBe(true)
  ann.setMining(false)
  await vi.advanceTimersByTimeAsync(1000)
  const height = heightOf(bob)
  await vi.advanceTimersByTimeAsync(30_000)
  expect(heightOf(bob)).toBe(height)
  expect(balanceOf(bob, 'ann')).toBe(50 * height)
})

test('healing a partition abandons the shorter branch and unconfirms its payment', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await mine(bob)
  await until(() => heightOf(ann) === 1)
  expect(ann.report.sender).toBe('bob')
  await cutOff(bob, ann)
  expect([ann.report.side, bob.report.side, ann.report.sender]).toEqual([0, 1, null])
  await pay(bob, ann, 20)
  await mine(ann, 3)
  await mine(bob, 2)
  expect([heightOf(ann), heightOf(bob), bob.balance]).toEqual([4, 3, 130])

  peers.partition(ann, [])
  await until(() => bob.report.reorganization !== null)
  expect(bob.report.reorganization).toMatchObject({
    blocks: 2,
    lostCoins: 80,
    unconfirmedPayments: 1,
    droppedPayments: 0,
  })
  expect([ann.report.sender, bob.report.sender]).toEqual([null, 'ann'])
  expect([heightOf(bob), bob.balance, bob.payment!.status.type]).toEqual([4, 50, 'pending'])
  expect(bob.report.abandoned.map(({ height }) => height)).toEqual([2, 3])
  expect(ann.report.reorganization).toBeNull()
  await until(() => ann.report.mempool.count === 1)
  await mine(ann)
  expect([bob.report.reorganization, bob.balance]).toEqual([null, 30])
})

test('a reorganization drops a payment that spends an abandoned reward', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await cutOff(bob, ann)
  await mine(bob)
  await pay(bob, ann, 20)
  await mine(bob)
  await mine(ann, 3)
  peers.partition(ann, [])
  await until(() => bob.report.reorganization !== null)
  expect(bob.report.reorganization).toMatchObject({ blocks: 2, unconfirmedPayments: 0, droppedPayments: 1 })
  expect(bob.payment!.status).toEqual({ type: 'dropped' })
})

test('a reorganization and its blocks outlast continuous mining', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  await cutOff(bob, ann)
  await mine(bob)
  await mine(ann, 2)
  ann.setMining(true)
  peers.partition(ann, [])
  await until(() => heightOf(bob) >= 12, 300_000)
  expect(bob.report.reorganization).toMatchObject({ blocks: 1, lostCoins: 50 })
  expect(bob.report.abandoned).toMatchObject([{ height: 1, miner: 'bob' }])
})

test('the groups of one room have separate chains', async () => {
  const [ann] = await peers.open('ann')
  const bob = await advanceTimeUntilSettled(peers.join('bob', 500, { group: 'other' }))
  await mine(ann)
  await vi.advanceTimersByTimeAsync(5000)
  expect([heightOf(ann), heightOf(bob), ann.recipients]).toEqual([1, 0, []])
})

test('a restart gives every peer, including latecomers, an empty chain', async () => {
  const [ann] = await peers.open('ann')
  const [bob] = await peers.open('bob')
  await mine(ann)
  ann.setMining(true)
  await advanceTimeUntilSettled(bob.restart())
  await until(() => runOf(ann) === runOf(bob))
  expect([heightOf(ann), ann.attempt, ann.isMining, ann.cluster.hasYielded]).toEqual([0, null, false, false])
  expect(ann.recipients).toEqual(['bob'])
})

describe('a chain never restarts', () => {
  test('for a newcomer during a partition, which picks a side', async () => {
    const [ann, bob] = await peers.open('ann', 'bob')
    await cutOff(bob, ann)
    await mine(ann, 2)
    const [cat] = await peers.open('cat')
    await until(() => heightOf(cat) === 2)
    expect([cat.report.side, heightOf(bob), cat.cluster.hasYielded]).toEqual([0, 0, false])
  })

  test('for a newcomer after its author has left', async () => {
    const [, bob] = await peers.open('ann', 'bob')
    await mine(bob)
    await peers.close('ann')
    const [cat] = await peers.open('cat')
    await until(() => heightOf(cat) === 1)
    await mine(cat)
    await pay(cat, bob, 5)
    await mine(cat)
    expect([heightOf(bob), bob.balance, bob.report.blocks[0]!.miner]).toEqual([3, 55, 'cat'])
  })

  test('for newcomers that join through different nodes at once', async () => {
    const [ann, bob] = await peers.open('ann', 'bob')
    await mine(ann)
    peers.cut('ann', 'cat')
    const [cat, dan] = await peers.open('cat', 'dan')
    await until(() => heightOf(cat) === 1 && heightOf(dan) === 1)
    expect([ann.recipients, bob.recipients]).toEqual([
      ['bob', 'cat'],
      ['ann', 'dan'],
    ])
    peers.cut()
    const all = [ann, bob, cat, dan]
    await until(() => all.every(({ recipients }) => recipients.length === 3))
    for (const model of all) expect(model.cluster.members).toEqual(all.map(({ cluster }) => cluster.ownNode))
    for (const model of [cat, dan]) await mine(model)
    expect(all.map(({ balance }) => balance)).toEqual([50, 0, 50, 50])
  })

  test('when all peers reload, and a latecomer keeps its node', async () => {
    await peers.open('ann', 'bob')
    const [before] = await peers.open('cat')
    await mine(before, 2)
    await peers.close('ann', 'bob', 'cat')
    const [cat] = await peers.open('cat')
    expect([cat.cluster.ownNode, cat.balance]).toEqual([before.cluster.ownNode, 100])
    const [ann] = await peers.open('ann', 'bob')
    await until(() => ann.recipients.includes(cat.cluster.self))
    await mine(ann)
    expect([heightOf(cat), balanceOf(ann, 'cat')]).toEqual([3, 100])
  })

  async function corruptDisk(name: string): Promise<void> {
    const disk = peers.diskOf(name)
    const [table] = await disk.tables('clusters/')
    const { key } = (await disk.read(table!)).find(({ key }) => key.includes(' node '))!
    await disk.write(table!, [{ key, value: Uint8Array.of(255) }])
  }

  test.each([
    ['erased', peers.eraseDisk],
    ['corrupted', corruptDisk],
  ])('for a peer whose disk was %s, which joins as a new node', async (_, loseDisk) => {
    const [ann, before] = await peers.open('ann', 'bob')
    await mine(before)
    await peers.close('bob')
    await loseDisk('bob')
    const [bob] = await peers.open('bob')
    await until(() => heightOf(bob) === 1 && ann.nodeOf(bob.cluster.self) === bob.cluster.ownNode)
    expect([bob.cluster.ownNode === before.cluster.ownNode, bob.balance]).toEqual([false, 0])
    await mine(bob)
    expect([heightOf(ann), balanceOf(ann, 'bob'), ann.recipients]).toEqual([2, 50, ['bob']])
  })
})

test('closed tabs leave no nodes behind, but their blocks keep their miner', async () => {
  const [ann] = await peers.open('ann')
  for (const name of ['bob', 'cat', 'dan']) {
    const [tab] = await peers.open(name)
    await until(() => heightOf(tab) === heightOf(ann) && ann.recipients.includes(tab.cluster.self))
    await mine(tab)
    await peers.close(name)
  }
  await until(() => ann.cluster.members.length === 1)
  expect(ann.cluster.manifest.nodes).toHaveLength(1)
  expect(ann.report.blocks.map(({ miner }) => miner)).toEqual(['dan', 'cat', 'bob', null])
})

test('the younger of two chains yields, even if it is longer and was restarted', async () => {
  peers.cut('ann', 'bob')
  const [ann, bob] = await peers.open('ann', 'bob')
  const [cat, dan] = await peers.open('cat', 'dan')
  await advanceTimeUntilSettled(cat.restart())
  await mine(ann)
  await mine(cat, 3)
  const { tip } = ann.node!.blockchain
  peers.cut()
  const all = [ann, bob, cat, dan]
  await until(() => all.every(model => runOf(model) === runOf(ann) && model.node?.blockchain.tip === tip))
  expect(all.map(({ cluster }) => cluster.hasYielded)).toEqual([false, false, true, true])
  expect(all.map(({ balance }) => balance)).toEqual([50, 0, 0, 0])

  // The younger chain's manifest is still among the room's records, and now predates the current run.
  await advanceTimeUntilSettled(ann.restart())
  await vi.advanceTimersByTimeAsync(5000)
  expect(all.map(({ cluster }) => cluster.manifest.author)).toEqual(Array(4).fill('ann'))
})
