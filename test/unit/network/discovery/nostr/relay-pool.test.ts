// Relay pool: which relays count as failed, and when they are replaced and tried again.

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { rankRelays } from '../../../../../src/network/discovery/nostr/public-relays.ts'
import { stableMs } from '../../../../../src/network/discovery/nostr/relay-connection.ts'
import {
  connectedRelaysMax,
  RelayPool,
  reconnectDelayMs,
  retiredMs,
} from '../../../../../src/network/discovery/nostr/relay-pool.ts'
import { FakeSocket } from './fake-socket.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const malformed = 'wss://bad host'
const relays = (count: number) => Array.from({ length: count }, (_, number) => `ws://127.0.0.1/${number}`)
const refusal = (reason: string) => JSON.stringify(['OK', 'id', false, reason])

function start(urls: readonly string[], topic = 'topic') {
  const sockets: FakeSocket[] = []
  const urlsOfSockets: string[] = []
  const onStatus = vi.fn()
  const openWebSocket = (url: string) => {
    if (!URL.canParse(url)) throw new SyntaxError('invalid URL')
    sockets.push(new FakeSocket())
    urlsOfSockets.push(url)
    return sockets.at(-1)!
  }
  const pool = new RelayPool({ urls, topic, openWebSocket, onStatus, received: () => true, opened: () => {} })
  onTestFinished(() => pool.close())
  const openAll = () => {
    for (const socket of sockets) socket.emit('open')
  }
  const ranksInUse = () =>
    urlsOfSockets.filter((_, index) => !sockets[index]!.isClosed).map(url => rankRelays(urls, topic).indexOf(url))
  return { pool, sockets, onStatus, openAll, ranksInUse }
}

describe('the relay pool', () => {
  it('reports and replaces a relay with a malformed address', () => {
    const urls = [malformed, ...relays(connectedRelaysMax)]
    const topic = [...'abcdefgh'].find(topic => rankRelays(urls, topic).at(-1) !== malformed)
    const { sockets, onStatus } = start(urls, topic)
    vi.advanceTimersByTime(0)
    expect(onStatus.mock.calls).toEqual([[malformed, expect.stringContaining('invalid URL')]])
    expect(sockets).toHaveLength(connectedRelaysMax)
  })

  it.each(['a probe', 'an event'])('closes a socket that stays silent after %s', cause => {
    const { pool, sockets, openAll } = start(relays(2))
    openAll()
    if (cause === 'a probe') pool.probe()
    else pool.publish({} as never)
    sockets[0]!.emit('message', '["EOSE","room"]')
    vi.advanceTimersByTime(6000)
    expect(sockets.map(({ isClosed }) => isClosed)).toEqual([false, true])
  })

  it('retries unreachable relays on a probe, but not one that has refused', () => {
    const { pool, sockets, ranksInUse } = start(relays(2))
    sockets[0]!.emit('close')
    sockets[1]!.emit('open')
    sockets[1]!.emit('message', refusal('rate-limited: slow down'))
    pool.probe()
    expect(ranksInUse()).toEqual([0])
  })

  it('leaves no timer when it is closed while it connects', () => {
    start([malformed, ...relays(1)]).pool.close()
    expect(vi.getTimerCount()).toBe(0)
  })

  it('replaces a relay whose socket does not open within 10 s', () => {
    const { sockets, onStatus } = start(relays(connectedRelaysMax + 1))
    for (const socket of sockets.slice(1)) socket.emit('open')
    vi.advanceTimersByTime(9999)
    expect(sockets).toHaveLength(connectedRelaysMax)
    vi.advanceTimersByTime(1)
    expect(sockets.map(({ isClosed }) => isClosed)).toEqual([true, false, false, false, false])
    expect(onStatus).toHaveBeenLastCalledWith(expect.any(String), 'the connection timed out')
  })

  it('leaves a failed relay alone for a minute', () => {
    const { sockets } = start(relays(1))
    sockets[0]!.emit('close')
    vi.advanceTimersByTime(59_999)
    expect(sockets).toHaveLength(1)
    vi.advanceTimersByTime(1)
    expect(sockets).toHaveLength(2)
  })

  it.each([
    { event: 'close', data: null, delayMs: reconnectDelayMs },
    { event: 'message', data: refusal('rate-limited: slow down'), delayMs: retiredMs },
  ] as const)('returns to the first relays, where newcomers look for it: %o', ({ event, data, delayMs }) => {
    const { sockets, openAll, ranksInUse } = start(relays(20))
    openAll()
    vi.advanceTimersByTime(stableMs)
    for (const socket of [...sockets]) socket.emit(event, data)
    openAll()
    vi.advanceTimersByTime(delayMs - 1)
    expect(ranksInUse()).toEqual([4, 5, 6, 7])
    vi.advanceTimersByTime(1)
    for (const socket of sockets.slice(-connectedRelaysMax, -1)) socket.emit('open')
    expect(ranksInUse()).toEqual([4, 0, 1, 2, 3]) // a substitute stays until its relay is open
    sockets.at(-1)!.emit('open')
    expect(ranksInUse()).toEqual([0, 1, 2, 3])
  })

  it('retries a relay that was working with exponential backoff', () => {
    const { sockets, openAll } = start(relays(1))
    openAll()
    vi.advanceTimersByTime(stableMs)
    const delaysS = Array.from({ length: 10 }, () => {
      const closedMs = performance.now()
      sockets.at(-1)!.emit('close')
      vi.advanceTimersToNextTimer()
      return Math.round((performance.now() - closedMs) / 1000)
    })
    expect(delaysS).toEqual([5, 10, 20, 40, 60, 60, 60, 60, 60, 60])
  })

  it.each(['pow', 'blocked', 'restricted', 'auth-required'])('does not return to a relay that says "%s"', policy => {
    const { sockets, openAll, ranksInUse } = start(relays(20))
    sockets[0]!.emit('message', refusal(`${policy}: members only`))
    openAll()
    vi.advanceTimersByTime(2 * retiredMs)
    expect(ranksInUse()).toEqual([1, 2, 3, 4])
  })

  it('retries relays that once worked, even if a flood has made them block this page repeatedly', () => {
    const { sockets, openAll, ranksInUse } = start(relays(20))
    openAll()
    for (const socket of sockets) socket.emit('message', JSON.stringify(['OK', 'id', true, '']))
    for (let round = 0; round < 2; round++) {
      for (const socket of [...sockets]) socket.emit('message', refusal('blocked: too many events'))
      openAll()
      vi.advanceTimersByTime(retiredMs)
      openAll()
      expect(ranksInUse()).toEqual([0, 1, 2, 3])
    }
  })

  it('tries the relays again at once when the network has returned', () => {
    const { pool, sockets, ranksInUse } = start(relays(20))
    for (const socket of sockets) socket.emit('close') // also those that are added meanwhile
    expect(ranksInUse()).toEqual([])
    pool.retryNow()
    expect(ranksInUse()).toEqual([0, 1, 2, 3])
  })
})
