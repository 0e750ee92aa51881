// A node's menu offers the actions that are currently possible, such as reconnecting an isolated node. These tests use
// Kademlia and the lost-writes lab, whose scenario isolates n1 from 1.0 s to 2.5 s.

import { expect, test } from 'vitest'
import { nodeFaultActions } from '../../../../../src/elements/lab/faults/node-fault-actions.ts'
import { connectedGroupsOf } from '../../../../../src/elements/lab/network/state/active-partitions.ts'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { injectFaults } from '../../../../../src/lab/interactive/inject-faults.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { readerActionsOf } from '../../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import { english } from '../../../../../src/locales/translator.ts'
import kademlia from '../../../../../src/protocols/kademlia/lab.ts'
import lostWrites from '../../../../../src/protocols/lost-writes/lab.ts'

function openAt(atMs: number) {
  const session = new LabSession(new SimulatedRun({ lab: lostWrites, seed: 1, scenario: 'last-writer-wins' }))
  session.play(atMs)
  const find = (label: string) =>
    nodeFaultActions(session, session.members[0]!, english).find(action => action.label === label)
  const groups = () => connectedGroupsOf(session.history.networkConditionsAt(session.position), session.members)
  return { session, find, groups }
}

function expectReturnOffered({ session, find, groups }: ReturnType<typeof openAt>) {
  expect(groups()).toEqual([['n1'], ['n2', 'n3']])
  expect(find('Isolate node')).toBeUndefined()
  injectFaults(session, find('Reconnect node')!)
  expect(groups()).toEqual([])
  expect(find('Isolate node')).toBeDefined()
}

test('a node that the reader isolated can be connected again', () => {
  const opened = openAt(500)
  injectFaults(opened.session, opened.find('Isolate node')!)
  expectReturnOffered(opened)
})

test('a node that the scenario isolated can be connected again', () => {
  expectReturnOffered(openAt(1_500))
})

test('a node that holds a value can be surrounded with Sybil nodes once, as a single action', () => {
  const session = new LabSession(new SimulatedRun({ lab: kademlia, seed: 1, scenario: 'phone-book' }))
  session.play(4_900)
  const surround = (node: PeerId) =>
    nodeFaultActions(session, node, english).find(({ label }) => label === 'Surround with Sybil nodes')
  const holder = session.members.find(peer => session.replayedNode(peer).node.values.has('Rosa'))!
  expect(session.members.filter(surround)).toContain(holder)
  expect(injectFaults(session, surround(holder)!)).toBe(true)
  expect(surround(holder)).toBeUndefined()
  expect(readerActionsOf(session.run)).toHaveLength(1)
})
