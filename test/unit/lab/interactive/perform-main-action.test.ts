// Checks how main actions choose their nodes and undo their faults.

import { assert, describe, expect, it } from 'vitest'
import { connectedGroupsOf } from '../../../../src/elements/lab/network/state/active-partitions.ts'
import { openFromAttributes } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { msg } from '../../../../src/engine/core/text.ts'
import { mainActionsOf, performMainAction } from '../../../../src/lab/interactive/perform-main-action.ts'
import type { LabSession } from '../../../../src/lab/interactive/session.ts'
import type { MainAction } from '../../../../src/lab/main-action.ts'

const perform = (action: MainAction, session: LabSession, user = 'Zoe') =>
  performMainAction(action, { session, user, restartLive: () => expect.unreachable() })

const label = msg('Try it')

const groupsOf = ({ history, position, members }: LabSession) =>
  connectedGroupsOf(history.networkConditionsAt(position), members)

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
