// Forms the groups of a live run, and says which group a student belongs to. A run for the whole class has one group.

import type { PeerId } from '../../engine/core/ids.ts'
import { groupsMax, type LessonContent, type LessonGroup, latecomersMax } from './lesson.ts'

export const groupSizeMin = 3
export const groupSizeMax = 7

type Showing = Pick<LessonContent, 'shown'>

/** Empty unless a live run is in progress. */
export const groupsOf = ({ shown }: Showing): readonly LessonGroup[] => (shown?.type === 'live' ? shown.groups : [])

export const isSplit = (lesson: Showing): boolean => groupsOf(lesson).length > 1

export const membersOf = ({ hosts, latecomers }: LessonGroup): readonly PeerId[] => [...hosts, ...latecomers]

/** Everyone belongs to a run for the whole class. In a split class, a latecomer has no group for a moment. */
export function groupOf(lesson: Showing, student: PeerId): LessonGroup | null {
  const groups = groupsOf(lesson)
  return groups.find(group => groups.length === 1 || membersOf(group).includes(student)) ?? null
}

/** The name of a group's cluster. Every run of that group reuses it, which bounds the room's records. */
export const clusterNameOf = (groupIndex: number): string => (groupIndex === 0 ? 'class' : `class ${groupIndex + 1}`)

/**
 * Splits students into at least two groups whose sizes differ by at most one and are as close to `size` as possible.
 * Every group has three to seven students, provided that there are at least six.
 */
export function splitIntoGroups(students: readonly PeerId[], size: number): PeerId[][] {
  const { length } = students
  const preferred = Math.min(Math.round(length / size), Math.floor(length / groupSizeMin), groupsMax)
  const count = Math.min(length, Math.max(2, preferred, Math.ceil(length / groupSizeMax)))
  return splitEvenly(students, count)
}

/** The sizes of the groups differ by at most one. */
function splitEvenly(students: readonly PeerId[], count: number): PeerId[][] {
  const startOf = (index: number) => Math.ceil((index * students.length) / count)
  return Array.from({ length: count }, (_, index) => students.slice(startOf(index), startOf(index + 1)))
}

/**
 * Groups of at most `sizeMax` for the students who are present. Unless the number of groups has to change, students keep
 * their group and their index in it. Only a group's last member may move, to close a gap that no newcomer has filled.
 */
export function regroup(
  previous: readonly (readonly PeerId[])[],
  present: readonly PeerId[],
  sizeMax: number,
): PeerId[][] {
  const count = Math.ceil(present.length / sizeMax)
  if (count !== previous.length) return splitEvenly(present, count)
  const seated = new Set(previous.flat())
  const newcomers = present.filter(student => !seated.has(student))
  const groups = previous.map(members => {
    const seats = members.map(member => (present.includes(member) ? member : newcomers.shift()))
    const filled = seats.filter(student => student !== undefined)
    const kept = seats.slice(0, filled.length)
    return kept.flatMap(student => student ?? filled.splice(-1))
  })
  for (const student of newcomers)
    groups.reduce((smallest, one) => (one.length < smallest.length ? one : smallest)).push(student)
  return groups.some(({ length }) => length === 0) ? splitEvenly(present, count) : groups
}

/** Adds each student who has no group to the one with the fewest students present. Returns null if there are none. */
export function withLatecomers(groups: readonly LessonGroup[], present: readonly PeerId[]): LessonGroup[] | null {
  const [placed, isPresent] = [new Set(groups.flatMap(membersOf)), new Set(present)]
  const latecomers = present.filter(student => !placed.has(student))
  if (groups.length < 2 || latecomers.length === 0) return null
  const next = [...groups]
  for (const student of latecomers) {
    const sizes = next.map(group => membersOf(group).filter(member => isPresent.has(member)).length)
    const index = sizes.indexOf(Math.min(...sizes))
    const group = next[index]!
    next[index] = { ...group, latecomers: [...group.latecomers, student].slice(-latecomersMax) }
  }
  return next
}
