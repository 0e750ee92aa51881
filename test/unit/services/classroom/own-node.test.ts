// A student sees and plays their own node with nothing but their own device's log.

import { afterEach, expect, it, vi } from 'vitest'
import { summaryDrawerFor } from '../../../../src/elements/classroom/class-texts.ts'
import { describeOutcome } from '../../../../src/elements/lab/faults/request-outcomes.ts'
import { classNamesOf, nodeNamesOf } from '../../../../src/elements/lab/node-owners.ts'
import { labNames } from '../../../../src/elements/lab/protocol-loaders.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { msg } from '../../../../src/engine/core/text.ts'
import { performMainAction, targetsOf } from '../../../../src/lab/interactive/perform-main-action.ts'
import { classmatesOf, ownClientNameOf, type SentRequest } from '../../../../src/lab/interactive/send-request.ts'
import { LocalizedFormatter } from '../../../../src/lab/localized-formatter.ts'
import { violationsOf } from '../../../../src/lab/player-moments.ts'
import { englishLabTexts } from '../../../../src/lab/texts.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { ClassCluster } from '../../../../src/services/classroom/class-cluster.ts'
import type { RunAttributes } from '../../../../src/services/classroom/lesson.ts'
import { ownActionsOf, recentEventsOf, recentMessagesOf } from '../../../../src/services/classroom/own-node-activity.ts'
import { summarizeRun } from '../../../../src/services/classroom/summarize-run.ts'
import { EventLog } from '../../../../src/services/cluster/recording/event-log.ts'
import { pageMiner } from '../../../../src/services/mining/page-miner.ts'
import { isInSample } from '../../../support/tiers.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { ann, bob, InMemoryClass } from './in-memory-class.ts'

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
const [n1, n2, n3, n4] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4')]
let theClass: InMemoryClass | null = null

afterEach(async () => {
  const errors = [...(theClass?.errors ?? [])]
  await theClass?.close()
  theClass = null
  vi.restoreAllMocks()
  pageMiner.resume('user')
  expect(errors).toEqual([])
})

async function startClass(protocol: string, attributes: Partial<RunAttributes> = {}) {
  pageMiner.stop('user')
  theClass = new InMemoryClass(protocol, attributes)
  const runs = await theClass.start()
  for (const run of [runs.ofAnn, runs.ofBob]) {
    run.stopRecording()
    void run.localSession
  }
  await wait(500)
  return runs
}

function latest({ localSession: session }: ClassCluster) {
  session.goToTime(session.run.nowMs)
  return session
}

const formatterOf = (run: ClassCluster) => new LocalizedFormatter({}, english, classNamesOf(run.localSession, english))

const perform = (run: ClassCluster, index: number) =>
  performMainAction(ownActionsOf(run.localSession)[index]!, {
    session: latest(run),
    user: ownClientNameOf(run.localSession)!,
    restartLive() {},
  })

/** Performs an action, and returns a function that reads its outcome as the student does. */
async function act(run: ClassCluster, index: number, durationMs = 2000): Promise<() => string> {
  const [sent] = perform(run, index) as [SentRequest]
  await wait(durationMs)
  return () => describeOutcome(sent, { session: latest(run), t: english, formatter: formatterOf(run) })!.sentence
}

const traitorsIn = ({ session }: ClassCluster) =>
  session!.members.filter(node => !session!.history.nodeAt(node, session!.history.length).isHonest)

/** Answers the current question, and returns its prompt. */
function answer(run: ClassCluster, label: string): string {
  const question = run.player!.question!
  run.player!.answer(question, question.answers.find(answer => english(answer.label) === label)!)
  return formatterOf(run).t(question.prompt)
}

it.each(labNames.filter(isInSample))(
  'follows a node of %s, and sends its actions to no other',
  { tags: ['ci'] },
  async name => {
    const { ofInstructor, ofAnn, ofBob } = await startClass(name, { nodes: null })
    for (const run of [ofAnn, ofBob]) {
      const own = run.cluster.ownNode!
      for (const [index, action] of ownActionsOf(run.localSession).entries()) {
        const isPossible = targetsOf(action, latest(run)).length > 0
        expect(perform(run, index)).toEqual(isPossible && [expect.objectContaining({ formName: action.request })])
        if (isPossible) expect(run.localSession.run.actions.at(-1)!.action).toMatchObject({ node: own })
      }
      await wait(500)
      ofInstructor.cluster.injectFault({ type: 'pause', node: own })
      await wait(500)
      expect(latest(run).replayedNode(own).node).toEqual(run.cluster.node(own))
      expect(run.cluster.node(own)).toBeDefined()
    }
  },
)

