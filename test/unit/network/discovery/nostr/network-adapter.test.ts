// Nostr adapter: the guarantees of network adapters over relays that refuse, delay, drop, repeat and reorder, and how many
// events a room sends.

// @module-tag ci

import { once } from 'node:events'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { WebSocket } from 'ws'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { EnvelopeCodec } from '../../../../../src/network/discovery/nostr/envelope.ts'
import { EventAuthor, type NostrEvent } from '../../../../../src/network/discovery/nostr/events.ts'
import {
  type NostrAdapter,
  type NostrAdapterOptions,
  nostrAdapter,
} from '../../../../../src/network/discovery/nostr/network-adapter.ts'
import { publicNostrRelays, rankRelays } from '../../../../../src/network/discovery/nostr/public-relays.ts'
import { connectedRelaysMax } from '../../../../../src/network/discovery/nostr/relay-pool.ts'
import { hostsMax, hostTimeoutMs } from '../../../../../src/network/discovery/nostr/rendezvous-hosts.ts'
import type { WebSocketLike } from '../../../../../src/network/transport/message-ports/web-socket.ts'
import { eventually } from '../../eventually.ts'
import { adapterAcceptance } from '../../transport/network-adapter.acceptance.ts'
import { type NostrRelayFaults, startNostrRelay, type TestNostrRelay } from './nostr-relay.ts'

const undo: (() => unknown)[] = []
afterEach(async () => {
  for (const step of undo.splice(0).reverse()) await step()
})

async function start(...faults: NostrRelayFaults[]): Promise<TestNostrRelay[]> {
  const relays = await Promise.all(faults.map(startNostrRelay))
  undo.push(() => Promise.all(relays.map(relay => relay.stop())))
  return relays
}

/** In the order of the ids that the keys below belong to. */
const names = [
  '0',
  '1',
  '2',
  'ann',
  'bob',
  'carl',
  'eve',
  ...Array.from({ length: 12 }, (_, number) => `peer${number + 10}`),
]
const keys = (await Promise.all(names.map(generateKeyPair))).sort((left, right) =>
  peerIdOfKey(left) < peerIdOfKey(right) ? -1 : 1,
)
const keyOf = (name: string) => keys[names.indexOf(name)]!
const idOf = (name: string) => peerIdOfKey(keyOf(name))
const nameOf = (peer: PeerId) => names.find(name => idOf(name) === peer)

let roomCount = 0
const newRoom = () => (++roomCount).toString(16).padStart(64, '0')

function create(
  name: string,
  relays: readonly TestNostrRelay[],
  rendezvousId: string,
  options: Partial<NostrAdapterOptions> = {},
): NostrAdapter {
  return nostrAdapter({
    self: idOf(name),
    privateKey: keyOf(name),
    rendezvousId,
    relays: relays.map(({ url }) => url),
    openWebSocket: url => new WebSocket(url) as unknown as WebSocketLike,
    clockOffsetMs: Promise.resolve(0),
    onStatus: () => {},
    ...options,
  })
}

interface Guest {
  readonly adapter: NostrAdapter
  readonly received: string[]
}

function join(...parameters: Parameters<typeof create>): Guest {
  const adapter = create(...parameters)
  const received: string[] = []
  undo.push(
    adapter.open({ receive: (from, bytes) => received.push(`${nameOf(from)} ${bytes}`), peersChanged: () => {} }),
  )
  return { adapter, received }
}

const peersOf = ({ adapter }: Guest) => adapter.peers().toSorted().map(nameOf)

