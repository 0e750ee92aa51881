// Relay pool: which relays count as failed, and when they are replaced and tried again.

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { rankRelays } from '../../../src/swarm/nostr/public-relays.ts'
import { connectedRelaysMax, RelayPool } from '../../../src/swarm/nostr/relay-pool.ts'
import { FakeSocket } from './fake-socket.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const malformed = 'wss://bad host'
const relays = (count: number) => Array.from({ length: count }, (_, number) => `ws://127.0.0.1/${number}`)

function start(urls: readonly string[], topic = 'topic') {
  const sockets: FakeSocket[] = []
  const onStatus = vi.fn()
  const openWebSocket = (url: string) => {
    if (!URL.canParse(url)) throw new SyntaxError('invalid URL')
    sockets.push(new FakeSocket())
    return sockets.at(-1)!
  }
  const pool = new RelayPool({ urls, topic, openWebSocket, onStatus, received: () => true, opened: () => {} })
  onTestFinished(() => pool.close())
  return { pool, sockets, onStatus }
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
})
