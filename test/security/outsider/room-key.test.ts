// Guarantee: an outsider cannot read or join a room that has a key. That includes a relay, which knows where the members meet.

import { expect, it, vi } from 'vitest'
import { text } from '../../../src/engine/core/schema.ts'
import { deriveRoomKeys } from '../../../src/network/app/join/keys.ts'
import { keyPairFromSeed, newSeed, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import type { Room } from '../../../src/network/room/room.ts'
import { newRoomKey } from '../../../src/network/room/room-key.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { joinAsRealPeer, startRelayInAnotherProcess, useRelayProcess } from '../real-network.ts'

vi.mock('../../../src/network/app/join/keys.ts', { spy: true })
useRelayProcess()

/** The order of two peers' IDs decides which of them dials. */
async function seedsInOrderOfId(count: number): Promise<Uint8Array[]> {
  const seeds = Array.from({ length: count }, () => newSeed())
  const peers = await Promise.all(seeds.map(async seed => ({ seed, id: peerIdOfKey(await keyPairFromSeed(seed)) })))
  return peers.sort((one, other) => (one.id < other.id ? -1 : 1)).map(({ seed }) => seed)
}

/** Records the peers that ever join, and the chat messages that arrive. */
function watch(room: Room) {
  const met = [...room.peers.keys()]
  const heard: string[] = []
  const chat = room.channel('chat', { message: text })
  room.on('peer-join', ({ id }) => void met.push(id))
  chat.onMessage((_from, message) => void heard.push(message))
  return { room, chat, met, heard }
}

it.each([
  { attempt: 'no key', presharedKey: null },
  { attempt: 'a wrong key', presharedKey: new Uint8Array(32) },
])(
  'an outsider with both of the room’s IDs but $attempt neither meets nor hears its members',
  async ({ presharedKey }) => {
    const place = { relay: await startRelayInAnotherProcess(), room: 'team', site: 'school', key: newRoomKey() }
    const keys = await deriveRoomKeys(place)
    const [low, middle, high] = await seedsInOrderOfId(3)
    const joinWith = async (presharedKey: Uint8Array | null, seed = newSeed()) => {
      vi.mocked(deriveRoomKeys).mockResolvedValueOnce({ ...keys, presharedKey })
      const joined = watch(await joinAsRealPeer({ ...place, seed }))
      await eventually(() => joined.room.discovery).toBe('online')
      return joined
    }
    const eve = await joinWith(presharedKey, middle)
    const ann = await joinWith(keys.presharedKey, low)
    const ben = await joinWith(keys.presharedKey, high)
    await eventually(() => ann.met).toContain(ben.room.self)

    // Cyd starts after Eve's handshakes, and differs from her only in the pre-shared key. So Eve has had time to get in.
    const cyd = await joinWith(keys.presharedKey)
    await eventually(() => cyd.met).toEqual(expect.arrayContaining([ann.room.self, ben.room.self]))
    await eventually(() => ann.met).toContain(cyd.room.self)
    eve.chat.broadcast('forged')
    ann.chat.broadcast('private')
    await eventually(() => [ben.heard, cyd.heard]).toEqual([['private'], ['private']])
    expect([eve.met, eve.heard, ann.heard]).toEqual([[], [], []])
    expect([ann, ben, cyd].flatMap(({ met }) => met)).not.toContain(eve.room.self)
  },
)
