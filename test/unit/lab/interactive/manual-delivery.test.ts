// Checks that only manually delivered messages are received, and that a share link restores the run.

import { describe, expect, test } from 'vitest'
import { resultOf } from '../../../../src/engine/checkers/time-slicing.ts'
import type { Experiment } from '../../../../src/lab/experiment.ts'
import {
  advanceToNextMessage,
  countInterventions,
  deliverMessage,
  type MessageInFlight,
  messagesInFlight,
  startManualDelivery,
  stopManualDelivery,
  violatedSafetyProperties,
} from '../../../../src/lab/interactive/manual-delivery.ts'
import { isManualDelivery, manualDeliveryDelayMs } from '../../../../src/lab/interactive/manual-delivery-mode.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { parseShareLink, serializeShareLink, sessionFromShareLink } from '../../../../src/lab/interactive/share-link.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'

const sessionOf = (experiment: Partial<Experiment> = {}) =>
  new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'calm', ...experiment }))

const leaders = (session: LabSession) =>
  session.members.filter(peer => session.replayedNode(peer).node?.role.type === 'leader')
const heard = ({ history, position }: LabSession) =>
  history.events.slice(0, position).filter(one => one.type === 'step' && one.input.type === 'message').length

/** Delivers the messages that match, and steps while there are none, until `isDone`. */
function carry(session: LabSession, fits: (one: MessageInFlight) => boolean, isDone: () => boolean): void {
  for (let rounds = 0; rounds < 200 && !isDone(); rounds++) {
    const next = messagesInFlight(session).find(fits)
    if (next === undefined) session.step()
    else deliverMessage(session, next)
  }
}

describe('with manual delivery', () => {
  test('time advances and timers fire, but no message is received', () => {
    const session = sessionOf()
    expect([isManualDelivery(session), startManualDelivery(session), isManualDelivery(session)]).toEqual([
      false,
      true,
      true,
    ])
    const before = heard(session)
    session.play(5_000)
    expect(heard(session)).toBe(before)
    expect(leaders(session)).toEqual([])
    expect(messagesInFlight(session).length).toBeGreaterThan(10)
  })

  test('messages in flight are held too', () => {
    const session = sessionOf({ lab: ping })
    while (messagesInFlight(session).length === 0) session.step()
    const waiting = messagesInFlight(session).map(({ cause, to }) => [cause, to])
    startManualDelivery(session)
    session.play(400)
    expect(messagesInFlight(session).map(({ cause, to }) => [cause, to])).toEqual(expect.arrayContaining(waiting))
    expect(heard(session)).toBe(0)
  })

  test('only the chosen message is delivered, immediately', () => {
    const session = sessionOf()
    startManualDelivery(session)
    while (messagesInFlight(session).length === 0) session.step()
    const [first, ...others] = messagesInFlight(session)
    const { atMs } = session
    expect(deliverMessage(session, first!)).toBe(true)
    expect([session.atMs, heard(session)]).toEqual([atMs, 1])
    expect(session.currentEvent).toMatchObject({
      node: first!.to,
      input: { from: first!.from, message: first!.message },
    })
    const left = messagesInFlight(session).map(({ id }) => id)
    for (const { id } of others) expect(left).toContain(id)
    expect(left).not.toContain(first!.id)
    expect(deliverMessage(session, first!)).toBe(false)
  })

  test('time advances until a message is sent', () => {
    const session = sessionOf()
    startManualDelivery(session)
    for (let more = 1; more < 4; more++) {
      const before = messagesInFlight(session).length
      expect(advanceToNextMessage(session)).toBe(true)
      expect(messagesInFlight(session).length).toBeGreaterThan(before)
    }
  })

  test('a leader can be elected by delivering votes', () => {
    const session = sessionOf()
    startManualDelivery(session)
    carry(
      session,
      () => true,
      () => leaders(session).length === 1,
    )
    expect(leaders(session)).toHaveLength(1)
    expect(violatedSafetyProperties(session)).toEqual([])
  })

  test('a message to a node that is down is lost, and the result says so', () => {
    const session = sessionOf()
    startManualDelivery(session)
    while (messagesInFlight(session).length === 0) session.step()
    const [first] = messagesInFlight(session)
    session.perform({ type: 'fault', fault: { type: 'crash', node: first!.to, disk: 'synced' } })
    expect(deliverMessage(session, first!)).toBe(false)
    expect(session.history.events.slice(0, session.position).filter(({ type }) => type === 'lost')).toHaveLength(1)
    expect(countInterventions(session).crashes).toBe(1)
  })
})

