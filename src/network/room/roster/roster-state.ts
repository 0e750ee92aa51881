// The roster as data: who is listed, and what that means for a peer.

import { concatBytes } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, enumOf, type Infer, list, nullable, peer, record, textOf, uint } from '../../../engine/core/schema.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import type { SignedRecord } from '../records/store.ts'

export const rosterTopic = 'tabswarm roster'
/** Names the tab that acts for the owner. It is public, because it proves to any peer that this tab may come in. */
export const ownerTabTopic = 'tabswarm owner'

export const listedMax = 512
/** Removals that were undone count too. */
export const removalsMax = 1024
/** Given to every tab that has held the owner's key. */
export const ownerRole = 'owner'

const role = nullable(textOf(32))

/** A `…Version` field is the roster version in which the owner chose that value, or zero for a default. */
const listing = record({
  id: peer,
  role,
  roleVersion: uint,
  isAudience: bool,
  audienceVersion: uint,
  /** False for a member that was only listed automatically. */
  isAdmitted: bool,
})
export type Listing = Infer<typeof listing>

/**
 * Every removal is unique, and an admission undoes only the removals that it has seen, as in an observed-remove set
 * (Shapiro et al. 2011). Clocks therefore decide only which removal a full list forgets first.
 */
const removal = record({ id: peer, version: uint, nonce: uint, isUndone: bool })
type Removal = Infer<typeof removal>

/** An entry in a room's roster. */
export interface RosterMember {
  readonly id: PeerId
  readonly role: string | null
  /** A member of the audience is connected to the owner only. */
  readonly isAudience: boolean
}

/** Whether newcomers join immediately (`open`), wait for the owner (`ask`) or are turned away (`locked`). */
export type Admission = 'open' | 'ask' | 'locked'

const settings = { admission: enumOf('open', 'ask', 'locked'), newcomersAreAudience: bool }
/** Members of different groups do not connect to each other. */
const groups = list(list(peer, listedMax), listedMax)

const rosterState = record({
  ...settings,
  admissionVersion: uint,
  members: list(listing, listedMax),
  removals: list(removal, removalsMax),
  groups,
  groupsVersion: uint,
})
export type RosterState = Infer<typeof rosterState>

/** Saved rosters are signed, so they stay in this format until the owner publishes a new version. */
const firstFormat = record({
  ...settings,
  members: list(record({ id: peer, role, isAudience: bool }), listedMax),
  removed: list(peer, listedMax),
  groups,
})
/** The first format has no tag, and starts with an admission mode from 0 to 2. */
const formatTag = 3

export const encodeRoster = (roster: RosterState): Uint8Array =>
  concatBytes(Uint8Array.of(formatTag), encodeWithSchema(rosterState, rosterState.check(roster, rosterTopic)))

export function decodeRoster({ value, version }: Pick<SignedRecord, 'value' | 'version'>): RosterState | null {
  if (value[0] === formatTag) return decodeOrNull(rosterState, value.subarray(1), rosterTopic)
  const saved = decodeOrNull(firstFormat, value, rosterTopic)
  if (saved === null) return null
  const { members, removed, ...rest } = saved
  return {
    ...rest,
    admissionVersion: version,
    groupsVersion: version,
    members: members.map(member => ({ ...member, roleVersion: version, audienceVersion: version, isAdmitted: false })),
    // Every saved version must yield the same removal, so that one admission undoes it in all of them.
    removals: removed.map(id => ({ id, version: 0, nonce: 0, isUndone: false })),
  }
}

/** Closed, because the owner may be recovering a closed room that no member is around to tell it about. */
export const emptyRoster: RosterState = {
  admission: 'ask',
  newcomersAreAudience: false,
  admissionVersion: 0,
  members: [],
  removals: [],
  groups: [],
  groupsVersion: 0,
}

/** A peer's status in a room that has an owner. */
export type Standing = 'member' | 'audience' | 'waiting' | 'locked-out' | 'removed'

/** What the owner tells a peer about itself, which is all that the audience and outsiders learn of the roster. */
export const verdict = record({ standing: enumOf('member', 'audience', 'waiting', 'locked-out', 'removed'), role })
export type Verdict = Infer<typeof verdict>

