// Guarantee: a signaling server cannot forge messages. The test plays a Nostr relay that knows the room's name.

import { afterEach, expect, it, vi } from 'vitest'
import { generateKeyPair, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { peerExpiryMs, responseDelayMs } from '../../../src/network/discovery/nostr/announcement-times.ts'
import { type Envelope, EnvelopeCodec } from '../../../src/network/discovery/nostr/envelope.ts'
import { eventAgeMsMax } from '../../../src/network/discovery/nostr/event-clock.ts'
import { EventAuthor, eventIdOf, type NostrEvent } from '../../../src/network/discovery/nostr/events.ts'
import { nostrAdapter } from '../../../src/network/discovery/nostr/network-adapter.ts'
import * as pageSignature from '../../../src/network/discovery/nostr/page-signature.ts'
import { signPage } from '../../../src/network/discovery/nostr/page-signature.ts'
import { seenEventsMax } from '../../../src/network/discovery/nostr/relay-pool.ts'
import type { WebSocketLike } from '../../../src/network/transport/message-ports/web-socket.ts'

const rendezvousId = 'ab'.repeat(32)
const relay = 'wss://relay.example'

let close = () => {}
afterEach(() => {
  close()
  vi.useRealTimers()
  vi.restoreAllMocks()
})

/** A peer that has announced itself over a relay, which the test controls. */
async function joinOverRelay(clockOffsetMs: Promise<number> | number | null = -Date.now()) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  const codec = new EnvelopeCodec(rendezvousId)
  const published: Envelope['type'][] = []
  const received: string[] = []
  const addressedPages: string[] = []
  let ownPage = ''
  const listeners = new Map<string, (event: { data: unknown }) => void>()
  const openWebSocket = (url: string): WebSocketLike => ({
    binaryType: '',
    readyState: 1,
    bufferedAmount: 0,
    send(text) {
      const [type, event] = JSON.parse(text as string)
      if (type !== 'EVENT') return
      const envelope = codec.decode(event) as Envelope
      published.push(envelope.type)
      if (envelope.type === 'messages') addressedPages.push(envelope.page)
      ownPage = event.pubkey
    },
    close: () => {},
    addEventListener: (type: string, listener: (event: { data: unknown }) => void) =>
      void listeners.set(`${url} ${type}`, listener),
  })
  const privateKey = await generateKeyPair()
  const adapter = nostrAdapter({
    self: peerIdOfKey(privateKey),
    privateKey,
    rendezvousId,
    relays: [relay],
    openWebSocket,
    clockOffsetMs: Promise.resolve(clockOffsetMs), // by default, the time is 0
    onStatus: () => {},
  })
  close = adapter.open({ receive: (from, bytes) => received.push(`${from} ${bytes}`), peersChanged: () => {} })
  await vi.waitFor(() => expect(listeners.has(`${relay} open`)).toBe(true))
  listeners.get(`${relay} open`)!({ data: null })
  const receiveText = (data: string) => listeners.get(`${relay} message`)!({ data })
  const receive = (event: NostrEvent) => receiveText(JSON.stringify(['EVENT', 'room', event]))

  const [author, key] = [new EventAuthor(), await generateKeyPair()]
  const signature = await signPage({ rendezvousId, publicKey: author.publicKey }, key)
  const from = peerIdOfKey(key)
  const content = codec.encode({ type: 'announcement', from, signature, isResponse: false }, author.publicKey)
  const announcement = author.create({ topic: codec.topic, content, createdAtMs: 0 })
  const announce = () => receive(announcement)
  return {
    adapter,
    published,
    received,
    ownPage: () => ownPage,
    addressedPages,
    codec,
    author,
    key,
    from,
    receive,
    receiveText,
    announcement,
    announce,
  }
}

it("replaying a closed page's announcement does not divert its peer's messages", async () => {
  const { adapter, addressedPages, codec, author, key, from, receive, announcement, announce, received, ownPage } =
    await joinOverRelay()
  announce()
  await vi.advanceTimersByTimeAsync(0) // the page announces itself, too
  await vi.waitFor(() => expect(adapter.peers()).toEqual([from]))
  const reloaded = new EventAuthor()
  const signature = await signPage({ rendezvousId, publicKey: reloaded.publicKey }, key)
  const batch = { page: ownPage(), number: 0, messages: [Uint8Array.of(1)] }
  const content = codec.encode({ type: 'messages', from, signature, ...batch }, reloaded.publicKey)
  receive(reloaded.create({ topic: codec.topic, content, createdAtMs: 5000 }))
  await vi.waitFor(() => expect(received).toEqual([`${from} 1`]))
  receive(author.create({ topic: codec.topic, content: announcement.content, createdAtMs: 600_000 })) // its clock was ahead
  adapter.send(from, Uint8Array.of(2))
  await vi.advanceTimersByTimeAsync(1000)
  expect(addressedPages).toEqual([author.publicKey, reloaded.publicKey])
})

