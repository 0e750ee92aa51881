// Goal: nobody can keep the files of a member from being listed. Method: offers of files that never arrive, which that member
// downloads and so passes on, and simulated time.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../src/network/network-adapters/in-memory.ts'
import { noFileStore } from '../../src/services/files/file-store.ts'
import { MessageLimit, messageRate } from '../../src/services/files/message-limit.ts'
import {
  type FilePossession,
  type FilesChannel,
  type FilesMessage,
  filesChannelName,
  filesMessage,
} from '../../src/services/files/messages.ts'
import { offersMax, offersPerMemberMax, placeForOffer } from '../../src/services/files/offer-limits.ts'
import type { SharedFile } from '../../src/services/files/shared-file.ts'
import type { RoomWithServices } from '../../src/services/join-room.ts'
import { eventually } from '../unit/network/eventually.ts'
import { join, leaveRooms } from '../unit/network/room/in-memory-rooms.ts'
import { publicOffer, testFile, watchFiles } from '../unit/services/files/file-fixtures.ts'

afterEach(leaveRooms)

it('files that a member downloads in vain leave its places to those that it shares', async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const [ann, bob, eve] = [join(network, peerId('ann')), join(network, peerId('bob')), join(network, peerId('eve'))]
  const [annsList, bobsList] = [watchFiles(ann), watchFiles(bob)]
  await vi.dynamicImportSettled()
  await vi.advanceTimersByTimeAsync(1000)
  const channel = eve.channel(filesChannelName, { message: filesMessage })
  for (let size = 0; size < offersPerMemberMax; size++)
    await channel.send(ann.self, publicOffer({ root: 'none', size }))
  await vi.advanceTimersByTimeAsync(1000)
  for (const { id } of annsList()) ann.files.download(id).catch(() => {}) // as `<swarm-files>` does without a click
  await vi.advanceTimersByTimeAsync(1000)
  expect(bobsList()).toHaveLength(offersPerMemberMax)
  await eve.leave()
  const id = await ann.files.share(testFile(10))
  await vi.advanceTimersByTimeAsync(1000)
  expect(bobsList().map(file => file.id)).toContain(id)
  expect(bobsList()).toHaveLength(offersPerMemberMax)
})

it('a list that is full of stalled downloads, spread evenly over the members, has a place for the own file of each', () => {
  const memberOf = (number: number) => peerId(`member ${number % 8}`)
  const downloading = { isComplete: false, isOwn: false }
  const stalled = Array.from({ length: offersMax }, (_, number) => {
    const offeredBy = memberOf(number)
    const members = new Map([[offeredBy, downloading]])
    return { offeredBy, members, isComplete: false, byteCount: 1, latestPieceMs: number } as SharedFile
  })
  expect(placeForOffer(stalled, memberOf(3), { isComplete: true, isOwn: true })).toBe(stalled[3])
  expect(placeForOffer(stalled, memberOf(3), downloading)).toBe('none')
})

it('the own file of a member replaces no download from another one, unless that has stalled', () => {
  vi.useFakeTimers()
  const own = { isComplete: true, isOwn: true }
  const files = Array.from({ length: offersMax }, (_, number) => {
    const offeredBy = peerId(`eve ${number % 8}`)
    const members = new Map([[offeredBy, { isComplete: false, isOwn: false }]]).set(peerId('ann'), own)
    return { offeredBy, members, isComplete: false, byteCount: 1, latestPieceMs: performance.now() } as SharedFile
  })
  expect(placeForOffer(files, peerId('eve 3'), own)).toBe('none')
  vi.advanceTimersByTime(11_000)
  expect(placeForOffer(files, peerId('eve 3'), own)).toBe(files[3])
})

it('tiny files that a member has downloaded do not hide its own from a newcomer', async () => {
  const network = new InMemoryNetwork()
  const [ann, eve] = [join(network, peerId('ann')), join(network, peerId('eve'))]
  const annsList = watchFiles(ann)
  const tiny = Array.from({ length: offersPerMemberMax }, (_, number) => new Blob([`${number}`]))
  const ids = await Promise.all(tiny.map(file => eve.files.share(file)))
  await eventually(() => annsList().length).toBe(offersPerMemberMax)
  await Promise.all(ids.map(id => ann.files.download(id))) // as `<swarm-files>` does without a click
  await eve.leave()
  const id = await ann.files.share(testFile(10))
  const bobsList = watchFiles(join(network, peerId('bob')))
  await eventually(() => bobsList().length).toBe(offersPerMemberMax)
  expect(bobsList().map(file => file.id)).toContain(id)
})

