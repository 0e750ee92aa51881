// Labs run live on in-memory rooms here, as they would in the tabs of one browser.

// @module-tag ci

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { captionOf, textsOfMoment } from '../../../../src/elements/lab/caption.ts'
import { hostedNodesText, restartText } from '../../../../src/elements/lab/live-cluster/node-labels.ts'
import { ownerLabelsOf, ownNodeOf } from '../../../../src/elements/lab/node-owners.ts'
import { createRunCaptions } from '../../../../src/elements/lab/panels/run-captions.ts'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { mainActionsOf, performMainAction } from '../../../../src/lab/interactive/perform-main-action.ts'
import { currentQuestion, submitAnswer, turnsOf } from '../../../../src/lab/interactive/play-the-node.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { momentsOf, violationsOf } from '../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { englishLabTexts } from '../../../../src/lab/texts.ts'
import { english } from '../../../../src/locales/translator.ts'
import generals from '../../../../src/protocols/byzantine-generals/lab.ts'
import gossip from '../../../../src/protocols/gossip/lab.ts'
import termination from '../../../../src/protocols/termination/lab.ts'
import { LiveLabSession } from '../../../../src/services/live-lab/live-lab-session.ts'
import { KnownNames } from '../../../../src/services/page/known-names.ts'
import { SameBrowserPeers } from '../../../../src/services/page/same-browser-peers.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
const nameOf = (peer: string) => peer.toUpperCase()

// A real BroadcastChannel ignores fake timers.
beforeEach(() => void vi.spyOn(SameBrowserPeers.prototype, 'has').mockReturnValue(true))
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

async function openTab(
  name: string,
  lab: Lab,
  { isPrivate = true, attributes = {}, storage = memoryStorage() } = {},
): Promise<LiveLabSession> {
  const options = {
    lab,
    room: pages.join(name, storage),
    attributes,
    isPrivate,
    nameOf,
    onChange() {},
    onError: expect.fail,
  }
  const live = await settle(LiveLabSession.open(options))
  await wait(1500)
  return live
}

function atEnd({ session }: LiveLabSession) {
  session.goTo(session.history.length)
  return session
}

const hostsOf = ({ cluster }: LiveLabSession) => cluster.nodes.map(({ peer }) => peer).join(' ')

test('each new tab takes over some of gossip’s bots, and every restart is explained', async () => {
  const ann = await openTab('ann', gossip)
  expect(restartText(ann, nameOf, english)).toBeNull()
  const bob = await openTab('bob', gossip)
  expect(hostsOf(ann)).toBe('ann bob ann bob ann bob ann bob')
  expect(restartText(ann, nameOf, english)).toMatch(/^Run 2: BOB’s tab joined.*All nodes were reset/)
  expect(restartText(bob, nameOf, english)).toMatch(/^Run 2: this tab joined/)
  await openTab('cyd', gossip)
  expect(hostsOf(ann)).toBe('ann bob cyd ann bob cyd ann bob')
  for (const tab of [ann, bob]) expect(restartText(tab, nameOf, english)).toMatch(/^Run 3: CYD’s tab joined/)
  await settle(ann.restart())
  await wait(500)
  expect(restartText(ann, nameOf, english)).toBeNull()
  expect(restartText(bob, nameOf, english)).toBe('The lab switched to a run that ANN started.')
})

test('a tab that returns to its run says so, until the next run', async () => {
  await openTab('ann', gossip)
  const bob = await openTab('bob', gossip)
  await settle(bob.close().then(() => bob.room.leave()))
  const returned = await openTab('bob', gossip, { storage: bob.room.storage })
  expect(restartText(returned, nameOf, english)).toMatch(/^This tab rejoined its earlier run/)
  await settle(returned.restart())
  expect(restartText(returned, nameOf, english)).toBeNull()
})

