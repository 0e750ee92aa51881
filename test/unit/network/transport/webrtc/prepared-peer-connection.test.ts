// Prepared peer connections: when they ask for ICE servers, and how they stay within the limits of the browser.

import { afterEach, expect, it, vi } from 'vitest'
import { PreparedPeerConnection } from '../../../../../src/network/transport/webrtc/prepared-peer-connection.ts'

const calls: unknown[] = []

class RecordingPeerConnection {
  constructor(configuration: RTCConfiguration) {
    calls.push(configuration)
  }
  createDataChannel() {}
  setConfiguration(configuration: RTCConfiguration) {
    calls.push(configuration)
  }
  async setLocalDescription() {
    calls.push('search for candidates')
  }
}

afterEach(() => {
  calls.length = 0
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('fetches expiring credentials once per connection, just before gathering candidates', async () => {
  vi.stubGlobal('RTCPeerConnection', RecordingPeerConnection)
  let count = 0
  const iceServers = async () => [{ urls: 'turn:turn.example', username: 'ann', credential: `${++count}` }]
  const [first, second] = [1, 2].map(() => new PreparedPeerConnection({ iceServers, iceTransportPolicy: 'relay' }))
  expect(count).toBe(0)
  await first!.setLocalDescription({ type: 'offer' })
  await second!.setLocalDescription({ type: 'offer' })
  const configurationWith = (credential: string) => ({
    iceServers: [{ urls: 'turn:turn.example', username: 'ann', credential }],
    iceTransportPolicy: 'relay',
  })
  expect(calls.slice(2)).toEqual([
    configurationWith('1'),
    'search for candidates',
    configurationWith('2'),
    'search for candidates',
  ])
})

it("allocates a buffer to trigger garbage collection well before closed connections hit the page's limit", () => {
  vi.stubGlobal('RTCPeerConnection', RecordingPeerConnection)
  const written = vi.spyOn(crypto, 'getRandomValues')
  for (let count = 0; count < 100; count++) new PreparedPeerConnection({ iceServers: [] })
  expect(written.mock.lastCall?.[0]?.buffer.byteLength).toBeGreaterThanOrEqual(64 * 2 ** 20)
  written.mockRestore()
})
