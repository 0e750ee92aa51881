// Where a lab opens, whatever a link or the page around it asks for.

import { expect, it } from 'vitest'
import { goToOpeningPosition } from '../../../../../src/elements/lab/session/opening-position.ts'
import { openingScenarioOf } from '../../../../../src/lab/define-lab.ts'
import { experimentFromAttributes } from '../../../../../src/lab/experiment-from-attributes.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../../../src/lab/key-moments.ts'
import { momentsOf } from '../../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import quorumStore from '../../../../../src/protocols/quorum-store/lab.ts'
import raftLab from '../../../../../src/protocols/raft/lab.ts'

it('opens at the setup with all nodes running and all steps known', () => {
  const session = new LabSession(new SimulatedRun(experimentFromAttributes(raftLab, {})))
  goToOpeningPosition(session, 'setup')
  expect(session.position).toBeLessThan(momentsOf(session.run)[0]!.position)
  expect(session.members.filter(peer => session.replayedNode(peer).node === undefined)).toEqual([])
  expect(momentsOf(session.run)).toHaveLength(keyMomentsOf(session.run).declared.length)
})

it("treats the scripted steps before the first key moment's request as setup", () => {
  const when = { receives: 'put', fields: { value: '9' } }
  const scenario = {
    ...openingScenarioOf(quorumStore),
    keyMoments: [{ name: 'second-write', title: '', caption: '', when }],
  }
  const session = new LabSession(
    new SimulatedRun(experimentFromAttributes({ ...quorumStore, scenarios: [scenario] }, {})),
  )
  goToOpeningPosition(session, 'setup')
  expect(session.members.map(peer => session.replayedNode(peer).node.saved.entries.size)).toEqual([1, 1, 1])
})

it('returns to the same time after a change of settings', () => {
  const session = new LabSession(new SimulatedRun(experimentFromAttributes(quorumStore, { nodes: '4' })))
  goToOpeningPosition(session, { atMs: 500 })
  expect(session.atMs).toBe(500)
})

it.each([null, raftLab.mutants[0]!.name])(
  'a thousand nodes with random faults open at the start, mutant %s',
  mutant => {
    const attributes = { nodes: '1000', hasRandomFaults: true, mutant }
    const session = new LabSession(new SimulatedRun(experimentFromAttributes(raftLab, attributes)))
    goToOpeningPosition(session)
    expect(session.run.nowMs).toBe(0)
  },
)
