// Every lab must be drawable at any moment. These tests draw all scenarios of a sample of labs at several times, and
// check Raft's two-leader scenario in detail.

import { expect, test } from 'vitest'
import type { CellsPart, NetworkPart, RowPart } from '../../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import ping from '../../../../../src/protocols/ping/lab.ts'
import raft from '../../../../../src/protocols/raft/lab.ts'
import { sampleLabFolders, withoutRules } from '../../../protocols/all-labs.ts'
import { drawSession } from './draw-session.ts'

test.each(sampleLabFolders.map(({ lab }) => [lab.name, withoutRules(lab)] as const))(
  '%s can be drawn at any time',
  (_, lab) => {
    for (const { name } of lab.scenarios) {
      const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: name }))
      for (const atMs of [0, 200, 1_000, 3_000]) {
        session.run.advanceTo(atMs)
        session.goToTime(atMs)
        const { nodes, diagram } = drawSession(session)
        expect(nodes.map(({ id }) => id)).toEqual(session.members)
        expect(JSON.stringify(diagram), name).not.toMatch(/undefined|\{\w+\}|NaN/)
      }
    }
  },
)

test.each(sampleLabFolders.map(({ lab }) => [lab.name, withoutRules(lab)] as const))(
  'in %s, nodes that have not started yet are not drawn as crashed',
  (_, lab) => {
    for (const { name } of lab.scenarios) {
      const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: name }))
      session.goTo(0)
      expect(JSON.stringify(drawSession(session)), name).not.toContain('crashed')
    }
  },
)

test('a crashed leader keeps its row and gets a badge, but is not labeled as leader', () => {
  const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'two-leaders' }))
  session.goToKeyMoment('two-leaders')
  const before = (drawSession(session).diagram as CellsPart).rows[0]
  session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[0]!, disk: 'synced' } })
  const { nodes, diagram } = drawSession(session)
  expect(nodes[0]).toMatchObject({ id: 'n1', badge: 'crashed', caption: 'crashed' })
  expect(nodes[0]!.detail).toBeUndefined()
  expect((diagram as CellsPart).rows[0]).toMatchObject({ cells: before && 'cells' in before ? before.cells : null })
})

test('in ping, the observing node does not know about a crash', () => {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 1, scenario: 'closed-lid' }))
  session.goToKeyMoment('all-there')
  session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[2]!, disk: 'synced' } })
  const [network] = (drawSession(session).diagram as RowPart).parts
  expect((network as NetworkPart).nodes.map(({ caption }) => caption)).toEqual(['observer', 'trusted', 'trusted'])
})

test('a leader that is isolated after the first election is the only isolated node', () => {
  const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'two-leaders' }))
  session.goToKeyMoment('one-leader')
  const node = session.members[0]!
  session.perform({ type: 'fault', fault: { type: 'cut', from: node, to: null } })
  session.perform({ type: 'fault', fault: { type: 'cut', from: null, to: node } })
  expect(drawSession(session).nodes.map(({ badge }) => badge)).toEqual([
    'isolated',
    undefined,
    undefined,
    undefined,
    undefined,
  ])
})

test('an isolated node is drawn in its own partition, with a badge', () => {
  const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'two-leaders' }))
  session.goToKeyMoment('one-log')
  const node = session.members[1]!
  session.perform({ type: 'fault', fault: { type: 'cut', from: node, to: null } })
  expect(drawSession(session).nodes[1]).not.toHaveProperty('badge')
  session.perform({ type: 'fault', fault: { type: 'cut', from: null, to: node } })
  const { nodes, diagram } = drawSession(session)
  expect(nodes.map(({ badge }) => badge)).toEqual([undefined, 'isolated', undefined, undefined, undefined])
  expect((diagram as CellsPart).rows.filter(row => 'partition' in row)).toHaveLength(1)
})

test('one-way link cuts end in a cross, even between table rows', () => {
  const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'two-leaders' }))
  session.goToKeyMoment('one-log')
  session.perform({ type: 'fault', fault: { type: 'cut', from: session.members[1]!, to: null } })
  const cut = drawSession(session).diagram.messages?.filter(({ from, isLost }) => from === 'n2' && isLost)
  expect(cut?.map(({ to }) => to)).toEqual(['n1', 'n3', 'n4', 'n5'])
})

test("with two leaders, the minority's writes are pending and conflicting entries are highlighted", () => {
  const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'two-leaders' }))
  session.goToKeyMoment('two-leaders')
  const { nodes, diagram } = drawSession(session, ['Cleo', 'Emil'])
  expect(nodes.map(({ role, hue }) => `${role ?? 'member'} ${hue}`)).toEqual([
    'leader blue',
    'member blue',
    'member vermillion',
    'leader vermillion',
    'member vermillion',
  ])
  const cells = (diagram as CellsPart).rows.flatMap(row => ('cells' in row ? row.cells : []))
  const named = (text: string) => cells.filter(cell => typeof cell === 'object' && cell?.text === text)
  expect(named('Cleo')).toMatchObject([
    { status: 'pending', isChanged: true },
    { status: 'pending', isChanged: false },
  ])
  expect(named('Emil')).toMatchObject([
    { status: 'committed', isChanged: false },
    { status: 'committed', isChanged: true },
    { status: 'committed', isChanged: false },
  ])
})
