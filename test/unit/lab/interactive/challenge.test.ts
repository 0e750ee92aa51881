// Plays every challenge to check that it can be solved within its budget, and only with the intended actions.

// @module-tag full

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { ManualAction } from '../../../../src/engine/trace/manual-actions.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import type { Experiment } from '../../../../src/lab/experiment.ts'
import {
  type ChallengeGoal,
  type ChallengeRules,
  challengeProgress,
  challengeWithoutLimits,
  isChangeAllowed,
} from '../../../../src/lab/interactive/challenge.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import proofOfStake from '../../../../src/protocols/proof-of-stake/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'
import twoPhaseCommit from '../../../../src/protocols/two-phase-commit/lab.ts'
import { labFolders } from '../../protocols/all-labs.ts'

const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]
const [n4, n5, n6] = [peerId('n4'), peerId('n5'), peerId('n6')]
const part = (...groups: (typeof n1)[][]): ManualAction<any> => ({
  type: 'fault',
  fault: { type: 'partition', groups },
})

const findChallenge = (lab: Lab, name: string) => lab.challenges!.find(challenge => challenge.name === name)!

function begun(lab: Lab, name: string, options = {}) {
  const challenge = findChallenge(lab, name)
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: challenge.scenario, options }))
  return { session, progress: () => challengeProgress(challenge, session) }
}

const all = labFolders.flatMap(({ lab }) => (lab.challenges ?? []).map(({ name }) => [lab.name, name, lab] as const))

describe.each(all)('%s: %s', (_, name, lab) => {
  test('is not solved without user action', () => {
    const { session, progress } = begun(lab, name)
    expect(progress().status).toBe('open')
    session.playToEnd(() => false)
    expect(progress()).toMatchObject({ status: 'missed', actionCount: 0, remainingMs: 0 })
  })
})

test('ping: one partition causes a false suspicion', () => {
  const { session, progress } = begun(ping, 'false-alarm')
  session.play(1_500)
  session.perform(part([n1, n2], [n3]))
  session.play(2_000)
  expect(progress()).toMatchObject({ status: 'reached', actionCount: 1 })
  session.goTo(5)
  expect(progress().status).toBe('open')
})

test('proof-of-stake: two nodes that lose their disks finalize conflicting histories and are slashed', () => {
  const { session, progress } = begun(proofOfStake, 'burn-a-third')
  session.play(3_500)
  session.perform(part([n1, n2, n3, n4], [n5, n6]))
  session.play(3_500)
  for (const node of [n3, n4]) session.perform({ type: 'fault', fault: { type: 'crash', node, disk: 'lost' } })
  session.perform(part([n1, n2], [n3, n4, n5, n6]))
  for (const node of [n3, n4]) session.perform({ type: 'fault', fault: { type: 'restart', node } })
  session.play(13_000)
  session.perform({ type: 'fault', fault: { type: 'heal' } })
  expect(progress().status).toBe('open')
  session.play(6_000)
  expect(progress()).toMatchObject({ status: 'reached', actionCount: 7 })
})

test('ping: a crash is not allowed, and a fourth action exceeds the budget', () => {
  const { session, progress } = begun(ping, 'false-alarm')
  session.play(1_500)
  session.perform({ type: 'fault', fault: { type: 'crash', node: n3, disk: 'synced' } })
  session.play(2_000)
  expect(progress().status).toBe('reachedAgainstRules')
  const again = begun(ping, 'false-alarm')
  for (let count = 0; count < 4; count++) again.session.perform(part([n1, n2], [n3]))
  expect(again.progress()).toMatchObject({ status: 'missed', actionCount: 4 })
})

test('raft: a leader without a majority steps down', () => {
  const { session, progress } = begun(raft, 'dethrone')
  session.stepToKeyEvent()
  session.perform(part([n1], [n2], [n3]))
  session.play(1_500)
  expect(progress()).toMatchObject({ status: 'reached', actionCount: 1 })
})

describe('raft: cost goal', () => {
  const played = (options: object) => {
    const { session, progress } = begun(raft, 'thrift', options)
    session.playToEnd(() => false)
    return progress()
  }
  test('is reached by options alone: lease reads and fewer heartbeats', () => {
    const { status, costProgress } = played({ readMode: 'lease', heartbeatIntervalMs: 100 })
    expect(status).toBe('reached')
    expect(costProgress!.cost.operationsAnswered).toBeGreaterThan(600)
  })
  test('a longer election timeout saves messages at the price of latency', () => {
    const { status, costProgress } = played({ electionTimeoutMs: [400, 800], heartbeatIntervalMs: 200 })
    expect(status).toBe('missed')
    const { cost: defaultCost } = played({}).costProgress!
    expect(costProgress!.cost.messagesPerOperation).toBeLessThan(defaultCost.messagesPerOperation!)
    expect(costProgress!.cost.p99LatencyMs).toBeGreaterThan(450)
  })
  test('is not reached if a safety property is violated', () => {
    const goal = { answered: 1, messagesPerOperationMax: 99, p99LatencyMsMax: 9_999 }
    const easy = { ...findChallenge(raft, 'thrift'), goal }
    const played = (mutant: object) => {
      const session = new LabSession(new SimulatedRun({ lab: raft, seed: 12, scenario: 'stale-leader', ...mutant }))
      session.playToEnd(() => false)
      return challengeProgress(easy, session).status
    }
    expect(played({})).toBe('reachedAnyway')
    expect(played({ mutant: 'readsWithoutAsking' })).toBe('missed')
  })
  test('allows only option changes', () => {
    const thrift = findChallenge(raft, 'thrift')
    expect([{ options: '{}' }, {}].every(change => isChangeAllowed(thrift, change))).toBe(true)
    expect([{ seed: '2' }, { options: '{}', mutant: 'x' }].some(change => isChangeAllowed(thrift, change))).toBe(false)
    expect(isChangeAllowed(findChallenge(raft, 'dethrone'), { options: '{}' })).toBe(false)
    expect(isChangeAllowed(findChallenge(raft, 'dethrone'), {})).toBe(true) // an empty change
  })
})

