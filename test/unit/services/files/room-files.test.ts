// Files of rooms over in-memory adapters: what arrives, who learns of it, and what survives departures and reloads.

// @module-tag ci

import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { fileOf } from '../../../../src/protocols/files/hash-tree.ts'
import { sanitizeFileName } from '../../../../src/services/files/file-name.ts'
import { FileStore, type StoredFile } from '../../../../src/services/files/file-store.ts'
import { fileOffers, offersMax, offersTopic } from '../../../../src/services/files/messages.ts'
import { pieceBytesOf, pieceDigestsOf, pieceOf } from '../../../../src/services/files/pieces.ts'
import { type StorageChange, StorageError } from '../../../../src/storage/storage.ts'
import { eventually } from '../../network/eventually.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { beforeWrites, memoryDisk } from '../../storage/test-storage.ts'
import { bytesIn, offerIn, testFile, watchFiles } from './file-fixtures.ts'

const [ann, bob, carol] = [peerId('ann'), peerId('bob'), peerId('carol')]

const pieceBytes = pieceBytesOf(1)
const firstOf = <Value>(pieces: ReadonlyMap<number, Value>, count: number) => new Map([...pieces].slice(0, count))

afterEach(leaveRooms)

describe('a shared file', () => {
  it('arrives intact under a safe name, and everyone sees how many members have it', async () => {
    const network = new InMemoryNetwork()
    const rooms = [join(network, ann), join(network, bob), join(network, carol)] as const
    const lists = rooms.map(watchFiles)
    const file = testFile(3_000_000)
    const id = await rooms[0].files.share(file, { name: '../a/b.bin' })
    for (const room of rooms.slice(1)) {
      expect(await offerIn(room)).toMatchObject({ id, name: '__a_b.bin', size: 3_000_000, status: 'offered', bytes: 0 })
      expect(await bytesIn(await room.files.download(id))).toEqual(await bytesIn(file))
    }
    await eventually(() => lists.map(list => list()[0]?.copies)).toEqual([3, 3, 3])
  })
  it.each([
    ['image/png', 'image/png'],
    ['text/plain;charset=utf-8', 'text/plain'],
    ['application/vnd.oasis.opendocument.text', 'application/vnd.oasis.opendocument.text'],
    ['application/vnd.openxmlformats-officedocument.theme+xml', ''],
    ['text/html', ''],
    ['image/svg+xml', ''],
  ])('of type %s arrives as type "%s", so the sender cannot run scripts', async (type, received) => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const id = await from.files.share(new Blob(['a'], { type }))
    expect((await offerIn(to)).type).toBe(received)
    expect((await to.files.download(id)).type).toBe(received || 'application/octet-stream')
  })
  it('stops downloading if the member shares the same content in the meantime', async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const file = testFile(1000)
    const id = await from.files.share(file)
    await offerIn(to)
    const download = to.files.download(id)
    await from.leave()
    await to.files.share(file)
    expect(await bytesIn(await download)).toEqual(await bytesIn(file))
  })
  it("is refused once the page's record is full, and all earlier files stay listed", async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const share = (number: number) =>
      from.files.share(new Blob([`${number}`], { type: `image/${'a'.repeat(94)}` }), { name: 'n'.repeat(200) })
    const ids = await Promise.all(Array.from({ length: offersMax }, (_, number) => share(number)))
    await expect(share(offersMax)).rejects.toThrow('at most 500 files')
    const list = watchFiles(to)
    await eventually(() => list().length).toBe(offersMax)
    await from.files.remove(ids[0]!)
    await share(offersMax)
  })
  it('does not use up the requests that a seeder accepts, however many files are downloaded at once', async () => {
    const network = new InMemoryNetwork()
    const [seeder, room] = [join(network, ann), join(network, bob)]
    const list = watchFiles(room)
    await Promise.all(Array.from({ length: 300 }, (_, number) => seeder.files.share(new Blob([`${number}`]))))
    await eventually(() => list().length).toBe(300)
    const read = vi.spyOn(Blob.prototype, 'arrayBuffer').mockReturnValue(new Promise(() => {}))
    onTestFinished(() => read.mockRestore())
    for (const { id } of list()) room.files.download(id).catch(() => {})
    await eventually(() => read.mock.calls.length).toBeGreaterThan(0)
    seeder.channel('echo').onRequest(value => value)
    expect(await room.channel('echo').request(ann, 1)).toBe(1)
  })
  it('reaches its private recipient even if that page starts using files later', async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const list = watchFiles(from)
    await eventually(() => from.peers.size).toBe(1)
    const id = await from.files.share(testFile(1000), { to: bob })
    await eventually(() => list().length).toBe(1)
    await offerIn(to)
    await to.files.download(id)
    await eventually(() => list()[0]!.seeders).toEqual([bob])
    await to.files.remove(id)
    await eventually(() => list()[0]!.seeders).toEqual([])
    await from.files.remove(id)
    await eventually(watchFiles(to)).toEqual([])
  })
  it('is completed by two members that each have half of it', async () => {
    const network = new InMemoryNetwork()
    const blob = testFile(2 * pieceBytes)
    const { metainfo, pieces } = fileOf(await pieceDigestsOf(blob, () => {}))
    const file = { root: metainfo.root, size: blob.size, name: 'a', mimeType: '', readers: null }
    const lists: ReturnType<typeof watchFiles>[] = []
    for (const [index, id] of [ann, bob].entries()) {
      const room = join(network, id, { storage: memoryDisk() })
      const store = new FileStore(room)
      await store.saveFile(file)
      await store.savePieces(
        file,
        new Map([[index + 1, { ...pieces.get(index + 1)!, bytes: pieceOf(blob, index + 1) }]]),
      )
      lists.push(watchFiles(room))
    }
    await eventually(() => lists.map(list => list()[0]?.copies)).toEqual([2, 2])
  })
  it('may be empty', async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const id = await from.files.share(new Blob([]))
    await offerIn(to)
    expect((await to.files.download(id)).size).toBe(0)
  })
  it('reaches a member that joins after the one who shared it has left', async () => {
    const network = new InMemoryNetwork()
    const [from, first] = [join(network, ann), join(network, bob)]
    const file = testFile(1_000_000)
    const id = await from.files.share(file)
    await offerIn(first)
    await first.files.download(id)
    await from.leave()
    const second = join(network, carol)
    await offerIn(second)
    expect(await bytesIn(await second.files.download(id))).toEqual(await bytesIn(file))
  })
  it('that is private to one member can be neither seen nor fetched by others', async () => {
    const network = new InMemoryNetwork()
    const [from, to, other] = [join(network, ann), join(network, bob), join(network, carol)]
    const listOfOther = watchFiles(other)
    const id = await from.files.share(testFile(1000), { to: bob, name: 'marks' })
    await offerIn(to)
    await to.files.download(id)
    await from.files.share(testFile(2000), { name: 'lesson' })
    await eventually(() => listOfOther().map(({ name }) => name)).toEqual(['lesson'])
  })
  it('disappears on removal for members that have not downloaded it', async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const list = watchFiles(to)
    const id = await from.files.share(testFile(1000))
    await offerIn(to)
    await from.files.remove(id)
    await eventually(list).toEqual([])
    await expect(to.files.download(id)).rejects.toThrow('no member shares this file')
  })
  it('disappears even if its last receiver removed it before announcing its pieces', async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const list = watchFiles(from)
    const id = await from.files.share(testFile(1000))
    await offerIn(to)
    await to.files.download(id)
    await to.files.remove(id)
    const later = await to.files.share(testFile(2000), { name: 'later' })
    await eventually(() => list().length).toBe(2)
    await from.files.download(later) // needs an announcement, which follows all earlier ones
    await from.files.remove(id)
    await eventually(() => list().map(({ name }) => name)).toEqual(['later'])
  })
  it('that can no longer be read is withdrawn, and its owner is told once', async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const list = watchFiles(to)
    const unreadable = vi.fn()
    const id = await from.files.share(testFile(3 * pieceBytes), { onUnreadable: unreadable })
    await offerIn(to)
    const failReads: (() => void)[] = []
    const read = vi.spyOn(Blob.prototype, 'arrayBuffer')
    onTestFinished(() => read.mockRestore())
    read.mockImplementation(() => new Promise((_, reject) => failReads.push(reject)))
    to.files.download(id).catch(() => {})
    await eventually(() => failReads.length).toBe(3)
    for (const fail of failReads) fail()
    await eventually(() => list()[0]!.copies).toBe(0)
    expect(unreadable.mock.calls).toEqual([[id]])
  })
  it('whose download is removed can be downloaded again', async () => {
    const network = new InMemoryNetwork()
    const [from, to] = [join(network, ann), join(network, bob)]
    const list = watchFiles(to)
    const id = await from.files.share(testFile(3_000_000), { name: 'a' })
    await offerIn(to)
    const download = to.files.download(id)
    const removal = expect(download).rejects.toThrow('a: removed')
    await to.files.remove(id)
    await removal
    await eventually(() => list().map(({ status, bytes }) => [status, bytes])).toEqual([['offered', 0]])
    expect((await to.files.download(id)).size).toBe(3_000_000)
  })
})