test('another device joins gossip as a new node, without a restart', async () => {
  const ann = await openTab('ann', gossip, { isPrivate: false })
  await openTab('bob', gossip, { isPrivate: false })
  expect(hostsOf(ann)).toBe(`${'ann '.repeat(8)}bob`)
  expect(ann.previous).toBeNull()
})

test('gossip needs no quorum, and a closed tab is named once rather than on each of its bots', async () => {
  const [ann, bob] = [await openTab('ann', gossip), await openTab('bob', gossip)]
  await ann.close()
  await wait(3000)
  expect(bob.cluster.nodes.filter(node => node.isReachable)).toHaveLength(4)
  expect(bob.cluster.hasQuorum).toBe(true)
  expect([...ownerLabelsOf(atEnd(bob), english).values()]).toEqual(['ANN’s tab left', 'BOB', ...Array(6).fill('Bot')])
  const crashed = drawSession(bob.session).nodes.filter(({ badge }) => badge === 'crashed')
  expect(crashed.map(({ caption }) => caption)).toEqual([undefined, 'crashed', 'crashed', 'crashed'])
})

test('a tab that leaves is not blamed for an earlier crash of its node', async () => {
  const lab = await requireLab('two-phase-commit')
  const [ann, bob] = [await openTab('ann', lab), await openTab('bob', lab)]
  bob.cluster.injectFault({ type: 'crash', node: peerId('n2'), disk: 'synced' })
  await wait(1000)
  await bob.close()
  await wait(3000)
  const runCaptions = createRunCaptions({ language: { t: english }, lab: { isFollowing: false } })
  const texts = { labTexts: englishLabTexts(lab), t: english, runCaptions }
  const titles = momentsOf(ann.session.run).map(moment => textsOfMoment(moment, ann.session, texts).title)
  expect(titles).toEqual(['n2 crashes. Its saved state remains', 'BOB’s tab left, so n4 is down'])
})

test('a recording that starts late shows a notice until it has caught up', async () => {
  await openTab('ann', gossip)
  const bob = await openTab('bob', gossip)
  await wait(10_000)
  const runCaptions = createRunCaptions({ language: { t: english }, lab: { isFollowing: false } })
  const caption = () => captionOf(atEnd(bob), { labTexts: englishLabTexts(gossip), t: english, runCaptions }).text
  expect(caption()).not.toContain('Catching up')
  bob.stopRecording()
  expect(caption()).toContain('Catching up with the live run (0%)')
  await wait(1000)
  expect(caption()).not.toContain('Catching up')
})

test('a recording that starts after a tab has closed dates the crash to its own start', async () => {
  const [ann, bob] = [await openTab('ann', gossip), await openTab('bob', gossip)]
  await ann.close()
  await wait(5000)
  bob.stopRecording() // A reload loses the recording, too.
  const startMs = bob.cluster.nowMs
  const { recording } = bob
  await wait(3000)
  const crashes = recording.events.filter(event => event.type === 'fault' && event.fault.type === 'crash')
  expect(crashes.map(({ atMs }) => atMs)).toEqual(Array(4).fill(expect.closeTo(startMs, -2)))
})

test.each([
  { nodes: '4', traitor: null, scenario: 'loyal', outcome: /^The loyal generals agree to attack\.$/ },
  { nodes: '4', traitor: null, outcome: /^The loyal generals agree to attack, despite the traitor\.$/ },
  { nodes: '4', traitor: peerId('n3'), outcome: /^The loyal generals agree to attack, despite the traitor\.$/ },
  { nodes: '4', traitor: peerId('n1'), outcome: /^The loyal generals agree to \w+, despite the traitor\.$/ },
  { nodes: '3', traitor: peerId('n3'), outcome: /^The loyal generals are split: 1 for attack and 1 for retreat\.$/ },
])('$nodes live generals with traitor $traitor state their outcome and terminate', async options => {
  const ann = await openTab('ann', generals, {
    attributes: { nodes: options.nodes, scenario: options.scenario ?? null },
  })
  await settle(ann.restart(undefined, { traitor: options.traitor }))
  const captions = createRunCaptions({ language: { t: english }, lab: { isFollowing: false } })
  const stateOf = (session: LiveLabSession['session']) => ({
    caption: captions.ofOutcome(session, englishLabTexts(generals))?.text,
    termination: session.propertyReports.find(({ id }) => id === 'termination')!.verdict.type,
  })
  const undecided = { caption: undefined, termination: 'unknown' }
  await wait(2000)
  expect(stateOf(atEnd(ann))).toEqual(undecided)
  await wait(3000)
  expect(stateOf(atEnd(ann))).toEqual({ caption: expect.stringMatching(options.outcome), termination: 'holds' })
  ann.session.goToTime(2000)
  expect(stateOf(ann.session)).toEqual(undecided)
})

