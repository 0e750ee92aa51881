// Replayed rosters, and merging at the size limits.

import { expect, it } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { recordBytesMax } from '../../../../../src/network/room/records/store.ts'
import { mergeRosters } from '../../../../../src/network/room/roster/merge-rosters.ts'
import {
  emptyRoster,
  encodeRoster,
  listedMax,
  type RosterState,
  removalsMax,
  verdictOn,
  withMember,
  withRemoval,
  withRemovalsUndone,
} from '../../../../../src/network/room/roster/roster-state.ts'

const version = Date.UTC(2030, 0)
/** As long as a real peer ID. */
const idOf = (number: number) => peerId(String(number).padStart(52, '0'))
const removalOf = (number: number) => ({ id: idOf(number), version: version + number, nonce: 2 ** 31, isUndone: false })
const range = (length: number, first = 0) => Array.from({ length }, (_, index) => first + index)
const withRole = (roster: RosterState, number: number) =>
  withMember(roster, { id: idOf(number), role: 'r'.repeat(32), isAudience: true }, version, () => false)

it('restores neither the role nor the removal of a readmitted member from a replayed roster', () => {
  const listed = withRole({ ...emptyRoster, admission: 'open' }, 1)
  const removed = withRemoval(listed, removalOf(1))
  const readmitted = withMember(
    withRemovalsUndone(removed, idOf(1), removed),
    { id: idOf(1) },
    version + 2,
    () => false,
  )
  expect(mergeRosters([readmitted, removed, listed])).toEqual(readmitted)
  expect(mergeRosters([listed, removed, readmitted])).toEqual(readmitted)
})

it.each([
  [removalsMax, 'removed'],
  [removalsMax + 1, 'waiting'],
])('after %i removals, the first peer to be removed is %s despite a replayed roster', (count, standing) => {
  const latest = withRemoval({ ...emptyRoster, removals: range(count - 1).map(removalOf) }, removalOf(count))
  expect(verdictOn(idOf(0), mergeRosters([latest, withRole(emptyRoster, 0)])).standing).toBe(standing)
})

it.each([0, removalsMax])('fits the merge of two full rosters with %i removals each into a record', count => {
  const full = (first: number) => ({
    ...range(listedMax, first).reduce(withRole, emptyRoster),
    groups: range(listedMax, first).map(number => [idOf(number)]),
    removals: range(count, first + listedMax).map(removalOf),
  })
  const merged = mergeRosters([full(0), full(10_000)])
  expect([merged.members.length, merged.removals.length]).toEqual([listedMax, count])
  expect(encodeRoster(merged).length).toBeLessThan(recordBytesMax)
})
