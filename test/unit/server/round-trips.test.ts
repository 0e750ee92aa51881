// Counts the round trips to the relay from a newcomer's TCP connection until its first message reaches a member. Both run the whole
// stack against the relay's own sessions, over WebSockets in simulated time. A round trip between the peers counts as two.

// @module-tag ci

// Rooms load these on demand. A first load takes real time, during which simulated time would pass.
import '../../../src/network/app/join/ownership.ts'
import '../../../src/network/connections/relay-signaling.ts'
import '../../../src/network/discovery/encrypted.ts'
import '../../../src/network/discovery/password/password-protection.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { type CommonJoinOptions, joinRoom } from '../../../src/network/app/join/join-room.ts'
import { keyPairFromSeed, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { wireVersion } from '../../../src/network/base/versions/greeting.ts'
import { roomIdInUrl } from '../../../src/network/discovery/relay-protocol.ts'
import { newRoomKey } from '../../../src/network/room/room-key.ts'
import { ownerKey } from '../../../src/network/room/roster/owner-key.ts'
import { loadTunnelHandshake } from '../../../src/network/transport/libp2p/dialer-transport.ts'
import { relayProtocol } from '../../../src/network/transport/libp2p/relay-transport.ts'
import { type WebSocketLike, WebSocketPort } from '../../../src/network/transport/message-ports/web-socket.ts'
import { ClientSession } from '../../../src/server/client-session.ts'
import { relayLimits } from '../../../src/server/limits.ts'
import { Metrics } from '../../../src/server/metrics.ts'
import { createRelayNode } from '../../../src/server/relay-node.ts'
import { RoomRegistry } from '../../../src/server/room-registry.ts'
import { muteBroadcastChannels } from '../network/mute-broadcast-channel.ts'
import { SimulatedClock } from '../network/simulated-clock.ts'

muteBroadcastChannels()
await loadTunnelHandshake()

/** Long enough that the clock's ticks between the steps add up to less than half of it. */
const roundTripMs = 1000

class DelayedSocket extends EventTarget {
  binaryType = 'arraybuffer'
  readyState = 1
  readonly bufferedAmount = 0
  remote: DelayedSocket = this

  send(bytes: Uint8Array): void {
    this.deliver(new MessageEvent('message', { data: bytes.slice().buffer }))
  }

  close(): void {
    this.deliver(new Event('close'))
    this.remote.deliver(new Event('close'))
  }

  deliver(event: Event): void {
    setTimeout(() => this.remote.dispatchEvent(event), roundTripMs / 2)
  }
}

const seedOf = (number: number) => new Uint8Array(32).fill(number)

async function startSimulatedRelay() {
  const privateKey = await keyPairFromSeed(seedOf(0))
  const { libp2p, accept } = await createRelayNode(privateKey, relayLimits)
  const relay = { from: peerIdOfKey(privateKey), version: wireVersion }
  const shared = { relay, rooms: new RoomRegistry(relayLimits), limits: relayLimits, metrics: new Metrics() }
  await libp2p.handle(
    relayProtocol,
    (stream, connection) => void new ClientSession({ ...shared, stream, connection, onIncompatible() {} }),
  )
  const openedMs: number[] = []
  const openWebSocket = (url: string) => {
    openedMs.push(performance.now())
    const [client, server] = [new DelayedSocket(), new DelayedSocket()]
    client.remote = server
    server.remote = client
    setTimeout(() => {
      server.deliver(new Event('open'))
      const link = { port: new WebSocketPort(server as unknown as WebSocketLike), onPageClosed() {} }
      accept(link, { address: null, roomId: roomIdInUrl(url)!, url })
    }, roundTripMs / 2)
    return client as unknown as WebSocketLike
  }
  return { openWebSocket, openedMs }
}

async function countRoundTrips(isDialer: boolean, ofNewcomer: CommonJoinOptions, ofMember = ofNewcomer) {
  const clock = new SimulatedClock()
  onTestFinished(() => void vi.restoreAllMocks())
  const { openWebSocket, openedMs } = await startSimulatedRelay()
  const common = { room: 'class', relays: ['ws://127.0.0.1/relay'], openWebSocket, storage: 'memory' } as const
  const [one, other] = [await keyPairFromSeed(seedOf(1)), await keyPairFromSeed(seedOf(2))]
  const newcomerNumber = peerIdOfKey(one) < peerIdOfKey(other) === isDialer ? 1 : 2
  const member = await joinRoom({ ...common, ...ofMember, seed: seedOf(3 - newcomerNumber) })
  member.roster?.setAdmission('open')
  await clock.advance(3 * roundTripMs)
  const newcomer = await joinRoom({ ...common, ...ofNewcomer, seed: seedOf(newcomerNumber) })
  newcomer.on('peer-join', ({ id }) => void newcomer.send(id, 'hello'))
  const arrivedMs = await clock.advanceUntilSettled(
    new Promise<number>(resolve => member.on('message', () => resolve(performance.now()))),
  )
  await clock.advanceUntilSettled(Promise.all([member.leave(), newcomer.leave()]))
  expect(openedMs).toHaveLength(2)
  return Math.round((arrivedMs - openedMs[1]!) / roundTripMs)
}

const owner = ownerKey()

it.each([
  { room: 'an open room', options: [{}], dialing: 7, dialed: 6 },
  { room: 'a room with a key', options: [{ key: newRoomKey() }], dialing: 7, dialed: 6 },
  { room: 'a room with an owner', options: [{ owner: owner.id }, { owner }], dialing: 10, dialed: 8 },
  { room: 'a room with a password', options: [{ password: 'correct horse' }], dialing: 9, dialed: 8 },
])('takes $dialing round trips in $room if the newcomer dials, and $dialed if it is dialed', async expected => {
  const [ofNewcomer = {}, ofMember] = expected.options
  const count = (isDialer: boolean) => countRoundTrips(isDialer, ofNewcomer, ofMember)
  expect([await count(true), await count(false)]).toEqual([expected.dialing, expected.dialed])
})
