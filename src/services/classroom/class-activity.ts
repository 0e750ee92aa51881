// An activity as the instructor publishes it: its settings, its groups, and what the instructor has done to them.

import type { PeerId } from '../../engine/core/ids.ts'
import { bool, enumOf, type Infer, intBetween, list, nullable, peer, record, textOf } from '../../engine/core/schema.ts'
import { msg, type Text } from '../../engine/core/text.ts'
import { listedMax } from '../../network/room/roster/roster-state.ts'
import { fanoutMax, pacesMs } from '../activities/gossip/report.ts'
import { committeeMax, optionBytesMax } from '../voting/limits.ts'

export const activityKinds = ['gossip', 'dht', 'document', 'proof-of-work', 'proof-of-stake', 'vote'] as const
export type ActivityKind = (typeof activityKinds)[number]

export const activityTitles: Readonly<Record<ActivityKind, Text>> = {
  gossip: msg('Gossip'),
  dht: msg('DHT lookup'),
  document: msg('Shared document'),
  'proof-of-work': msg('Proof of work'),
  'proof-of-stake': msg('Proof of stake'),
  vote: msg('Byzantine vote'),
}

export const activityTextBytesMax = 200
export const traitorsMax = 3

const activitySettings = record({
  kind: enumOf(...activityKinds),
  /** Gossip only. These two can change without a restart. */
  fanout: intBetween(1, fanoutMax),
  paceMs: intBetween(0, Math.max(...pacesMs)),
  /** For the document and the vote. */
  groupSize: intBetween(2, committeeMax),
  /** The text that a document starts with, or the question of a vote. */
  text: textOf(activityTextBytesMax),
  /** A traitor signs one ballot for each of the two. */
  choices: list(textOf(optionBytesMax), 2),
  traitorCount: intBetween(0, traitorsMax),
})
export type ActivitySettings = Infer<typeof activitySettings>

export const defaultSettings = {
  fanout: 3,
  paceMs: 2000,
  groupSize: 4,
  text: '',
  choices: [],
  traitorCount: 1,
} as const

const students = list(peer, listedMax)

/** Class records of version 2 hold only these. */
export const firstActivityFields = {
  /** A restart changes it, and so discards everything that students have typed. */
  runId: textOf(16),
  settings: activitySettings,
  /** Empty if the whole class takes part together. */
  groups: list(students, listedMax),
  crashed: students,
  /** The student who may start a rumor. */
  starter: nullable(peer),
  /** Every voter signs this list, so it is hidden only by the views. */
  traitors: students,
  isRevealed: bool,
  /** The index of the group that the projector shows. */
  projected: intBetween(0, listedMax),
}

export const classActivity = record({
  ...firstActivityFields,
  /** The groups count the ballots that they have. Revealing the traitors implies this. */
  hasVotingEnded: bool,
})
export type ClassActivity = Infer<typeof classActivity>

export const revelation = { isRevealed: true, hasVotingEnded: true } as const

export const isVoting = (activity: ClassActivity | null): boolean =>
  activity?.settings.kind === 'vote' && !activity.hasVotingEnded

/** Every node of a chain talks to all the others, so a larger class gets several chains. */
export const chainSizeMax = 36

/** The most students in one group, or null if the activity is for the whole class. */
function groupSizeMaxOf({ kind, groupSize }: ActivitySettings): number | null {
  if (kind === 'gossip' || kind === 'dht') return null
  return kind === 'document' || kind === 'vote' ? 2 * groupSize - 1 : chainSizeMax
}

/** Groups differ by at most one student. None is smaller than `groupSize` unless the class is, so four tolerate a traitor. */
export function formGroups(settings: ActivitySettings, present: readonly PeerId[]): PeerId[][] {
  const sizeMax = groupSizeMaxOf(settings)
  if (sizeMax === null) return []
  const { length } = present
  const count = Math.max(
    1,
    sizeMax === chainSizeMax ? Math.ceil(length / sizeMax) : Math.floor(length / settings.groupSize),
  )
  const startOf = (index: number) => Math.ceil((index * length) / count)
  return Array.from({ length: count }, (_, index) => present.slice(startOf(index), startOf(index + 1)))
}

/** Adds each student without a group to the smallest one, or to a new one if all are full. Returns null if there are none. */
export function placeLatecomers({ settings, groups }: ClassActivity, present: readonly PeerId[]): PeerId[][] | null {
  const [sizeMax, placed, isPresent] = [groupSizeMaxOf(settings), new Set(groups.flat()), new Set(present)]
  const latecomers = present.filter(student => !placed.has(student))
  if (sizeMax === null || latecomers.length === 0 || placed.size + latecomers.length > listedMax) return null
  const next = groups.map(members => [...members])
  for (const student of latecomers) {
    const sizes = next.map(members => members.filter(member => isPresent.has(member)).length)
    const smallest = Math.min(...sizes)
    if (smallest < sizeMax) next[sizes.indexOf(smallest)]!.push(student)
    else next.push([student])
  }
  return next
}

/** The whole class is group 0. A latecomer is in group -1 until the instructor's page has placed them. */
export const groupIndexOf = ({ groups }: ClassActivity, student: PeerId): number =>
  groups.length === 0 ? 0 : groups.findIndex(members => members.includes(student))

/** Names one group's part of one run of an activity. */
export const instanceOf = ({ runId }: ClassActivity, groupIndex: number): string => `${runId} ${groupIndex}`

/** The instructor's page gets a report from every student that it projects, at most this often. */
export const reportIntervalMs = 500

/** A student's key in the DHT. It does not contain their name, which the instructor may change. */
export const dhtKeyOf = (student: PeerId): string => `key-${student.slice(-4)}`
