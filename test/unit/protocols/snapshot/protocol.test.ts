// Steps one node to check each snapshot algorithm against its paper.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { SnapshotOptions } from '../../../../src/protocols/snapshot/node-state.ts'
import { snapshot } from '../../../../src/protocols/snapshot/protocol.ts'
import { unconfirmedMax } from '../../../../src/protocols/snapshot/schemas.ts'
import { snapshots } from '../../../conformance/snapshots.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]
const nodeWith = (method: SnapshotOptions['method']) => new SteppedNode(snapshot({ method }), n1, [n2, n3])
const payment = (number: number, round: number) => ({ type: 'payment', number, round, epoch: 0, coins: 3 }) as const
const marker = (number: number) => ({ type: 'marker', number, round: 1, epoch: 0 }) as const

testGroundTruth('the example of Chandy and Lamport', snapshots)

test('Chandy-Lamport: a node records its state and sends markers at the first marker, then records each channel until its marker', () => {
  const node = nodeWith('chandyLamport')
  node.receiveMessage(n2, marker(1))
  expect(node.events).toEqual([{ type: 'counted', coins: 10 }])
  expect(node.calls.map(({ to, message }) => `${to} ${message.type}`)).toEqual(['n2 marker', 'n3 marker'])
  node.receiveMessage(n2, payment(2, 1)) // after its marker
  node.receiveMessage(n3, payment(1, 0))
  node.receiveMessage(n3, marker(2))
  expect(node.calls.map(({ message }) => message.coins)).toEqual([13, 13])
  expect(node.state.saved.coins).toBe(16)
})

test('a FIFO channel ignores an out-of-order message until it is retransmitted', () => {
  const node = nodeWith('chandyLamport')
  node.receiveMessage(n2, payment(2, 0))
  expect(node.state.saved.coins).toBe(10)
  node.receiveMessage(n2, payment(1, 0))
  node.receiveMessage(n2, payment(2, 0))
  node.restart()
  node.receiveMessage(n2, payment(2, 0))
  expect([node.state.saved.coins, node.calls]).toEqual([
    16,
    [{ type: 'send', to: n2, message: { type: 'confirm', receivedCount: 2, epoch: 0 } }],
  ])
})

test('Lai-Yang: a post-snapshot payment triggers a local snapshot, and late pre-snapshot payments are recorded', () => {
  const node = nodeWith('laiYang')
  node.receiveMessage(n2, payment(3, 1))
  expect(node.events).toMatchObject([
    { type: 'counted', coins: 10 },
    { type: 'gotCoins', isNoted: false },
  ])
  node.receiveMessage(n3, marker(1))
  node.receiveMessage(n2, marker(2))
  expect(node.calls).toEqual([]) // the first message of n2 is still missing
  node.receiveMessage(n2, payment(1, 0))
  expect(node.calls.map(({ message }) => message.coins)).toEqual([13, 13])
})

test('the requester gets the sum of all reports', () => {
  const node = nodeWith('laiYang')
  node.request({ type: 'count' })
  for (const peer of [n2, n3]) {
    node.receiveMessage(peer, marker(1))
    expect(node.outcome).toBeUndefined()
    node.receiveMessage(peer, { type: 'report', number: 2, round: 1, epoch: 0, coins: 7, receivedCount: 1 })
  }
  expect(node.outcome).toEqual({ response: 24 })
})

test('uncoordinated checkpoints: a rollback skips a checkpoint with an orphan message, and all that depend on it', () => {
  const [node, other] = [nodeWith('chandyLamport'), new SteppedNode(snapshot(), n2, [n1, n3])]
  node.request({ type: 'saveCopy' })
  node.receiveMessage(n2, payment(1, 0))
  node.request({ type: 'saveCopy' })
  other.request({ type: 'saveCopy' }) // before it has paid
  node.request({ type: 'goBack' })
  node.receiveMessage(n2, { type: 'tellCopies', epoch: 0, copies: other.state.saved.copies })
  node.receiveMessage(n3, { type: 'tellCopies', epoch: 0, copies: [] })
  expect(node.outcome).toEqual({
    response: new Map([
      [n1, 1],
      [n2, 1],
      [n3, 0],
    ]),
  })
})

test('a checkpoint that includes an out-of-order payment is skipped if that payment is undone', () => {
  const node = nodeWith('laiYang')
  node.receiveMessage(n2, payment(2, 0))
  node.request({ type: 'saveCopy' })
  node.request({ type: 'goBack' })
  for (const peer of [n2, n3]) node.receiveMessage(peer, { type: 'tellCopies', epoch: 0, copies: [] })
  expect(node.outcome).toEqual({ response: new Map([n1, n2, n3].map(peer => [peer, 0])) })
})

test('a rollback restores the balance, including payments in flight at the checkpoint', () => {
  const [node, other] = [new SteppedNode(snapshot(), n1, [n2]), new SteppedNode(snapshot(), n2, [n1])]
  other.request({ type: 'pay', to: n1, coins: 3 })
  other.request({ type: 'saveCopy' })
  other.request({ type: 'pay', to: n1, coins: 5 })
  node.request({ type: 'goBack' })
  node.receiveMessage(n2, { type: 'tellCopies', epoch: 0, copies: other.state.saved.copies })
  other.receiveMessage(n1, { type: 'rollBack', ...node.saved!.recovery })
  node.receiveMessage(n2, payment(1, 0)) // from before the rollback
  expect([node.saved!.coins, other.saved!.coins]).toEqual([13, 7])
})

test('repeated snapshots do not fill a channel, even without retransmission', () => {
  const node = new SteppedNode(snapshot(), n1, [n2])
  for (let round = 1; round <= unconfirmedMax; round++) {
    const number = 2 * round - 1
    node.receiveMessage(n2, { type: 'marker', number, round, epoch: 0 })
    node.receiveMessage(n2, { type: 'report', number: number + 1, round, epoch: 0, coins: 10, receivedCount: number })
  }
  expect(node.saved!.channels.get(n2)!.unconfirmed).toMatchObject([{ type: 'report' }])
})