/** The owner looks up every link in each version of the roster, so derived values are computed once per version. */
function memoize<From extends object, To>(derive: (from: From) => To): (from: From) => To {
  const cache = new WeakMap<From, To>()
  return from => cache.get(from) ?? cache.set(from, derive(from)).get(from)!
}

const listingsIn = memoize(({ members }: RosterState) => new Map(members.map(member => [member.id, member])))

export const membersIn = memoize(({ members }: RosterState): readonly RosterMember[] =>
  members.map(({ id, role, isAudience }) => ({ id, role, isAudience })),
)

export const removedIn = memoize(({ removals }: Pick<RosterState, 'removals'>): readonly PeerId[] => [
  ...new Set(removals.filter(({ isUndone }) => !isUndone).map(({ id }) => id)),
])

export function verdictOn(id: PeerId, roster: RosterState): Verdict {
  const { admission, newcomersAreAudience } = roster
  const listed = listingsIn(roster).get(id)
  if (listed !== undefined) return { standing: listed.isAudience ? 'audience' : 'member', role: listed.role }
  if (removedIn(roster).includes(id)) return { standing: 'removed', role: null }
  if (admission === 'open') return { standing: newcomersAreAudience ? 'audience' : 'member', role: null }
  return { standing: admission === 'ask' ? 'waiting' : 'locked-out', role: null }
}

export type MemberChange = Pick<Listing, 'id'> & Partial<Pick<Listing, 'role' | 'isAudience' | 'isAdmitted'>>

/** Adds or updates a member, unless it is removed. A full list forgets its earliest member that is absent and has no role. */
export function withMember(
  roster: RosterState,
  change: MemberChange,
  version: number,
  isPresent: (id: PeerId) => boolean,
): RosterState {
  const removals = roster.removals.filter(({ id }) => id === change.id)
  if (removals.some(({ isUndone }) => !isUndone)) return roster
  // A readmitted member starts over, so its defaults must outrank the role that older rosters give it.
  const defaultVersion = removals.length > 0 ? version : 0
  const before = roster.members.find(({ id }) => id === change.id)
  const after: Listing = {
    role: null,
    roleVersion: defaultVersion,
    isAudience: roster.newcomersAreAudience,
    audienceVersion: defaultVersion,
    isAdmitted: false,
    ...before,
    ...change,
    ...('role' in change && { roleVersion: version }),
    ...('isAudience' in change && { audienceVersion: version }),
  }
  const members = before
    ? roster.members.map(member => (member === before ? after : member))
    : [...roster.members, after]
  if (members.length > listedMax) {
    const forgotten = members.findIndex(({ id, role }) => role === null && !isPresent(id))
    members.splice(Math.max(0, forgotten), 1)
  }
  return { ...roster, members }
}

/** An open room switches to `ask`, or the removed peer would simply return with a new identity. */
export const withRemoval = (roster: RosterState, removal: Removal): RosterState => ({
  ...roster,
  admission: roster.admission === 'open' ? 'ask' : roster.admission,
  members: roster.members.filter(({ id }) => id !== removal.id),
  removals: mergeRemovals([...roster.removals, removal]),
})

/** Undoes the removals of a peer that appear in `seen`, the roster on which the owner based its decision. */
export function withRemovalsUndone(roster: RosterState, id: PeerId, seen: RosterState): RosterState {
  const undone = seen.removals.filter(removal => removal.id === id).map(removal => ({ ...removal, isUndone: true }))
  return { ...roster, removals: mergeRemovals([...roster.removals, ...undone]) }
}

export const removalKey = ({ id, version, nonce }: Removal): string => `${id} ${version} ${nonce}`

/** Returns the latest distinct removals, oldest first. A removal is undone if any copy of it is. */
export function mergeRemovals(removals: readonly Removal[]): Removal[] {
  const distinct = new Map<string, Removal>()
  for (const removal of removals) {
    const key = removalKey(removal)
    if (!distinct.get(key)?.isUndone) distinct.set(key, removal)
  }
  return [...distinct.values()]
    .sort((one, other) => one.version - other.version || (removalKey(one) < removalKey(other) ? -1 : 1))
    .slice(-removalsMax)
}
