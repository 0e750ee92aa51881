// Guarantee: a member's traffic is bounded and validated. Its offers reach the browser only as checked fields, it cannot
// use up a page's peer connections, and it receives nothing once sharing has stopped. Peer connections are mocked.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { RequestError } from '../../../src/network/messaging/request-response.ts'
import { inviteIntervalMs, MediaConnections, offerRate } from '../../../src/services/media/media-connections.ts'
import { expandAnswer, type MediaOffer, mediaOffer } from '../../../src/services/media/media-description.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { joinPair } from '../../unit/network/room/in-memory-rooms.ts'

const openConnections = vi.hoisted(() => new Set<{ channel: Partial<RTCDataChannel> }>())
/** Remote descriptions and candidates that the browser was given. */
const parsed = vi.hoisted((): string[] => [])
const replacedTracks = vi.hoisted((): null[] => [])
vi.mock('../../../src/network/transport/webrtc/ice-gathering.ts', () => ({ iceGatheringCompleted: async () => {} }))
vi.mock('../../../src/network/transport/webrtc/prepared-peer-connection.ts', () => ({
  PreparedPeerConnection: class {
    channel = { close: () => {} }
    connection = {
      localDescription: {
        sdp: `v=0\nm=application\na=ice-ufrag:abcd\na=ice-pwd:abcd\na=fingerprint:${'00'.repeat(32)}\na=setup:active`,
      },
      setRemoteDescription: async ({ sdp }: { sdp: string }) => parsed.push(sdp),
      createAnswer: async () => {},
      getSenders: () => [{ replaceTrack: async (track: null) => replacedTracks.push(track) }],
      close: () => openConnections.delete(this),
    }
    offer = async () => void openConnections.add(this)
    setLocalDescription = async () => {}
    addRemoteCandidate = (candidate: string) => parsed.push(candidate)
  },
}))
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  parsed.length = 0
  replacedTracks.length = 0
})

const { signal } = new AbortController()

/** A page that shares an empty stream with one member. */
function shareWithMember() {
  vi.useFakeTimers()
  const eve = { id: peerId('eve'), isReachable: true }
  const listeners = new Map<string, (peer: typeof eve) => void>()
  const on = (name: string, listener: (peer: typeof eve) => void) => {
    listeners.set(name, listener)
    return () => {}
  }
  const questions: { type: string; resolve: (answer: Uint8Array) => void; reject: (error: Error) => void }[] = []
  const request = (_: unknown, { type }: { type: string }) =>
    new Promise((resolve, reject) => questions.push({ type, resolve, reject }))
  const room = { peers: new Map([[eve.id, eve]]), on, signal }
  return {
    stop: new MediaConnections(room as never, { request } as never, () => {}).share({
      getTracks: () => [],
    } as never),
    offers: () => questions.filter(({ type }) => type === 'offer'),
    async acceptInvitations() {
      for (const { type, resolve } of questions) if (type === 'invite') resolve(new Uint8Array())
      await vi.advanceTimersByTimeAsync(0)
    },
    leaveAndReturn() {
      for (const event of ['peer-leave', 'peer-join']) listeners.get(event)!(eve)
    },
  }
}

it("a page that leaves stops sending without waiting for the application's handlers", async () => {
  const [ann, eve] = await joinPair()
  eve.media.subscribe(() => {})
  await ann.media.share({ getTracks: () => [] } as never)
  await eventually(() => parsed.length).toBe(2) // the offer and its answer
  const [camera] = openConnections
  const wasOpen: boolean[] = [openConnections.has(camera!)]
  ann.onLeave(() => void wasOpen.push(openConnections.has(camera!)))
  await Promise.all([ann.leave(), eve.leave()])
  expect(wasOpen).toEqual([true, false])
})

it('a member that rejoins and then rejects an earlier offer leaks no connection', async () => {
  const { stop, offers, acceptInvitations, leaveAndReturn } = shareWithMember()
  await acceptInvitations()
  leaveAndReturn()
  offers()[0]!.reject(new Error('refused'))
  await vi.advanceTimersByTimeAsync(inviteIntervalMs)
  await acceptInvitations()
  expect(openConnections.size).toBe(1)
  stop()
  expect(openConnections.size).toBe(0)
})