describe('the Nostr adapter', () => {
  /** It carries only signaling, and no 64 kB blocks. */
  for (const { claim, run } of adapterAcceptance.filter(({ claim }) => !claim.startsWith('[L8]'))) {
    it(claim, async () => {
      const relays = await start({}, { delaysMs: () => [20, 60] })
      const room = newRoom()
      let count = 0
      await run({ adapter: async () => create(`peer${10 + count++}`, relays, room), dispose: async () => {} })
    })
  }

  it('keeps the order of messages over relays that drop, repeat and reorder', async () => {
    const relays = await start(
      { delaysMs: (_, number) => (number % 3 === 0 ? [] : [(number * 37) % 200, 250]) },
      { delaysMs: (_, number) => (number % 3 === 1 ? [] : [(number * 53) % 200]) },
    )
    const room = newRoom()
    const [ann, bob] = [join('ann', relays, room), join('bob', relays, room)]
    await eventually(() => [peersOf(ann), peersOf(bob)]).toEqual([['bob'], ['ann']])
    const numbers = Array.from({ length: 200 }, (_, number) => number)
    for (const number of numbers) ann.adapter.send(idOf('bob'), Uint8Array.of(number))
    await eventually(() => bob.received).toEqual(numbers.map(number => `ann ${number}`))
  })

  it('does not relist a page whose announcement arrives after it left', async () => {
    const room = newRoom()
    const codec = new EnvelopeCodec(room)
    const isLate = ({ pubkey, content }: NostrEvent) =>
      codec.decode({ pubkey, content })?.type === 'announcement' &&
      relay!.events.filter(event => event.pubkey === pubkey).length > 1
    const [relay] = await start({ delaysMs: event => [isLate(event) ? 300 : 0] })
    const ann = join('ann', [relay!], room)
    const bob = create('bob', [relay!], room)
    const close = bob.open({ receive: () => {}, peersChanged: () => {} })
    await eventually(() => peersOf(ann)).toEqual(['bob'])
    await eventually(() => relay!.events.some(event => codec.decode(event)?.from === bob.self && isLate(event))).toBe(
      true,
    )
    close()
    await eventually(() => peersOf(ann)).toEqual([])
    await new Promise(resolve => setTimeout(resolve, 400)) // its announcement arrives meanwhile
    expect(peersOf(ann)).toEqual([])
  })

  it('replaces relays that refuse or cannot be reached, and needs no acknowledgement', async () => {
    const relays = await start(
      { refusal: 'pow: 28 bits needed' },
      { refusal: 'auth-required: members only' },
      { refusal: 'rate-limited: slow down' },
      { refusal: 'blocked: unknown key' },
      {},
      { isSilent: true },
    )
    await relays[4]!.stop()
    const room = newRoom()
    const statuses = new Map<string, string | null>()
    const onStatus = (url: string, error: string | null) => void statuses.set(url, error)
    const [ann, bob] = [join('ann', relays, room, { onStatus }), join('bob', relays, room)]
    await eventually(() => [peersOf(ann), peersOf(bob)]).toEqual([['bob'], ['ann']])
    await eventually(() => relays.map(({ url }) => statuses.get(url))).toEqual([
      'refused an event: pow: 28 bits needed',
      'refused an event: auth-required: members only',
      'refused an event: rate-limited: slow down',
      'refused an event: blocked: unknown key',
      'the connection was closed',
      null,
    ])
  })

  it('corrects clock skew that would make relays reject its events', async () => {
    const clockOffsetMs = 3_600_000
    const relays = await start({ clockOffsetMs })
    const room = newRoom()
    const refused: (string | null)[] = []
    join('eve', relays, room, { onStatus: (_, error) => refused.push(error) })
    const corrected = { clockOffsetMs: Promise.resolve(clockOffsetMs) }
    const [ann, bob] = [join('ann', relays, room, corrected), join('bob', relays, room, corrected)]
    await eventually(() => [peersOf(ann), peersOf(bob)]).toEqual([['bob'], ['ann']])
    await eventually(() => refused.at(-1)).toContain('created_at is too far')
  })

  it('retries a relay that rejected its timestamps as soon as its clock is corrected', async () => {
    const offsetMs = 3_600_000
    const relays = await start({ clockOffsetMs: offsetMs })
    const room = newRoom()
    let correct = () => {}
    const clockOffsetMs = new Promise<number>(resolve => (correct = () => resolve(offsetMs)))
    const ann = join('ann', relays, room, { clockOffsetMs, onStatus: (_, error) => error !== null && correct() })
    const bob = join('bob', relays, room, { clockOffsetMs: Promise.resolve(offsetMs) })
    await eventually(() => [peersOf(ann), peersOf(bob)]).toEqual([['bob'], ['ann']])
  })

  it('meets peers before its clock is corrected, and then withdraws its misdated announcement', async () => {
    const offsetMs = -600_000
    const relays = await start({ clockOffsetMs: offsetMs })
    const room = newRoom()
    const corrected = { clockOffsetMs: Promise.resolve(offsetMs) }
    let correct = () => {}
    const clockOffsetMs = new Promise<number>(resolve => (correct = () => resolve(offsetMs)))
    const [ann, bob] = [join('ann', relays, room, { clockOffsetMs }), join('bob', relays, room, corrected)]
    await eventually(() => [peersOf(ann), peersOf(bob)]).toEqual([['bob'], ['ann']])
    correct()
    await eventually(() => new Set(relays[0]!.events.map(({ pubkey }) => pubkey)).size).toBe(3)
    const reloaded = join('ann', relays, room, { clockOffsetMs: Promise.resolve(offsetMs + 5000) })
    await eventually(() => {
      bob.adapter.send(idOf('ann'), Uint8Array.of(5))
      return reloaded.received
    }).toContain('bob 5')
  })

  it('lets newcomers connect with three hosts only, and hosts with everybody', async () => {
    vi.useFakeTimers({ toFake: ['performance'] }) // on a busy machine, newcomers would go on to further hosts
    undo.push(() => vi.useRealTimers())
    const relays = await start({})
    const room = newRoom()
    const members = names.slice(-12)
    const guests = members.map(name => join(name, relays, room))
    const others = (name: string) => members.filter(other => other !== name)
    const hosts = members.slice(0, hostsMax)
    await eventually(() => guests.map(peersOf)).toEqual(
      members.map(name => (hosts.includes(name) ? others(name) : hosts)),
    )
  })

  it("keeps a connected room's hosts even if fake peers with lower IDs announce themselves", async () => {
    const relays = await start({})
    const room = newRoom()
    const ann = join('ann', relays, room)
    join('bob', relays, room)
    await eventually(() => peersOf(ann)).toEqual(['bob'])
    ann.adapter.setMembers([idOf('bob')])
    const invented = ['0', '1', '2']
    for (const name of invented) join(name, relays, room)
    join('carl', relays, room)
    await eventually(() => peersOf(ann)).toEqual([...invented, 'bob', 'carl'])
  })

  it('lets a newcomer try more peers when those with the lowest IDs are fake', async () => {
    vi.useFakeTimers({ toFake: ['performance'] })
    undo.push(() => vi.useRealTimers())
    const relays = await start({})
    const room = newRoom()
    const [newcomer] = ['eve', 'ann', '0', '1', '2'].map(name => join(name, relays, room))
    await eventually(() => peersOf(newcomer!)).toEqual(['0', '1', '2'])
    vi.advanceTimersByTime(hostTimeoutMs)
    expect(peersOf(newcomer!)).toEqual(['0', '1', '2', 'ann'])
  })

  it("ignores a peer's content when someone else republishes it", async () => {
    const relays = await start({})
    const room = newRoom()
    const [ann, bob] = [join('ann', relays, room), join('bob', relays, room)]
    await eventually(() => [peersOf(ann), peersOf(bob)]).toEqual([['bob'], ['ann']])
    const { events, url } = relays[0]!
    const socket = new WebSocket(url)
    undo.push(() => socket.terminate())
    await once(socket, 'open')
    const copies = events.map(({ tags, content }) =>
      new EventAuthor().create({ topic: tags[0]![1]!, content, createdAtMs: Date.now() }),
    )
    for (const copy of copies) socket.send(JSON.stringify(['EVENT', copy]))
    await eventually(() => events.map(({ id }) => id)).toContain(copies.at(-1)!.id)
    ann.adapter.send(idOf('bob'), Uint8Array.of(5))
    await eventually(() => bob.received).toEqual(['ann 5'])
  })

  it('hides peer ids, messages and the name of the room from relays', async () => {
    const relays = await start({})
    const room = newRoom()
    const [ann, bob] = [join('ann', relays, room), join('bob', relays, room)]
    await eventually(() => peersOf(ann)).toEqual(['bob'])
    ann.adapter.send(idOf('bob'), Buffer.from('192.168.1.7'))
    await eventually(() => bob.received.length).toBe(1)
    for (const event of relays[0]!.events) {
      const content = Buffer.from(event.content, 'base64url')
      for (const text of [idOf('ann'), idOf('bob'), '192.168.1.7']) expect(content.includes(text)).toBe(false)
      expect(JSON.stringify(event)).not.toContain(room)
    }
  })
})

describe('the ranking of relays', () => {
  it('picks overlapping relays for pages with different lists', () => {
    const older = publicNostrRelays.slice(0, -5)
    for (const topic of ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h']) {
      const [left, right] = [older, publicNostrRelays].map(urls => rankRelays(urls, topic).slice(0, connectedRelaysMax))
      expect(left!.filter(url => right!.includes(url)).length).toBeGreaterThan(0)
    }
  })
})