it('files that never arrive do not become more with each reload of the page', async () => {
  const network = new InMemoryNetwork()
  const stored = Array.from({ length: offersMax }, (_, size) => ({
    file: { root: 'none', size, name: 'a', mimeType: '', readers: null },
    pieces: new Map(),
  }))
  const openFileStore = async () => ({ ...noFileStore, load: async () => stored })
  const list = watchFiles(join(network, peerId('ann'), { openFileStore }))
  const id = await join(network, peerId('bob')).files.share(testFile(10))
  await eventually(() => list().map(file => file.id)).toContain(id)
  expect(list()).toHaveLength(offersMax)
})

it('tiny files that a member has downloaded and passes on leave their places to those that it shares later', async () => {
  const network = new InMemoryNetwork()
  const [ann, bob, eve] = [join(network, peerId('ann')), join(network, peerId('bob')), join(network, peerId('eve'))]
  const [annsList, bobsList] = [watchFiles(ann), watchFiles(bob)]
  await eventually(() => eve.peers.size).toBe(2)
  bob.ban(eve.self, 'so that he learns of her files from Ann')
  const tiny = Array.from({ length: offersPerMemberMax }, (_, number) => new Blob([`${number}`]))
  const ids = await Promise.all(tiny.map(file => eve.files.share(file)))
  await eventually(() => annsList().length).toBe(offersPerMemberMax)
  await Promise.all(ids.map(id => ann.files.download(id))) // as `<swarm-files>` does without a click
  await eventually(() => bobsList().filter(({ copies }) => copies > 0).length).toBe(offersPerMemberMax)
  const id = await ann.files.share(testFile(10))
  await eventually(() => bobsList().map(file => file.id)).toContain(id)
  expect(bobsList()).toHaveLength(offersPerMemberMax)
})

it('tiny files that are counted for a member who passes them on do not become its own', async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const [ann, bob, eve] = [join(network, peerId('ann')), join(network, peerId('bob')), join(network, peerId('eve'))]
  const annsList = watchFiles(ann)
  await vi.dynamicImportSettled()
  await vi.advanceTimersByTimeAsync(1000)
  const offerToAnn = async (room: RoomWithServices, root: string, count: number, possession: FilePossession) => {
    const channel = room.channel(filesChannelName, { message: filesMessage })
    for (let size = 0; size < count; size++)
      await channel.send(ann.self, { ...publicOffer({ root, size }), ...possession })
    await vi.advanceTimersByTimeAsync(1000)
  }
  await offerToAnn(eve, 'tiny', offersPerMemberMax, { isComplete: false, isOwn: true })
  await offerToAnn(bob, 'tiny', offersPerMemberMax, { isComplete: true, isOwn: false })
  await offerToAnn(eve, 'invented', offersPerMemberMax, { isComplete: true, isOwn: true })
  expect(annsList()).toHaveLength(2 * offersPerMemberMax)
  await offerToAnn(bob, 'homework', 1, { isComplete: true, isOwn: true })
  expect(annsList().map(file => file.id)).toContain('homework 0')
})

it('files beyond the limit of a member, and those that they replace, are listed once others have arrived', async () => {
  const network = new InMemoryNetwork()
  const [ann, dan] = [join(network, peerId('ann')), join(network, peerId('dan'))]
  const annsList = watchFiles(ann)
  const shareMany = (room: RoomWithServices, count: number) =>
    Promise.all(Array.from({ length: count }, (_, number) => room.files.share(new Blob([`${room.self} ${number}`]))))
  const passedOn = await shareMany(dan, offersPerMemberMax)
  await eventually(() => annsList().length).toBe(offersPerMemberMax)
  await Promise.all(passedOn.map(id => ann.files.download(id)))
  await dan.leave()
  const bob = join(network, peerId('bob'))
  const bobsList = watchFiles(bob)
  await eventually(() => bobsList().length).toBe(offersPerMemberMax)
  const own = await shareMany(ann, offersPerMemberMax + 3)
  await eventually(() => bobsList().filter(({ id }) => own.includes(id)).length).toBe(offersPerMemberMax)
  await eventually(() => {
    for (const { id } of bobsList()) bob.files.download(id).catch(() => {}) // as `<swarm-files>` does without a click
    return bobsList().filter(({ status }) => status === 'complete').length
  }).toBe(passedOn.length + own.length)
})

