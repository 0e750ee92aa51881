// An activity as the instructor publishes it: its settings, its groups, and what the instructor has done to them.

import type { PeerId } from '../../engine/core/ids.ts'
import {
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  type Schema,
  textOf,
  variantOf,
} from '../../engine/core/schema.ts'
import { listedMax } from '../../network/room/roster/roster-state.ts'
import { type ActivityKind, activities, activityKinds } from '../activities/catalog.ts'
import { type ActivityDefinition, defaultOf, settingsIn } from '../activities/definition.ts'

/** A class plays the vote only as a challenge. */
export type ClassActivityKind = Exclude<ActivityKind, 'vote'>

export const classActivityKinds = activityKinds.filter(kind => kind !== 'vote')

type ClassSettingsOf<Settings extends ActivityDefinition['settings']> = {
  readonly [Name in keyof Settings as Settings[Name]['only'] extends 'page' ? never : Name]: Infer<
    Settings[Name]['schema']
  >
}

/** An activity's kind, and the settings that its definition declares for classes. */
export type ActivitySettings<Kind extends ClassActivityKind = ClassActivityKind> = {
  [One in Kind]: { readonly kind: One } & ClassSettingsOf<(typeof activities)[One]['settings']>
}[Kind]

export type ClassActionName = { [Kind in ActivityKind]: keyof (typeof activities)[Kind]['classActions'] }[ActivityKind]

export const classSettingsOf = (kind: ClassActivityKind) => settingsIn(activities[kind], 'class')

export const classActionsOf = (kind: ClassActivityKind) =>
  Object.entries(activities[kind].classActions) as [ClassActionName, ActivityDefinition['classActions'][string]][]

export const defaultClassSettings = <Kind extends ClassActivityKind>(kind: Kind) =>
  Object.fromEntries([
    ['kind', kind],
    ...classSettingsOf(kind).map(([name, setting]) => [name, defaultOf(setting, 'class')]),
  ]) as ActivitySettings<Kind>

export const settingsVariants = Object.fromEntries(
  classActivityKinds.map(kind => [
    kind,
    Object.fromEntries(classSettingsOf(kind).map(([name, { schema }]) => [name, schema])),
  ]),
)
const variants = variantOf(settingsVariants)
const toVariant = ({ kind, ...settings }: ActivitySettings) => ({ type: kind, ...settings })
export const fromVariant = ({ type, ...settings }: Infer<typeof variants>) =>
  ({ kind: type, ...settings }) as ActivitySettings

const activitySettings: Schema<ActivitySettings> = {
  name: variants.name,
  check: (value, path) => fromVariant(variants.check(toVariant(Object(value)), path)),
  write: (value, to) => variants.write(toVariant(value), to),
  read: from => fromVariant(variants.read(from)),
  sample: random => fromVariant(variants.sample(random)),
}

const students = list(peer, listedMax)

export const activityFields = {
  /** A restart changes it, and so discards everything that students have typed. */
  runId: textOf(16),
  settings: activitySettings,
  /** Empty if the whole class takes part together. */
  groups: list(students, listedMax),
  crashed: students,
  /** The student who may start a rumor. */
  starter: nullable(peer),
  /** The index of the group that the projector shows. */
  projected: intBetween(0, listedMax),
}

export const classActivity = record(activityFields)
export type ClassActivity = Infer<typeof classActivity>

/** Every node of a chain talks to all the others, so a larger class gets several chains. */
export const chainSizeMax = 36

/** The most students in one group, or null if the activity is for the whole class. */
export function groupSizeMaxOf(settings: ActivitySettings): number | null {
  if ('groups' in settings) return 2 * settings.groups - 1
  return settings.kind === 'gossip' || settings.kind === 'dht' ? null : chainSizeMax
}

/** Groups differ by at most one student. None is smaller than the `groups` setting unless the class is. */
export function formGroups(settings: ActivitySettings, present: readonly PeerId[]): PeerId[][] {
  const sizeMax = groupSizeMaxOf(settings)
  if (sizeMax === null) return []
  const { length } = present
  const count = Math.max(1, 'groups' in settings ? Math.floor(length / settings.groups) : Math.ceil(length / sizeMax))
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

/** The instructor's page gets a report from every student that it projects, at most twice a second. */
export const reportingOf = (instance: string) => ({ name: `class ${instance}`, intervalMs: 500 })

/** A student's key in the DHT. It does not contain their name, which the instructor may change. */
export const dhtKeyOf = (student: PeerId): string => `key-${student.slice(-4)}`
