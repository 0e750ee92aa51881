// Checks that the shared member list gives each node every member except itself.

import { describe, expect, test } from 'vitest'
import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'

const names = ['n1', 'n2', 'n3'].map(peerId)
const members = new MemberList(names)
const stranger = peerId('stranger')

describe('the peer list', () => {
  test.each(names)('of %s contains all other members in a consistent order', self => {
    const others = members.peersOf(self)
    const expected = names.filter(name => name !== self)
    expect([...others]).toEqual(expected)
    expect(others.length).toBe(2)
    const indexes = [-3, -2, -1, 0, 1, 2]
    expect(indexes.map(index => others.at(index))).toEqual(indexes.map(index => expected.at(index)))
    expect([...names, stranger].filter(peer => others.includes(peer))).toEqual(expected)
  })

  test('of a non-member contains all members', () => {
    const others = members.peersOf(stranger)
    expect([...others]).toEqual(names)
    expect(others.length).toBe(3)
  })

  test('of the only member is empty', () => {
    const others = new MemberList(names.slice(0, 1)).peersOf(names[0]!)
    expect([others.length, others.at(0), [...others]]).toEqual([0, undefined, []])
  })
})

test('only members have an index', () => {
  expect([...names, stranger].map(peer => members.indexOf(peer))).toEqual([0, 1, 2, -1])
})

test('mutating the source array does not affect the members', () => {
  const list: PeerId[] = [...names]
  const frozen = new MemberList(list)
  list.pop()
  expect(frozen.all).toEqual(names)
})

test.each(['', 'x'.repeat(129), '群'.repeat(43)])('rejects an empty or oversized peer name: %j', name => {
  expect(() => peerId(name)).toThrow('peer: expected 1 to 128 bytes of text')
})

test('a new member appears once in existing members’ peer lists', () => {
  const [n1, n2, n3, n4] = ['n1', 'n2', 'n3', 'n4'].map(peerId)
  const growing = new MemberList([n1!, n2!])
  const peersOfN1 = growing.peersOf(n1!)
  for (const added of [n3!, n4!, n3!, n1!]) growing.add(added)
  const atOnce = new MemberList([n1!, n2!, n3!, n4!])
  expect(growing.all).toEqual(atOnce.all)
  expect([...peersOfN1]).toEqual([...atOnce.peersOf(n1!)])
  expect([peersOfN1.length, peersOfN1.includes(n4!), peersOfN1.includes(n1!)]).toEqual([3, true, false])
  expect([...growing.peersOf(n4!)]).toEqual([n1, n2, n3])
})

test('a new member appears in a non-member’s peer list', () => {
  const growing = new MemberList(names)
  const peersOfStranger = growing.peersOf(stranger)
  const n4 = peerId('n4')
  growing.add(n4)
  expect([...peersOfStranger]).toEqual([...names, n4])
  expect([peersOfStranger.length, peersOfStranger.at(3), peersOfStranger.includes(n4)]).toEqual([4, n4, true])
  growing.add(stranger)
  expect([...peersOfStranger]).toEqual([...names, n4])
})
