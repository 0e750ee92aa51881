// Signaling adapters report a departure when a peer has really gone, and never when it has only lost its connection.

import { expect, it, onTestFinished, vi } from 'vitest'
import { generateKeyPair, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { broadcastChannelAdapter } from '../../../src/network/discovery/broadcast-channel.ts'
import { signalingProtection } from '../../../src/network/discovery/password/signaling-protection.ts'
import { relayAdapter } from '../../../src/network/discovery/relay.ts'
import { eventually } from '../network/eventually.ts'
import { dialRelay, joinRelay, roomUrl, startTestRelay } from './relay-client.ts'

type Client = Awaited<ReturnType<typeof joinRelay>> & { rejoin(): unknown }

it.each<[string, string, (client: Client) => unknown]>([
  ['departed', 'closes its stream', ({ stream }) => stream.close()],
  ['departed', 'closes its page', ({ socket }) => socket.close(1001)],
  ['left', 'loses its TCP connection', ({ socket }) => socket.terminate()],
  ['left', 'gives up on its connection', ({ connection }) => connection.abort(new Error('it is silent'))],
  ['left', 'replaces its connection', ({ rejoin }) => rejoin()],
])('a relay sends "%s" when a member %s', async (type, _, end) => {
  const [url, key] = [roomUrl(await startTestRelay()), await generateKeyPair()]
  const [bob, ann] = [await joinRelay(url, key), await joinRelay(url)]
  await end({ ...bob, rejoin: () => joinRelay(url, key) })
  await eventually(() => ann.received[1]).toEqual({ type, peer: bob.id })
})

it('a relay that shuts down reports no departures', async () => {
  const relay = await startTestRelay()
  const clients = [await joinRelay(roomUrl(relay)), await joinRelay(roomUrl(relay))]
  await relay.stop()
  await eventually(() => clients.map(({ connection }) => connection.status)).not.toContain('open')
  expect(clients.flatMap(({ received }) => received.map(({ type }) => type))).not.toContain('departed')
})

it.each([
  { kind: 'an encrypted relay', passwordKey: null },
  { kind: 'a password-protected relay', passwordKey: new Uint8Array(32) },
  { kind: 'the tabs', passwordKey: null },
])('$kind adapter reports a peer that closes its adapter', async ({ kind, passwordKey }) => {
  const url = roomUrl(await startTestRelay())
  const open = async () => {
    const privateKey = await generateKeyPair()
    const [self, departed] = [peerIdOfKey(privateKey), vi.fn()]
    const protection = await signalingProtection({ privateKey, passwordKey, hasServers: true, onWrongPassword() {} })
    const connect = async () => (await dialRelay(url, privateKey)).connection
    const adapter =
      kind === 'the tabs'
        ? broadcastChannelAdapter({ channel: url, self })
        : protection.throughServer(relayAdapter({ self, connect }))
    const close = adapter.open({ receive() {}, peersChanged() {}, departed })
    onTestFinished(close)
    return { ...adapter, departed, close }
  }
  const [ann, bob] = [await open(), await open()]
  await eventually(() => [ann.peers(), bob.peers()]).toEqual([[bob.self], [ann.self]])
  bob.close()
  await eventually(ann.peers).toEqual([])
  expect(ann.departed.mock.calls).toEqual([[bob.self]])
})
