// A scenario plays in about half a minute, pauses at its key moments, and can be replayed from its end. These tests
// drive the frames with a fake clock.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { reconnectNetwork } from '../../../../../src/elements/lab/panels/panels.ts'
import { PlaybackController } from '../../../../../src/elements/lab/playback/controller.ts'
import type { Experiment } from '../../../../../src/lab/experiment.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../../../src/lab/key-moments.ts'
import { momentsOf, violationsOf } from '../../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import lostWrites from '../../../../../src/protocols/lost-writes/lab.ts'
import ping from '../../../../../src/protocols/ping/lab.ts'
import raft from '../../../../../src/protocols/raft/lab.ts'

const frameMs = 50
let nowMs = 0
let nextFrame: FrameRequestCallback | null = null

beforeEach(() => {
  nextFrame = null
  vi.stubGlobal('performance', { now: () => nowMs })
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => {
    nextFrame = callback
    return 1
  })
  vi.stubGlobal('cancelAnimationFrame', () => void (nextFrame = null))
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
})
afterEach(() => void vi.unstubAllGlobals())

function open(experiment: Omit<Experiment, 'seed'>) {
  const session = new LabSession(new SimulatedRun({ seed: 1, ...experiment }))
  keyMomentsOf(session.run).findAll()
  const host = { addController() {}, removeController() {}, requestUpdate() {}, updateComplete: Promise.resolve(true) }
  const playback = new PlaybackController(
    host,
    () => session,
    () => true,
  )
  return { session, playback }
}

/** Until playback ends. Returns its duration, and the positions at which it stayed for longer than the way between two moments takes. */
function playOut({ session, playback }: ReturnType<typeof open>) {
  const [startMs, rests] = [nowMs, new Set<number>()]
  let [position, sinceMs] = [-1, 0]
  playback.play()
  while (playback.isPlaying) {
    nowMs += frameMs
    nextFrame!(nowMs)
    if (session.position !== position) [position, sinceMs] = [session.position, nowMs]
    else if (nowMs - sinceMs >= 1_600) rests.add(position)
  }
  return { seconds: (nowMs - startMs) / 1_000, rests: [...rests] }
}

test.each([
  ['raft', { lab: raft, scenario: 'two-leaders' }],
  ['ping', { lab: ping, scenario: 'closed-lid' }],
  ['lost-writes', { lab: lostWrites, scenario: 'last-writer-wins' }],
  ['ping without key moments', { lab: ping, scenario: 'calm', nodeCount: 4 }],
])('%s plays in about half a minute, plus the time to read its captions', (_, experiment) => {
  const opened = open(experiment)
  const { seconds } = playOut(opened)
  // Playback ends at the last caption instead of resting there. Readers get 200 words per minute.
  const captions = momentsOf(opened.session.run).flatMap(moment =>
    moment.type === 'keyMoment' ? moment.keyMoment.caption : [],
  )
  const readingSeconds = 0.3 * captions.slice(0, -1).flatMap(caption => caption.split(' ')).length
  expect(seconds).toBeGreaterThan(Math.max(18, readingSeconds))
  expect(seconds - readingSeconds).toBeLessThan(40)
})

test('playback pauses at each key moment, stops at the last one, and can then restart', () => {
  const opened = open({ lab: raft, scenario: 'two-leaders' })
  const positions = momentsOf(opened.session.run).map(({ position }) => position)
  expect(playOut(opened).rests).toEqual(positions.slice(0, -1))
  expect(opened.session.position).toBe(positions.at(-1))
  expect(opened.playback.isAtEnd).toBe(true)
  opened.playback.play()
  expect(opened.session.position).toBe(0)
})

test("after a reader's action, playback pauses at the moments that still occur and plays to the end", () => {
  const opened = open({ lab: ping, scenario: 'closed-lid' })
  const { session } = opened
  session.goToKeyMoment('all-there')
  session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[1]!, disk: 'synced' } })
  const { rests } = playOut(opened)
  const names = momentsOf(session.run).flatMap(one =>
    one.type === 'keyMoment' && rests.includes(one.position) ? [one.keyMoment.name] : [],
  )
  expect(names).toEqual(['lid-closes', 'silence', 'there-again'])
  expect(session.atMs).toBe(8_000)
})

test("after a reader's action, playback speeds through uneventful stretches", () => {
  const opened = open({ lab: ping, scenario: 'closed-lid' })
  opened.session.goToKeyMoment('there-again')
  opened.session.perform({ type: 'fault', fault: { type: 'crash', node: opened.session.members[1]!, disk: 'synced' } })
  const { run, atMs } = opened.session
  const { seconds } = playOut(opened)
  expect(opened.session.atMs).toBe(run.endMs)
  expect(seconds).toBeLessThan((15 * (run.endMs! - atMs)) / run.endMs!) // half the time that it takes with news
})

test('after a repair at the end of a run, playback continues until the replicas converge', () => {
  const opened = open({ lab: lostWrites, scenario: 'last-writer-wins' })
  const { session, playback } = opened
  session.goToKeyMoment('two-carts')
  const node = session.members[0]!
  session.perform({ type: 'fault', fault: { type: 'cut', from: node, to: null } })
  session.perform({ type: 'fault', fault: { type: 'cut', from: null, to: node } })
  playOut(opened)
  expect(session.atMs).toBe(7_000)
  reconnectNetwork(session, () => playback.play())
  expect(session.atMs).toBe(7_000)
  playOut(opened)
  expect(session.atMs).toBe(12_000)
  expect(violationsOf(session.run).map(({ property }) => property)).not.toContain('convergence')
})

test('playback pauses at a violation that was not known in advance', () => {
  const opened = open({ lab: ping, scenario: 'slow-answers', mutant: 'takesOldAnswers' })
  const { rests } = playOut(opened)
  expect(rests).toContain(violationsOf(opened.session.run)[0]!.position)
})

test('a live run is polled ten times a second rather than on every frame', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const { session, playback } = open({ lab: ping })
  vi.spyOn(session, 'isLive', 'get').mockReturnValue(true)
  playback.play()
  vi.advanceTimersByTime(99)
  expect([nextFrame, playback.isPlaying]).toEqual([null, true])
  vi.advanceTimersByTime(1)
  expect(nextFrame).not.toBeNull()
  nextFrame!(nowMs)
  playback.pause()
  expect([vi.getTimerCount(), playback.isPlaying]).toEqual([0, false])
  vi.useRealTimers()
})
