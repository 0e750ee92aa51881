// After leaving a room, a peer keeps its connections until the members have read its last messages.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/network-adapters/in-memory.ts'
import { lingeringAdapter, lingerTimeoutMs } from '../../../../src/network/room/lingering-adapter.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { key, OwnedRoom } from '../roster/owned-rooms.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function join(network: InMemoryNetwork, name: string) {
  const adapter = lingeringAdapter(network.adapter(peerId(name)))
  const member = { room: new Room({ adapter }), isClosed: false }
  void adapter.closed.then(() => (member.isClosed = true))
  return member
}

/** Two members, and a peer that is connected but never answers. */
async function roomWithSilentPeer() {
  const network = new InMemoryNetwork()
  const disconnectSilentPeer = network.adapter(peerId('silent')).open({ receive() {}, peersChanged() {} })
  const [ann, bob] = [join(network, 'ann'), join(network, 'bob')]
  await vi.advanceTimersByTimeAsync(10)
  return { ann, bob, disconnectSilentPeer }
}

describe('a room that is being left', () => {
  it('is closed as soon as each member has answered or is disconnected', async () => {
    const { ann, disconnectSilentPeer } = await roomWithSilentPeer()
    void ann.room.leave()
    await vi.advanceTimersByTimeAsync(10)
    expect(ann.isClosed).toBe(false)
    disconnectSilentPeer()
    await vi.advanceTimersByTimeAsync(10)
    expect(ann.isClosed).toBe(true)
  })
  it('does not wait for a member that leaves at the same time', async () => {
    const { ann, bob, disconnectSilentPeer } = await roomWithSilentPeer()
    disconnectSilentPeer()
    for (const { room } of [ann, bob]) void room.leave()
    await vi.advanceTimersByTimeAsync(10)
    expect([ann.isClosed, bob.isClosed]).toEqual([true, true])
  })
  it('does not wait for a peer that has not been admitted', async () => {
    const room = new OwnedRoom()
    const adapterOf = (name: string) => lingeringAdapter(room.network.adapter(peerId(name)))
    const adapter = adapterOf('host')
    const host = await room.join('host', key, { adapter })
    host.roster.setAdmission('ask')
    await room.join('stranger', key.id, { adapter: adapterOf('stranger') })
    await vi.advanceTimersByTimeAsync(500)
    expect(host.roster.waiting).toHaveLength(1)
    const closed = vi.fn()
    void host
      .leave()
      .then(() => adapter.closed)
      .then(closed)
    await vi.advanceTimersByTimeAsync(10)
    expect(closed).toHaveBeenCalled()
  })
  it('waits two seconds at most, and neither sends nor receives messages meanwhile', async () => {
    const { ann, bob } = await roomWithSilentPeer()
    const heard: unknown[] = []
    for (const { room } of [ann, bob]) room.channel('chat').onMessage((_from, text) => heard.push(text))
    void ann.room.channel('chat').broadcast('before')
    void ann.room.leave()
    for (const { room } of [ann, bob]) void room.channel('chat').broadcast('after')
    await vi.advanceTimersByTimeAsync(lingerTimeoutMs)
    expect([ann.isClosed, bob.room.peers.size, heard]).toEqual([true, 0, ['before']])
  })
})