it('reads no log of another device, and lists a stream of heartbeats once', async () => {
  const { ofAnn, ofBob } = await startClass('raft')
  const readFor = vi.spyOn(EventLog.prototype, 'readFor')
  await wait(5000)
  expect(new Set(readFor.mock.calls.map(([reader]) => reader))).toEqual(new Set(['instructor']))
  expect(latest(ofAnn).replayedNode(n2).node).toBeUndefined()
  const follower = [ofAnn, ofBob].find(({ ownNode }) => ownNode!.role === 'follower')!
  const { id, received } = follower.ownNode!
  expect(received).toBeGreaterThan(20)
  const heartbeats = recentMessagesOf(latest(follower), id).filter(({ message }) => message.type === 'appendEntries')
  expect(heartbeats.filter(({ atMs }) => atMs > follower.cluster.nowMs - 1000)).toHaveLength(1)
  expect(follower.player).toBeNull()
})

it('names nodes after their students, and tells apart those who share a name', () => {
  const names = { n1: 'Ann', n2: 'Ben', n3: 'Ben', n4: 'Ann', n5: 'n1' } as Record<string, string>
  const hostOf = (node: string) =>
    ({ name: names[node]!, isBot: node === n4, isYou: false, presence: 'present' }) as const
  const formatter = new LocalizedFormatter(
    {},
    english,
    nodeNamesOf({ hostOf }, [n1, n2, n3, n4, peerId('n5')], english),
  )
  expect(formatter.value([n1, n2, n3, n4, 'n5', 'n6'])).toBe('[Ann, Ben (n2), Ben (n3), n4 (bot), n1 (n5), n6]')
  expect(formatter.t(msg('{node}: {what}', { node: n1, what: msg('ask {other}', { other: n2 }) }))).toBe(
    'Ann: ask Ben (n2)',
  )
})

it('paces a played election for people, and asks about a candidate by name', async () => {
  const { ofInstructor, ofAnn, ofBob } = await startClass('raft', { nodes: '2', isPlayed: true })
  expect(ofInstructor.session!.run.header.options).toMatchObject({ electionTimeoutMs: [10_000, 30_000] })
  expect(ofInstructor.attributes.options).toBeNull()
  // Bob's node is down until Ann's timer has expired, so that she is the only candidate.
  ofInstructor.cluster.injectFault({ type: 'crash', node: n2, disk: 'synced' })
  await wait(30_000)
  ofInstructor.cluster.injectFault({ type: 'restart', node: n2 })
  await wait(500)
  answer(ofAnn, 'Wait for more votes')
  await wait(500)
  expect(answer(ofBob, 'Grant the vote')).toMatch(/^RequestVote from ann for term 1\./)
  await wait(500)
  answer(ofAnn, 'Become the leader')
  expect(ofAnn.ownNode!.role).toBe('leader')
  expect([...ofAnn.player!.answers, ...ofBob.player!.answers].map(({ isCorrect }) => isCorrect)).toEqual([
    true,
    true,
    true,
  ])
})

it('lets a wrong answer play out until the instructor sees a violation', async () => {
  const { ofInstructor, ofBob } = await startClass('byzantine-generals', { scenario: 'loyal', isPlayed: true })
  await wait(30_000)
  answer(ofBob, 'Retreat')
  await wait(3000)
  expect(ofBob.player!.answers).toMatchObject([{ isCorrect: false }])
  expect(violationsOf(ofInstructor.session!.run).map(({ property }) => property)).toEqual(['agreement', 'validity'])
  const draw = summaryDrawerFor(englishLabTexts(ofInstructor.lab), english)
  const { properties } = summarizeRun(ofInstructor, draw, false)
  expect(properties).toContainEqual({ id: 'validity', verdict: 'violated', node: n2 })
})

it('ignores an answer to a question that a crash has withdrawn', async () => {
  const { ofInstructor, ofAnn } = await startClass('two-phase-commit', { isPlayed: true })
  const [sent] = perform(ofAnn, 0) as [SentRequest]
  await wait(500)
  const question = ofAnn.player!.question!
  ofInstructor.cluster.injectFault({ type: 'crash', node: n1, disk: 'synced' })
  await wait(500)
  ofAnn.player!.answer(question, question.answers[0]!)
  expect([ofAnn.player!.question, ofAnn.player!.answers]).toEqual([null, []])
  const formatter = formatterOf(ofAnn)
  expect(describeOutcome(sent, { session: latest(ofAnn), t: formatter.t, formatter })!.sentence).toMatch(
    /^No answer from ann/,
  )
})

it('lets a student look up a classmate’s key, which follows a rename because it holds no name', async () => {
  const { ofAnn, ofBob } = await startClass('kademlia', { nodes: null })
  expect((await act(ofBob, 1))()).toBe('The lookup found no value for ann.')
  expect((await act(ofAnn, 0))()).toMatch(/^Stored ann = 555 0\d{3}\.$/)
  const outcome = await act(ofBob, 1)
  expect(outcome()).toMatch(/^Found ann = 555/)
  ofAnn.room.setName('Annie')
  await wait(1000)
  expect(outcome()).toMatch(/^Found Annie = 555/)
})

