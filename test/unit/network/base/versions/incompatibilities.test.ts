// Peers of different wire versions report each other, in memory, among tabs and on Nostr.

import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { joinRoom } from '../../../../../src/network/app/join/join-room.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { encodeGreeting, wireVersion } from '../../../../../src/network/base/versions/greeting.ts'
import { VersionTracker } from '../../../../../src/network/base/versions/version-tracker.ts'
import {
  broadcastChannelAdapter,
  discoveryIntervalMs,
  discoveryJitterMs,
  unansweredRoundsMax,
} from '../../../../../src/network/discovery/broadcast-channel.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { peerExpiryMs } from '../../../../../src/network/discovery/nostr/announcement-times.ts'
import { IncompatiblePages } from '../../../../../src/network/discovery/nostr/incompatible-pages.ts'
import { nostrAdapter } from '../../../../../src/network/discovery/nostr/network-adapter.ts'
import { adapterPeersMax } from '../../../../../src/network/transport/network-adapter.ts'
import { FakeSocket } from '../../discovery/nostr/fake-socket.ts'
import { eventually } from '../../eventually.ts'
import { join, leaveRooms } from '../../room/in-memory-rooms.ts'

const nextVersion = wireVersion + 1
const newer = (id: string) => ({ kind: 'peer', id, mustUpdate: 'self', version: nextVersion })
const older = (id: string) => ({ kind: 'peer', id, mustUpdate: 'other', version: wireVersion })
const [ann, bob] = [peerId('ann'), peerId('bob')]

afterEach(leaveRooms)

describe('in-memory rooms', () => {
  it('tell both sides which one must update, until that one has', async () => {
    const network = new InMemoryNetwork()
    const [outdated, current] = [join(network, ann), join(network, bob, { wireVersion: nextVersion })]
    const changed = vi.fn()
    current.on('incompatibility-change', changed)
    await eventually(() => [outdated.incompatibilities, current.incompatibilities]).toEqual([
      [newer(bob)],
      [older(ann)],
    ])
    expect([outdated.peers.size, current.peers.size]).toEqual([0, 0])
    await outdated.leave()
    join(network, ann, { wireVersion: nextVersion })
    await eventually(() => current.peers.size).toBe(1)
    expect(changed.mock.calls).toEqual([[[older(ann)]], [[]]])
  })

  it('ignore a claim about a member for as long as that member is reachable', async () => {
    const network = new InMemoryNetwork()
    const versions = new VersionTracker()
    const [room, other] = [join(network, ann, { versions }), join(network, bob)]
    await eventually(() => room.peers.size).toBe(1)
    versions.report({}, [{ kind: 'peer', id: bob, version: nextVersion }])
    expect([room.incompatibilities, room.peers.size]).toEqual([[], 1])
    const left = new Promise(resolve => room.on('peer-leave', () => resolve(room.incompatibilities)))
    await other.leave()
    expect(await left).toEqual([newer(bob)])
  })
})

