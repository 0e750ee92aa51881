// Goal: a student who hands her node to several devices, or names an offer that she never writes, does not cost these their own nodes.
// Method: a class in which she is given one node, in simulated time.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../src/core/ids.ts'
import { restartTimeoutMs } from '../../src/swarm/cluster/log/merge-queue.ts'
import { absenceGraceMs } from '../../src/swarm/cluster/ownership/node-writers.ts'
import { InMemoryPages } from '../swarm/cluster/in-memory-pages.ts'
import { advanceTimeUntilSettled } from '../swarm/simulated-time.ts'
import { entryOf, epoch, faultEntry, joinEve, lecturer, openInClass, startEntry } from './class-pages.ts'

let pages: InMemoryPages
beforeEach(() => {
  vi.useFakeTimers()
  pages = new InMemoryPages()
})
afterEach(async () => {
  await pages.close()
  vi.useRealTimers()
})

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

/** Eve, Ann and the others have a node each. */
async function openClass(...others: readonly string[]) {
  const { cluster } = await openInClass(pages, lecturer, { nodes: 2 + others.length })
  const eve = await joinEve(pages)
  const writers = new Map<PeerId, string>()
  const offered: PeerId[] = []
  eve.channel.onMessage((from, message) => message.type === 'status' && writers.set(from, message.writer))
  eve.channel.answer(ask => ({
    type: 'nodeAccepted',
    isTaken: ask.type === 'acceptNode' && offered.push(ask.node) === 1,
  }))
  eve.claim([], false)
  const [ann] = await Promise.all(['ann', ...others].map(name => openInClass(pages, name)))
  const node = offered[0]!
  eve.claim([node])
  eve.write([startEntry(node)])
  await wait(16_000)
  const annsNode = [...cluster.participantsByNode].find(([, host]) => host === 'ann')![0]
  eve.claim([])
  async function handTo(name: string, index: number) {
    const request = { type: 'acceptNode', epoch, node, position: { writer: eve.writer, index }, disk: null } as const
    expect(await advanceTimeUntilSettled(eve.channel.ask(peerId(name), request))).toMatchObject({ isTaken: true })
  }
  const closeAnn = () => advanceTimeUntilSettled(ann!.cluster.close())
  return { cluster, eve, node, annsNode, annsWriter: writers.get(peerId('ann')), handTo, closeAnn }
}

it.each([[['ann']], [['ann', 'bob', 'cy', 'dan']]])(
  'a node migrates once when its device closes, with copies on %j',
  async names => {
    const { cluster, annsNode, handTo, closeAnn } = await openClass('bob', 'cy', 'dan')
    await Promise.all(names.map(name => handTo(name, 0)))
    await wait(6000)
    const { length } = cluster.events
    await closeAnn()
    await wait(10_000)
    const faults = cluster.events.slice(length).flatMap(event => (event.type === 'fault' ? [event.fault] : []))
    expect(faults.filter(fault => 'node' in fault && fault.node === annsNode).map(({ type }) => type)).toEqual([
      'crash',
      'restart',
    ])
    expect(cluster.participantsByNode.get(annsNode)).toMatch(/bob|cy|dan/)
  },
)

it('the receiver of a node keeps it over a short absence, also while its offer is held back', async () => {
  const { cluster, eve, node, annsNode, annsWriter, handTo, closeAnn } = await openClass('bob')
  eve.write([entryOf({ type: 'fault', fault: { type: 'crash', node, disk: 'synced' }, offeredTo: annsWriter })])
  await handTo('ann', 999)
  await closeAnn()
  await wait(absenceGraceMs + 1000)
  pages.cut('bob')
  eve.write([faultEntry({ type: 'crash', node: annsNode, disk: 'lost' }), startEntry(annsNode)])
  eve.claim([annsNode])
  await wait(4000)
  pages.cut()
  await wait(restartTimeoutMs)
  expect(cluster.participantsByNode.get(annsNode)).toBe('bob')
})
