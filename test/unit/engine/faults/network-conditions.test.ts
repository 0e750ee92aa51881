// Tests of cut links, and of the largest group of members that can reach each other.

import { describe, expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import {
  conditionsAfterFault,
  healthyNetwork,
  isLinkCut,
  largestConnectedGroup,
} from '../../../../src/engine/faults/network-conditions.ts'

const members = ['n1', 'n2', 'n3', 'n4', 'n5'].map(peerId)

test('link keys stay distinct when node names contain >', () => {
  const [from, to] = [peerId('a>b'), peerId('c')]
  const cut = conditionsAfterFault(healthyNetwork, { type: 'cut', from, to }, healthyNetwork)
  expect([isLinkCut(cut, from, to), isLinkCut(cut, peerId('a'), peerId('b>c'))]).toEqual([true, false])
})

const parted = (...groups: string[][]) =>
  conditionsAfterFault(
    healthyNetwork,
    { type: 'partition', groups: groups.map(group => group.map(peerId)) },
    healthyNetwork,
  )

describe('the largest connected group', () => {
  test('contains all members without a partition', () => {
    expect(largestConnectedGroup(members, healthyNetwork)).toEqual(members)
  })

  test('is the group with the most of the given members', () => {
    const conditions = parted(['n1', 'n2'], ['n3', 'n4', 'n5'])
    expect(largestConnectedGroup(members, conditions)).toEqual(['n3', 'n4', 'n5'])
    expect(largestConnectedGroup(members.slice(0, 3), conditions)).toEqual(['n1', 'n2'])
  })

  test('breaks ties in favor of the first member', () => {
    expect(largestConnectedGroup(members, parted(['n3', 'n4'], ['n2', 'n5']))).toEqual(['n2', 'n5'])
  })

  test('excludes isolated members and one end of each cut link', () => {
    const cut = (from: PeerId | null, to: PeerId | null) =>
      conditionsAfterFault(healthyNetwork, { type: 'cut', from, to }, healthyNetwork)
    expect(largestConnectedGroup(members, cut(peerId('n3'), null))).toEqual(['n1', 'n2', 'n4', 'n5'])
    expect(largestConnectedGroup(members, cut(null, peerId('n1')))).toEqual(['n2', 'n3', 'n4', 'n5'])
    expect(largestConnectedGroup(members, cut(peerId('n2'), peerId('n4')))).toHaveLength(4)
    expect(largestConnectedGroup(members, cut(null, null))).toEqual(['n1'])
  })

  test('is a single member if no member is in a group', () => {
    expect(largestConnectedGroup(members, parted())).toEqual(['n1'])
    expect(largestConnectedGroup([], parted())).toEqual([])
  })
})
