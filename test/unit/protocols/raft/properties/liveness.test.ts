// Checks that liveness properties account for paused servers and long election timeouts.

import { describe, expect, test } from 'vitest'
import { defaultFaultSchedule } from '../../../../../src/engine/faults/fault-schedule.ts'
import { type Experiment, prepareExperiment, runExperiment } from '../../../../../src/lab/experiment.ts'
import { withFaultSchedule } from '../../../../../src/lab/find-counterexample.ts'
import lab from '../../../../../src/protocols/raft/lab.ts'
import { type RaftDecisions, raftDecisions } from '../../../../../src/protocols/raft/protocol.ts'
import { readsAs } from '../../../../support/reads-as.ts'

describe('[check-quorum] a leader without replies from a quorum', () => {
  /** The verdict ten seconds after all servers, or all but the leader, were paused. */
  function verdictWhere(isLeaderGone: boolean, experiment: Partial<Experiment> = {}) {
    const { simulator } = prepareExperiment({ lab, seed: 1, scenario: 'calm', ...experiment })
    const property = lab.properties.find(({ id }) => id === 'check-quorum')!
    if (property.type !== 'liveness') throw new Error('check-quorum is a rule of the end')
    const memory = property.memory(lab.defaultOptions)
    // A closed page reports nothing for several seconds, not even that its nodes are paused.
    simulator.watch(event => event.type === 'step' && property.observe!(memory, event, simulator))
    simulator.runTo(3_000)
    const leader = simulator.members.find(peer => simulator.node(peer)!.role.type === 'leader')!
    for (const node of simulator.members) {
      if (node !== leader || isLeaderGone) simulator.injectFault({ type: 'pause', node })
    }
    simulator.runTo(13_000)
    expect(simulator.node(leader)!.role.type === 'leader').toBe(isLeaderGone || experiment.mutant !== undefined)
    return property.check(memory, simulator)
  }

  test('steps down, and the property detects one that does not', () => {
    expect(verdictWhere(false)).toBe(true)
    expect(verdictWhere(false, { mutant: 'skipsQuorumCheck' })).toEqual(
      readsAs(/leader in term \d+, but has not heard from a majority since/),
    )
  })

  test('is not expected to step down while it is paused itself', () => {
    expect(verdictWhere(true)).toBe(true)
  })
})

test('[progress] without pre-vote and check-quorum, a removed server may disrupt the cluster forever (§6)', () => {
  const { properties } = runExperiment({ lab, seed: 4, options: { preVote: false, checkQuorum: false } })
  expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
})

test('[progress] the time to recover grows with the election timeout', { tags: ['ci'] }, () => {
  for (let seed = 1; seed <= 10; seed++) {
    const { properties } = runExperiment({
      ...withFaultSchedule(lab, defaultFaultSchedule, seed),
      options: { electionTimeoutMs: [2_000, 4_000] },
    })
    expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
  }
})

test('[progress] is violated by a leader that stops committing after its first entries', () => {
  const quorumMatchIndex: RaftDecisions['quorumMatchIndex'] = (...acknowledged) =>
    Math.min(20, raftDecisions.quorumMatchIndex(...acknowledged))
  const mutants = [{ name: 'stalls', description: '', breaks: 'progress', decisions: { quorumMatchIndex } }]
  const { properties } = runExperiment({ lab: { ...lab, mutants }, seed: 1, scenario: 'busy', mutant: 'stalls' })
  expect(properties.find(({ id }) => id === 'progress')!.verdict).toMatchObject({
    explanation: readsAs(/commit index is stuck at 20/),
  })
})
