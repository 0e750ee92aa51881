// What happens when a second connection joins a room with a member's identity, on a real relay.

// @module-tag ci

import { expect, it, onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import { joinRoom } from '../../../src/network/app/join/join-room.ts'
import { keyPairFromSeed, newSeed } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { duplicateIdentityErrors } from '../../../src/network/discovery/relay-protocol.ts'
import type { Relay } from '../../../src/server/server.ts'
import { muteBroadcastChannels } from '../network/mute-broadcast-channel.ts'
import { joinRelay, startTestRelay } from './relay-client.ts'

muteBroadcastChannels() // The peers stand for separate machines, so a copy must have no way around the relay.

const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 30_000, interval: 10 })
const options = { timeout: 90_000 }

async function join({ port }: Relay, name: string, seed = newSeed()) {
  const sockets: WebSocket[] = []
  const errors: (string | null)[] = []
  const room = await joinRoom({
    room: 'team',
    relays: [`ws://127.0.0.1:${port}/relay`],
    name,
    seed,
    storage: 'memory',
    openWebSocket(url) {
      const socket = new WebSocket(url)
      sockets.push(socket)
      return socket
    },
  })
  onTestFinished(() => room.leave())
  room.on('relay-change', ({ error }) => errors.push(error))
  await eventually(() => errors[0]).toBe(null)
  return { room, sockets, errors }
}

it('the running peer keeps its place each time that a copy starts, and both learn why', options, async () => {
  const relay = await startTestRelay()
  const seed = newSeed()
  const original = await join(relay, 'original', seed)
  const ann = await join(relay, 'ann')
  const { replaced, yielded } = duplicateIdentityErrors
  for (const round of [1, 2]) {
    const copy = await join(relay, 'copy', seed)
    await eventually(() => copy.errors).toEqual([null, yielded])
    await eventually(() => original.errors.slice(2 * round - 1)).toEqual([replaced, null])
    original.room.setPresence(round)
    await eventually(() => [...ann.room.peers.values()]).toMatchObject([{ name: 'original', presence: round }])
    expect(copy.sockets).toHaveLength(1)
  }
})

it('a restarted peer replaces its stale connection at the first attempt', options, async () => {
  const relay = await startTestRelay()
  const seed = newSeed()
  const ann = await join(relay, 'ann')
  const stale = await joinRelay(ann.sockets[0]!.url, await keyPairFromSeed(seed))
  stale.socket.pause()
  const restarted = await join(relay, 'restarted', seed)
  await eventually(() => ann.room.peers.get(stale.id)?.name).toBe('restarted')
  stale.socket.resume()
  await eventually(() => stale.connection.status).not.toBe('open')
  expect([restarted.errors, restarted.sockets.length]).toEqual([[null], 1])
})
