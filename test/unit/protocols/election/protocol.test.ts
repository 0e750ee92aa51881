// Steps one node through each election algorithm, and counts the messages in complete elections.

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { type ElectionOptions, election } from '../../../../src/protocols/election/protocol.ts'
import { bullyMessages } from '../../../conformance/leader-elections.ts'
import { SteppedNode } from '../stepped-node.ts'

const members = ['n1', 'n2', 'n3', 'n4'].map(peerId)
const [n1, n2, n3, n4] = members as [PeerId, PeerId, PeerId, PeerId]
const nodeOf = (self: PeerId, options: Partial<ElectionOptions>) =>
  new SteppedNode(
    election({ needsMajority: false, ...options }),
    self,
    members.filter(peer => peer !== self),
  )
const elect = { type: 'elect' } as const
const callsOf = ({ calls }: ReturnType<typeof nodeOf>) => calls.map(({ to, message }) => `${to} ${message.type}`)
const ringMessage = (candidate: PeerId, isElected = false, epoch = 0) => ({
  type: 'ringMessage',
  candidate,
  epoch,
  isElected,
  messageId: 1,
  hops: 0,
})

test('Bully: a node becomes leader if no higher node answers in time', () => {
  const node = nodeOf(n2, { algorithm: 'bully' })
  node.request(elect)
  expect(callsOf(node)).toEqual(['n3 election', 'n4 election'])
  const [toN3, toN4] = node.calls
  node.timeOut(toN3!)
  expect(node.events).toEqual([])
  node.timeOut(toN4!)
  expect([node.events, node.isSaving, node.outcome]).toEqual([[{ type: 'leads', epoch: 1 }], true, { response: n2 }])
  expect(callsOf(node)).toEqual(['n1 coordinator'])
})

test('Bully: a challenged node starts one election, and yields after a single answer', () => {
  const node = nodeOf(n2, { algorithm: 'bully' })
  node.receiveCall(n1, { type: 'election', epoch: 0 })
  expect(callsOf(node)).toEqual(['n3 election', 'n4 election'])
  const [toN3, toN4] = node.calls
  node.receiveCall(n1, { type: 'election', epoch: 0 })
  expect(node.calls).toEqual([])
  node.respond(toN4!, undefined)
  node.timeOut(toN3!)
  expect(node.events).toEqual([])
  node.receiveMessage(n4, { type: 'coordinator', epoch: 1 })
  expect(node.events).toEqual([{ type: 'follows', leader: n4 }])
})

test('Bully: a node that restarts, or hears of a lower leader, calls an election', () => {
  const node = nodeOf(n3, { algorithm: 'bully' })
  node.receiveMessage(n2, { type: 'coordinator', epoch: 1 })
  expect(callsOf(node)).toEqual(['n4 election'])
  node.restart()
  expect(callsOf(node)).toEqual(['n4 election'])
})

test('Ring: a node forwards a higher ID, and replaces a lower ID with its own only once', () => {
  const node = nodeOf(n2, { algorithm: 'ring' })
  node.receiveCall(n1, ringMessage(n1))
  expect(node.calls).toMatchObject([{ to: n3, message: { candidate: n2 } }])
  node.receiveCall(n1, ringMessage(n1))
  expect(node.calls).toEqual([])
  node.receiveCall(n1, ringMessage(n4))
  expect(node.calls).toMatchObject([{ to: n3, message: { candidate: n4 } }])
})

test('Ring: a node wins when its own ID returns, and skips an unresponsive neighbor', () => {
  const node = nodeOf(n3, { algorithm: 'ring' })
  node.request(elect)
  node.timeOut(node.calls[0]!)
  expect(node.calls).toMatchObject([{ to: n1, message: { candidate: n3 } }])
  node.receiveCall(n2, node.calls[0]!.message)
  expect(node.events).toEqual([{ type: 'leads', epoch: 1 }])
  expect(node.calls).toMatchObject([{ to: n4, message: { candidate: n3, isElected: true, epoch: 1 } }])
})

test('Ring: a crashed candidate’s message does not circulate forever', () => {
  const node = nodeOf(n1, { algorithm: 'ring' })
  node.receiveCall(n4, ringMessage(n3))
  expect(callsOf(node)).toEqual(['n2 ringMessage'])
  node.receiveCall(n4, ringMessage(n3))
  expect(node.calls).toEqual([])
  node.receiveCall(n4, { ...ringMessage(n3), messageId: 2, hops: 4 })
  expect(node.calls).toEqual([])
})

test('with majority voting, a candidate wins once a majority accepts its epoch', () => {
  const node = nodeOf(n4, { needsMajority: true })
  node.receiveCall(n1, { type: 'agree', epoch: 6 })
  node.request(elect)
  node.reachTimer({ type: 'leaderTimeout' })
  expect([callsOf(node), node.saved]).toEqual([['n1 agree', 'n2 agree', 'n3 agree'], { epoch: 7, agreedTo: n4 }])
  const [toN1, toN2, toN3] = node.calls
  node.respond(toN1!, { isAgreed: true, epoch: 7 })
  node.respond(toN2!, { isAgreed: false, epoch: 7 })
  expect([node.events, node.outcome]).toEqual([[], undefined])
  node.respond(toN3!, { isAgreed: true, epoch: 7 })
  expect([node.events, node.outcome]).toEqual([[{ type: 'leads', epoch: 7 }], { response: n4 }])
})

test('a node votes once per epoch, even after a restart, and never in an older epoch', () => {
  const node = nodeOf(n1, { needsMajority: true })
  const agree = (epoch: number) => ({ type: 'agree', epoch })
  expect([node.receiveCall(n3, agree(5)), node.isSaving]).toEqual([{ isAgreed: true, epoch: 5 }, true])
  node.restart()
  expect(node.receiveCall(n4, agree(5))).toEqual({ isAgreed: false, epoch: 5 })
  expect(node.receiveCall(n3, agree(5))).toEqual({ isAgreed: true, epoch: 5 })
  expect(node.receiveCall(n4, agree(4))).toEqual({ isAgreed: false, epoch: 5 })
})

test('a leader steps down when it sees a newer epoch', () => {
  const node = nodeOf(n4, { needsMajority: true })
  node.receiveCall(n3, { type: 'agree', epoch: 1 })
  expect(node.events).toEqual([{ type: 'stepsDown' }])
})

test.each([4, 5, 8])(
  'Bully with %i nodes takes n - 2 announcements in the best case and O(n²) messages in the worst',
  n => {
    expect(bullyMessages(n, n - 1)).toEqual({ election: 1, coordinator: n - 2 })
    const pairs = (count: number) => (count * (count - 1)) / 2
    expect(bullyMessages(n, 1)).toEqual({ election: pairs(n), electionReply: pairs(n - 1), coordinator: n - 2 })
  },
)
