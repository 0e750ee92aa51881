// Checks that a share link restores the exact position in a new session, and that errors name the invalid field.

import { describe, expect, test } from 'vitest'
import { resultOf } from '../../../../src/engine/checkers/time-slicing.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { digest } from '../../../../src/engine/core/state-digest.ts'
import type { Experiment } from '../../../../src/lab/experiment.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import {
  parseShareLink,
  serializeShareLink,
  sessionFromShareLink,
  shareLinkLengthMax,
  shareLinkPositionMax,
} from '../../../../src/lab/interactive/share-link.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'

const pastOf = (session: LabSession) => digest(session.history.events.slice(0, session.position))
const experiment: Experiment = { lab: raft, seed: 7, scenario: 'split-vote' }
const chosen = { protocol: 'raft', scenario: 'split-vote', seed: '7' }

function reopened(session: LabSession): LabSession {
  const link = parseShareLink(serializeShareLink(session.run as SimulatedRun, session.position))
  expect(link.parameters).toEqual(chosen)
  return resultOf(sessionFromShareLink(experiment, link))
}

describe('an opened share link', () => {
  test('restores the position with the same digest', () => {
    const session = new LabSession(new SimulatedRun(experiment))
    session.stepToKeyEvent()
    for (let step = 0; step < 25; step++) session.step()
    const again = reopened(session)
    expect(again.position).toBe(session.position)
    expect(pastOf(again)).toBe(pastOf(session))
  })

  test('restores manual actions on a branch: faults, messages and requests', () => {
    const session = new LabSession(new SimulatedRun(experiment))
    session.stepToKeyEvent()
    session.goTo(session.position - 3)
    const message = session.pendingEvents().find(({ type }) => type === 'message')!
    expect(session.perform({ type: 'drop', pendingId: message.id })).toBe(true)
    session.step()
    expect(session.perform({ type: 'fault', fault: { type: 'crash', node: peerId('n2'), disk: 'synced' } })).toBe(true)
    for (let step = 0; step < 40; step++) session.step()
    session.goTo(session.position - 11)
    const again = reopened(session)
    expect(pastOf(again)).toBe(pastOf(session))
    expect(again.history.events.some(({ type }) => type === 'intervention')).toBe(true)
  })

  test('restores the inputs of a trace that was simulated again', () => {
    const inputsFromTrace = {
      durationMs: 2_000,
      plannedEndMs: 1_500,
      faults: [{ atMs: 300.5, fault: { type: 'crash', node: peerId('n1'), disk: 'lost' } }],
      saveMs: [1, 9],
      isWithoutClients: true,
    } as const
    const run = new SimulatedRun({ ...experiment, ...inputsFromTrace })
    run.advanceTo(run.endMs)
    const session = new LabSession(run)
    session.goTo(run.history.length)
    const again = reopened(session)
    expect(pastOf(again)).toBe(pastOf(session))
    expect(again.run.header).toEqual(run.header)
  })

  test('continues as the original run', () => {
    const session = new LabSession(new SimulatedRun(experiment))
    session.stepToKeyEvent()
    const again = reopened(session)
    for (let step = 0; step < 100; step++) {
      session.step()
      again.step()
    }
    expect(pastOf(again)).toBe(pastOf(session))
  })
})

test('a page stays responsive while a late position is restored', () => {
  const link = { inputsFromTrace: {}, manualActions: [], position: 1_000 }
  expect([...sessionFromShareLink({ lab: ping, seed: 1 }, link)].length).toBeGreaterThan(5)
})

test('a link has all chosen parameters and no defaults', () => {
  const all = {
    lab: ping,
    seed: 9,
    scenario: 'one-way',
    nodeCount: 5,
    mutant: 'neverSuspects',
    options: { intervalMs: 300 },
  }
  expect(parseShareLink(serializeShareLink(new SimulatedRun(all), 4))).toEqual({
    parameters: {
      protocol: 'ping',
      seed: '9',
      scenario: 'one-way',
      nodes: '5',
      mutant: 'neverSuspects',
      options: '{"intervalMs":300}',
    },
    inputsFromTrace: {},
    manualActions: [],
    position: 4,
  })
  expect(serializeShareLink(new SimulatedRun({ lab: ping, seed: 1 }), 0)).toBe('v=1&protocol=ping&seed=1&step=0')
})

test('accepts `storm` as the name for random faults in older links', () => {
  expect(parseShareLink('v=1&protocol=ping&storm=yes&step=3').parameters).toEqual({
    protocol: 'ping',
    'random-faults': 'yes',
  })
})

describe('names the invalid field in a link', () => {
  test.each([
    ['', 'link.: no such field'],
    ['protocol=raft&step=1', 'link.v: expected 1'],
    ['v=2&protocol=raft&step=1', 'link.v: expected 1'],
    ['v=1&protocol=raft', 'link.step: expected a whole number'],
    ['v=1&step=-1', 'link.step: expected a whole number'],
    [`v=1&step=${shareLinkPositionMax + 1}`, 'link.step: expected a whole number'],
    ['v=1&step=1&step=2', 'link.step: expected once'],
    ['v=1&step=1&<img src=x>', 'link.<img src: no such field'],
    ['v=1&step=1&seed=%', 'link.seed: expected URL-encoded text'],
    ['v=1&step=1&edits={', 'link.edits: expected JSON'],
    ['v=1&step=1&inputs=7', 'link.inputs: expected record'],
    ['v=1&step=1&inputs={"seed":7}', 'link.inputs.seed: no such field'],
    ['v=1&step=1&inputs={"plannedEndMs":-1}', 'link.inputs.plannedEndMs: expected uint'],
    ['v=1&step=1&inputs={"saveMs":null}', 'link.inputs.saveMs: expected'],
    ['v=1&step=1&inputs={"faults":[{"atMs":1,"fault":{"type":"burn"}}]}', 'link.inputs.faults.0.fault.type'],
    ['v=1&step=1&edits={"$map":7}', 'link.edits.$map: expected a list'],
    [`v=1&step=1&seed=${'1'.repeat(shareLinkLengthMax)}`, 'link: expected at most'],
  ])('%.60s', (text, problem) => {
    expect(() => parseShareLink(text)).toThrow(problem)
  })

  test.each([
    ['{}', 'link.edits: expected list'],
    ['[{"afterEventCount":1,"atMs":0}]', 'link.edits.0.action: expected a value'],
    ['[{"afterEventCount":-1,"atMs":0,"action":{}}]', 'link.edits.0.afterEventCount: expected uint'],
    [
      '[{"afterEventCount":1,"atMs":0,"action":{"type":"fault","fault":{"type":"burn"}}}]',
      'link.edits.0.action.fault.type',
    ],
    [
      '[{"afterEventCount":1,"atMs":0,"action":{"type":"request","node":"n1","request":{"type":"shout"}}}]',
      'link.edits.0.action.request',
    ],
  ])('edits %s', (manualActions, problem) => {
    expect(() =>
      resultOf(
        sessionFromShareLink(
          { lab: ping, seed: 1 },
          { inputsFromTrace: {}, manualActions: JSON.parse(manualActions), position: 1 },
        ),
      ),
    ).toThrow(problem)
  })
})
