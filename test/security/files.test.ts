// Goal: no member can give others a forged file, keep them waiting, or fill their lists. Method: a member that takes part in
// file sharing by messages of its own.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../src/engine/core/ids.ts'
import { RequestResponse } from '../../src/network/messaging/request-response.ts'
import { InMemoryNetwork } from '../../src/network/network-adapters/in-memory.ts'
import { fileOf } from '../../src/protocols/files/hash-tree.ts'
import {
  bitfieldOf,
  type FilesChannel,
  filesChannelName,
  filesChannelOptions,
  filesMessage,
} from '../../src/services/files/messages.ts'
import { offersMax, offersPerMemberMax } from '../../src/services/files/offer-limits.ts'
import { digestOf, fileBytesMax, pieceBytesOf, pieceCountOf, piecesMax } from '../../src/services/files/pieces.ts'
import type { RoomFile } from '../../src/services/files/room-files.ts'
import type { RoomWithServices } from '../../src/services/join-room.ts'
import { eventually } from '../unit/network/eventually.ts'
import { join, leaveRooms } from '../unit/network/room/in-memory-rooms.ts'
import { bytesIn, offerIn, publicOffer, testFile, watchFiles } from '../unit/services/files/file-fixtures.ts'
import { respondSlowly } from './slow-answerer.ts'

const [ann, bob] = [peerId('ann'), peerId('bob')]
const file = testFile(12 * pieceBytesOf(1))

const keyOfFile = (async () => {
  const room = join(new InMemoryNetwork(), ann)
  const [root] = (await room.files.share(file)).split(' ') as [string]
  return { root, size: file.size }
})()

afterEach(leaveRooms)

function joinAsAttacker(
  network: InMemoryNetwork,
  name = 'eve',
  options: Parameters<typeof join>[2] = {},
): FilesChannel {
  const room = join(network, peerId(name), options)
  return room.channel(filesChannelName, filesChannelOptions)
}

const offer = (root: string, size = file.size) => publicOffer({ root, size })

const allPieces = new Set(Array.from({ length: pieceCountOf(file.size) }, (_, index) => index + 1))

/** Lets a room know of the attacker's offer, and begin its download from nobody else. */
async function downloadFrom(
  eve: FilesChannel,
  network: InMemoryNetwork,
): Promise<{ room: RoomWithServices; list: () => readonly RoomFile[]; download: Promise<Blob> }> {
  const room = join(network, ann)
  const list = watchFiles(room)
  const { root, size } = await keyOfFile
  await eventually(async () => {
    await eve.broadcast(offer(root, size))
    return list().length
  }).toBe(1)
  const download = room.files.download(list()[0]!.id)
  await eventually(() => list()[0]!.status).toBe('downloading')
  await eve.broadcast({ type: 'have', root, size, bitfield: bitfieldOf(allPieces) })
  return { room, list, download }
}

it('an answer that is larger than any piece is not collected', async () => {
  const network = new InMemoryNetwork()
  const asks = vi.spyOn(RequestResponse.prototype, 'request')
  const adapter = respondSlowly(network.adapter(peerId('eve')), { isSlow: () => true, intervalMs: 9000 })
  const eve = joinAsAttacker(network, 'eve', { adapter })
  const { download } = await downloadFrom(eve, network)
  await eventually(() => asks.mock.settledResults[0]?.value?.message).toMatch('the answer exceeds')
  asks.mockRestore()
  await join(network, bob).files.share(file)
  await download
})

it('a forged piece is rejected, its sender is named and asked for no more, and the file arrives from others', async () => {
  const network = new InMemoryNetwork()
  const eve = joinAsAttacker(network)
  let requestCount = 0
  eve.onRequest(() => {
    requestCount++
    return { proof: [new Uint8Array(32)], bytes: new Uint8Array(pieceBytesOf(1)), isPrivate: false }
  })
  const { list, download } = await downloadFrom(eve, network)
  await eventually(() => list()[0]!.forgers).toEqual(['eve'])
  const requestCountBefore = requestCount
  await join(network, bob).files.share(file)
  expect(await bytesIn(await download)).toEqual(await bytesIn(file))
  expect(requestCount).toBe(requestCountBefore)
})

it('a member that withdraws the file just before it sends a forged piece is named, too', async () => {
  const network = new InMemoryNetwork()
  const eve = joinAsAttacker(network)
  eve.onRequest(async ({ root, size }) => {
    await eve.broadcast({ type: 'withdraw', root, size })
    return { proof: [new Uint8Array(32)], bytes: new Uint8Array(pieceBytesOf(1)), isPrivate: false }
  })
  const { list, download } = await downloadFrom(eve, network)
  download.catch(() => {}) // the room is left
  await eventually(() => list()[0]!.forgers).toEqual(['eve'])
})