it('a viewer that floods the data channel loses its connection', async () => {
  const { stop, acceptInvitations } = shareWithMember()
  await acceptInvitations()
  const [{ channel }] = [...openConnections] as [{ channel: RTCDataChannel }]
  channel.onmessage?.(new MessageEvent('message'))
  expect(openConnections.size).toBe(0)
  stop()
})

it('a page that is too busy to close a connection stops sending at once', async () => {
  const backgroundTasks: (() => void)[] = []
  vi.stubGlobal('scheduler', { postTask: (task: () => void) => backgroundTasks.push(task) })
  const { stop, acceptInvitations } = shareWithMember()
  await acceptInvitations()
  stop()
  expect([openConnections.size, replacedTracks]).toEqual([1, [null]])
  for (const task of backgroundTasks) task()
  expect(openConnections.size).toBe(0)
})

const session = {
  usernameFragment: 'aB3+',
  icePassword: 'abcdefghijklmnopqrstuv',
  fingerprint: new Uint8Array(32),
  setup: 'actpass',
} as const
const video = { kind: 'video', payloadType: 96, ssrc: 7, transportCcExtensionId: 4 } as const
const candidate = 'candidate:1 1 udp 1 192.0.2.1 9 typ host'

function offer(changes: Partial<MediaOffer>, { isMember = true } = {}): Promise<Uint8Array> {
  const eve = peerId('eve')
  const room = { peers: new Map(isMember ? [[eve, {}]] : []), on: () => {}, signal }
  const description = encodeWithSchema(mediaOffer, { session, candidates: [], tracks: [video], ...changes })
  return new MediaConnections(room as never, {} as never, () => {}).accept(eve, 1, description)
}

it.each<{ name: string; changes: Partial<MediaOffer> }>([
  { name: 'hundreds of tracks', changes: { tracks: Array(500).fill(video) } },
  { name: 'two videos', changes: { tracks: [video, { ...video, ssrc: 8 }] } },
  { name: 'hundreds of candidates', changes: { candidates: Array(300).fill(candidate) } },
  { name: 'lines in its password', changes: { session: { ...session, icePassword: 'abcd\r\na=fmtp:96 a' } } },
])('an offer with $name does not reach the browser', async ({ changes }) => {
  await expect(offer(changes)).rejects.toThrow(RequestError)
  expect(parsed).toEqual([])
})

it('lines injected into a candidate do not reach the browser', async () => {
  await offer({ candidates: [`${candidate}\r\na=fmtp:96 a`, candidate] })
  expect(parsed).toEqual([expect.stringContaining('a=rtpmap:96 VP8/90000'), candidate])
})

it('a sharing page treats its viewer as receive-only, whatever the viewer answers', () => {
  const sdp = expandAnswer({ session, candidates: [] }, { session, candidates: [], tracks: [video] })
  expect(sdp.match(/^a=(send|recv|ssrc).*/gm)).toEqual(['a=recvonly'])
})

it('an offer from a member that has since left does not leak a connection', async () => {
  await expect(offer({}, { isMember: false })).rejects.toThrow('has left')
})

it('a stream with two videos, which all members would refuse, is not shared', () => {
  const media = new MediaConnections({ on() {}, signal } as never, {} as never, () => {})
  const getTracks = () => [{ kind: 'video' }, { kind: 'video' }]
  expect(() => media.share({ getTracks } as never)).toThrow('at most one track of video')
})

it('a member that repeats its offer cannot use up the peer connections of a page', async () => {
  vi.useFakeTimers()
  const eve = peerId('eve')
  const media = new MediaConnections({ peers: new Map([[eve, {}]]), on() {}, signal } as never, {} as never, () => {})
  const description = encodeWithSchema(mediaOffer, { session, candidates: [], tracks: [video] })
  for (let count = 0; count < offerRate.capacity; count++) await media.accept(eve, 1, description)
  await expect(media.accept(eve, 1, description)).rejects.toThrow('too many offers')
})
