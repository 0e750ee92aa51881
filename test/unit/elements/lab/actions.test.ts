// Tests what the actions of <swarm-lab> do to a session. test/e2e/elements/lab-actions.spec.ts tests the element.

import { describe, expect, test } from 'vitest'
import { faultsFor } from '../../../../src/elements/lab/actions/faults.ts'
import { findNode } from '../../../../src/elements/lab/actions/node-references.ts'
import { actionForRequest } from '../../../../src/elements/lab/actions/requests.ts'
import { seekInRun } from '../../../../src/elements/lab/actions/seek.ts'
import { attributesForSetting } from '../../../../src/elements/lab/actions/settings.ts'
import type { LabStep } from '../../../../src/elements/lab/events.ts'
import { StepEvents } from '../../../../src/elements/lab/panels/step-events.ts'
import { labNames } from '../../../../src/elements/lab/protocol-loaders.ts'
import { openFromAttributes } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { openAtMoment } from '../../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { displayNamesOf } from '../../../../src/lab/display-names.ts'
import { injectFaults, isIsolated } from '../../../../src/lab/interactive/inject-faults.ts'
import { performMainAction } from '../../../../src/lab/interactive/perform-main-action.ts'
import { requestFormsOf, type SentRequest } from '../../../../src/lab/interactive/send-request.ts'
import type { LabSession } from '../../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../../src/lab/key-moments.ts'
import { LocalizedFormatter } from '../../../../src/lab/localized-formatter.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { englishLabTexts } from '../../../../src/lab/texts.ts'
import { english } from '../../../../src/locales/translator.ts'
import { checkParameters, SettingError } from '../../../../src/services/activities/definition.ts'
import { labActions } from '../../../../src/services/activities/lab-actions.ts'
import { isInSample } from '../../../support/tiers.ts'

const open = (protocol: string) => openFromAttributes(protocol, {}, 'setup')
const textsOf = ({ lab }: LabSession) => ({
  labTexts: englishLabTexts(lab),
  t: english,
  runCaptions: null,
  formatter: new LocalizedFormatter(displayNamesOf(lab), english),
})

function inject(session: LabSession, name: Parameters<typeof faultsFor>[0], given = {}) {
  const faults = faultsFor(name, checkParameters(name, labActions[name], given), session)
  expect(injectFaults(session, { faults })).toBe(true)
  return faults
}

function request(session: LabSession, name: string, values?: unknown, peer = ''): SentRequest | undefined {
  const action = actionForRequest({ name, values, peer }, session, textsOf(session).formatter)
  const result = performMainAction(action, { session, user: 'Zoe', restartLive() {} })
  return typeof result === 'object' ? result[0] : undefined
}

const raftWithLeader = async () => (await openAtMoment('raft', {}, 'Election', 'en')).session

test('in the healthy cluster that the docs recommend, crashing the leader causes one election', async () => {
  const session = await openFromAttributes('raft', { scenario: 'calm', nodes: '5', seed: '7' }, 'highlight')
  inject(session, 'crash', { peer: 'leader' })
  const { run } = session
  if (!(run instanceof SimulatedRun)) throw new Error('Expected a simulation')
  run.advanceTo(3_000)
  const { events } = run.history
  expect(events.filter(({ type }) => type === 'fault')).toHaveLength(1)
  const emitted = events
    .flatMap(event => (event.type === 'step' ? event.effects : []))
    .flatMap(effect => (effect.type === 'emit' && effect.event.type !== 'committed' ? [effect.event] : []))
  expect(emitted).toEqual([
    { type: 'becameLeader', term: 1 },
    { type: 'becameLeader', term: 2 },
  ])
})

describe('node references', () => {
  test.each([
    ['two-phase-commit', 'coordinator', 'n1'],
    ['two-phase-commit', 'participant', 'n2'],
    ['pbft', 'backup', 'n2'],
    ['master-worker', 'leader', 'n1'],
    ['master-worker', 'follower', 'n2'],
    ['block-store', 'NameNode', 'n1'],
    ['lease-lock', 'storage', 'n2'],
    ['paxos', 'proposer', 'n4'],
    ['gossip', '3', 'n3'],
    ['gossip', 'N2', 'n2'],
  ])('in %s, %s is %s', async (protocol, reference, node) => {
    expect(findNode(await open(protocol), reference)).toBe(node)
  })

  test('an empty role lists what is possible', async () => {
    const session = await open('raft')
    session.goToTime(0)
    expect(() => findNode(session, 'leader')).toThrow(
      'No node is “leader” right now. Use a name (n1, n2, n3, n4, n5), a number from 1 to 5, or a current role (follower).',
    )
    expect(() => findNode(session, '6')).toThrow(SettingError)
  })

  test('of two leaders, the one with the majority is meant', async () => {
    const { session } = await openAtMoment('raft', {}, 'two-leaders', 'en')
    const leaders = session.members.filter(node => session.replayedNode(node).node.role.type === 'leader')
    const termOf = (node: (typeof leaders)[number]) => session.replayedNode(node).node.term
    expect(leaders).toHaveLength(2)
    expect(termOf(findNode(session, 'leader'))).toBeGreaterThan(Math.min(...leaders.map(termOf)))
  })
})

