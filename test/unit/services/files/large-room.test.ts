// A file in a room that is too large for a full mesh: each member is connected with eight others.

// @module-tag full

import { afterEach, expect, it } from 'vitest'
import { eventually } from '../../network/eventually.ts'
import { enter, leaveLargeRooms, PartialMeshNetwork } from '../../network/room/large-in-memory-rooms.ts'
import { bytesIn, testFile, watchFiles } from './file-fixtures.ts'

afterEach(leaveLargeRooms)

/** Six seconds of processor time, as each broadcast is signed and verified by everybody. */
const busyMs = 60_000

it('reaches everybody, although its owner leaves as soon as one other member has all of it', {
  timeout: 2 * busyMs,
}, async () => {
  const [owner, ...others] = (await enter(new PartialMeshNetwork(), 14)).map(({ room }) => room)
  await eventually(() => others.map(({ peers }) => peers.size), { timeout: busyMs }).toEqual(others.map(() => 13))
  const lists = others.map(watchFiles)
  const file = testFile(800_000)
  const id = await owner!.files.share(file)
  await eventually(() => lists.map(list => list()[0]?.id), { timeout: busyMs }).toEqual(others.map(() => id))
  const downloads = others.map(room => room.files.download(id))
  await Promise.any(downloads)
  await owner!.leave()
  const expected = await bytesIn(file)
  for (const download of downloads) expect((await bytesIn(await download)) === expected).toBe(true)
})
