// Peers and a real relay of different wire versions.

// @module-tag ci

import { once } from 'node:events'
import { expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket } from 'ws'
import { concatBytes } from '../../../src/engine/core/bytes.ts'
import { joinRoom } from '../../../src/network/app/join/join-room.ts'
import { withLengthPrefix } from '../../../src/network/base/encoding/length-prefix-framing.ts'
import { wireVersion } from '../../../src/network/base/versions/greeting.ts'
import { roomLink } from '../../../src/network/room/link.ts'
import { relayProtocol } from '../../../src/network/transport/libp2p/relay-transport.ts'
import { startPeer } from '../../../src/server/peer/peer.ts'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { PeerProcess } from '../../support/peer-process.ts'
import { temporaryFolder } from '../cli/run-command.ts'
import { eventually } from '../network/eventually.ts'
import { framedGreeting } from '../network/framed-greeting.ts'
import { muteBroadcastChannels } from '../network/mute-broadcast-channel.ts'
import { dialRelay, joinRelay, roomUrl, startTestRelay } from './relay-client.ts'

muteBroadcastChannels()
vi.setConfig({ testTimeout: 60_000 })
const files = temporaryFolder()
const nextVersion = wireVersion + 1
const urlOf = ({ port }: Relay) => `ws://127.0.0.1:${port}/relay`

async function join(relay: Relay, wireVersion: number) {
  const options = { room: 'team', site: 'test', storage: 'memory', relays: [urlOf(relay)], wireVersion } as const
  const room = await joinRoom({ ...options, openWebSocket: url => new WebSocket(url) })
  onTestFinished(() => room.leave())
  return room
}

it('tells an outdated always-on peer, the updated members and its own operator', async () => {
  const [relayLog, peerLog] = [vi.fn(), vi.fn()]
  const relay = await startTestRelay({ wireVersion: nextVersion, log: relayLog })
  const early = await join(relay, nextVersion)
  await eventually(() => early.discovery).toBe('online')
  const peer = await startPeer({ link: roomLink(early), dataDirectory: files.path('peer'), log: peerLog })
  onTestFinished(() => peer.stop())
  const outdatedPeer = { kind: 'peer', id: peer.room.self, mustUpdate: 'other', version: wireVersion }
  const newerRelay = { kind: 'relay', id: urlOf(relay), mustUpdate: 'self', version: nextVersion }
  await eventually(() => [early.incompatibilities, peer.room.incompatibilities]).toEqual([[outdatedPeer], [newerRelay]])
  expect(peerLog).toHaveBeenCalledWith({ event: 'incompatible', ...newerRelay, room: 'team', linkIndex: 0 })
  expect(relayLog).toHaveBeenCalledWith({
    event: 'incompatible',
    peer: peer.room.self,
    version: wireVersion,
    mustUpdate: 'other',
  })

  const late = await join(relay, nextVersion)
  const whenOnline = new Promise(resolve => late.on('relay-change', () => resolve(late.incompatibilities)))
  expect(await whenOnline).toEqual([outdatedPeer])
  await eventually(() => [...late.peers.keys()]).toEqual([early.self])

  await peer.stop()
  await eventually(() => [early.incompatibilities, late.incompatibilities]).toEqual([[], []])
})

it('tells both peers about the newer one while the relay is outdated, and admits that one after an update', async () => {
  const relay = await startRelay({ port: 0, host: '127.0.0.1' })
  const [outdated, current] = [await join(relay, wireVersion), await join(relay, nextVersion)]
  await eventually(() => [outdated.incompatibilities, current.incompatibilities]).toEqual([
    [{ kind: 'peer', id: current.self, mustUpdate: 'self', version: nextVersion }],
    [{ kind: 'relay', id: urlOf(relay), mustUpdate: 'other', version: wireVersion }],
  ])
  expect(current.discovery).toBe('offline')

  await relay.stop()
  await startTestRelay({ port: relay.port, wireVersion: nextVersion })
  await eventually(() => [outdated.incompatibilities, current.incompatibilities]).toMatchObject([
    [{ kind: 'relay', mustUpdate: 'self' }],
    [{ kind: 'peer', id: outdated.self, mustUpdate: 'other' }],
  ])
  expect(current.discovery).toBe('online')
})

it('`tabswarm peer` prints that it must be updated', { timeout: 180_000 }, async () => {
  const relay = await startTestRelay({ wireVersion: nextVersion })
  const peer = new PeerProcess([roomLink(await join(relay, nextVersion)), '--data', files.path('command')])
  onTestFinished(async () => void (await peer.stop('SIGKILL')))
  expect(await peer.waitFor(/The relay .*\n/)).toBe(
    `The relay "${urlOf(relay)}" runs a newer version (wire version ${nextVersion}). Update tabswarm and restart this peer.\n`,
  )
})

it('exchanges only greetings with a client of another version, whatever it or a member sends', async () => {
  const relay = await startTestRelay()
  const member = await joinRelay(roomUrl(relay))
  const { id, connection } = await dialRelay(roomUrl(relay))
  const stream = await connection.newStream(relayProtocol)
  const received: Uint8Array[] = []
  stream.addEventListener('message', ({ data }) => received.push(data.slice()))
  stream.send(framedGreeting('hello', member.id, nextVersion)) // The relay goes by the ID that Noise has proven.
  await once(stream, 'message')
  await eventually(() => member.received.at(-1)).toEqual({ type: 'incompatible', peer: id, version: nextVersion })
  member.send(id, 10)
  await eventually(() => relay.metrics.get('messages_dropped_total')).toBe(1)
  stream.send(withLengthPrefix(Uint8Array.of(255, 255)))
  const greeting = framedGreeting('here', relay.id)
  await eventually(() => concatBytes(...received)).toEqual(concatBytes(greeting, greeting))
  expect([stream.status, member.senders()]).toEqual(['open', []])
})