test('a new tab knows the name of a tab that has left', async () => {
  const stored = new Map<string, string>()
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) })
  const [ann, bob] = [pages.join('ann'), pages.join('bob')]
  const before = new KnownNames(ann)
  bob.setName('Bobby')
  await wait(1000)
  expect(before.nameOf(bob.self)).toBe('Bobby')
  await settle(Promise.all([ann.leave(), bob.leave()]))
  const after = new KnownNames(pages.join('cyd'))
  expect(after.nameOf(bob.self)).toBe('Bobby')
})

test('a live run of Safra’s algorithm ends by announcing termination', async () => {
  const ann = await openTab('ann', termination, { attributes: { scenario: 'who-counts-calls' } })
  const captions = createRunCaptions({ language: { t: english }, lab: { isFollowing: false } })
  const outcome = () => captions.ofOutcome(atEnd(ann), englishLabTexts(termination))?.text
  expect(outcome()).toBeUndefined()
  while (outcome() === undefined) await wait(5000) // Nodes create work at random, so the duration varies.
  expect(outcome()).toBe('The initiator has announced termination, and every running node is passive.')
  expect(ann.session.propertyReports.find(({ id }) => id === 'eventual-detection')!.verdict.type).toBe('holds')
})

async function performFirstAction(tab: LiveLabSession): Promise<void> {
  const session = atEnd(tab)
  expect(performMainAction(mainActionsOf(session)[0]!, { session, user: 'Zoe', restartLive() {} })).not.toBe(false)
  await wait(15_000)
}

test('a caption does not quote a name that contains a space', async () => {
  const lab = await requireLab('two-phase-commit')
  const ann = await openTab('ann', lab)
  await settle(ann.cluster.request(peerId('n1'), { type: 'book', traveler: 'Ann Lee' }))
  await wait(1000)
  const { text } = captionOf(atEnd(ann), { labTexts: englishLabTexts(lab), t: english, runCaptions: null })
  expect(text).toContain('commits Ann Lee’s transaction.')
})

const diagramOf = (tab: LiveLabSession) => JSON.stringify(drawSession(atEnd(tab)).diagram)

