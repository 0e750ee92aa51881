// Side-by-side runs share their seed and faults, and differ only in the requested setting.

import { expect, test } from 'vitest'
import { followTime, openComparedRuns } from '../../../../src/elements/lab/comparison/compared-run.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import raft from '../../../../src/protocols/raft/lab.ts'

const run = new SimulatedRun({ lab: raft, seed: 7, scenario: 'split-vote' })
const compare = (beside: string) => openComparedRuns(beside, { seed: '7', scenario: 'split-vote' }, run, 'en')

test.each([
  ['calm', 'scenario', { scenario: 'calm', mutant: null, options: {} }],
  ['votesTwice', 'mutant', { scenario: 'split-vote', mutant: 'votesTwice', options: {} }],
  ['{"preVote": false}', 'options', { scenario: 'split-vote', mutant: null, options: { preVote: false } }],
  ['ping', 'protocol', { protocol: 'ping', mutant: null, options: {} }],
] as const)('%s selects a different %s', async (beside, difference, header) => {
  const [other] = await compare(beside)
  expect(other).toMatchObject({ difference, session: { run: { header: { ...header, seed: 7 } } } })
})

test('another protocol runs the same scenario with as many nodes as it needs', async () => {
  const three = new SimulatedRun({ lab: raft, seed: 1, scenario: 'leader-faints' })
  const others = await openComparedRuns('zab paxos', { scenario: 'leader-faints' }, three, 'en')
  expect(others.map(({ session }) => session.run.history.membersAt(0).length)).toEqual([3, 5])
})

test("a reader's fault applies to all runs at the same time", async () => {
  const session = new LabSession(run)
  session.play(500)
  session.perform({ type: 'fault', fault: { type: 'crash', node: peerId('n2'), disk: 'synced' } })
  session.play(500)
  const others = await compare('votesTwice calm')
  for (const { session: other } of others) {
    followTime(other, session)
    expect([other.atMs, other.replayedNode(peerId('n2')).status]).toEqual([1_000, 'down'])
  }
})

test('a run that replays a trace shares its faults, disks and clients with the others', async () => {
  const inputs = {
    durationMs: 3_000,
    faults: [{ atMs: 100, fault: { type: 'pause', node: peerId('n1') } }],
    saveMs: [1, 9],
    isWithoutClients: true,
  } as const
  const repeated = new SimulatedRun({ lab: raft, seed: 7, scenario: 'busy', mutant: 'votesTwice', ...inputs })
  const [correct] = await openComparedRuns('correct', { mutant: 'votesTwice' }, repeated, 'en')
  expect(correct!.session.run.header).toEqual({ ...repeated.header, mutant: null })
})

test.each(['nonsense', 'calm busy votesTwice', '{"preVote": 3}'])('%s is refused', async beside => {
  await expect(compare(beside)).rejects.toThrow(/expected/)
})