it("a relay cannot forge another page's departure", async () => {
  const { adapter, codec, author, from, receive, announce } = await joinOverRelay()
  announce()
  await vi.waitFor(() => expect(adapter.peers()).toEqual([from]))
  const content = codec.encode({ type: 'leaving', from }, author.publicKey)
  const forged = new EventAuthor().create({ topic: codec.topic, content, createdAtMs: 0 })
  receive({ ...forged, pubkey: author.publicKey })
  await vi.advanceTimersByTimeAsync(1000)
  expect(adapter.peers()).toEqual([from])
})

it('a relay cannot suppress an event by delivering a modified copy first', async () => {
  const { adapter, codec, author, from, receive, announcement } = await joinOverRelay()
  receive({ ...announcement, content: '' })
  receive(announcement)
  await vi.waitFor(() => expect(adapter.peers()).toEqual([from]))
  const content = codec.encode({ type: 'leaving', from }, author.publicKey)
  const leaving = author.create({ topic: codec.topic, content, createdAtMs: 0 })
  receive({ ...leaving, sig: announcement.sig })
  receive(leaving)
  await vi.waitFor(() => expect(adapter.peers()).toEqual([]))
})

it("a relay cannot claim a page's Nostr key for its own peer ID", async () => {
  const { adapter, codec, from, receive, announcement } = await joinOverRelay()
  const key = await generateKeyPair()
  const signature = await signPage({ rendezvousId, publicKey: announcement.pubkey }, key)
  const content = codec.encode(
    { type: 'announcement', from: peerIdOfKey(key), signature, isResponse: true },
    announcement.pubkey,
  )
  const forged = { ...announcement, content }
  receive({ ...forged, id: eventIdOf(forged) })
  receive(announcement)
  await vi.waitFor(() => expect(adapter.peers()).toEqual([from]))
})

it.each([
  ['a subscription', '["CLOSED","room",{"toString":0}]'],
  ['an event', '["OK","id",false,{"toString":0}]'],
])('a relay that refuses %s with a non-string reason causes no error', async (_, text) => {
  const { receiveText } = await joinOverRelay()
  expect(() => receiveText(text)).not.toThrow()
})

it('an event with tags that are nested deeper than the call stack causes no error', async () => {
  const { receiveText } = await joinOverRelay()
  const tags = '['.repeat(8000) + ']'.repeat(8000)
  expect(() =>
    receiveText(`["EVENT","room",{"id":"","pubkey":"","content":"","created_at":0,"kind":0,"tags":${tags}}]`),
  ).not.toThrow()
})

it('an event with a non-string signature causes no error', async () => {
  const { receive, announcement } = await joinOverRelay()
  expect(() => receive({ ...announcement, sig: { toString: 0 } as never })).not.toThrow()
})

it.each<[string, (event: NostrEvent) => NostrEvent[]]>([
  ['with another signature', event => [{ ...event, sig: '00' }]],
  ['with another time', event => [{ ...event, created_at: 1 }]],
  [
    'after many other events',
    event => [...Array.from({ length: seenEventsMax }, (_, number) => ({ ...event, content: `${number}` })), event],
  ],
])('an announcement replayed %s is ignored', async (_, replay) => {
  const { adapter, published, from, receive, announcement } = await joinOverRelay()
  receive(announcement)
  await vi.waitFor(() => expect(adapter.peers()).toEqual([from]))
  await vi.advanceTimersByTimeAsync(peerExpiryMs + 1)
  published.length = 0
  for (const event of replay(announcement)) receive({ ...event, id: eventIdOf(event) })
  await vi.advanceTimersByTimeAsync(responseDelayMs)
  expect(published).toEqual([])
  expect(adapter.peers()).toEqual([])
})

it('announcements with stale or future timestamps are ignored', async () => {
  const { codec, author, receive, announcement } = await joinOverRelay()
  const isPageOf = vi.spyOn(pageSignature, 'isPageOf')
  const announceAt = (createdAtMs: number) =>
    receive(author.create({ topic: codec.topic, content: announcement.content, createdAtMs }))
  announceAt(-eventAgeMsMax - 1000)
  announceAt(eventAgeMsMax + 60_000) // by a clock that was far ahead
  expect(isPageOf).not.toHaveBeenCalled()
  announceAt(-eventAgeMsMax + 60_000)
  expect(isPageOf).toHaveBeenCalledOnce()
})

it("a page without the server's time accepts any timestamp", async () => {
  const { adapter, from, receive, announcement } = await joinOverRelay(null)
  receive(announcement)
  await vi.waitFor(() => expect(adapter.peers()).toEqual([from]))
})

it("stale announcements are dropped once the server's time is known", async () => {
  let tellOffset = (_: number) => {}
  const { adapter, from, receive, announcement } = await joinOverRelay(new Promise(resolve => (tellOffset = resolve)))
  receive(announcement)
  await vi.waitFor(() => expect(adapter.peers()).toEqual([from]))
  tellOffset(0)
  await vi.waitFor(() => expect(adapter.peers()).toEqual([]))
})
