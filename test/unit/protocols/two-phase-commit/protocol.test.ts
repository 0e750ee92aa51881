// Tests the coordinator and a participant against the papers' rules, by feeding one node its inputs step by step.

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { twoPhaseCommit } from '../../../../src/protocols/two-phase-commit/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const members = ['n1', 'n2', 'n3', 'n4'].map(peerId)
const [agent, flight, hotel, car] = members as [PeerId, PeerId, PeerId, PeerId]
const nodeOf = (self: PeerId) =>
  new SteppedNode(
    twoPhaseCommit(),
    self,
    members.filter(peer => peer !== self),
  )
const book = (traveler: string) => ({ type: 'book', traveler }) as const
const prepare = (transaction: number, traveler = 'Lena') => ({ type: 'prepare', transaction, traveler })
const decide = (transaction: number, isCommitted: boolean) => ({ type: 'decide', transaction, isCommitted })
const getOutcome = (transaction: number) => ({ type: 'getOutcome', transaction })

test('a participant logs its yes vote, and votes no on other transactions until it learns the outcome', () => {
  const node = nodeOf(car)
  expect([node.receiveCall(agent, prepare(1)), node.isSaving]).toEqual([true, true])
  expect(node.receiveCall(agent, prepare(2, 'Tom'))).toBe(false)
  expect(node.receiveCall(agent, prepare(1))).toBe(true) // a duplicate
  node.receiveCall(agent, decide(1, false))
  expect(node.receiveCall(agent, prepare(3, 'Tom'))).toBe(true)
})

test('a participant that has voted yes is still locked after a restart, and asks everybody for the outcome', () => {
  const node = nodeOf(car)
  node.receiveCall(agent, prepare(1))
  node.restart()
  expect(node.calls.map(({ to, message }) => [to, message.type])).toEqual(
    [agent, flight, hotel].map(peer => [peer, 'getOutcome']),
  )
  node.request(book('Tom'))
  expect(node.outcome).toBeUndefined()
  node.receiveCall(agent, decide(1, true))
  expect(node.outcome).toEqual({ response: false })
  expect(node.saved).toMatchObject({ traveler: 'Lena' })
})

test('a participant stays in doubt after a timeout or an undecided reply, until it learns the outcome', () => {
  const node = nodeOf(car)
  node.receiveCall(agent, prepare(1))
  node.restart()
  const [toAgent, toFlight, toHotel] = node.calls
  node.timeOut(toAgent!)
  node.respond(toFlight!, 'undecided')
  expect(node.saved).toMatchObject({ prepared: { transaction: 1 } })
  node.respond(toHotel!, 'committed')
  expect(node.saved).toMatchObject({ prepared: null, traveler: 'Lena' })
})

test('a participant that has not voted can abort for all, and never votes yes afterwards (cooperative termination)', () => {
  const node = nodeOf(car)
  expect([node.receiveCall(hotel, getOutcome(5)), node.isSaving]).toEqual(['aborted', true])
  node.restart()
  expect(node.receiveCall(agent, prepare(5))).toBe(false)
  expect(node.receiveCall(agent, prepare(6))).toBe(true)
  expect(node.receiveCall(hotel, getOutcome(6))).toBe('undecided')
  node.receiveCall(agent, decide(6, true))
  expect([5, 6].map(transaction => node.receiveCall(hotel, getOutcome(transaction)))).toEqual([
    'undecided',
    'committed',
  ])
})

test('a duplicate decision is applied once', () => {
  const node = nodeOf(car)
  node.receiveCall(agent, prepare(1))
  node.receiveCall(agent, decide(1, true))
  node.request({ type: 'cancel' })
  node.receiveCall(agent, decide(1, true))
  expect([node.isSaving, node.saved]).toMatchObject([false, { traveler: null }])
})

test('the coordinator logs a commit before announcing it, and keeps the record until it is fully acknowledged', () => {
  const node = nodeOf(agent)
  node.request(book('Lena'))
  const [first, second, third] = node.calls
  node.respond(first!, true)
  node.respond(second!, true)
  expect([node.isSaving, node.outcome]).toEqual([false, undefined])
  node.respond(third!, true)
  expect([node.isSaving, node.outcome]).toEqual([true, { response: true }])
  expect(node.calls.map(({ to }) => to)).toEqual([flight, hotel, car])
  const { transaction } = node.calls[0]!.message
  node.respond(node.calls[0]!, undefined)
  node.restart()
  expect(node.calls.map(({ to, message }) => [to, message.isCommitted])).toEqual([
    [hotel, true],
    [car, true],
  ])
  const [toHotel, toCar] = node.calls
  node.respond(toHotel!, undefined)
  expect(node.receiveCall(car, getOutcome(transaction))).toBe('committed')
  node.timeOut(toCar!)
  expect(node.calls.map(({ to }) => to)).toEqual([car])
  expect(node.saved).not.toMatchObject({ committed: new Map() })
  node.respond(node.calls[0]!, undefined)
  expect(node.saved).toMatchObject({ committed: new Map() })
})

test('a no vote or a timeout aborts without a log record (presumed abort)', () => {
  for (const isMissing of [true, false]) {
    const node = nodeOf(agent)
    node.request(book('Lena'))
    const [question] = node.calls
    const { transaction } = question!.message
    expect(node.receiveCall(car, getOutcome(transaction))).toBe('undecided')
    if (isMissing) node.timeOut(question!)
    else node.respond(question!, false)
    expect([node.outcome, node.isSaving]).toEqual([{ response: false }, false])
    expect(node.calls.map(({ message }) => message.isCommitted)).toEqual([false, false, false])
    expect(node.receiveCall(car, getOutcome(transaction))).toBe('aborted')
  }
})

test('a coordinator crash during voting aborts the transaction, and its ID is never reused', () => {
  const node = nodeOf(agent)
  node.request(book('Lena'))
  const { transaction } = node.calls[0]!.message
  node.restart()
  expect(node.receiveCall(car, getOutcome(transaction))).toBe('aborted')
  node.request(book('Lena'))
  expect(node.calls[0]!.message.transaction).toBeGreaterThan(transaction)
})