test('a violated property can be a goal', () => {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 1, scenario: 'calm', mutant: 'takesOldAnswers' }))
  const challenge = challengeWithoutLimits({ violated: 'fresh-responses' })
  session.perform({ type: 'fault', fault: { type: 'delay', lowMs: 200, highMs: 700, from: null, to: null } })
  expect(challengeProgress(challenge, session).status).toBe('open')
  session.playToEnd(() => false)
  expect(challengeProgress(challenge, session).status).toBe('reached')
})

describe('the reader’s change must be what reaches the goal', () => {
  const suspicion = challengeWithoutLimits({ emitted: 'suspected' })
  function statusOf(experiment: Partial<Experiment>, action?: ManualAction<any>, given = {}) {
    const session = new LabSession(new SimulatedRun({ lab: ping, seed: 1, ...experiment }))
    if (action) session.perform(action)
    session.playToEnd(() => false)
    return challengeProgress(suspicion, session, given).status
  }

  test.each([
    ['nothing', {}, undefined],
    ['an option', { options: { timeoutMs: 240 } }, undefined],
    ['a node', { nodeCount: 4 }, undefined],
    ['a fault', {}, part([n1, n2], [n3])],
  ])('adding %s to a scenario that reaches it anyway does not count', (_, change, action) => {
    expect(statusOf({ scenario: 'slow-answers', ...change }, action)).toBe('reachedAnyway')
  })

  test('an option counts, unless it was given to the reader', () => {
    const options = { timeoutMs: 5 }
    expect(statusOf({ scenario: 'calm', options })).toBe('reached')
    expect(statusOf({ scenario: 'calm', options, nodeCount: 4 }, undefined, options)).toBe('reachedAnyway')
  })

  test('an action that only makes the run longer does not count', () => {
    const request = { type: 'request', node: n1, request: { type: 'getAlivePeers' } } as const
    const cutShort = { scenario: 'slow-answers', durationMs: 1_000 }
    expect(statusOf(cutShort)).toBe('open')
    expect(statusOf(cutShort, request)).toBe('reachedAnyway')
  })
})

test.each<[ChallengeRules, string]>([
  [{ changesMax: 2, keeps: { nodes: 4 } }, 'reached'],
  [{ changesMax: 1 }, 'reachedAgainstRules'],
  [{ keeps: { nodes: 3 } }, 'reachedAgainstRules'],
])('under the rules %j, a goal reached with two changed settings is %s', (rules, status) => {
  const session = new LabSession(
    new SimulatedRun({ lab: ping, seed: 1, scenario: 'calm', nodeCount: 4, options: { timeoutMs: 5 } }),
  )
  session.playToEnd(() => false)
  expect(challengeProgress(challengeWithoutLimits({ emitted: 'suspected' }, rules), session).status).toBe(status)
})

describe('conditions on an emitted event', () => {
  function isReached(
    { rules, ...goal }: ChallengeGoal & { rules?: ChallengeRules },
    ...actions: readonly (readonly [atMs: number, ManualAction<any>])[]
  ) {
    const session = new LabSession(new SimulatedRun({ lab: twoPhaseCommit, seed: 1, scenario: 'no-failures' }))
    for (const [atMs, action] of actions) {
      session.play(atMs - session.atMs)
      session.perform(action)
    }
    session.playToEnd(() => false)
    return challengeProgress(challengeWithoutLimits(goal, rules), session).status === 'reached'
  }
  const bookCar = { type: 'request', node: n4, request: { type: 'book', traveler: 'Tom' } } as const
  const cutOffCar = { type: 'fault', fault: { type: 'cut', from: n1, to: n4 } } as const
  const crashCoordinator = { type: 'fault', fault: { type: 'crash', node: n1, disk: 'synced' } } as const

  test('allowing only requests rules out faults before the event, but not after it', () => {
    const goal = { emitted: 'aborted', by: 'n1' }
    expect(isReached(goal, [10, cutOffCar])).toBe(true)
    expect(isReached({ ...goal, rules: { actions: ['request'] } }, [10, cutOffCar])).toBe(false)
    expect(isReached({ ...goal, rules: { actions: ['request'] } }, [10, bookCar], [900, crashCoordinator])).toBe(true)
  })

  test('`whileDown` requires the node to be down at the time of the event', () => {
    const goal = { emitted: 'aborted', by: 'n4', whileDown: 'n1' }
    expect(isReached(goal, [10, bookCar], [900, crashCoordinator])).toBe(false)
    expect(isReached(goal, [10, cutOffCar], [300, crashCoordinator])).toBe(true)
  })
})
