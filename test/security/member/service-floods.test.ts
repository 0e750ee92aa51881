// Guarantee: one member's traffic is bounded and attributed. The services have no rate limiters of their own, so this
// checks that the room's budget stops a flood on each of their channels, and that the services keep working.

import { expect, it, vi } from 'vitest'
import { encode } from '../../../src/engine/core/codec.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { bytes } from '../../../src/engine/core/schema.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import type { Room } from '../../../src/network/room/room.ts'
import { messageSchema } from '../../../src/services/dht/kademlia.ts'
import { filesChannelName, filesChannelOptions } from '../../../src/services/files/messages.ts'
import { voteChannelName, voteChannelSchemas } from '../../../src/services/voting/messages.ts'
import { VoteSession } from '../../../src/services/voting/vote-session.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { join } from '../../unit/network/room/in-memory-rooms.ts'
import { offerIn, testFile } from '../../unit/services/files/file-fixtures.ts'
import { useVotingPages, zooOrSea } from '../../unit/services/voting/in-memory-votes.ts'

useVotingPages()

const annsId = peerId('ann')
const opening = { choice: 0, salt: new Uint8Array(32) }
const floods: Record<string, (eve: Room) => Promise<void>> = {
  files: eve => eve.channel(filesChannelName, filesChannelOptions).send(annsId, { type: 'privateOffers', offers: [] }),
  dht: eve =>
    eve.channel('tabswarm lookup', { message: bytes }).send(annsId, encode(messageSchema, { type: 'ping', callId: 1 })),
  voting: eve =>
    eve.channel(voteChannelName(''), voteChannelSchemas).send(annsId, { type: 'opening', electionId: '', opening }),
}

it.each(Object.entries(floods))('a member that floods %s is banned, and the others carry on', async (_, flood) => {
  const network = new InMemoryNetwork()
  const ann = join(network, annsId, { limits: { messagesPerSecondMax: 100, messageBurstMax: 500 } })
  const [bob, eve] = [join(network, peerId('bob')), join(network, peerId('eve'))]
  const sessions = [ann, bob].map(room => new VoteSession(room, { question: '', changed() {} }))
  const banned = vi.fn()
  ann.on('peer-ban', ({ peer }) => banned(peer))
  await eventually(() => [ann, bob, eve].map(({ peers }) => peers.size)).toEqual([2, 2, 2])
  const id = await ann.files.share(testFile(1000))
  await ann.dht.put('key', Uint8Array.of(1))

  for (let count = 0; count < 2000; count++) void flood(eve)
  await eventually(() => banned.mock.calls).toEqual([['eve']])

  await offerIn(bob)
  expect((await bob.files.download(id)).size).toBe(1000)
  expect(await ann.dht.get('key')).toEqual(Uint8Array.of(1))
  expect(await sessions[0]!.start(zooOrSea, [bob.self])).toBe(true)
  await eventually(() => sessions[1]!.vote?.isVoter).toBe(true)
  for (const session of sessions) session.close()
})