it('pays a classmate rather than a bot', async () => {
  const { ofAnn, ofBob } = await startClass('proof-of-stake')
  expect([ofAnn, ofBob].map(run => classmatesOf(run.localSession))).toEqual([[n2], [n1]])
  expect((await act(ofBob, 0, 28_000))()).toBe('The payment is finalized.')
  expect(ofBob.localSession.run.actions[0]!.action).toMatchObject({ request: { payer: n2, payee: n1 } })
})

it('lets a participant free its resource after a commit, and tells it what its node has done', async () => {
  const { ofAnn, ofBob } = await startClass('two-phase-commit', { nodes: '2' })
  expect(perform(ofBob, 1)).toBe(false)
  expect((await act(ofAnn, 0))()).toMatch(/^Committed/)
  expect(recentEventsOf(latest(ofBob), n2)).toMatchObject([
    { type: 'committed' },
    { type: 'prepared', traveler: '@n1' },
  ])
  expect((await act(ofAnn, 0))()).toMatch(/^Aborted/)
  await act(ofBob, 1)
  expect((await act(ofAnn, 0))()).toMatch(/^Committed/)
})

it('lets a server slow down and recover', async () => {
  const { ofBob } = await startClass('load-balancing')
  expect(perform(ofBob, 2)).toBe(false)
  await act(ofBob, 1)
  expect(ofBob.cluster.node(n2).slowness).toBe(5)
  await act(ofBob, 2)
  expect(ofBob.cluster.node(n2).slowness).toBe(1)
})

it('writes a file without the NameNode’s state', async () => {
  const { ofBob } = await startClass('block-store', { nodes: null })
  expect((await act(ofBob, 0))()).toMatch(/was split into blocks/)
})

it.each([
  { size: 1, hasQuorum: true },
  { size: 3, hasQuorum: false },
])('has a quorum with two of four nodes and W = R = $size: $hasQuorum', async ({ size, hasQuorum }) => {
  const options = JSON.stringify({ writeQuorum: size, readQuorum: size })
  const { ofAnn, ofBob } = await startClass('quorum-store', { options })
  await ofBob.close()
  await wait(1000)
  expect(ofAnn.cluster.hasQuorum).toBe(hasQuorum)
})

it.each([
  { scenario: 'four-generals', nodes: null, traitors: ['n3'], size: 4 },
  { scenario: 'four-generals', nodes: '6', traitors: ['n3'], size: 6 },
  { scenario: 'silent-lieutenant', nodes: '3', traitors: ['n3'], size: 3 },
  { scenario: 'two-traitors', nodes: null, traitors: ['n1', 'n2'], size: 7 },
  { scenario: 'loyal', nodes: null, traitors: [], size: 4 },
])('keeps the traitors of $scenario among $size nodes', async ({ scenario, nodes, traitors, size }) => {
  const { ofInstructor } = await startClass('byzantine-generals', { scenario, nodes })
  expect([traitorsIn(ofInstructor), ofInstructor.cluster.members.length]).toEqual([traitors, size])
  const { events } = ofInstructor.session!.history
  for (const node of traitors)
    expect(
      events.findIndex(event => event.type === 'fault' && 'node' in event.fault && event.fault.node === node),
    ).toBeLessThan(events.findIndex(event => event.type === 'step' && event.node === node))
})

it('keeps a scenario’s traitor after a reload, and when the instructor takes the role away', async () => {
  const { ofInstructor, ofAnn } = await startClass('byzantine-generals', { scenario: 'traitor-commander' })
  for (const roles of [[{ student: ann, role: 'traitor' }], []] as const) {
    ofInstructor.applyLesson({ ...theClass!.lesson, roles })
    await wait(500)
  }
  expect(ofAnn.ownNode!.isTraitor).toBe(true)
  await advanceTimeUntilSettled(ofAnn.close())
  const reloaded = await advanceTimeUntilSettled(theClass!.open(ofAnn.room))
  await wait(3000)
  expect([reloaded.ownNode!.isTraitor, traitorsIn(ofInstructor)]).toEqual([true, [n1]])
})

it('asks a scenario’s traitor no questions', async () => {
  const { ofBob } = await startClass('byzantine-generals', { scenario: 'two-traitors', nodes: null, isPlayed: true })
  await wait(40_000)
  expect([ofBob.ownNode!.isTraitor, ofBob.player!.question]).toEqual([true, null])
  expect(ofBob.cluster.node(n2).obeyed).not.toBeNull()
})

it('withdraws the question of a student who becomes a traitor', async () => {
  const { ofInstructor, ofBob } = await startClass('byzantine-generals', { scenario: 'loyal', isPlayed: true })
  await wait(30_000)
  expect(ofBob.player!.question).not.toBeNull()
  ofInstructor.applyLesson({ ...theClass!.lesson, roles: [{ student: bob, role: 'traitor' }] })
  await wait(1000)
  expect([ofBob.ownNode!.isTraitor, ofBob.player!.question]).toEqual([true, null])
})
