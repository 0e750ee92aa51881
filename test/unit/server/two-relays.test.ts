// A room that uses two relays: peers meet at either one, and the room survives the loss of one.

// @module-tag ci

import { afterEach, describe, expect, it, vi } from 'vitest'
import { WebSocket } from 'ws'
import { text } from '../../../src/engine/core/schema.ts'
import { joinRoom } from '../../../src/network/app/join/join-room.ts'
import { deriveRoomKeys } from '../../../src/network/app/join/keys.ts'
import type { Room } from '../../../src/network/room/room.ts'
import type { WebSocketLike } from '../../../src/network/transport/message-ports/web-socket.ts'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { eventually } from '../network/eventually.ts'
import { muteBroadcastChannels } from '../network/mute-broadcast-channel.ts'

const undo: (() => Promise<unknown>)[] = []
muteBroadcastChannels()
afterEach(async () => {
  for (const step of undo.splice(0).reverse()) await step()
})

interface Guest {
  readonly room: Room
  readonly heard: string[]
}

const urlOf = ({ port }: Relay) => `ws://127.0.0.1:${port}/relay`

async function start(port = 0): Promise<Relay> {
  const relay = await startRelay({ port, host: '127.0.0.1' })
  undo.push(() => relay.stop())
  return relay
}

async function join(room: string, relays: readonly Relay[]): Promise<Guest> {
  const joined = await joinRoom({
    room,
    relays: relays.map(urlOf),
    storage: 'memory',
    openWebSocket: url => new WebSocket(url) as unknown as WebSocketLike,
  })
  undo.push(() => joined.leave())
  const heard: string[] = []
  joined.on('broadcast', ({ message }) => heard.push(`all ${message}`))
  joined.on('message', ({ message }) => heard.push(`one ${message}`))
  return { room: joined, heard }
}

const waysOf = ({ room }: Guest) => [...room.peers.values()].map(({ route }) => route)

describe('a room at two relays', () => {
  it('delivers each message once, although peers meet twice', async () => {
    const relays = [await start(), await start()]
    const name = crypto.randomUUID()
    const all = [await join(name, relays), await join(name, relays), await join(name, relays)]
    const [first, second, third] = all as [Guest, Guest, Guest]
    await eventually(() => all.map(waysOf)).toEqual(all.map(() => ['relay', 'relay']))
    for (let number = 0; number < 50; number++) await first.room.broadcast(Uint8Array.of(number))
    await first.room.send(second.room.self, Uint8Array.of(99))
    await first.room.send(third.room.self, Uint8Array.of(99))
    const expected = [...Array.from({ length: 50 }, (_, number) => `all ${number}`), 'one 99']
    await eventually(() => second.heard).toEqual(expected)
    await eventually(() => third.heard).toEqual(expected)
  })
  it('fails over when one stops, and still admits newcomers', async () => {
    const relays = [await start(), await start()]
    const name = crypto.randomUUID()
    const [left, right] = [await join(name, relays), await join(name, relays)]
    await eventually(() => [waysOf(left), waysOf(right)]).toEqual([['relay'], ['relay']])
    await relays[0]!.stop()
    await eventually(() => [waysOf(left), waysOf(right)]).toEqual([['relay2'], ['relay2']])
    await left.room.broadcast(Uint8Array.of(1))
    await eventually(() => right.heard).toEqual(['all 1'])
    const newcomer = await join(name, relays)
    await eventually(() => waysOf(newcomer)).toEqual(['relay2', 'relay2'])
  })
  it('connects a peer that uses both with peers that use only one', async () => {
    const relays = [await start(), await start()] as const
    const name = crypto.randomUUID()
    const [left, right] = [await join(name, [relays[0]]), await join(name, [relays[1]])]
    const both = await join(name, relays)
    const all = [left, right, both]
    await eventually(() => all.map(waysOf).map(routes => routes.toSorted())).toEqual([
      ['relay'],
      ['relay'],
      ['relay', 'relay2'],
    ])
    await both.room.broadcast(Uint8Array.of(1))
    await eventually(() => [left.heard, right.heard]).toEqual([['all 1'], ['all 1']])
  })
})

it('a relay delivers all that a member has sent before it leaves, even beyond the flow control window', async () => {
  const [relay, name] = [await start(), crypto.randomUUID()]
  const [first, second] = [await join(name, [relay]), await join(name, [relay])]
  await eventually(() => [first, second].map(waysOf)).toEqual([['relay'], ['relay']])
  for (let number = 0; number < 3; number++) void first.room.broadcast(new Uint8Array(100_000))
  void first.room.send(second.room.self, Uint8Array.of(1))
  vi.useFakeTimers({ toFake: ['setTimeout'] }) // a busy machine could take longer than the member waits
  const left = first.room.leave()
  vi.useRealTimers()
  await left
  await eventually(() => waysOf(second)).toEqual([])
  expect([second.heard.length, second.heard.at(-1)]).toEqual([4, 'one 1'])
})

it('a page puts the rendezvous ID in the URL, which is the same whatever the password', async () => {
  const relay = await start()
  const urlWith = async (password: string) => {
    const openWebSocket = vi.fn((url: string) => new WebSocket(url) as unknown as WebSocketLike)
    const options = { room: 'cs101', site: 'school', password, relays: [`${urlOf(relay)}?tenant=a`] }
    const room = await joinRoom({ ...options, storage: 'memory', openWebSocket })
    undo.push(() => room.leave())
    await eventually(() => openWebSocket).toHaveBeenCalled()
    return openWebSocket.mock.calls[0]![0].replace(/&noise=[\w-]{43}$/, '') // That is a random public key.
  }
  const { rendezvousId } = await deriveRoomKeys({ room: 'cs101', site: 'school', password: 'a third one' })
  for (const password of ['correct horse', 'battery staple'])
    expect(await urlWith(password)).toBe(`${urlOf(relay)}?tenant=a&room=${rendezvousId}`)
})

it('a running room adds a relay without losing its records, and stops using it again', async () => {
  const relay = await start()
  const [host, guest] = [await join('later', []), await join('later', [relay])]
  host.room.records('note', text).publish('written in private')
  expect(host.room.address?.relays).toEqual([])

  for (const _ of ['first', 'again']) {
    await host.room.addServers({ relays: [urlOf(relay)] })
    await eventually(() => guest.room.records('note', text).get(host.room.self)).toBe('written in private')
    await eventually(() => waysOf(host)).toEqual(['relay'])
    expect(host.room.address?.relays).toEqual([urlOf(relay)])
    host.room.removeServers()
    await eventually(() => [waysOf(host), waysOf(guest)]).toEqual([[], []])
  }
}, 60_000)

it('removing the servers cancels an addition that is still loading', async () => {
  const { room } = await join('canceled', [])
  const adding = room.addServers({ relays: ['ws://127.0.0.1:1/relay'] })
  room.removeServers()
  await adding
  expect([room.address?.relays, room.discovery]).toEqual([[], 'online'])
})
