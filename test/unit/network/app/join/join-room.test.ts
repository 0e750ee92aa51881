// Rooms of real libp2p nodes in one process, tunnelled over a BroadcastChannel, as between tabs without WebRTC.

// @module-tag ci

import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket } from 'ws'
import { type JoinOptions, joinRoom } from '../../../../../src/network/app/join/join-room.ts'
import { generateKeyPair } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { encodeInvitation } from '../../../../../src/network/discovery/invitations/text-format.ts'
import type { Room } from '../../../../../src/network/room/room.ts'
import { withResolvers } from '../../../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import { memoryStorage } from '../../../../../src/storage/memory.ts'
import { eventually } from '../../eventually.ts'
import { InMemorySignaling } from '../../in-memory-signaling.ts'

const rooms: Room[] = []
afterEach(async () => void (await Promise.all(rooms.splice(0).map(room => room.leave()))))

async function join(options: Partial<JoinOptions> & { room: string }): Promise<Room> {
  const room = await joinRoom({ storage: 'memory', ...options })
  rooms.push(room)
  return room
}

/** They would be uncaught, and fail the run. */
function catchErrorsOfMicrotasks(): unknown[] {
  const errors: unknown[] = []
  const queue = queueMicrotask
  const spy = vi.spyOn(globalThis, 'queueMicrotask').mockImplementation(task =>
    queue(() => {
      try {
        task()
      } catch (error) {
        errors.push(error)
      }
    }),
  )
  onTestFinished(() => spy.mockRestore())
  return errors
}

