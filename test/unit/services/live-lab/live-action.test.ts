// Presses a main action once, at each stage of another tab's arrival.

// @module-tag ci

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { mainActionsOf } from '../../../../src/lab/interactive/perform-main-action.ts'
import { statusOf } from '../../../../src/lab/interactive/send-request.ts'
import { type ActionProgress, performLiveAction } from '../../../../src/services/live-lab/live-action.ts'
import { LiveLabSession } from '../../../../src/services/live-lab/live-lab-session.ts'
import { SameBrowserPeers } from '../../../../src/services/page/same-browser-peers.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

// A real BroadcastChannel ignores fake timers.
beforeEach(() => void vi.spyOn(SameBrowserPeers.prototype, 'has').mockReturnValue(true))
afterEach(() => void vi.restoreAllMocks())

async function openTab(protocol: string, room: ReturnType<typeof pages.join>, attributes = {}) {
  const options = { lab: await requireLab(protocol), room, attributes, isPrivate: true, nameOf: String }
  return await settle(LiveLabSession.open({ ...options, onChange() {}, onError: expect.fail }))
}

async function startRun(protocol: string, attributes = {}): Promise<LiveLabSession> {
  const tab = await openTab(protocol, pages.join('ann'), attributes)
  tab.workloadSwitch.set(false)
  await wait(5000)
  return tab
}

/** Presses the first action. Returns a function that reads its current outcome. */
function press(tab: LiveLabSession): () => unknown {
  let latest: ActionProgress
  void performLiveAction(tab, mainActionsOf(tab.session)[0]!, {
    user: 'Zoe',
    restart: traitor => tab.restart(undefined, { traitor }),
    onProgress: progress => (latest = progress),
    onReport: report => tab.actionFeed.publish(report),
  })
  return () => (typeof latest.result === 'object' ? statusOf(latest.result[0]!, tab.session)?.type : latest.result)
}

const interventionsOf = ({ session }: LiveLabSession): string[] =>
  session.history.events.flatMap(event => {
    if (event.type === 'fault') return [event.fault.type]
    return event.type === 'step' && event.input.type === 'request' ? ['request'] : []
  })

const stages = ['has entered the room', 'has stopped the old run', 'has started the new run'] as const

for (const [protocol, intervention, outcome] of [
  ['raft', 'request', 'answered'],
  ['ping', 'crash', 'injected'],
  ['byzantine-generals', 'byzantine', 'injected'],
] as const)
  test.for(stages)(`${protocol}: an action takes effect once if it is pressed when a new tab %s`, async stage => {
    const ann = await startRun(protocol, { nodes: '4' })
    const pressOnce = vi.fn<() => void>().mockImplementationOnce(() => void press(ann))
    if (stage === 'has stopped the old run')
      ann.cluster.watch(({ type }) => type === 'fault' && queueMicrotask(pressOnce))
    if (stage === 'has started the new run') ann.cluster.on('run', pressOnce)
    const room = pages.join('bob')
    await wait(500)
    if (stage === 'has entered the room') pressOnce()
    await wait(6000) // The tab is slow to load.
    const bob = await openTab(protocol, room)
    await wait(10_000)
    expect(bob.cluster.ownNode).toBe('n2')
    expect(interventionsOf(bob)).toEqual([intervention])
    expect(bob.actionFeed.ofOthers).toMatchObject([{ author: 'ann', outcome }])
  })

async function withUnansweredRequest() {
  const ann = await startRun('paxos')
  for (const node of ann.cluster.members.slice(1)) ann.cluster.injectFault({ type: 'pause', node })
  const outcome = press(ann)
  await wait(200)
  expect(outcome()).toBe('waiting')
  return { ann, outcome }
}

test('a request that a new tab interrupts is sent again in the next run', async () => {
  const { ann, outcome } = await withUnansweredRequest()
  await openTab('paxos', pages.join('bob'))
  await wait(5000)
  expect([outcome(), interventionsOf(ann)]).toEqual(['answered', ['request']])
})

test('a request is not sent again after a participant restarts the run', async () => {
  const { ann } = await withUnansweredRequest()
  await settle(ann.restart())
  await wait(5000)
  expect(interventionsOf(ann)).toEqual([])
})

test('a request that was answered before a tab arrived is not sent again', async () => {
  const ann = await startRun('paxos')
  press(ann)
  await wait(2000)
  await openTab('paxos', pages.join('bob'))
  await wait(5000)
  expect(interventionsOf(ann)).toEqual([])
})

test('a tab that never finishes joining only delays an action', async () => {
  const ann = await startRun('paxos')
  pages.join('bob')
  await wait(500)
  const outcome = press(ann)
  expect(outcome()).toBe('pending')
  await wait(17_000)
  expect(outcome()).toBe('answered')
})

test('an action is reported as unavailable if no node qualifies in time', async () => {
  const ann = await startRun('paxos')
  for (const node of ann.cluster.members) ann.cluster.injectFault({ type: 'pause', node })
  await wait(1000)
  const outcome = press(ann)
  expect(outcome()).toBe('pending')
  await wait(16_000)
  expect(outcome()).toBe(false)
})