describe('after a reload', () => {
  it('a member resumes its download, and requests only the missing pieces', async () => {
    const network = new InMemoryNetwork()
    const file = testFile(12 * pieceBytes)
    const before = join(network, bob, { storage: memoryDisk() })
    const store = new FileStore(before)
    const id = await before.files.share(file)
    await eventually(() => store.load().then(([stored]) => stored?.pieces.size)).toBe(12)
    await before.leave()

    const [{ file: description, pieces }] = (await store.load()) as [StoredFile]
    await store.deleteFile(description)
    await store.saveFile(description)
    await store.savePieces(description, firstOf(pieces, 5))
    const received: number[] = []
    const noteSaved = (_: string, changes: readonly StorageChange[]) => {
      for (const change of changes)
        if ('key' in change && change.key.startsWith('bytes ')) received.push(Number(change.key.slice(6)))
    }
    const after = join(network, bob, { storage: beforeWrites(before.storage, noteSaved) })
    expect(await offerIn(after)).toMatchObject({ id, status: 'downloading', bytes: 5 * pieceBytes })
    await join(network, ann).files.share(file)
    expect(await bytesIn(await after.files.download(id))).toEqual(await bytesIn(file))
    await eventually(() => received.toSorted((left, right) => left - right)).toEqual([6, 7, 8, 9, 10, 11, 12])
  })
  it('reports a write that fails, and keeps saving the download', async () => {
    const network = new InMemoryNetwork()
    const savePieces = vi.fn(async () => {}).mockRejectedValueOnce(new StorageError('full', 'no space'))
    const storage = beforeWrites(memoryDisk(), (_, changes) => changes.length > 1 && savePieces())
    const receiver = join(network, bob, { storage })
    const errors: string[] = []
    receiver.on('storage-error', ({ code }) => errors.push(code))
    const id = await join(network, ann).files.share(testFile(12 * pieceBytes))
    await offerIn(receiver)
    await receiver.files.download(id)
    await eventually(() => savePieces.mock.calls.length).toBeGreaterThan(1)
    expect(errors).toEqual(['full'])
  })
  it('a page that no longer uses files retracts its offers', async () => {
    const network = new InMemoryNetwork()
    const [before, other] = [join(network, ann), join(network, bob)]
    const offers = other.records(offersTopic, fileOffers)
    await before.files.share(testFile(1000))
    await offerIn(other)
    await before.leave()
    join(network, ann)
    await eventually(() => offers.get(ann)).toEqual([])
  })
  it('a page that could not load its stored files does not overwrite their readers', async () => {
    const write = vi.fn()
    const storage = { ...memoryDisk(), tables: () => Promise.reject(new Error('busy')), write }
    const room = join(new InMemoryNetwork(), bob, { storage })
    await room.files.share(testFile(1000))
    await offerIn(room)
    expect(write).not.toHaveBeenCalled()
  })
  it('a removed file is gone', async () => {
    const network = new InMemoryNetwork()
    const room = join(network, ann, { storage: memoryDisk() })
    const store = new FileStore(room)
    const id = await room.files.share(testFile(1000))
    await eventually(() => store.load().then(files => files[0]?.pieces.size)).toBe(1)
    await room.files.remove(id)
    await eventually(() => store.load()).toEqual([])
  })
})

it.each([
  ['../../etc/passwd', '__.._etc_passwd'],
  ['C:\\a\\b', 'C__a_b'],
  ['\u202egpj.exe', '_gpj.exe'],
  ['.bashrc', '_bashrc'],
  ['a\u0000b\n', 'a_b'],
  ['a.pdf\ufffc\u{1d159}.exe', 'a.pdf__.exe'],
  ['a.pdf\u3164\u2800.exe', 'a.pdf__.exe'],
  [`a.pdf${' \u00a0\u3000'.repeat(20)}.exe`, 'a.pdf .exe'],
  [`a.pdf${'\u2003\u034f \ufe0f \u2065'.repeat(10)}.exe`, 'a.pdf .exe'],
  ['I \u2764\ufe0f Raft.pdf', 'I \u2764\ufe0f Raft.pdf'],
  ['con. ', 'con_'],
  ['  ', 'file'],
  ['', 'file'],
  ['ñandú 群れ 🐝.png', 'ñandú 群れ 🐝.png'],
])('the name %j is shown as %j', (name, safe) => {
  expect(sanitizeFileName(name)).toBe(safe)
})
