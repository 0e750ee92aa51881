// Guarantee: file hashes. A member cannot pass off forged content as a shared file, or read a file sent to someone else.

import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { Room } from '../../../src/network/room/room.ts'
import { fileOf } from '../../../src/protocols/files/hash-tree.ts'
import { FileStore } from '../../../src/services/files/file-store.ts'
import {
  type FileKey,
  fileOffers,
  filesChannelName,
  filesChannelOptions,
  filesMessage,
  offersTopic,
  piecesIn,
} from '../../../src/services/files/messages.ts'
import { digestOf, fileBytesMax, pieceBytesOf, pieceDigestsOf, piecesMax } from '../../../src/services/files/pieces.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'
import { bytesIn, offerIn, seederOffer, testFile, watchFiles } from '../../unit/services/files/file-fixtures.ts'
import { memoryDisk } from '../../unit/storage/test-storage.ts'

afterEach(leaveRooms)

const [ann, bob] = [peerId('ann'), peerId('bob')]
const file = testFile(12 * pieceBytesOf(1))
const key: FileKey = { root: fileOf(await pieceDigestsOf(file, () => {})).metainfo.root, size: file.size }
const forgedPiece = { proof: [new Uint8Array(32)], bytes: new Uint8Array(pieceBytesOf(1)) }

/** Bob starts a download whose only source is Eve. She never responds unless the test says how. */
async function downloadFromEve({ offered = key, isPrivate = false } = {}) {
  const network = new InMemoryNetwork()
  const room = join(network, bob, { storage: memoryDisk() })
  const eve = new Room({ adapter: network.adapter(peerId('eve')) })
  onTestFinished(() => eve.leave())
  const channel = eve.channel(filesChannelName, filesChannelOptions)
  const offers = eve.records(offersTopic, fileOffers)
  const respond = vi.fn((): Promise<typeof forgedPiece> => new Promise(() => {}))
  channel.onRequest(respond)
  const list = watchFiles(room)
  await eventually(() => offers.get(bob)).toEqual([])
  if (isPrivate) await channel.send(bob, { type: 'privateOffers', offers: [seederOffer(offered)] })
  else offers.publish([seederOffer(offered)])
  const download = room.files.download((await offerIn(room)).id)
  download.catch(() => {}) // some tests end first
  return { network, room, channel, offers, respond, list, download }
}

it('a forged piece is rejected, its sender is named and never asked again, and others supply the file', async () => {
  const { network, offers, respond, list, download } = await downloadFromEve()
  respond.mockResolvedValue(forgedPiece)
  await eventually(() => list()[0]!.forgers).toEqual(['eve'])
  offers.publish([])
  await eventually(() => list()[0]!.seeders).toEqual([])
  respond.mockClear()
  offers.publish([seederOffer(key)])
  await eventually(() => list()[0]!.seeders).toEqual(['eve'])
  await join(network, ann).files.share(file)
  expect(await bytesIn(await download)).toEqual(await bytesIn(file))
  expect(respond).not.toHaveBeenCalled()
})

it('a forger is named even if it withdraws its offer before it responds', async () => {
  const { offers, respond, list } = await downloadFromEve()
  respond.mockImplementation(async () => {
    offers.publish([])
    await eventually(() => list()[0]!.seeders).toEqual([])
    return forgedPiece
  })
  await eventually(() => list()[0]!.forgers).toEqual(['eve'])
})

it('a piece of the wrong length is forged, even if it matches the hash tree', async () => {
  const bytes = new Uint8Array(1000)
  const offered = { root: fileOf([await digestOf(bytes)]).metainfo.root, size: 1 }
  const { respond, list } = await downloadFromEve({ offered })
  respond.mockResolvedValue({ proof: [], bytes })
  await eventually(list).toMatchObject([{ status: 'downloading', bytes: 0, forgers: ['eve'] }])
})

it('a private file is in no record, and neither side serves it to a member that knows its ID', async () => {
  const network = new InMemoryNetwork()
  const [from, to, eve] = [join(network, ann), join(network, bob), join(network, peerId('eve'))]
  const offers = eve.records(offersTopic, fileOffers)
  const published: unknown[] = []
  offers.subscribe(author => published.push(...offers.get(author)!))
  await from.files.share(file, { to: bob })
  await to.files.download((await offerIn(to)).id)
  await eventually(() => offers.all.size).toBe(2)
  for (const id of [ann, bob])
    await expect(eve.channel(filesChannelName, filesChannelOptions).request(id, { ...key, number: 1 })).rejects.toThrow(
      'this file is not here',
    )
  expect(published).toEqual([])
})

it.each([false, true])('offering a private file first (privately: %s) gives no access to it', async isPrivate => {
  const { network, room, channel, download } = await downloadFromEve({ isPrivate })
  await join(network, ann).files.share(file, { to: bob })
  await download
  await expect(channel.request(bob, { ...key, number: 1 })).rejects.toThrow('this file is not here')
  await eventually(async () => (await new FileStore(room).load())[0]?.file.readers).toEqual([ann])
})

it('offering a file before its owner shares it privately does not make it public', async () => {
  const { room, channel } = await downloadFromEve()
  await room.files.share(file, { to: ann })
  await expect(channel.request(bob, { ...key, number: 1 })).rejects.toThrow('this file is not here')
})

it('oversized files and pieces beyond the end of a file are rejected', () => {
  expect(() => fileOffers.check([seederOffer({ root: 'a', size: fileBytesMax + 1 })], 'offers')).toThrow('expected')
  const bitfield = new Uint8Array(piecesMax / 8 + 1).fill(0xff)
  expect(() => filesMessage.check({ type: 'have', ...key, bitfield }, 'message')).toThrow('expected')
  expect(piecesIn({ bitfield, size: pieceBytesOf(1) + 1 })).toEqual(new Set([1, 2]))
})
