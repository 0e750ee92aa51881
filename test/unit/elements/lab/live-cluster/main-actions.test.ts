// Runs every lab on three in-memory tabs, under its background workload, and performs its first main action in two of them.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { performLiveAction } from '../../../../../src/elements/lab/live-cluster/live-action.ts'
import { LiveLabSession } from '../../../../../src/elements/lab/live-cluster/live-lab-session.ts'
import { SameBrowserPeers } from '../../../../../src/elements/lab/live-cluster/same-browser-peers.ts'
import { mainActionsOf } from '../../../../../src/elements/lab/panels/perform-main-action.ts'
import { labNames } from '../../../../../src/elements/lab/protocol-loaders.ts'
import { requireLab } from '../../../../../src/elements/lab/session/open-from-attributes.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { type Lab, openingScenarioOf } from '../../../../../src/lab/define-lab.ts'
import { advanceTimeUntilSettled as settle } from '../../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../../../services/cluster/in-memory-pages.ts'
import { drawSession } from '../diagram/draw-session.ts'

/** Mining needs real time and workers, so only the end-to-end test covers it. */
const labs = (await Promise.all(labNames.map(requireLab))).filter(lab => !lab.hasMiners)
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

test.for(labs)('$name answers its first action, and violates no property by accident', async lab => {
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

test.for([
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

test('a tab sees the others’ latest actions, newest first, until the run is replaced', async () => {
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
