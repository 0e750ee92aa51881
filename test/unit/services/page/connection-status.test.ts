// The connection status of a room over time.

import { EventEmitter } from 'node:events'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Room } from '../../../../src/network/room/room.ts'
import { failureLifetimeMs } from '../../../../src/services/page/connection-failures.ts'
import { ConnectionStatus } from '../../../../src/services/page/connection-status.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom, settle } from '../../network/room/roster/owned-rooms.ts'

test('reports that a failure has expired, even though no event signals it', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const room = Object.assign(new EventEmitter(), { peers: new Map(), onLeave() {} })
  const status = new ConnectionStatus(room as unknown as Room)
  const counts: number[] = []
  status.addEventListener('change', () => counts.push(status.failures.unreachedCount))
  room.emit('warning', { subject: 'ann', code: 'late' })
  vi.advanceTimersByTime(2 * failureLifetimeMs)
  expect(counts).toEqual([1, 0])
})

test('a device that the roster hides is not unreachable, but a missing owner is', async () => {
  vi.useFakeTimers()
  onTestFinished(leaveRooms)
  const place = new OwnedRoom()
  const owner = await place.join('host', key)
  owner.roster.setAdmission('open', { newcomersAreAudience: true })
  const ann = await place.join('ann')
  await settle()
  owner.roster.setAdmission('ask')
  await place.join('waiting')
  await settle()
  const statuses = [ann, owner].map(room => new ConnectionStatus(room))
  const counts = () => statuses.map(({ failures }) => failures.unreachedCount)
  // A newcomer on a busy network dials other students before it learns that it is in the audience.
  ann.reportConnectionProblem('classmate', 'timeout', 'late')
  owner.reportConnectionProblem('waiting', 'timeout', 'late')
  expect(counts()).toEqual([0, 0])

  place.network.partition([ann.self])
  await settle()
  ann.reportConnectionProblem('host', 'timeout', 'late')
  owner.reportConnectionProblem('ann', 'timeout', 'late')
  expect(counts()).toEqual([1, 1])
})
