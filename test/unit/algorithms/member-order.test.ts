// Checks that all nodes agree on the order of members, and on the ring that it makes.

import { expect, test } from 'vitest'
import { compareMembers } from '../../../src/algorithms/member-order.ts'
import { nextInRing } from '../../../src/algorithms/next-in-ring.ts'
import { memberIds, peerId } from '../../../src/engine/core/ids.ts'

const members = memberIds(12)

test('members are ordered by number: n2 is before n10', () => {
  expect(members.toReversed().sort(compareMembers)).toEqual(members)
  expect(compareMembers(peerId('n3'), peerId('n3'))).toBe(0)
})

test('the ring links each member to the next and wraps around', () => {
  const next = (self: (typeof members)[number]) =>
    nextInRing(
      self,
      members.toReversed().filter(peer => peer !== self),
    )
  expect(members.map(next)).toEqual([...members.slice(1), members[0]])
  expect(nextInRing(peerId('n1'), [])).toBeNull()
})