it('a member that has sent a forged piece is not asked again after it withdraws the file and offers it anew', async () => {
  const { root } = await keyOfFile
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const [room, eve] = [join(network, ann), joinAsAttacker(network)]
  const list = watchFiles(room)
  const response = vi.fn(() => ({ proof: [], bytes: new Uint8Array(1), isPrivate: false }))
  eve.onRequest(response)
  await vi.waitFor(async () => {
    await eve.broadcast(offer(root))
    expect(list()).toHaveLength(1)
  })
  room.files.download(list()[0]!.id).catch(() => {})
  const offerAnew = async () => {
    await eve.broadcast({ type: 'withdraw', root, size: file.size })
    await eve.broadcast(offer(root))
    await eve.broadcast({ type: 'have', root, size: file.size, bitfield: bitfieldOf(allPieces) })
    await vi.advanceTimersByTimeAsync(1000)
  }
  await vi.advanceTimersByTimeAsync(1000)
  await offerAnew()
  expect(list()[0]!.forgers).toEqual(['eve'])
  response.mockClear()
  await offerAnew()
  expect(response).not.toHaveBeenCalled()
})

it('a member that claims to have all pieces, and sends none, does not delay the others', async () => {
  const network = new InMemoryNetwork()
  const eve = joinAsAttacker(network)
  let requestCount = 0
  eve.onRequest(() => {
    requestCount++
    return new Promise(() => {})
  })
  const { download } = await downloadFrom(eve, network)
  await eventually(() => requestCount).toBeGreaterThan(0)
  await join(network, bob).files.share(file)
  expect(await bytesIn(await download)).toEqual(await bytesIn(file))
})

it('a member that announces the thousands of pieces of a large file again and again does not keep others busy', async () => {
  const network = new InMemoryNetwork()
  const victim = join(network, ann)
  const list = watchFiles(victim)
  const attackers = Array.from({ length: 12 }, (_, index) => joinAsAttacker(network, `eve ${index}`))
  for (const attacker of attackers) attacker.onRequest(() => new Promise(() => {}))
  const large = { root: 'large', size: fileBytesMax }
  await eventually(async () => {
    for (const attacker of attackers) await attacker.broadcast(offer(large.root, large.size))
    return list()[0]?.copies
  }).toBe(attackers.length)
  void victim.files.download(list()[0]!.id).catch(() => {})
  await eventually(() => list()[0]!.status).toBe('downloading')
  const everyPiece = new Set(Array.from({ length: piecesMax }, (_, index) => index + 1))
  const announcement = { type: 'have', ...large, bitfield: bitfieldOf(everyPiece) } as const
  for (const attacker of attackers) await attacker.broadcast(announcement)
  const cpuBefore = process.cpuUsage()
  for (let number = 0; number < 500; number++) await attackers[0]!.send(ann, announcement)
  expect(process.cpuUsage(cpuBefore).user / 1000).toBeLessThan(1000)
})

it('offers without end fill neither the list nor the place of other members', async () => {
  const network = new InMemoryNetwork()
  const victim = join(network, ann)
  const list = watchFiles(victim)
  const attackers = Array.from({ length: 6 }, (_, index) => joinAsAttacker(network, `eve ${index}`))
  await eventually(() => victim.peers.size).toBe(6)
  const flood = async (attacker: FilesChannel) => {
    for (let size = 0; size < 5 * offersPerMemberMax; size++) await attacker.broadcast(offer(`root ${size}`, size))
  }
  await eventually(async () => {
    await flood(attackers[0]!)
    return list().length
  }).toBe(offersPerMemberMax)
  for (const [index, attacker] of attackers.entries())
    for (let size = 0; size < 2 * offersPerMemberMax; size++) await attacker.broadcast(offer(`${index}`, size))
  await eventually(() => list().length).toBe(offersMax)
  const id = await victim.files.share(testFile(1000))
  await eventually(() => list().at(-1)?.id).toBe(id)
})

it('the offers of a few members leave places for those of others', async () => {
  const network = new InMemoryNetwork()
  const victim = join(network, ann)
  const list = watchFiles(victim)
  const attackerCount = offersMax / offersPerMemberMax
  const attackers = Array.from({ length: attackerCount }, (_, index) => joinAsAttacker(network, `eve ${index}`))
  await eventually(() => victim.peers.size).toBe(attackerCount)
  await eventually(async () => {
    for (const [index, attacker] of attackers.entries())
      for (let size = 0; size < offersPerMemberMax; size++) await attacker.broadcast(offer(`${index}`, size))
    return list().length
  }).toBe(offersMax)
  const id = await join(network, bob).files.share(file)
  await eventually(() => list().map(offered => offered.id)).toContain(id)
  expect(list().length).toBe(offersMax)
})

it('tiny files that have been downloaded leave the places of offers to others', async () => {
  const network = new InMemoryNetwork()
  const victim = join(network, ann)
  const list = watchFiles(victim)
  const eve = join(network, peerId('eve'))
  await eventually(() => eve.peers.size).toBe(1)
  for (let number = 0; number <= offersPerMemberMax; number++) {
    const id = await eve.files.share(new Blob([`${number}`]))
    await eventually(() => list().map(offered => offered.id)).toContain(id)
    await victim.files.download(id)
  }
})

