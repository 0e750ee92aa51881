// Performs every main action of every lab in the simulator, at the moment at which the lab opens.

import { assert, describe, expect, it } from 'vitest'
import { statusOf } from '../../../../../src/elements/faults/send-request.ts'
import { performMainAction } from '../../../../../src/elements/lab/panels/perform-main-action.ts'
import { labNames } from '../../../../../src/elements/lab/protocol-loaders.ts'
import { openFromAttributes, requireLab } from '../../../../../src/elements/lab/session/open-from-attributes.ts'
import type { LabSession } from '../../../../../src/lab/interactive/session.ts'
import type { MainAction } from '../../../../../src/lab/main-action.ts'

const labs = (await Promise.all(labNames.map(requireLab))).filter(({ mainActions }) => mainActions !== undefined)

const perform = (action: MainAction, session: LabSession) =>
  performMainAction(action, { session, user: 'Zoe', restartLive: () => expect.unreachable() })

describe.each(labs)('$name', ({ name, mainActions = [] }) => {
  it('declares one to three actions', () => expect([1, 2, 3]).toContain(mainActions.length))

  it.each(mainActions)('$label.message takes effect', async action => {
    const session = await openFromAttributes(name, {})
    if ('fault' in action && action.fault === 'restart') perform({ label: action.label, fault: 'crash' }, session)
    const result = perform(action, session)
    expect(result).not.toBe(false)
    if (typeof result === 'object') {
      session.playToEnd(() => statusOf(result, session)?.type !== 'waiting')
      expect(statusOf(result, session)).toMatchObject({ type: 'answered' })
      return
    }
    const performed = session.run.actions.at(-1)!.action
    assert('fault' in action && performed.type === 'fault' && 'node' in performed.fault)
    session.play(1)
    const expected = { crash: { status: 'down' }, restart: { status: 'up' }, traitor: { isHonest: false } }
    expect(session.replayedNode(performed.fault.node)).toMatchObject(expected[action.fault])
  })
})

describe('choosing the node', () => {
  it('picks the Raft leader with the highest term when there are two', async () => {
    const session = await openFromAttributes('raft', { scenario: 'two-leaders' })
    const leaders = session.members.filter(id => session.replayedNode(id).node.role.type === 'leader')
    expect(leaders).toEqual(['n1', 'n4'])
    expect(perform(session.lab.mainActions![0]!, session)).toMatchObject({ action: { node: 'n4' } })
  })

  it('does nothing while Raft has no leader', async () => {
    const session = await openFromAttributes('raft', {})
    session.goToTime(1)
    expect(perform(session.lab.mainActions![0]!, session)).toBe(false)
    expect(session.run.actions).toEqual([])
  })
})
