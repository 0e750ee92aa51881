// Checks that the diagram shows the logs as soon as they have something to show. The tests use servers that start with
// logs of different lengths.

import { expect, test } from 'vitest'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import type { RaftNode } from '../../../../src/protocols/raft/figure-2.ts'
import lab from '../../../../src/protocols/raft/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

test.each([
  [0, 'row'],
  [1, 'cells'],
  [15, 'cells'],
  [16, 'cells'],
  [32, 'cells'],
])('three servers that start with %i entries of an earlier term: the diagram is a %s', (length, type) => {
  const initialLogs = Array.from({ length: 3 }, () => ({ term: 3, log: Array<number>(length).fill(3) }))
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, options: { initialLogs } }))
  session.run.advanceTo(1)
  session.goToTime(1)
  expect(drawSession(session).diagram.type).toBe(type)
})

test.each([
  ['replaced-voters', [[2, 2]]],
  ['newcomers', [[3, 2]]],
])('computes the majority from voters only: %s', (scenario, quorums) => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  session.run.advanceTo(1)
  session.goToTime(1)
  const { diagram } = drawSession(session)
  const parts = diagram.type === 'row' ? diagram.parts : []
  expect(parts.flatMap(part => (part.type === 'quorum' ? [[part.members, part.needed]] : []))).toEqual(quorums)
})

test('a leader counts only the followers that it reaches', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'two-leaders' }))
  const detailAfter = (elapsedMs: number) => {
    session.play(elapsedMs)
    return drawSession(session).nodes[0]!.detail
  }
  expect([detailAfter(980), detailAfter(15)]).toEqual(['term 1, reaches 5/5', 'term 1, reaches 2/5'])
})

test('the tally shows the votes of the latest term, with each voter once', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'split-vote' }))
  const terms = new Set<number>()
  let candidatesMax = 0
  session.run.advanceTo(session.run.endMs!)
  for (let position = 0; position <= session.history.length; position++) {
    session.goTo(position)
    const { diagram } = drawSession(session)
    const quorum = diagram.type === 'row' ? diagram.parts[1] : undefined
    if (quorum?.type !== 'quorum') continue
    const servers = session.members.map(id => ({ ...(session.replayedNode(id).node as RaftNode), id }))
    const term = Math.max(...servers.map(server => server.term))
    const cast = servers.filter(server => server.term === term && server.votedFor)
    expect(quorum.tallies.flatMap(({ header, votes }) => votes.map(id => `${id} ${header}`)).sort()).toEqual(
      cast.map(({ id, votedFor }) => `${id} votes for ${votedFor} in term ${term}`),
    )
    if (cast.length > 0) terms.add(term)
    candidatesMax = Math.max(candidatesMax, quorum.tallies.length)
    if (servers.some(({ role }) => role?.type === 'leader')) break
  }
  expect(Math.min(terms.size, candidatesMax)).toBeGreaterThan(1)
})