it('a private offer of a file that others share with everybody does not keep a member from getting it', async () => {
  const network = new InMemoryNetwork()
  const eve = joinAsAttacker(network)
  eve.onRequest(() => new Promise(() => {}))
  const victim = join(network, ann)
  const list = watchFiles(victim)
  const { root, size } = await keyOfFile
  await eventually(async () => {
    await eve.broadcast({ ...offer(root, size), isPrivate: true })
    return list().length
  }).toBe(1)
  const download = victim.files.download(list()[0]!.id)
  await join(network, bob).files.share(file)
  expect(await bytesIn(await download)).toEqual(await bytesIn(file))
})

it('nor when their offers have arrived before its download begins', async () => {
  const network = new InMemoryNetwork()
  const eve = joinAsAttacker(network)
  eve.onRequest(() => new Promise(() => {}))
  const victim = join(network, ann)
  const list = watchFiles(victim)
  const { root, size } = await keyOfFile
  await eventually(async () => {
    await eve.broadcast({ ...offer(root, size), isPrivate: true })
    return list().length
  }).toBe(1)
  await join(network, bob).files.share(file)
  await eventually(() => list()[0]!.seeders).toContain(bob)
  expect(await bytesIn(await victim.files.download(list()[0]!.id))).toEqual(await bytesIn(file))
})

it('a member that was the first to offer the file of another cannot remove it by offering more', async () => {
  const network = new InMemoryNetwork()
  const eve = joinAsAttacker(network)
  const list = watchFiles(join(network, ann))
  const { root, size } = await keyOfFile
  await eventually(async () => {
    await eve.broadcast({ ...offer(root, size), isComplete: false })
    return list().length
  }).toBe(1)
  const id = await join(network, bob).files.share(file)
  await eventually(() => list()[0]!.seeders).toContain(bob)
  for (let size = 0; size <= offersPerMemberMax; size++) await eve.send(ann, offer('none', size))
  await eventually(() => list().filter(file => file.id !== id).length).toBe(offersPerMemberMax)
  expect(list().map(file => file.id)).toContain(id)
})

it('half-sent files of members that have left leave their places to the files of others', async () => {
  const network = new InMemoryNetwork()
  const victim = join(network, ann)
  const list = watchFiles(victim)
  const bytes = new Uint8Array(pieceBytesOf(1))
  const [digest, size] = [await digestOf(bytes), bytes.length + 1]
  while (list().length < offersMax) {
    const room = join(network, peerId(`eve ${list().length}`))
    const eve = room.channel(filesChannelName, filesChannelOptions)
    const files = Array.from({ length: offersPerMemberMax }, (_, number) => fileOf([digest, `${room.self} ${number}`]))
    eve.onRequest(({ root }) => ({
      bytes,
      proof: files.find(({ metainfo }) => metainfo.root === root)!.pieces.get(1)!.proof,
      isPrivate: false,
    }))
    const count = list().length + files.length
    await eventually(() => victim.peers.has(room.self) && room.peers.has(ann)).toBe(true)
    for (const { metainfo } of files) await eve.send(ann, offer(metainfo.root, size))
    await eventually(() => list().length).toBe(count)
    for (const { id } of list().slice(-files.length)) victim.files.download(id).catch(() => {})
    await eventually(() => list().at(-1)!.status).toBe('downloading')
    for (const {
      metainfo: { root },
    } of files)
      await eve.send(ann, { type: 'have', root, size, bitfield: bitfieldOf(new Set([1])) })
    await eventually(() => list().filter(file => file.bytes > 0).length).toBe(count)
    await room.leave()
  }
  const id = await join(network, bob).files.share(file)
  await eventually(() => list().map(offered => offered.id)).toContain(id)
})

it('who knows the root of a file cannot make it public by an offer before it is shared privately', async () => {
  const network = new InMemoryNetwork()
  const eve = joinAsAttacker(network)
  eve.onRequest(() => new Promise(() => {}))
  const { room, download } = await downloadFrom(eve, network)
  download.catch(() => {}) // replaced by the own file
  await room.files.share(file, { to: bob })
  await expect(eve.request(ann, { ...(await keyOfFile), number: 1 })).rejects.toThrow('this file is not here')
})

it('who knows the root of a private file does not get its pieces', async () => {
  const network = new InMemoryNetwork()
  const [from, to, eve] = [join(network, ann), join(network, bob), joinAsAttacker(network)]
  await from.files.share(file, { to: bob })
  await to.files.download((await offerIn(to)).id)
  await eventually(() => from.peers.size).toBe(2)
  const request = { ...(await keyOfFile), number: 1 }
  for (const room of [from, to]) await expect(eve.request(room.self, request)).rejects.toThrow('this file is not here')
})

it.each([
  ['an offer that is too large', { ...offer('a'), size: fileBytesMax + 1 }],
  ['a piece that no file has', { type: 'have', root: 'a', size: 1, bitfield: new Uint8Array(piecesMax / 8 + 1) }],
])('%s is malformed', (_, message) => {
  expect(() => filesMessage.check(message, 'message')).toThrow('expected')
})
