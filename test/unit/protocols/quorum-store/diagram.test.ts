// Submits the request forms in a simulation, and checks that the diagram and responses stay accurate with many users.

import { expect, test } from 'vitest'
import type { ColumnPart, NodesPart, QuorumOverlapPart } from '../../../../src/diagrams/model/parts.ts'
import { describeOutcome } from '../../../../src/elements/lab/faults/request-outcomes.ts'
import { changedOptionsOf } from '../../../../src/elements/lab/session/run-settings.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { sendRequest } from '../../../../src/lab/interactive/send-request.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { LocalizedFormatter } from '../../../../src/lab/localized-formatter.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { english } from '../../../../src/locales/translator.ts'
import lab from '../../../../src/protocols/quorum-store/lab.ts'
import { n1, n2, n3 } from '../../../../src/protocols/quorum-store/scenarios.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

/** Otto has told platform 9, and Ana has read it. */
function afterScript(): LabSession {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'tell-two-ask-two' }))
  session.play(2_000)
  return session
}

/** Returns the answer in words. */
function request(session: LabSession, node: string, form: 'put' | 'get', typed: object = {}, waitMs = 200) {
  const values = { ...lab.requestForms![form]!.defaults, client: 'Pia', consistency: 'asConfigured', ...typed }
  const sent = sendRequest(session, peerId(node), form, values)!
  session.play(waitMs)
  return describeOutcome(sent, { session, t: english, formatter: new LocalizedFormatter({}, english) })?.sentence
}

function shown(session: LabSession) {
  const { title, parts } = drawSession(session).diagram as ColumnPart
  const [{ nodes }, { written, read }] = parts as [NodesPart, QuorumOverlapPart]
  return { title, captions: nodes.map(({ caption }) => caption), told: written?.ids, read }
}

test('responses are sentences, and forms default to the scenario’s key', () => {
  const session = afterScript()
  expect(request(session, n2, 'get')).toBe('The 8:44 leaves from platform 9.')
  expect(request(session, n1, 'put', { value: '12' })).toBe('A write quorum has acknowledged the write.')
  expect(request(session, n3, 'get')).toBe('The 8:44 leaves from platform 12.')
  expect(request(session, n3, 'get', { key: '9:00' })).toBe('The read quorum has no platform for the 9:00.')
})

test('reading an unwritten key leaves the diagram unchanged', () => {
  const session = afterScript()
  const before = shown(session)
  request(session, n2, 'get', { key: '08:44' })
  expect(shown(session)).toEqual(before)
})

test('each key shows its own write quorum', () => {
  const session = afterScript()
  request(session, n3, 'put', { key: '9:00' })
  expect(shown(session)).toMatchObject({
    title: 'Platform for the 9:00 train (N = 3)',
    told: [n3, n2],
    read: undefined,
  })
  request(session, n2, 'get')
  expect(shown(session)).toMatchObject({ title: 'Platform for the 8:44 train (N = 3)', told: [n1, n2] })
})

test('a key that is not a departure time gets a neutral title', () => {
  const session = afterScript()
  request(session, n3, 'put', { key: 'room', value: 'B12' })
  expect(shown(session).title).toBe('Value of “room” (N = 3)')
})

test('a refused read clears the previous read quorum and is announced as refused', () => {
  const session = afterScript()
  session.perform({ type: 'fault', fault: { type: 'partition', groups: [[n1, n2], [n3]] } })
  request(session, n2, 'get')
  expect(shown(session).read).toEqual({ text: 'Pia’s read quorum (R = 2)', shortText: 'R = 2', ids: [n2, n1] })
  request(session, n3, 'get', {}, 2_100)
  expect(shown(session)).toMatchObject({ read: undefined, captions: expect.arrayContaining(['request failed']) })
  const effects = session.history.events.flatMap(event => (event.type === 'step' ? event.effects : []))
  expect(effects).toContainEqual({ type: 'emit', event: { type: 'refusedRead', key: '8:44' } })
})

test('with two concurrent reads, the quorum is labeled with the client that gets a response', () => {
  const session = afterScript()
  session.perform({ type: 'fault', fault: { type: 'partition', groups: [[n1, n2], [n3]] } })
  request(session, n2, 'get', { client: 'Phoebe' }, 1)
  request(session, n3, 'get')
  expect(shown(session)).toMatchObject({
    read: { text: 'Phoebe’s read quorum (R = 2)' },
    captions: ['reads 9', 'Phoebe reads 9', 'waiting'],
  })
})

test('with W = 3, a crash leaves a write’s outcome unknown although a read sees it', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'tell-three-ask-one' }))
  session.goToKeyMoment('one-is-missing')
  session.perform({ type: 'fault', fault: { type: 'crash', node: n3, disk: 'synced' } })
  session.play(2_000)
  expect(shown(session).captions).toEqual(['outcome unknown', 'reads 9'])
})

test('only options that differ from those of the scenario count as changed', () => {
  const options = { writeQuorum: 3, readQuorum: 2 }
  const run = new SimulatedRun({ lab, seed: 1, scenario: 'tell-two-ask-two', options })
  expect(changedOptionsOf({ lab, run })).toEqual([['writeQuorum', 3]])
})