describe('tabs', () => {
  it.each([undefined, 'secret'])('report each other until one leaves, with the password %s', async password => {
    const options = {
      room: crypto.randomUUID(),
      site: 'test',
      storage: 'memory',
      ...(password && { password }),
    } as const
    const [outdated, current] = [await joinRoom(options), await joinRoom({ ...options, wireVersion: nextVersion })]
    onTestFinished(async () => void (await Promise.all([outdated.leave(), current.leave()])))
    await eventually(() => outdated.incompatibilities).toEqual([newer(current.self)])
    await eventually(() => current.incompatibilities).toEqual([older(outdated.self)])
    await outdated.leave()
    await eventually(() => current.incompatibilities).toEqual([])
  })

  it('keep a bounded list, and forget a tab that has crashed but not one that still answers', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
    const channel = `test ${crypto.randomUUID()}`
    const open = (self: PeerId, versions: VersionTracker) =>
      onTestFinished(broadcastChannelAdapter({ channel, self, versions }).open({ receive() {}, peersChanged() {} }))
    const versions = new VersionTracker()
    open(ann, versions)
    open(bob, new VersionTracker(nextVersion))
    const deliver = async () => {
      for (let turn = 0; turn < 20; turn++) await new Promise(resolve => setImmediate(resolve))
    }
    await deliver()
    const crashed = new BroadcastChannel(channel)
    for (const from of memberIds(2 * adapterPeersMax))
      crashed.postMessage({ greeting: encodeGreeting({ type: 'here', version: nextVersion, from }) })
    crashed.close()
    await deliver()
    expect(versions.incompatibilities()).toHaveLength(adapterPeersMax)
    for (let round = 0; round < 2 * (unansweredRoundsMax + 1); round++) {
      vi.advanceTimersByTime(discoveryIntervalMs + discoveryJitterMs)
      await deliver()
      expect(versions.incompatibilities()).toContainEqual(newer(bob))
    }
    expect(versions.incompatibilities()).toEqual([newer(bob)])
  })
})

describe('pages on Nostr', () => {
  async function openPage(sockets: FakeSocket[], version: number) {
    const privateKey = await generateKeyPair()
    const [self, socket, versions] = [peerIdOfKey(privateKey), new FakeSocket(), new VersionTracker(version)]
    const openWebSocket = vi.fn(() => socket)
    const common = { rendezvousId: '1'.repeat(64), relays: ['ws://127.0.0.1/'], clockOffsetMs: Promise.resolve(0) }
    const adapter = nostrAdapter({ ...common, self, privateKey, versions, openWebSocket, onStatus() {} })
    const close = adapter.open({ receive() {}, peersChanged() {} })
    onTestFinished(close)
    await vi.waitFor(() => expect(openWebSocket).toHaveBeenCalled())
    socket.send = message => {
      const [type, event] = JSON.parse(`${message}`)
      if (type === 'EVENT') for (const each of sockets) each.emit('message', JSON.stringify(['EVENT', 'room', event]))
    }
    sockets.push(socket)
    socket.emit('open')
    return { self, adapter, versions, socket, close }
  }

  it('report each other without interruption, even once both have members, until one leaves', async () => {
    vi.useFakeTimers()
    const sockets: FakeSocket[] = []
    const outdated = await openPage(sockets, wireVersion)
    outdated.adapter.setMembers([peerId('z')])
    await vi.advanceTimersByTimeAsync(10_000)
    const current = await openPage(sockets, nextVersion)
    current.adapter.setMembers([peerId('z')])
    for (let elapsedMs = 0; elapsedMs < 3 * peerExpiryMs; elapsedMs += 2000) {
      await vi.advanceTimersByTimeAsync(2000)
      expect(outdated.versions.incompatibilities()).toEqual([newer(current.self)])
      expect(current.versions.incompatibilities()).toEqual([older(outdated.self)])
    }
    expect([outdated.adapter.peers(), current.adapter.peers()]).toEqual([[], []])
    outdated.close()
    expect(current.versions.incompatibilities()).toEqual([])
  })

  it('keep a bounded list that expires, and in which a page can only say goodbye for itself', () => {
    vi.useFakeTimers()
    const versions = new VersionTracker()
    const pages = new IncompatiblePages(versions)
    for (const from of [...memberIds(adapterPeersMax), bob])
      pages.record(`key of ${from}`, { type: 'hello', version: nextVersion, from })
    pages.record('key of eve', { type: 'bye', version: nextVersion, from: bob })
    vi.advanceTimersByTime(peerExpiryMs - 1)
    expect(versions.incompatibilities()).toHaveLength(adapterPeersMax)
    expect(versions.incompatibilities()).toContainEqual(newer(bob))
    vi.advanceTimersByTime(1)
    expect(versions.incompatibilities()).toEqual([])
  })
})
