// Tests how a client chooses the node to contact.

import { expect, test } from 'vitest'
import { pickMember } from '../../../src/algorithms/pick-member.ts'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'

test('picks a suitable member, or any member if none is suitable', () => {
  const random = new SeededRandom(1)
  const picked = (...suitable: string[]) =>
    new Set(Array.from({ length: 50 }, () => pickMember(memberIds(3), member => suitable.includes(member), random)))
  expect(picked('n1', 'n3')).toEqual(new Set(['n1', 'n3']))
  expect(picked()).toEqual(new Set(['n1', 'n2', 'n3']))
})
