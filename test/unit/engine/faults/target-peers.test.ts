// Tests finding the peers that a fault targets and restricting it to members, using random faults of every type.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { fault } from '../../../../src/engine/faults/fault.ts'
import { restrictToMembers, targetPeersOf } from '../../../../src/engine/faults/target-peers.ts'

const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]

test('a restricted fault names members only, and is unchanged if all its peers are members', () => {
  const random = new SeededRandom(1)
  let strikingNobody = 0
  for (let count = 0; count < 2_000; count++) {
    const one = fault.sample(random)
    expect(restrictToMembers(targetPeersOf(one), one)).toEqual(
      one.type === 'partition' ? { ...one, groups: one.groups.filter(group => group.length > 0) } : one,
    )
    const rest = restrictToMembers([n1, n2], one)
    if (rest === null) strikingNobody++
    else for (const peer of targetPeersOf(rest)) expect([n1, n2]).toContain(peer)
  }
  expect(strikingNobody).toBeGreaterThan(100)
})

test('a fault on all of a peer’s outgoing links targets that peer', () => {
  expect(targetPeersOf({ type: 'cut', from: n3, to: null })).toEqual([n3])
  expect(targetPeersOf({ type: 'heal' })).toEqual([])
})
