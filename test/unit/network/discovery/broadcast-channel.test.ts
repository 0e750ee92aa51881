// BroadcastChannel adapter: which tabs a message wakes, and the traffic of idle tabs. The channels are Node's own, the
// clock is simulated.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import {
  broadcastChannelAdapter,
  discoveryIntervalMs,
  discoveryJitterMs,
  unansweredRoundsMax,
} from '../../../../src/network/discovery/broadcast-channel.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'
import { eventually } from '../eventually.ts'

const roundMsMax = discoveryIntervalMs + discoveryJitterMs
const wordsHeard: string[] = []
const Real = BroadcastChannel
const opened: { adapter: NetworkAdapter; received: number; close: () => void }[] = []

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  vi.stubGlobal(
    'BroadcastChannel',
    class extends Real {
      constructor(name: string) {
        super(name)
        this.addEventListener('message', () => wordsHeard.push(name))
      }
    },
  )
})
afterEach(() => {
  for (const { close } of opened.splice(0)) close()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

const settle = async () => {
  for (let turn = 0; turn < 20; turn++) await new Promise(resolve => setImmediate(resolve))
}

/** Advances the clock in small steps, and delivers the messages of each. */
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 25) {
    vi.advanceTimersByTime(25)
    await settle()
  }
}

/** Opens tabs that all see each other. */
async function tabs(count: number) {
  const channel = `test ${crypto.randomUUID()}`
  for (let number = 0; number < count; number++) {
    const adapter = broadcastChannelAdapter({ channel, self: peerId(`tab${number}`) })
    const tab = { adapter, received: 0, close: adapter.open({ receive: () => tab.received++, peersChanged: () => {} }) }
    opened.push(tab)
  }
  await eventually(() => opened.map(({ adapter }) => adapter.peers().length)).toEqual(Array(count).fill(count - 1))
  wordsHeard.length = 0
  return { channel, all: opened }
}

it('a message between two tabs does not wake a third', async () => {
  const { all } = await tabs(6)
  for (let number = 0; number < 10; number++) all[0]!.adapter.send(all[1]!.adapter.self, new Uint8Array(9))
  await eventually(() => all[1]!.received).toBe(10)
  expect(wordsHeard).toHaveLength(10)
  expect(new Set(wordsHeard).size).toBe(1)
})

it('only one idle tab sends the discovery request, and each tab answers everyone at once', async () => {
  const { channel } = await tabs(6)
  await pass(10 * roundMsMax)
  const rounds = (10 * roundMsMax) / discoveryIntervalMs
  expect(new Set(wordsHeard)).toEqual(new Set([channel]))
  // A request and five answers, each received by five; two requests at the same moment are answered twice.
  expect(wordsHeard.length).toBeGreaterThanOrEqual(9 * 6 * 5)
  expect(wordsHeard.length).toBeLessThan(2 * rounds * 6 * 5)
})

it('a tab that stops answering is removed within eight seconds, and no other is', async () => {
  const { channel, all } = await tabs(3)
  const mute = await fallenSilent(channel, all)
  await eventually(() => all.map(({ adapter }) => adapter.peers().length)).toEqual([3, 3, 3])
  await pass((unansweredRoundsMax + 1) * roundMsMax)
  expect(all.map(({ adapter }) => adapter.peers().includes(mute))).toEqual([false, false, false])
  expect(all.map(({ adapter }) => adapter.peers().length)).toEqual([2, 2, 2])
})

it('ten tabs that join at once do not cause others to be removed', async () => {
  const { channel, all } = await tabs(3)
  const here = all.map(({ adapter }) => adapter.self)
  const seen: PeerId[][] = []
  all[0]!.close()
  opened[0] = {
    ...all[0]!,
    close: all[0]!.adapter.open({ receive: () => {}, peersChanged: peers => seen.push([...peers]) }),
  }
  await eventually(() => seen.at(-1)?.length).toBe(2)
  seen.length = 0
  for (let number = 0; number < 10; number++) {
    const adapter = broadcastChannelAdapter({ channel, self: peerId(`late${number}`) })
    opened.push({ adapter, received: 0, close: adapter.open({ receive: () => {}, peersChanged: () => {} }) })
  }
  await eventually(() => seen.at(-1)?.length).toBe(12)
  for (const peers of seen) expect(peers).toEqual(expect.arrayContaining(here.slice(1)))
})

/** A tab that all others have discovered, and that closes its channels without a `bye`. */
async function fallenSilent(channel: string, all: typeof opened): Promise<PeerId> {
  const mute = peerId('mute')
  const close = broadcastChannelAdapter({ channel, self: mute }).open({ receive: () => {}, peersChanged: () => {} })
  await eventually(() => all.every(({ adapter }) => adapter.peers().includes(mute))).toBe(true)
  const post = vi.spyOn(Real.prototype, 'postMessage').mockImplementation(() => {})
  close()
  post.mockRestore()
  return mute
}