describe('joinRoom', () => {
  it('names what is missing or wrong in its options', async () => {
    await expect(joinRoom({} as JoinOptions)).rejects.toThrow('expected the name of a room or an invitation')
    await expect(joinRoom({ room: '' })).rejects.toThrow('room: expected 1 to 256 characters')
    const privateKey = await generateKeyPair()
    const invitation = await encodeInvitation(
      privateKey,
      { session: 1, room: '', expiresAtS: 0 },
      await new InMemorySignaling().call().createOffer(),
    )
    await expect(joinRoom({ invitation })).rejects.toThrow('room: expected 1 to 256 characters')
  })
  it('defaults to two STUN servers only with `meet`, never to TURN, and lets custom servers replace them', async () => {
    const urls: string[][] = []
    class RefusedConnection {
      constructor({ iceServers = [] }: RTCConfiguration) {
        urls.push(iceServers.flatMap(server => server.urls))
        throw new Error('refused before any traffic')
      }
    }
    vi.stubGlobal('RTCPeerConnection', RefusedConnection)
    onTestFinished(() => void vi.unstubAllGlobals())
    const meeting = { meet: 'anywhere', nostrRelays: [] } as const
    for (const options of [meeting, {}, { ...meeting, iceServers: [{ urls: 'turn:school.example' }] }])
      await expect(join({ room: 'ice', ...options })).rejects.toThrow('refused before any traffic')
    expect(urls).toEqual([
      ['stun:stun.l.google.com:19302', 'stun:stun.cloudflare.com:3478'],
      [],
      ['turn:school.example'],
    ])
  })
  it("reports its relay's address without the username from the page URL", async () => {
    vi.stubGlobal('document', Object.assign(new EventTarget(), { baseURI: 'http://eve@127.0.0.1:1/course/' }))
    onTestFinished(() => void vi.unstubAllGlobals())
    const room = await join({
      room: 'linked',
      site: 'school',
      relays: ['./relay'],
      openWebSocket: url => new WebSocket(url),
    })
    const url = await new Promise(resolve => room.on('relay-change', ({ url }) => resolve(url)))
    expect(url).toBe('http://127.0.0.1:1/course/relay')
  })
  it("keeps a page's ID if it rejoins while a handler from its previous room is running", async () => {
    const options = { room: 'again', storage: memoryStorage() }
    const first = await join(options)
    const { promise, resolve } = withResolvers<void>()
    first.onLeave(() => promise)
    void first.leave()
    const second = await join(options)
    resolve()
    expect(second.self).toBe(first.self)
  })
  it('connects peers that use the same room name, and separates other rooms', async () => {
    const name = crypto.randomUUID()
    const [ann, bob, eve] = await Promise.all([
      join({ room: name, name: 'Ann' }),
      join({ room: name, name: 'Bob' }),
      join({ room: `${name}!` }),
    ])
    await eventually(() => ann.peers.get(bob.self)).toMatchObject({ name: 'Bob', route: 'tabs' })
    await eventually(() => bob.peers.get(ann.self)?.name).toBe('Ann')
    expect(eve.peers.size).toBe(0)
    bob.channel('echo').onRequest(bytes => bytes)
    expect(await ann.channel('echo').request(bob.self, Uint8Array.of(1, 2))).toEqual(Uint8Array.of(1, 2))
    await bob.leave()
    await eventually(() => ann.peers.size).toBe(0)
  })
  it('lets all members of a large room see each other, in either Unicode spelling of its name', {
    timeout: 120_000,
    tags: ['full'],
  }, async () => {
    const name = `lección ${crypto.randomUUID()}`
    const spellings = Array.from({ length: 15 }, (_, index) => name.normalize(index === 0 ? 'NFD' : 'NFC'))
    const all = await Promise.all(spellings.map(room => join({ room })))
    const [first] = all as [Room]
    const routes = () => [...first.peers.values()].map(({ route }) => route)
    // At first, all may be connected with each other.
    await eventually(() => routes().length === 14 && routes().includes('others'), { timeout: 60_000 }).toBe(true)
  })
  it('reports the error of a channel listener, and keeps the connection and the other listeners', async () => {
    const room = crypto.randomUUID()
    const [ann, bob] = await Promise.all([join({ room }), join({ room })])
    await eventually(() => ann.peers.size + bob.peers.size).toBe(2)
    const errors = catchErrorsOfMicrotasks()
    const heard: unknown[] = []
    bob.on('peer-leave', () => heard.push('left'))
    bob.channel<never, never, { text: string }>('chat').onMessage((_from, { text }) => heard.push(text))
    bob.channel('chat').onMessage((_from, message) => heard.push(message))
    for (const message of [null, { text: 'next' }]) void ann.channel('chat').send(bob.self, message)
    await eventually(() => heard).toEqual([null, 'next', { text: 'next' }])
    expect(errors).toEqual([expect.any(TypeError)])
  })
  it('reports the errors of a progress callback, and still delivers the answer', async () => {
    const room = crypto.randomUUID()
    const [ann, bob] = await Promise.all([join({ room }), join({ room })])
    await eventually(() => ann.peers.size + bob.peers.size).toBe(2)
    const errors = catchErrorsOfMicrotasks()
    bob.channel('large').onRequest(() => new Uint8Array(100_000))
    const progress = () => JSON.parse('{')
    expect(await ann.channel('large').request(bob.self, 1, { onProgress: progress })).toHaveLength(100_000)
    expect(errors).toContainEqual(expect.any(SyntaxError))
  })
  it('keeps out peers with a missing or wrong password', async () => {
    const room = crypto.randomUUID()
    const [ann, bob, ...strangers] = await Promise.all([
      join({ room, password: 'correct horse' }),
      join({ room, password: 'correct horse' }),
      join({ room, password: 'battery staple' }),
      join({ room }),
    ])
    await eventually(() => [ann.peers.size, bob.peers.size]).toEqual([1, 1])
    const heard: string[] = []
    bob.on('message', ({ from, message }) => heard.push(`${from} ${message}`))
    await ann.send(bob.self, Uint8Array.of(42))
    await eventually(() => heard).toEqual([`${ann.self} 42`])
    expect(strangers.map(({ peers }) => peers.size)).toEqual([0, 0])
  })
  it('streams a megabyte in a room with a password', async () => {
    const options = { room: crypto.randomUUID(), password: 'secret' }
    const [ann, bob] = await Promise.all([join(options), join(options)])
    await eventually(() => ann.peers.size + bob.peers.size).toBe(2)
    const arrived = new Promise<ArrayBuffer>(resolve =>
      bob.on('stream', async ({ readable }) => resolve(await new Response(readable).arrayBuffer())),
    )
    const sent = crypto.getRandomValues(new Uint8Array(65_536))
    const writer = ann.stream(bob.self, { name: 'noise' }).getWriter()
    for (let number = 0; number < 16; number++) await writer.write(sent)
    await writer.close()
    const got = Buffer.from(await arrived)
    expect(got.length).toBe(1_048_576)
    expect(got.subarray(-65_536).equals(sent)).toBe(true)
  })
})
