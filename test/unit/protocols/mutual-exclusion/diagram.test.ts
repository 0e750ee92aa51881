// Checks that each key moment's diagram matches its caption.

import { expect, test } from 'vitest'
import type { Diagram, NetworkPart, QuorumPart } from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/mutual-exclusion/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

function drawnAt(scenario: string, moment: string) {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  session.goToKeyMoment(moment)
  const { parts } = drawSession(session).diagram as Extract<Diagram, { type: 'row' }>
  const [network, permissions] = parts as [NetworkPart, QuorumPart | undefined]
  return {
    inside: network.nodes.filter(({ x }) => x! > 80).map(({ id }) => id),
    messages: network.messages!.map(({ from, to, text }) => `${from} ${to} ${text}`),
    permissions: permissions?.tallies.map(({ votes }) => votes),
  }
}

test('n2 enters with three replies and defers its own', () => {
  expect(drawnAt('all-say-yes', 'one-yes-held-back')).toEqual({
    inside: ['n2'],
    messages: ['n1 n3 REPLY', 'n4 n3 REPLY', 'n2 n3 deferred'],
    permissions: [['n1', 'n3', 'n4'], []],
  })
})

test('the critical section is free while RELEASE waits at a paused coordinator', () => {
  expect(drawnAt('one-has-the-key', 'key-to-a-sleeper')).toEqual({
    inside: [],
    messages: ['n2 n1 RELEASE'],
    permissions: undefined,
  })
})

test('a node that leaves the cluster no longer has to reply', () => {
  expect(drawnAt('one-sleeps', 'one-yes-missing')).toMatchObject({ inside: [], permissions: [['n2', 'n4']] })
  expect(drawnAt('one-sleeps', 'moved-out')).toMatchObject({ inside: ['n3'], permissions: [['n2', 'n4']] })
})
