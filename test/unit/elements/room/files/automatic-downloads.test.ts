// Which files a page downloads without a click.

import { expect, it } from 'vitest'
import { AutomaticDownloads, automaticBytesMax } from '../../../../../src/elements/room/files/automatic-downloads.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')]
const file = (id: string, size: number, ...seeders: (typeof ann)[]) => ({ id, size, seeders })

it('downloads each file once, and none that the user has removed', () => {
  const downloads = new AutomaticDownloads()
  expect(downloads.begin(file('a', 1000, ann))).toBe(true)
  expect(downloads.begin(file('a', 1000, ann))).toBe(false)
  downloads.exclude('b')
  expect(downloads.begin(file('b', 1000, ann))).toBe(false)
})

it("other members' small files still download after one member has offered all it can", () => {
  const downloads = new AutomaticDownloads()
  let bytes = 0
  for (let size = automaticBytesMax; size >= 1; size /= 2) {
    while (downloads.begin(file(`${bytes}`, size, eve))) bytes += size
  }
  expect(bytes).toBe(automaticBytesMax / 2)
  expect(downloads.begin(file('notes', 10_000_000, ann))).toBe(true)
  expect(downloads.begin(file('slides', 50_000_000, bob))).toBe(true)
})

it("a member cannot block other members' files by offering them too", () => {
  const downloads = new AutomaticDownloads()
  downloads.begin(file('large', automaticBytesMax / 2, eve))
  expect(downloads.begin(file('notes', 1000, eve))).toBe(false)
  expect(downloads.begin(file('notes', 1000, eve, ann))).toBe(true)
})

it('limits the number of tiny files', () => {
  const downloads = new AutomaticDownloads()
  const begun = Array.from({ length: 1_000 }, (_, number) => downloads.begin(file(`${number}`, 1, eve)))
  expect(begun.filter(Boolean)).toHaveLength(256)
})

it('a resumed download counts its missing bytes once, unless it was started manually', () => {
  const downloads = new AutomaticDownloads()
  const halfDone = { id: 'half', size: automaticBytesMax / 2, bytes: automaticBytesMax / 4 }
  for (const resumed of [halfDone, halfDone, { id: 'clicked', size: automaticBytesMax, bytes: 0 }])
    downloads.countResumed(resumed)
  const share = (3 / 8) * automaticBytesMax
  expect(downloads.begin(file('a', share + 1, eve))).toBe(false)
  expect(downloads.begin(file('a', share, eve))).toBe(true)
})