describe('faults', () => {
  test('restart finds the leader that crashed, although another has been elected', async () => {
    const session = await raftWithLeader()
    const node = findNode(session, 'leader')
    inject(session, 'crash', { peer: 'leader' })
    expect(() => findNode(session, 'leader')).toThrow(`because ${node} has crashed`)
    session.play(2000)
    expect(findNode(session, 'leader')).not.toBe(node)
    expect(inject(session, 'crash', { peer: node })).toEqual([])
    expect(inject(session, 'restart', { peer: 'leader' })).toEqual([{ type: 'restart', node }])
  })

  test('each role in a list is another node', async () => {
    const [fault] = inject(await raftWithLeader(), 'partition', { peers: 'follower, follower' })
    expect(fault?.type === 'partition' && fault.groups.map(({ length }) => length)).toEqual([2, 3])
  })

  test('reconnecting one node leaves another disconnected', async () => {
    const session = await raftWithLeader()
    inject(session, 'disconnect', { peer: '1, 2' })
    inject(session, 'reconnect', { peer: 1 })
    inject(session, 'reconnect', { peer: 3 })
    expect(session.members.filter(node => isIsolated(session, node))).toEqual(['n2'])
  })

  test('link faults apply in both directions, or to every link', async () => {
    const session = await open('gossip')
    expect(inject(session, 'cut', { from: 1, to: 2 })).toEqual([
      { type: 'cut', from: 'n1', to: 'n2' },
      { type: 'cut', from: 'n2', to: 'n1' },
    ])
    expect(inject(session, 'drop', { percent: '30' })).toEqual([{ type: 'loss', perMille: 300, from: null, to: null }])
  })
})

describe('requests', () => {
  test('the author’s node and values override those of the lab’s button', async () => {
    const sent = request(await open('quorum-store'), 'put', '{"value": "7"}', '2')
    expect(sent).toMatchObject({ action: { node: 'n2' }, values: { key: expect.any(String), value: '7' } })
  })

  test('a misspelled request or field lists the right ones', async () => {
    const session = await open('quorum-store')
    expect(() => request(session, 'putt')).toThrow(/no “putt”\. Use one of these: .*put/)
    expect(() => request(session, 'put', { vaule: '7' })).toThrow(/no “vaule”\. Use one of these: .*value/)
    expect(() => request(session, 'put', 'seven')).toThrow('must be a JSON object')
  })

  test.each(labNames.filter(isInSample))('%s sends each request, or says what is missing', async protocol => {
    for (const name of Object.keys(requestFormsOf(await open(protocol))))
      for (const peer of ['', '1']) {
        const session = await open(protocol)
        try {
          const sent = request(session, name, undefined, peer)
          if (peer === '1') expect(sent?.action.node).toBe(session.members[0])
        } catch (error) {
          if (!(error instanceof SettingError)) throw error
        }
      }
  })
})

test('a setting is named by its option or its label, and is checked', async () => {
  const session = await open('quorum-store')
  const set = (name: string, to: unknown) => attributesForSetting(name, to, session, textsOf(session))
  const { name } = session.lab.parameters!.find(({ label }) => english(label) === 'W')!
  expect(JSON.parse(set('W', '3').options!)).toEqual({ [name]: 3 })
  expect(() => set(name, 4)).toThrow('from 1 to 3')
  expect(() => set('quorom', 2)).toThrow(name)
  expect(() => set('scenario', 'nope')).toThrow(session.lab.scenarios[0]!.name)
})

test('seek finds a step by ID or title, or a time', async () => {
  const session = await open('raft')
  const seek = (to: string) => seekInRun(session, to, textsOf(session))
  const [first, second] = keyMomentsOf(session.run).found
  await seek(second!.moment.title.toUpperCase())
  expect(session.position).toBe(second!.position)
  await seek(first!.moment.name)
  expect(session.position).toBe(first!.position)
  await seek('1.5s')
  expect(session.atMs).toBe(1500)
  expect(await seek('nowhere')).toBe(false)
  await expect(seek('9999 s')).rejects.toThrow('The run ends at')
})

test.each([
  ['playback reports every step that it passes', true, [0, 1, 2]],
  ['a jump reports only the step at which it lands', false, [2]],
])('%s', async (_, isPlaying, indexes) => {
  const session = await open('raft')
  const { found } = keyMomentsOf(session.run)
  const target = new EventTarget()
  const steps: LabStep[] = []
  target.addEventListener('swarm-step', event => steps.push((event as CustomEvent).detail))
  const events = new StepEvents(target, { isPlaying })
  for (const position of [session.position, found[2]!.position, found[2]!.position]) {
    session.goTo(position)
    events.update(session, textsOf(session))
  }
  expect(steps.map(({ id }) => id)).toEqual(indexes.map(index => found[index]!.moment.name))
  expect(steps.at(-1)!.caption).toMatch(/^[^{}]{20,}$/)
})