test('switching it off restores the network and delivers held messages', () => {
  const session = sessionOf()
  startManualDelivery(session)
  session.play(2_000)
  const waiting = messagesInFlight(session).length
  expect(waiting).toBeGreaterThan(0)
  stopManualDelivery(session)
  expect(isManualDelivery(session)).toBe(false)
  session.play(50)
  expect(heard(session)).toBeGreaterThanOrEqual(waiting)
  session.play(3_000)
  expect(leaders(session)).toHaveLength(1)
  expect(messagesInFlight(session).every(({ dueMs }) => dueMs < session.atMs + manualDeliveryDelayMs / 2)).toBe(true)
})

test('acting in the past creates a branch and leaves the original run unchanged', () => {
  const session = sessionOf()
  session.play(2_000)
  const before = session.history.length
  session.goTo(20)
  startManualDelivery(session)
  expect([session.branches.length, session.branches[0]!.run.history.length, isManualDelivery(session)]).toEqual([
    2,
    before,
    true,
  ])
})

test('manual actions are counted up to the current position', () => {
  const session = sessionOf()
  startManualDelivery(session)
  const start = session.position
  while (messagesInFlight(session).length < 2) session.step()
  const [first, second] = messagesInFlight(session)
  deliverMessage(session, first!)
  session.perform({ type: 'drop', pendingId: second!.id })
  expect(countInterventions(session)).toMatchObject({
    interventions: { deliver: 1, drop: 1, corrupt: 0 },
    operationsAnswered: 0,
    messagesPerOperation: null,
  })
  session.goTo(start)
  expect(countInterventions(session)).toMatchObject({ interventions: { deliver: 0, drop: 0 } })
})

test('the cost of operations is counted in messages', () => {
  const session = sessionOf({ scenario: 'busy' })
  session.play(3_000)
  const { messagesSent, operationsAnswered, messagesPerOperation } = countInterventions(session)
  expect(operationsAnswered).toBe(
    session.history.operations.filter(({ completion }) => completion?.outcome.type === 'answered').length,
  )
  expect(messagesPerOperation).toBe(messagesSent / operationsAnswered)
})

test('the user can expose a mutant, and the violation is reported', () => {
  const session = sessionOf({ mutant: 'votesTwice' })
  startManualDelivery(session)
  for (let round = 0; round < 20 && violatedSafetyProperties(session).length === 0; round++) {
    session.play(400) // until several nodes are candidates
    carry(
      session,
      () => true,
      () => messagesInFlight(session).length === 0,
    )
  }
  expect(violatedSafetyProperties(session).map(({ id }) => id)).toContain('one-vote-per-term')
})

test('a share link restores a run with manual deliveries', () => {
  const session = sessionOf()
  startManualDelivery(session)
  carry(
    session,
    () => true,
    () => leaders(session).length === 1,
  )
  const moment = parseShareLink(serializeShareLink(session.run as SimulatedRun, session.position))
  const again = resultOf(sessionFromShareLink({ lab: raft, seed: 1, scenario: 'calm' }, moment))
  expect([again.position, again.atMs, leaders(again)]).toEqual([session.position, session.atMs, leaders(session)])
  expect(again.history.events.slice(0, again.position)).toEqual(session.history.events.slice(0, session.position))
})
