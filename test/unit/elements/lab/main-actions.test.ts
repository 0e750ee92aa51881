// Performs each lab's main actions in the simulator and on three in-memory tabs.

import { afterEach, assert, beforeEach, describe, expect, it, vi } from 'vitest'
import { labNames } from '../../../../src/elements/lab/protocol-loaders.ts'
import { openFromAttributes, requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { msg } from '../../../../src/engine/core/text.ts'
import { type Lab, openingScenarioOf } from '../../../../src/lab/define-lab.ts'
import {
  type ActionResult,
  mainActionsOf,
  performMainAction,
  undoingFaultOf,
} from '../../../../src/lab/interactive/perform-main-action.ts'
import { statusOf } from '../../../../src/lab/interactive/send-request.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import type { MainAction } from '../../../../src/lab/main-action.ts'
import type { Scenario } from '../../../../src/lab/scenario.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { performLiveAction } from '../../../../src/services/live-lab/live-action.ts'
import { LiveLabSession } from '../../../../src/services/live-lab/live-lab-session.ts'
import { SameBrowserPeers } from '../../../../src/services/page/same-browser-peers.ts'
import { isInSample } from '../../../support/tiers.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../../services/cluster/in-memory-pages.ts'
import { drawSession } from './diagram/draw-session.ts'

const labs = await Promise.all(labNames.filter(isInSample).map(requireLab))
const pages = pagesWithFakeTimers()
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

// A real BroadcastChannel ignores fake timers.
beforeEach(() => void vi.spyOn(SameBrowserPeers.prototype, 'has').mockReturnValue(true))
afterEach(() => void vi.restoreAllMocks())

async function openTab(name: string, lab: Lab, attributes = {}): Promise<LiveLabSession> {
  const options = { lab, room: pages.join(name), attributes, isPrivate: true, nameOf: String }
  const live = await settle(LiveLabSession.open({ ...options, onChange() {}, onError: expect.fail }))
  await wait(1500)
  return live
}

async function performFirstAction(tab: LiveLabSession): Promise<void> {
  let outcome = 'unavailable'
  let isDone = false
  void performLiveAction(tab, mainActionsOf(tab.session)[0]!, {
    user: 'Zoe',
    restart: traitor => tab.restart(undefined, { traitor }),
    onProgress() {},
    onReport: report => (outcome = report.outcome),
  }).finally(() => (isDone = true))
  while (!isDone) await wait(1000)
  expect(outcome).toMatch(/answered|injected/)
}

const perform = (action: MainAction, session: LabSession, user = 'Zoe') =>
  performMainAction(action, { session, user, restartLive: () => expect.unreachable() })

const label = msg('Try it')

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

/** A live run has the lab's live options and no script. */
function startLikeLive(lab: Lab): LabSession {
  const { name, nodeCount, options } = openingScenarioOf(lab)
  const scenario = {
    name,
    description: '',
    nodeCount: Math.max(3, lab.onRealPeers?.initialNodes ?? nodeCount),
    durationMs: 90_000,
    options: { ...options, ...lab.onRealPeers?.options },
  }
  const session = new LabSession(new SimulatedRun({ lab: { ...lab, scenarios: [scenario] }, scenario: name, seed: 1 }))
  session.play(3_000)
  return session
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

  if (lab.hasMiners) return // Live mining needs real time and workers, so only the browser sweep covers it.

  it('shows the first action in the diagram', () => {
    const [session, control] = [startLikeLive(lab), startLikeLive(lab)]
    expect(perform(mainActionsOf(session)[0]!, session)).not.toBe(false)
    const diagramsAt = (atMs: number) =>
      [session, control].map(one => {
        one.run.advanceTo(Math.max(atMs, one.run.nowMs))
        one.goToTime(atMs)
        return drawSession(one).diagram
      })
    const [changed, unchanged] = diagramsAt(session.atMs + 1_900)
    expect(changed).not.toEqual(unchanged)
  })

  it('answers its first action on live tabs, and violates no property by accident', async () => {
    const [ann, bob, cyd] = [await openTab('ann', lab), await openTab('bob', lab), await openTab('cyd', lab)]
    expect(
      ann.cluster.nodes
        .filter(node => !node.isBot)
        .map(node => node.peer)
        .sort(),
    ).toEqual(['ann', 'bob', 'cyd'])
    await performFirstAction(cyd)
    if (!lab.isOneShot) await performFirstAction(bob)
    const { session } = ann
    session.goTo(session.history.length)
    const { breaks = [] } = openingScenarioOf(lab)
    expect(
      session.propertyReports.filter(({ id, verdict }) => verdict.type === 'violated' && !breaks.includes(id)),
    ).toEqual([])
    // A page would hide an error in the lab's diagram behind the generic one.
    expect(() => drawSession(session)).not.toThrow()
  })
})

it.for([
  ['leader-follower', 'chain'],
  ['lost-writes', 'one-leader-region'],
  ['sharding', 'compound-key'],
  ['sharding', 'denormalized-join'],
] as const)('%s answers its first action in the variant %s', async ([name, scenario]) => {
  const lab = await requireLab(name)
  const tabs = [
    await openTab('ann', lab, { scenario }),
    await openTab('bob', lab, { scenario }),
    await openTab('cyd', lab, { scenario }),
  ]
  for (const tab of tabs) await performFirstAction(tab)
  const { session } = tabs[0]!
  session.goTo(session.history.length)
  expect(session.run.header.scenario).toBe(scenario)
  expect(session.propertyReports.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
  expect(() => drawSession(session)).not.toThrow()
})

it('a tab sees the others’ latest actions, newest first, until the run is replaced', async () => {
  const lab = await requireLab('ping')
  const [ann, bob, cyd] = [await openTab('ann', lab), await openTab('bob', lab), await openTab('cyd', lab)]
  for (const [action, tab] of [cyd, bob, ann, cyd].entries()) {
    tab.actionFeed!.publish({ action, step: 'perform', node: peerId('n2'), outcome: 'injected' })
    await wait(1000)
  }
  expect(ann.actionFeed!.ofOthers).toMatchObject([
    { author: 'cyd', action: 3 },
    { author: 'bob', action: 1 },
  ])
  await settle(ann.restart())
  expect(ann.actionFeed!.ofOthers).toEqual([])
})
