// Merges rosters that the owner wrote on devices that had not heard from each other.

import type { PeerId } from '../../../engine/core/ids.ts'
import {
  type Listing,
  listedMax,
  mergeRemovals,
  type RosterState,
  removalKey,
  removalsMax,
  removedIn,
} from './roster-state.ts'

/** Takes at least one roster, highest version first. Merging a roster with its own predecessors reverts no decision. */
export function mergeRosters(rosters: readonly RosterState[]): RosterState {
  const removals = mergeRemovals(rosters.flatMap(roster => roster.removals))
  const { groups, groupsVersion } = latest(rosters, 'groupsVersion')
  // A removal closes an open room without raising `admissionVersion`, so the closed roster has to win a tie.
  const policy = latest([...rosters.filter(({ admission }) => admission !== 'open'), ...rosters], 'admissionVersion')
  const seen = new Set(policy.removals.map(removalKey))
  const hasMissedRemoval = removals.some(removal => !removal.isUndone && !seen.has(removalKey(removal)))
  const admission = policy.admission === 'open' && hasMissedRemoval ? 'ask' : policy.admission
  const merged = { ...policy, admission, removals, groups, groupsVersion }
  return { ...merged, members: mergeMembers(rosters, merged) }
}

function mergeMembers(rosters: readonly RosterState[], merged: Omit<RosterState, 'members'>): Listing[] {
  const ids = new Set<PeerId>()
  // Once removals are being forgotten, a member that only an older roster lists may be one of the forgotten.
  for (const { admission, members } of merged.removals.length < removalsMax ? rosters : rosters.slice(0, 1)) {
    // A device that missed the closing of the room has kept listing strangers, perhaps a removed user's new identity.
    const hasMissedClosing = admission === 'open' && merged.admission !== 'open'
    for (const { id, isAdmitted, role } of members) if (!hasMissedClosing || isAdmitted || role !== null) ids.add(id)
  }
  for (const id of removedIn(merged)) ids.delete(id)
  const copies = new Map<PeerId, Listing[]>([...ids].slice(0, listedMax).map(id => [id, []]))
  for (const { members } of rosters) for (const listing of members) copies.get(listing.id)?.push(listing)
  return [...copies.values()].map(listings => {
    const { id, role, roleVersion } = latest(listings, 'roleVersion')
    const { isAudience, audienceVersion } = latest(listings, 'audienceVersion')
    return { id, role, roleVersion, isAudience, audienceVersion, isAdmitted: listings.some(one => one.isAdmitted) }
  })
}

/** The first item wins a tie. */
const latest = <Field extends string, Item extends Record<Field, number>>(items: readonly Item[], field: Field): Item =>
  items.reduce((winner, item) => (item[field] > winner[field] ? item : winner))
