// How a class is split into groups, and which faults a command causes in each.

import { describe, expect, it } from 'vitest'
import { memberIds, peerId } from '../../../../src/engine/core/ids.ts'
import { listedMax } from '../../../../src/network/room/roster/roster-state.ts'
import { classPermissions } from '../../../../src/services/classroom/class-cluster.ts'
import { faultsFor } from '../../../../src/services/classroom/group-faults.ts'
import { regroup, splitIntoGroups, withLatecomers } from '../../../../src/services/classroom/groups.ts'
import { emptyLesson, groupsMax, type Lesson } from '../../../../src/services/classroom/lesson.ts'

const sizesOf = (students: number, size: number) =>
  splitIntoGroups(memberIds(students), size).map(({ length }) => length)
const [ann, bob, cleo, dan] = [peerId('ann'), peerId('bob'), peerId('cleo'), peerId('dan')]
const groups = [
  { runId: 'first', hosts: [ann, bob], latecomers: [], nodes: null },
  { runId: 'second', hosts: [cleo], latecomers: [], nodes: null },
]

it('puts every student of any class in one group of three to seven', () => {
  for (let count = 6; count <= listedMax; count++)
    for (let size = 3; size <= 7; size++) {
      const sizes = sizesOf(count, size)
      const [smallest, largest] = [Math.min(...sizes), Math.max(...sizes)]
      const isValid = smallest >= 3 && largest <= Math.min(7, smallest + 1) && sizes.length <= groupsMax
      expect(isValid, `${count} students in groups of ${size}`).toBe(true)
    }
  expect(splitIntoGroups(memberIds(23), 5).flat()).toEqual(memberIds(23))
})

it('stays close to the chosen size, and splits even a tiny class in two', () => {
  expect([sizesOf(20, 5), sizesOf(11, 5), sizesOf(11, 3), sizesOf(3, 5)]).toEqual([
    [5, 5, 5, 5],
    [6, 5],
    [4, 4, 3],
    [2, 1],
  ])
})

it('adds a latecomer to the group with the fewest students present', () => {
  const latecomersWith = (...present: (typeof ann)[]) => withLatecomers(groups, present)?.map(group => group.latecomers)
  expect(latecomersWith(ann, bob, cleo, dan)).toEqual([[], [dan]])
  expect(latecomersWith(cleo, dan)).toEqual([[dan], []])
  expect(latecomersWith(ann, cleo)).toBeUndefined()
})

it('gives a student no permissions in the run of another group', () => {
  const attributes = { protocol: 'raft', scenario: null, mutant: null, options: null, isPlayed: false }
  const shown = { type: 'live', attributes, groups, projected: 0, atMs: null } as const
  const lesson: Lesson = { ...emptyLesson, shown, roles: [{ student: ann, role: 'adversary' }] }
  const permissionsIn = (runId: string) => {
    const { mayJoin, mayInject, mayRequest } = classPermissions(() => lesson, runId)
    return [mayJoin!(ann), mayInject!(ann, { type: 'heal' }), mayRequest!(ann)]
  }
  expect([permissionsIn('first'), permissionsIn('second')]).toEqual([
    [true, true, true],
    [false, false, false],
  ])
})

it('aims faults only at reachable nodes of the run, whatever the summary claims', () => {
  const nodes = memberIds(5).map(id => ({ id, isReachable: id !== 'n5', isBot: false }))
  const summary = { nodes: [], leaders: ['n3', 'n5', 'invented'].map(peerId) }
  expect(faultsFor('crashLeader', nodes, summary)).toMatchObject([{ node: 'n3' }])
  expect(faultsFor('crashNode', nodes, summary)).toMatchObject([{ node: 'n4' }])
  // The other side needs all three of the remaining nodes for an election.
  expect(faultsFor('partition', nodes, summary)).toMatchObject([{ groups: [['n3'], ['n1', 'n2', 'n4', 'n5']] }])
})

it.for([
  [3, 7, null, 'n1 n4 n5'],
  [2, 5, 'n2', 'n2 n3'],
  [2, 5, 'n5', 'n5 n1'],
] as const)(
  'puts students on both sides of a partition, with %i of them among %i nodes',
  ([studentCount, nodeCount, leader, minority]) => {
    const nodes = memberIds(nodeCount).map((id, index) => ({ id, isReachable: true, isBot: index >= studentCount }))
    const summary = { nodes: [], leaders: leader === null ? [] : [peerId(leader)] }
    expect(faultsFor('partition', nodes, summary)).toMatchObject([{ groups: [minority.split(' '), expect.anything()] }])
  },
)

describe('regrouping for the next game', () => {
  const idsOf = (letters: string) => [...letters].map(peerId)
  const regrouped = (previous: string, present: string) =>
    regroup(previous.split(' ').map(idsOf), idsOf(present), 4)
      .map(group => group.join(''))
      .join(' ')

  it('keeps every seat when a newcomer joins', () => {
    expect(regrouped('bcd ef', 'abcdef')).toBe('bcd efa')
  })

  it('gives an empty seat to a newcomer, or else to the last member', () => {
    expect([regrouped('bcde fgh', 'acdefgh'), regrouped('abcd efg', 'bcdefg')]).toEqual(['acde fgh', 'dbc efg'])
  })

  it('splits again when the number of groups changes, or a group has emptied', () => {
    expect([regrouped('abcd', 'abcde'), regrouped('abc de', 'abc'), regrouped('abcd', '')]).toEqual([
      'abc de',
      'abc',
      '',
    ])
  })
})
