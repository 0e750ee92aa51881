// Reports go only to the peers that show the overview, at a bounded rate.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { uint } from '../../../../src/engine/core/schema.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { ReportExchange } from '../../../../src/services/activities/report-exchange.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'

const intervalMs = 1000
const wait = (durationMs: number) => vi.advanceTimersByTimeAsync(durationMs)

let network: InMemoryNetwork
beforeEach(() => {
  vi.useFakeTimers()
  network = new InMemoryNetwork()
})
afterEach(leaveRooms)

function open(name: string) {
  const room = join(network, peerId(name))
  const model = { reportSchema: uint, report: 0 }
  const received: string[] = []
  const exchange = new ReportExchange(room, model, {
    name: 'test',
    signal: room.signal,
    intervalMs,
    isLocal: () => false,
    onReport: (author, report) => received.push(`${author} ${report}`),
  })
  const setReport = (report: number) => {
    model.report = report
    exchange.reportChanged()
  }
  return { room, exchange, received, setReport }
}

it('sends reports to a watcher and to nobody else', async () => {
  const [ann, bob, cyd] = [open('ann'), open('bob'), open('cyd')]
  const overheard: unknown[] = []
  cyd.room.channel('test reports', { message: uint }).onMessage((_, report) => overheard.push(report))
  bob.exchange.setWatching(true)
  ann.setReport(7)
  await wait(3 * intervalMs)
  expect(bob.received.sort()).toEqual(['ann 7', 'cyd 0'])
  expect(overheard).toEqual([])

  bob.exchange.setWatching(false)
  cyd.exchange.setWatching(true)
  await wait(3 * intervalMs)
  expect(overheard).toContain(7)
  expect(bob.received).toHaveLength(2)
})

it('sends at most one report per interval, and ends with the latest', async () => {
  const [ann, bob] = [open('ann'), open('bob')]
  bob.exchange.setWatching(true)
  for (let report = 1; report <= 50; report++) {
    ann.setReport(report)
    await wait(intervalMs / 10)
  }
  await wait(5 * intervalMs)
  expect(bob.received.length).toBeLessThanOrEqual(6)
  expect(bob.received.at(-1)).toBe('ann 50')
})

it('sends a report that changed during a partition once it heals', async () => {
  const [ann, bob] = [open('ann'), open('bob')]
  bob.exchange.setWatching(true)
  await wait(3 * intervalMs)
  network.partition([ann.room.self])
  ann.setReport(7)
  await wait(3 * intervalMs)
  network.heal()
  await wait(3 * intervalMs)
  expect(bob.received).toEqual(['ann 0', 'ann 7'])
})

it('sends an unchanged report again to a watcher that has reloaded', async () => {
  const [ann, before] = [open('ann'), open('bob')]
  ann.setReport(7)
  before.exchange.setWatching(true)
  await wait(3 * intervalMs)
  await before.room.leave()
  const after = open('bob')
  await wait(3 * intervalMs)
  after.exchange.setWatching(true)
  await wait(3 * intervalMs)
  expect(after.received).toEqual(['ann 7'])
})
