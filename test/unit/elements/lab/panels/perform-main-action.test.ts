// Performs every main action of every lab in the simulator, and checks how actions choose their nodes.

import { assert, describe, expect, it } from 'vitest'
import { statusOf } from '../../../../../src/elements/lab/faults/send-request.ts'
import { connectedGroupsOf } from '../../../../../src/elements/lab/network/state/active-partitions.ts'
import {
  type ActionResult,
  mainActionsOf,
  performMainAction,
  undoingFaultOf,
} from '../../../../../src/elements/lab/panels/perform-main-action.ts'
import { labNames } from '../../../../../src/elements/lab/protocol-loaders.ts'
import { openFromAttributes, requireLab } from '../../../../../src/elements/lab/session/open-from-attributes.ts'
import { msg } from '../../../../../src/engine/core/text.ts'
import { type Lab, openingScenarioOf } from '../../../../../src/lab/define-lab.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import type { MainAction } from '../../../../../src/lab/main-action.ts'
import type { Scenario } from '../../../../../src/lab/scenario.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'

const labs = await Promise.all(labNames.map(requireLab))

const perform = (action: MainAction, session: LabSession, user = 'Zoe') =>
  performMainAction(action, { session, user, restartLive: () => expect.unreachable() })

const label = msg('Try it')

const groupsOf = ({ history, position, members }: LabSession) =>
  connectedGroupsOf(history.networkConditionsAt(position), members)

/** A scenario's own faults may rightly keep a request from being answered, as in the minority of a partition. */
function withoutFaults(lab: Lab, { script = [], ...scenario }: Scenario): LabSession {
  const healthy = { ...scenario, script: script.filter(line => 'request' in line), triggeredFaults: [] }
  const session = new LabSession(
    new SimulatedRun({ lab: { ...lab, scenarios: [healthy] }, scenario: healthy.name, seed: 1 }),
  )
  // The scenario's first request gives a lookup something to find.
  session.play(Math.max(1_000, (healthy.script[0]?.atMs ?? 0) + 500))
  return session
}

/** Plays until every request has an outcome. */
function outcomesOf(result: ActionResult, session: LabSession): readonly (string | undefined)[] {
  assert(typeof result === 'object')
  const statuses = () => result.map(sent => statusOf(sent, session)?.type)
  session.playToEnd(() => !statuses().includes('waiting'))
  return statuses()
}

describe.each(labs)('$name', lab => {
  const { name, mainActions = [], defaultOptions } = lab
  const scenarios = [openingScenarioOf(lab), ...lab.scenarios]
  const appliesIn = (action: MainAction, { name, options }: Scenario) =>
    action.appliesTo?.({ ...defaultOptions, ...options }, name) ?? true

  it('offers one to three actions in every scenario', () => {
    for (const scenario of scenarios)
      expect([1, 2, 3], scenario.name).toContain(mainActions.filter(action => appliesIn(action, scenario)).length)
  })

  it('can perform its first action as soon as it opens', async () => {
    const session = await openFromAttributes(name, {})
    expect(perform(mainActionsOf(session)[0]!, session)).not.toBe(false)
  })

  it.each(mainActions)('$label.message takes effect in a healthy cluster', action => {
    const session = withoutFaults(lab, scenarios.find(one => appliesIn(action, one))!)
    if ('fault' in action && action.fault === 'restart') perform({ label, fault: 'crash' }, session)
    const first = mainActionsOf(session)[0]!
    // An action such as "Pause the lock holder" has a target only after the first one.
    const result = perform(action, session) || (perform(first, session) && perform(action, session))
    expect(result).not.toBe(false)
    if (typeof result === 'object') return expect(outcomesOf(result, session)).toEqual(result.map(() => 'answered'))
    const performed = session.run.actions.at(-1)!.action
    assert('fault' in action && performed.type === 'fault')
    session.play(1)
    if (action.fault === 'partition' || action.fault === 'cut')
      return expect(undoingFaultOf(action, session)).toEqual({ type: 'heal' })
    assert('node' in performed.fault)
    const expected = {
      crash: { status: 'down' },
      restart: { status: 'up' },
      pause: { status: 'paused' },
      traitor: { isHonest: false },
    }
    expect(session.replayedNode(performed.fault.node)).toMatchObject(expected[action.fault])
  })
})

describe('choosing the node', () => {
  it('picks the Raft leader with the highest term when there are two', async () => {
    const session = await openFromAttributes('raft', { scenario: 'two-leaders' })
    const leaders = session.members.filter(id => session.replayedNode(id).node.role.type === 'leader')
    expect(leaders).toEqual(['n1', 'n4'])
    expect(perform(session.lab.mainActions![0]!, session)).toMatchObject([{ action: { node: 'n4' } }])
  })

  it('skips ahead to the end of an election', async () => {
    const session = await openFromAttributes('raft', {})
    session.goToTime(1)
    const result = perform(session.lab.mainActions![0]!, session)
    assert(typeof result === 'object')
    expect(session.replayedNode(result[0]!.action.node).node.role.type).toBe('leader')
  })

  it('stays where it is if no node ever qualifies', async () => {
    const session = await openFromAttributes('quorum-store', {})
    const { position } = session
    expect(perform({ label, request: 'get', target: () => false }, session)).toBe(false)
    expect([session.position, session.run.actions]).toEqual([position, []])
  })

  it('sends concurrent requests to both sides of a partition, from different clients', async () => {
    const session = await openFromAttributes('quorum-store', { nodes: '5' })
    perform({ label, fault: 'partition' }, session)
    const read = { ...mainActionsOf(session)[1]!, target: () => true, nodeCount: 2 }
    expect(perform(read, session, 'é'.repeat(21))).toMatchObject([
      { action: { node: 'n1', request: { client: 'é'.repeat(20) } } },
      { action: { node: 'n3', request: { client: 'Max' } } },
    ])
  })
})

describe('toggles', () => {
  it.each([
    {
      action: {},
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    },
    { action: { target: (_node: unknown, id: string) => id === 'n4' }, groups: [['n1', 'n2', 'n3', 'n5'], ['n4']] },
  ])('partitions into $groups, and heals on the next click', async ({ action, groups }) => {
    const session = await openFromAttributes('quorum-store', { nodes: '5' })
    perform({ label, fault: 'partition', ...action }, session)
    expect(groupsOf(session)).toEqual(groups)
    perform({ label, fault: 'partition', ...action }, session)
    expect(groupsOf(session)).toEqual([])
  })

  it.each([
    { action: { fault: 'pause' }, status: 'paused' },
    { action: { fault: 'crash', isToggle: true }, status: 'down' },
  ] as const)('undoes a $action.fault on the next click', async ({ action, status }) => {
    const session = await openFromAttributes('quorum-store', {})
    const click = () => {
      perform({ label, ...action }, session)
      session.play(1)
      return session.members.map(id => session.replayedNode(id).status)
    }
    expect(click()).toEqual([status, 'up', 'up'])
    expect(click()).toEqual(['up', 'up', 'up'])
  })
})
