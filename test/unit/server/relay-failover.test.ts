// Two URLs that lead to the same relay, each through a TCP proxy that the test controls.

// @module-tag ci

import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import type { Room } from '../../../src/network/room/room.ts'
import { joinAsRealPeer } from '../../security/real-network.ts'
import { eventually } from '../network/eventually.ts'
import { startTestRelay } from './relay-client.ts'

/** Accepts connections, and forwards their bytes only between `resume` and `pause`. */
async function startProxy(relay: string) {
  const sockets: Socket[] = []
  let isPaused = true
  const forward = (from: Socket, to: Socket) => {
    from.on('data', bytes => to.write(bytes)).on('error', () => {})
    from.on('close', () => isPaused || to.destroy())
    sockets.push(isPaused ? from.pause() : from)
  }
  const server = createServer(client => {
    const upstream = connect(Number(new URL(relay).port), '127.0.0.1')
    forward(client, upstream)
    forward(upstream, client)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  const apply = (action: 'pause' | 'resume') => () => {
    isPaused = action === 'pause'
    for (const socket of sockets) socket[action]()
  }
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}/relay`
  return { url, sockets, pause: apply('pause'), resume: apply('resume') }
}

const routesOf = (rooms: readonly Room[]) => rooms.flatMap(({ peers }) => [...peers.values()].map(({ route }) => route))

/** Two members that are tunnelled through the first relay, since the second cannot be reached yet. */
async function meetAtFirst(firstRelay: string, secondRelay: string) {
  const [first, second] = [await startProxy(firstRelay), await startProxy(secondRelay)]
  first.resume()
  const join = () => joinAsRealPeer({ room: 'class', relay: first.url, relays: [second.url] })
  const rooms = [await join(), await join()]
  await eventually(() => routesOf(rooms)).toEqual(['relay', 'relay'])
  const lostRelays = new Set<string>()
  for (const room of rooms) room.on('relay-change', ({ url, isJoined }) => isJoined || lostRelays.add(url))
  return { first, second, rooms, lostRelays }
}

it('a second URL that leads to the same relay is used only when the first has failed', async () => {
  // The second URL's connections wait unused until the join timeout closes them.
  const { port } = await startTestRelay({ limits: { joinTimeoutMs: 3000 } })
  const relay = `ws://127.0.0.1:${port}/relay`
  const { first, second, rooms, lostRelays } = await meetAtFirst(relay, relay)
  second.resume()
  await eventually(() => new Set(second.sockets.map(({ closed }) => closed))).toEqual(new Set([true]))
  expect(lostRelays).not.toContain(first.url)
  first.pause()
  for (const socket of first.sockets) socket.destroy()
  await eventually(() => routesOf(rooms)).toEqual(['relay2', 'relay2'])
})