test.each([
  { name: 'quorum-store', shown: /Platform for the 8:44 train(.*"text":"1","hue"){3}/ },
  { name: 'gossip', shown: /"type":"metric","value":[1-8],/ },
  { name: 'lost-writes', shown: /"cells":\[\{"text":"[^"]+"(,"hue"|\})/ },
])('$name still shows the data after the tab that wrote it reloads', async ({ name, shown }) => {
  const lab = await requireLab(name)
  await openTab('ann', lab)
  const bob = await openTab('bob', lab)
  expect(diagramOf(bob)).not.toMatch(shown)
  await performFirstAction(bob)
  expect(diagramOf(bob)).toMatch(shown)
  await settle(bob.close().then(() => bob.room.leave()))
  const reloaded = await openTab('bob', lab, { storage: bob.room.storage })
  await wait(5000)
  expect(reloaded.cluster.manifest.id).toBe(bob.cluster.manifest.id)
  expect(diagramOf(reloaded)).toMatch(shown)
})

test('a tab lists the nodes that would crash if it closed, and highlights only its own', async () => {
  const lab = await requireLab('pbft')
  await openTab('ann', lab)
  const bob = await openTab('bob', lab)
  expect(hostedNodesText(bob.cluster, english)).toBe('This tab runs n2 and n4, so closing it crashes 2 of the 4 nodes.')
  expect(ownNodeOf(atEnd(bob))).toBe('n2')
  await openTab('cyd', lab)
  expect(hostedNodesText(bob.cluster, english)).toBe('This tab runs n2, so closing it crashes that node.')
})

test('Chord shows a new tab the finger table of its own node', async () => {
  const lab = await requireLab('chord')
  await openTab('ann', lab)
  const bob = await openTab('bob', lab)
  expect(diagramOf(bob)).toContain('Finger table of n9')
})

test('Chord counts replicas after a store', async () => {
  const ann = await openTab('ann', await requireLab('chord'))
  await wait(15_000)
  await performFirstAction(ann)
  expect(diagramOf(ann)).toMatch(/"value":[1-8],"text":"replicas?"/)
})

test('a live BitTorrent run ends when every peer has the file', async () => {
  const lab = await requireLab('files')
  const ann = await openTab('ann', lab)
  const captions = createRunCaptions({ language: { t: english }, lab: { isFollowing: false } })
  const outcome = () => captions.ofOutcome(atEnd(ann), englishLabTexts(lab))?.text
  expect(outcome()).toBeUndefined()
  await performFirstAction(ann)
  while (outcome() === undefined) await wait(5000) // Peers are unchoked at random, so the duration varies.
  expect(outcome()).toBe('Every peer has all the pieces and is now a seeder.')
})

test('an idle proof-of-work run asks for mining rather than for a payment', async () => {
  const lab = await requireLab('proof-of-work')
  const session = new LabSession(new SimulatedRun({ lab, seed: 1 }))
  const captions = createRunCaptions({ language: { t: english }, lab: { isFollowing: false } })
  expect(captions.ofIdleLiveRun(session, englishLabTexts(lab))).toContain('choose “Start mining”')
})

test.each([
  ['Attack', []],
  ['Retreat', ['agreement', 'validity']],
])('a participant who plays a lieutenant and chooses %s violates %j on every page', async (label, violated) => {
  const exercises = (await generals.exercises!()).default
  const attributes = { scenario: 'loyal', options: JSON.stringify(exercises.liveOptions) }
  const ann = await openTab('ann', generals, { attributes })
  const bob = await openTab('bob', generals, { attributes })
  bob.session.perform({ type: 'play', node: bob.cluster.ownNode!, decisions: Object.keys(exercises.questions) })
  await wait(30_000)
  const question = currentQuestion(bob.session, exercises)!
  const answer = question.answers.find(answer => english(answer.label) === label)!
  expect(submitAnswer(bob.session, question, answer)).toBe(true)
  await wait(3000)
  expect(turnsOf(atEnd(bob), exercises)).toMatchObject([{ isCorrect: violated.length === 0 }])
  for (const tab of [ann, bob]) expect(violationsOf(tab.session.run).map(({ property }) => property)).toEqual(violated)
})

test('a ring that grew from one tab is lopsided until it restarts, and notices a tab that leaves', async () => {
  const chord = await requireLab('chord')
  const ann = await openTab('ann', chord)
  expect(ann.isLopsided).toBe(false)
  await openTab('bob', chord)
  const cleo = await openTab('cleo', chord)
  await wait(2000)
  expect([ann.isLopsided, ann.hasLostHost]).toEqual([true, false])
  await settle(ann.restart())
  await wait(2000)
  expect(ann.isLopsided).toBe(false)
  await settle(cleo.close())
  await wait(2000)
  expect([ann.cluster.hasQuorum, ann.hasLostHost]).toEqual([true, true])
  await settle(ann.restart())
  expect(ann.hasLostHost).toBe(false)
})