it('a newcomer gets all of the hundreds of tiny files that a member has', {
  timeout: 60_000,
}, async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const annsRoom = join(network, peerId('ann'))
  const fileCount = 250
  for (let number = 0; number < fileCount; number++) await annsRoom.files.share(new Blob([`${number}`]))
  const bobsRoom = join(network, peerId('bob'))
  let completeCount = 0
  bobsRoom.files.watch(files => {
    completeCount = files.filter(({ status }) => status === 'complete').length
    for (const { id, status } of files) if (status === 'offered') bobsRoom.files.download(id).catch(() => {})
  })
  // In small steps, between which pieces are read and hashed in real time.
  for (let atMs = 0; atMs < 600_000 && completeCount < fileCount; atMs += 20) await vi.advanceTimersByTimeAsync(20)
  expect(completeCount).toBe(fileCount)
})

it.each(['offer', 'have'] as const)('a file arrives although its `%s` was above the rate of its owner', async type => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const [ann, bob] = [join(network, peerId('ann')), join(network, peerId('bob'))]
  const openChannel = vi.spyOn(ann, 'channel')
  watchFiles(ann)
  let status = 'unlisted'
  bob.files.watch(([file]) => {
    status = file?.status ?? status
    if (file?.status === 'offered') bob.files.download(file.id).catch(() => {})
  })
  await vi.dynamicImportSettled()
  await vi.advanceTimersByTimeAsync(1000)
  // Other messages use up the rate just before, as when somebody gives Ann hundreds of files.
  const channel: FilesChannel = openChannel.mock.results[0]!.value
  const [send, broadcast] = [channel.send.bind(channel), channel.broadcast.bind(channel)]
  const floodBefore = (message: FilesMessage) => {
    if (message.type !== type) return
    for (let size = 0; size < messageRate.capacity; size++)
      void send(bob.self, { type: 'withdraw', root: 'junk', size })
  }
  vi.spyOn(channel, 'send').mockImplementation((to, message) => {
    floodBefore(message)
    return send(to, message)
  })
  vi.spyOn(channel, 'broadcast').mockImplementation(message => {
    floodBefore(message)
    return broadcast(message)
  })
  await ann.files.share(testFile(10))
  await vi.advanceTimersByTimeAsync(2000)
  expect(status).toBe(type === 'offer' ? 'unlisted' : 'downloading')
  vi.restoreAllMocks()
  await vi.advanceTimersByTimeAsync(10_000)
  await vi.waitFor(() => expect(status).toBe('complete'), { timeout: 10_000 })
})

it('a member whose answer exceeds its rate each time is asked again three times', async () => {
  vi.useFakeTimers()
  const flood = () => {
    for (let size = 0; size <= messageRate.capacity; size++)
      limit.take(peerId('ann'), { type: 'withdraw', root: 'junk', size })
  }
  const sendHello = vi.fn(flood)
  const limit: MessageLimit = new MessageLimit(sendHello)
  flood()
  await vi.advanceTimersByTimeAsync(600_000)
  expect(sendHello).toHaveBeenCalledTimes(3)
})

it('an offer that is dropped causes no write to the disk, unless its download has begun', async () => {
  const [network, deleteFile] = [new InMemoryNetwork(), vi.fn(async () => {})]
  const ann = join(network, peerId('ann'), { openFileStore: async () => ({ ...noFileStore, deleteFile }) })
  const list = watchFiles(ann)
  const id = await join(network, peerId('eve')).files.share(testFile(10))
  await eventually(() => list().length).toBe(1)
  await ann.files.remove(id)
  expect(deleteFile).not.toHaveBeenCalled()
  await ann.files.download(id)
  await ann.files.remove(id)
  expect(deleteFile).toHaveBeenCalledOnce()
})

it('a page answers `hello` with its offers only if it was not broadcast', async () => {
  const network = new InMemoryNetwork()
  const [ann, eve] = [join(network, peerId('ann')), join(network, peerId('eve'))]
  const channel = eve.channel(filesChannelName, { message: filesMessage })
  const types: string[] = []
  channel.onMessage((_, { type }) => types.push(type))
  await ann.files.share(testFile(10))
  await eventually(() => types).toEqual(expect.arrayContaining(['hello', 'offer']))
  vi.useFakeTimers()
  const offerCountAfter = async (send: () => Promise<void>) => {
    types.length = 0
    await send()
    await vi.advanceTimersByTimeAsync(1000)
    return types.filter(type => type === 'offer').length
  }
  await offerCountAfter(async () => {})
  expect(await offerCountAfter(() => channel.broadcast({ type: 'hello' }))).toBe(0)
  expect(await offerCountAfter(() => channel.send(ann.self, { type: 'hello' }))).toBe(1)
})
