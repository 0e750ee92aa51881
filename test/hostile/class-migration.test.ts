// Goal: a node that has migrated to the device of a student is out of reach of the others. Method: a participant without
// permissions, and simulated time.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../src/core/ids.ts'
import { InMemoryPages, nodePlacementOf } from '../swarm/cluster/in-memory-pages.ts'
import { joinEve, lecturer, openInClass, startEntry } from './class-pages.ts'

const pages = new InMemoryPages()
beforeEach(() => void vi.useFakeTimers())
afterEach(async () => {
  await pages.close()
  vi.useRealTimers()
})

const n1 = peerId('n1')
const open = (name: string) => openInClass(pages, name)
const settle = () => vi.advanceTimersByTimeAsync(5000)

it.each([1, 2])('a backdated start does not take a node that %i closing pages have handed on', async count => {
  const [page, students] = [await open(lecturer), [await open('ann'), await open('bob'), await open('cy')]]
  students[0]!.cluster.ask(n1, { type: 'keep', amount: 7 })
  await settle()
  const eve = await joinEve(pages)
  eve.claim([]) // the merge waits for her watermark
  await vi.advanceTimersByTimeAsync(100)
  for (const { cluster } of students.slice(0, count)) {
    void cluster.close()
    await vi.advanceTimersByTimeAsync(500)
  }
  eve.write([startEntry(n1)])
  eve.claim([n1])
  await settle()
  const receiver = students[count]!
  for (const each of [page, receiver])
    expect([nodePlacementOf(each), each.cluster.node(n1)?.total]).toEqual([`n1@${receiver.room.self}`, 7])
})
