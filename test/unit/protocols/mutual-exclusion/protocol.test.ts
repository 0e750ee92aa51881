// Steps one node through each mutual exclusion algorithm, and counts the messages per entry in fault-free runs.

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { type MutualExclusionOptions, mutualExclusion } from '../../../../src/protocols/mutual-exclusion/protocol.ts'
import { messagesPerTurn } from '../../../conformance/message-counts.ts'
import { SteppedNode } from '../stepped-node.ts'

const members = ['n1', 'n2', 'n3'].map(peerId)
const [n1, n2, n3] = members as [PeerId, PeerId, PeerId]
const nodeOf = (self: PeerId, algorithm: MutualExclusionOptions['algorithm']) =>
  new SteppedNode(
    mutualExclusion({ algorithm }),
    self,
    members.filter(peer => peer !== self),
  )
const enter = { type: 'enter' } as const
const grant = (timestamp: number) => ({ type: 'grant', timestamp }) as const
const request = (timestamp: number) => ({ type: 'request', timestamp }) as const
const isInside = { response: undefined }

test('Ricart-Agrawala: a node saves its request timestamp, and enters once every peer has replied', () => {
  const node = nodeOf(n2, 'ricartAgrawala')
  node.request(enter)
  expect([node.calls, node.isSaving]).toEqual([[n1, n3].map(to => ({ type: 'send', to, message: request(1) })), true])
  node.receiveMessage(n1, grant(1))
  node.receiveMessage(n1, grant(1)) // a duplicate
  node.receiveMessage(n3, grant(0)) // for an earlier request
  expect(node.outcome).toBeUndefined()
  node.receiveMessage(n3, grant(1))
  expect(node.outcome).toEqual(isInside)
})

test('Ricart-Agrawala: a node defers later requests until it exits, breaking ties by ID', () => {
  const node = nodeOf(n2, 'ricartAgrawala')
  node.request(enter)
  node.receiveMessage(n1, request(1))
  expect(node.calls).toMatchObject([{ to: n1, message: grant(1) }])
  node.receiveMessage(n3, request(1))
  expect(node.calls).toEqual([])
  node.receiveMessage(n1, request(2))
  expect(node.calls).toEqual([])
  node.reachTimer({ type: 'leave' })
  expect(node.calls).toMatchObject([
    { to: n3, message: grant(1) },
    { to: n1, message: grant(2) },
  ])
})

test('Lamport: a request’s timestamp exceeds all that the node has seen, even after a restart', () => {
  const node = nodeOf(n2, 'ricartAgrawala')
  node.receiveMessage(n1, request(7))
  node.restart()
  node.request(enter)
  expect(node.calls[0]!.message).toEqual(request(8))
})

test('the coordinator grants the lock in request order, and remembers the holder after a restart', () => {
  const node = nodeOf(n1, 'centralCoordinator')
  node.receiveMessage(n3, request(5))
  expect(node.calls).toMatchObject([{ to: n3, message: grant(5) }])
  node.restart()
  node.request(enter)
  node.receiveMessage(n2, request(1))
  expect([node.calls, node.outcome]).toEqual([[], undefined])
  node.receiveMessage(n3, { type: 'release', timestamp: 4 }) // of an earlier turn
  expect(node.outcome).toBeUndefined()
  node.receiveMessage(n3, { type: 'release', timestamp: 5 })
  expect(node.outcome).toEqual(isInside)
  node.reachTimer({ type: 'leave' })
  expect(node.calls).toMatchObject([{ to: n2, message: grant(1) }])
})

test('a coordinator that crashes in the critical section frees the lock on restart', () => {
  const node = nodeOf(n1, 'centralCoordinator')
  node.request(enter)
  node.restart()
  node.receiveMessage(n2, request(1))
  expect(node.calls).toMatchObject([{ to: n2, message: grant(1) }])
})

test('a lost grant is resent, and an unneeded grant is released', () => {
  const coordinator = nodeOf(n1, 'centralCoordinator')
  coordinator.receiveMessage(n3, request(5))
  coordinator.receiveMessage(n3, request(5))
  expect(coordinator.calls).toMatchObject([{ to: n3, message: grant(5) }])
  coordinator.receiveMessage(n2, request(1))
  coordinator.reachTimer({ type: 'retry' })
  expect(coordinator.calls).toMatchObject([{ to: n3, message: grant(5) }])
  const other = nodeOf(n3, 'centralCoordinator')
  other.receiveMessage(n1, grant(5))
  expect(other.calls).toMatchObject([{ to: n1, message: { type: 'release', timestamp: 5 } }])
})

test('the coordinator reclaims the lock from a node that leaves the cluster', () => {
  const coordinator = nodeOf(n1, 'centralCoordinator')
  coordinator.receiveMessage(n3, request(5))
  coordinator.receiveMessage(n2, request(1))
  coordinator.changePeers([n2])
  expect(coordinator.calls).toMatchObject([{ to: n2, message: grant(1) }])
})

test('a node enters when the last peer it is waiting for leaves the cluster', () => {
  const node = nodeOf(n2, 'ricartAgrawala')
  node.request(enter)
  node.receiveMessage(n1, grant(1))
  node.changePeers([n1])
  expect(node.outcome).toEqual(isInside)
})

test('the token circulates, is held during the critical section, and is deduplicated', () => {
  const node = nodeOf(n3, 'tokenRing')
  node.request(enter)
  expect([node.calls, node.outcome]).toEqual([[], undefined])
  node.receiveMessage(n2, { type: 'token', number: 2 })
  expect([node.isSaving, node.outcome]).toEqual([true, isInside])
  node.reachTimer({ type: 'passToken' })
  expect(node.calls).toEqual([])
  node.reachTimer({ type: 'leave' })
  expect(node.calls).toMatchObject([{ to: n1, message: { type: 'token', number: 3 } }])
  node.receiveMessage(n2, { type: 'token', number: 2 })
  node.request(enter)
  expect(node.outcome).toBeUndefined()
  node.reachTimer({ type: 'retry' })
  expect(node.calls).toMatchObject([{ to: n1, message: { type: 'token', number: 3 } }])
})

test.each([3, 5, 9])(
  'an entry costs 2(n - 1) messages with Ricart-Agrawala and 3 with a coordinator: %i nodes',
  nodeCount => {
    expect(messagesPerTurn(nodeCount, 'ricartAgrawala')).toBe(2 * (nodeCount - 1))
    expect(messagesPerTurn(nodeCount, 'centralCoordinator')).toBe(3)
  },
)
