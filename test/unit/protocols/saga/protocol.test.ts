// Tests the orchestrator and a service by feeding one node its inputs step by step.

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { type SagaOptions, saga } from '../../../../src/protocols/saga/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const members = ['n1', 'n2', 'n3', 'n4'].map(peerId)
const [agent, flight, hotel, car] = members as [PeerId, PeerId, PeerId, PeerId]
const nodeOf = (self: PeerId, options: Partial<SagaOptions> = {}) =>
  new SteppedNode(
    saga(options),
    self,
    members.filter(peer => peer !== self),
  )
const book = (sagaId: number, traveler = 'Lena') => ({ type: 'book', sagaId, traveler, next: [] })
const compensate = (sagaId: number) => ({ type: 'compensate', sagaId })
const requestJourney = (node: ReturnType<typeof nodeOf>) => node.request({ type: 'book', traveler: 'Lena' })
const callsOf = (node: ReturnType<typeof nodeOf>) => node.calls.map(({ to, message }) => `${message.type} ${to}`)

test('a service books immediately or fails, and a repeated step gets the same reply', () => {
  const node = nodeOf(car)
  expect(node.receiveCall(agent, book(1))).toBe(true)
  expect(node.receiveCall(agent, book(2, 'Tom'))).toBe(false)
  expect(node.receiveCall(agent, book(1))).toBe(true)
  node.receiveCall(agent, compensate(1))
  expect(node.receiveCall(agent, book(3, 'Tom'))).toBe(true)
})

test('a service rejects a step that was already compensated, even after a restart', () => {
  const node = nodeOf(car)
  expect([node.receiveCall(agent, compensate(1)), node.isSaving]).toEqual([true, true])
  node.restart()
  expect(node.receiveCall(agent, book(1))).toBe(false)
  expect(node.saved).toMatchObject({ owner: null })
})

test('a restarted orchestrator resumes from its log', () => {
  const node = nodeOf(agent)
  requestJourney(node)
  node.respond(node.calls[0]!, true)
  expect(callsOf(node)).toEqual(['book n3'])
  node.restart()
  expect(callsOf(node)).toEqual(['book n3'])
})

test('after a failed step, the orchestrator tells the client and compensates', () => {
  const node = nodeOf(agent)
  requestJourney(node)
  node.respond(node.calls[0]!, true)
  node.respond(node.calls[0]!, false)
  expect([node.outcome, callsOf(node)]).toEqual([{ response: false }, ['compensate n2']])
  node.respond(node.calls[0]!, true)
  expect(node.saved).toMatchObject({ sagas: new Map() })
})

test('a step that timed out is compensated too, with retries until the service replies', () => {
  const node = nodeOf(agent, { attemptsMax: 2 })
  requestJourney(node)
  node.respond(node.calls[0]!, true)
  node.timeOut(node.calls[0]!)
  expect(callsOf(node)).toEqual(['book n3'])
  node.timeOut(node.calls[0]!)
  expect(callsOf(node)).toEqual(['compensate n2', 'compensate n3'])
  node.timeOut(node.calls.find(({ to }) => to === hotel)!)
  expect(callsOf(node)).toEqual(['compensate n3'])
})

test('a nonrefundable flight is booked last and retried indefinitely', () => {
  const node = nodeOf(agent, { finalPart: 'last', attemptsMax: 1 })
  requestJourney(node)
  node.respond(node.calls[0]!, true)
  node.respond(node.calls[0]!, true)
  expect(callsOf(node)).toEqual([`book ${flight}`])
  node.timeOut(node.calls[0]!)
  expect(callsOf(node)).toEqual([`book ${flight}`])
})
