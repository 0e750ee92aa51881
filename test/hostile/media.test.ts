// Goal: nobody receives a camera after its owner has stopped sharing it, and no offer blocks a page. Method: peer connections that
// only record whether they are open, and a member whose answers the test gives.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../src/core/ids.ts'
import { limitDescription, lineLimits } from '../../src/swarm/media/description-limits.ts'
import { inviteIntervalMs, MediaConnections } from '../../src/swarm/media/media-connections.ts'

const openConnections = vi.hoisted(() => new Set<object>())
vi.mock('../../src/swarm/invitations/manual-signaling.ts', () => ({ iceGatheringCompleted: async () => {} }))
vi.mock('../../src/swarm/webrtc/prepared-peer-connection.ts', () => ({
  PreparedPeerConnection: class {
    channel = { close: () => {} }
    connection = {
      localDescription: { sdp: '' },
      setRemoteDescription: async () => {},
      createAnswer: async () => {},
      close: () => openConnections.delete(this),
    }
    offer = async () => void openConnections.add(this)
    setLocalDescription = async () => {}
  },
}))
afterEach(() => void vi.useRealTimers())

it('a member that leaves, returns and refuses its earlier offer keeps no connection', async () => {
  vi.useFakeTimers()
  const eve = { id: peerId('eve') }
  const listeners = new Map<string, (peer: typeof eve) => void>()
  const on = (name: string, listener: (peer: typeof eve) => void) => {
    listeners.set(name, listener)
    return () => {}
  }
  const questions: { type: string; resolve: (answer: string) => void; reject: (error: Error) => void }[] = []
  const ask = (_: unknown, { type }: { type: string }) =>
    new Promise((resolve, reject) => questions.push({ type, resolve, reject }))
  const room = { peers: new Map([[eve.id, eve]]), on, onLeave: () => {} }
  const acceptInvitations = async () => {
    for (const { type, resolve } of questions) if (type === 'invite') resolve('')
    await vi.advanceTimersByTimeAsync(0)
  }
  const stop = new MediaConnections({ room } as never, { ask } as never).share({ getTracks: () => [] } as never)
  await acceptInvitations()
  listeners.get('left')!(eve)
  listeners.get('peer')!(eve)
  questions.find(({ type }) => type === 'offer')!.reject(new Error('refused'))
  await vi.advanceTimersByTimeAsync(inviteIntervalMs)
  await acceptInvitations()
  expect(openConnections.size).toBe(1)
  stop()
  expect(openConnections.size).toBe(0)
})

function offer(description: string, { isMember = true } = {}): Promise<string> {
  const eve = peerId('eve')
  const room = { peers: new Map(isMember ? [[eve, {}]] : []), on: () => {}, onLeave: () => {} }
  return new MediaConnections({ room } as never, {} as never).accept(eve, 1, description)
}

it.each([
  { name: 'tracks', line: 'm=audio 9 UDP/TLS/RTP/SAVPF 0\r\n', countMax: lineLimits.tracks.countMax },
  { name: 'videos', line: 'm=video 9 UDP/TLS/RTP/SAVPF 96\r\n', countMax: lineLimits.videos.countMax },
  {
    name: 'candidates',
    line: 'a=candidate:1 1 udp 1 192.0.2.1 9 typ host\r\n',
    countMax: lineLimits.candidates.countMax,
  },
  { name: 'streams', line: 'a=msid:stream track\r\n', countMax: lineLimits.streams.countMax },
])('an offer with very many $name does not reach the browser', async ({ name, line, countMax }) => {
  await expect(offer(line.repeat(countMax))).resolves.toBe('')
  await expect(offer(line.repeat(countMax + 1))).rejects.toThrow(`too many ${name}`)
})

it('the offer of a member that has left meanwhile opens no connection, which nothing would close', async () => {
  await expect(offer('', { isMember: false })).rejects.toThrow('has left')
})

it('kinds of feedback that no browser uses, and repeated ones, are left out of a description', () => {
  const honest = 'm=video 9 UDP/TLS/RTP/SAVPF 96\r\na=rtcp-fb:96 nack pli\r\na=rtcp-mux\r\n'
  expect(
    limitDescription(`${honest}a=rtcp-fb:* x1\r\na=rtcp-fb:96 x2\na=rtcp-fb:96 nack x3\r\na=rtcp-fb:96 nack pli\r\n`),
  ).toBe(honest)
})

it('each codec of a track keeps one short line of parameters', () => {
  const track = 'm=audio 9 UDP/TLS/RTP/SAVPF 96 97\r\na=fmtp:96 profile-id=0\r\na=fmtp:97 apt=96\r\n'
  const unusual = `a=fmtp:96 again\r\na=fmtp:096 again\r\na=fmtp:98 ${'a=1;'.repeat(100)}\r\n`
  expect(limitDescription(track + unusual + track)).toBe(track + track)
})

it('a stream with two videos, which all members would refuse, is not shared', () => {
  const media = new MediaConnections({ room: { on() {}, onLeave() {} } } as never, {} as never)
  const getTracks = () => [{ kind: 'video' }, { kind: 'video' }]
  expect(() => media.share({ getTracks } as never)).toThrow('at most one track of video')
})
