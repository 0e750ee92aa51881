// Steps one node to check acceptors, proposers and replicas against "Paxos Made Simple".

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { paxos } from '../../../../src/protocols/paxos/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const members = ['n1', 'n2', 'n3', 'n4', 'n5'].map(peerId)
const [n1, n2, n3, n4, n5] = members as [PeerId, PeerId, PeerId, PeerId, PeerId]
const nodeOf = (self: PeerId, variant: 'single' | 'log' = 'single') =>
  new SteppedNode(
    paxos({ variant }),
    self,
    members.filter(peer => peer !== self),
  )

const prepare = (ballot: number) => ({ type: 'prepare', ballot, slot: 1 }) as const
const accept = (ballot: number, value: string, slot = 1) => ({ type: 'accept', ballot, slot, value }) as const
const promise = (ballot: number, ...accepted: readonly { slot: number; ballot: number; value: string }[]) =>
  ({ type: 'promise', ballot, accepted }) as const
const proposeBeach = { type: 'propose', slot: 1, value: 'beach' } as const
const messagesOf = (node: SteppedNode<any, any>) => node.calls.map(({ message }) => message)

test('an acceptor keeps its promise after a restart, and reports its accepted value (P1a, §2.2)', () => {
  const node = nodeOf(n1)
  node.receiveMessage(n4, accept(1, 'beach'))
  expect([node.isSaving, messagesOf(node)]).toEqual([true, [{ type: 'accepted', ballot: 1, slot: 1 }]])
  node.receiveMessage(n5, prepare(4))
  const accepted = [{ slot: 1, ballot: 1, value: 'beach' }]
  expect([node.isSaving, messagesOf(node)]).toEqual([true, [{ type: 'promise', ballot: 4, accepted }]])
  node.restart()
  for (const late of [prepare(3), accept(3, 'museum')]) {
    node.receiveMessage(n4, late)
    expect(messagesOf(node)).toEqual([{ type: 'reject', ballot: 3, promised: 4 }])
  }
})

test('a proposer refuses an oversized value', () => {
  const node = nodeOf(n4)
  node.request({ ...proposeBeach, value: 'beach'.repeat(60) })
  expect([node.refusal, messagesOf(node)]).toEqual(['the value is too large', []])
})

test('a proposer adopts the highest-ballot value reported by a majority, or else uses its own (P2c)', () => {
  const valueAfter = (...told: readonly Parameters<typeof promise>[1][]) => {
    const node = nodeOf(n4)
    node.request(proposeBeach)
    node.receiveMessage(n1, promise(1))
    expect(messagesOf(node)).toEqual([]) // one is no majority
    node.receiveMessage(n2, promise(1, ...told))
    return new Set(messagesOf(node).map(({ value }) => value))
  }
  expect(valueAfter()).toEqual(new Set(['beach']))
  expect(valueAfter({ slot: 1, ballot: 0, value: 'zoo' })).toEqual(new Set(['zoo']))
})

test('a proposer counts each acceptor once, and ignores replies to earlier ballots', () => {
  const node = nodeOf(n4)
  node.request(proposeBeach)
  node.receiveMessage(n1, promise(1))
  node.receiveMessage(n1, promise(1))
  expect(messagesOf(node)).toEqual([])
  node.reachTimer({ type: 'retry' })
  expect(messagesOf(node)).toEqual([n1, n2, n3].map(() => prepare(3)))
  node.receiveMessage(n2, promise(1))
  node.receiveMessage(n3, promise(1))
  expect(messagesOf(node)).toEqual([])
})

test('a proposer saves its ballot number before using it, and never reuses it', () => {
  const node = nodeOf(n5)
  node.request(proposeBeach)
  expect([node.isSaving, messagesOf(node)[0]]).toEqual([true, prepare(2)])
  node.restart()
  node.request(proposeBeach)
  expect(messagesOf(node)[0]).toEqual(prepare(4))
})

test('a new leader re-proposes possibly chosen values and fills gaps (§3)', () => {
  const node = nodeOf(n4, 'log')
  node.reachTimer({ type: 'retry' })
  node.receiveMessage(n1, promise(1, { slot: 3, ballot: 0, value: 'x' }))
  node.receiveMessage(n2, promise(1, { slot: 1, ballot: 0, value: 'y' }))
  const proposed = messagesOf(node).flatMap(({ type, slot, value }) => (type === 'accept' ? [[slot, value]] : []))
  expect(proposed).toEqual(
    [
      [1, 'y'],
      [2, null],
      [3, 'x'],
    ].flatMap(slot => [slot, slot, slot]),
  )
})

test('a preempted leader reports its pending commands as unknown', () => {
  const node = nodeOf(n4, 'log')
  node.reachTimer({ type: 'retry' })
  for (const acceptor of [n1, n2]) node.receiveMessage(acceptor, promise(1))
  const command = { type: 'put', key: 'seat 1', value: 'Ana' }
  node.request({ type: 'execute', client: 'Ana', sequenceNumber: 1, lowestOutstanding: 1, command })
  node.receiveMessage(n3, { type: 'reject', ballot: 1, promised: 2 })
  expect(node.outcome).toBe('unknown')
})

test('an acceptor that lost its disk votes only after both peers promise a ballot higher than either proposer’s', () => {
  const node = new SteppedNode(paxos({ checksDisks: true }), n1, [n2, n3, n4, n5])
  const { disk } = messagesOf(node)[0]
  node.receiveMessage(n2, { type: 'introduced', disk, isReplaced: true })
  node.receiveMessage(n4, { type: 'lastBallot', disk, ballot: 7 })
  expect(messagesOf(node)).toEqual([])
  node.receiveMessage(n5, { type: 'lastBallot', disk, ballot: 2 })
  expect(messagesOf(node)).toEqual([n2, n3].map(() => ({ type: 'recover', disk, ballot: 8 })))
  const recovery = (ballot: number, value: string) =>
    ({ type: 'recovery', disk, ownDisk: 1, promised: 8, accepted: [{ slot: 1, ballot, value }] }) as const
  node.receiveMessage(n2, recovery(7, 'beach'))
  node.receiveMessage(n4, prepare(9))
  expect(messagesOf(node)).toEqual([])
  node.receiveMessage(n3, recovery(2, 'museum'))
  node.restart()
  node.receiveMessage(n4, accept(7, 'beach'))
  expect(messagesOf(node)).toEqual([{ type: 'reject', ballot: 7, promised: 8 }])
  node.receiveMessage(n4, prepare(9))
  expect(messagesOf(node)).toEqual([promise(9, { slot: 1, ballot: 7, value: 'beach' })])
})
