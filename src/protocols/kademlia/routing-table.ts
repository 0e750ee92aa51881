// The routing table has one k-bucket per shared prefix length, so a node knows a few distant nodes and almost all
// nearby ones (§2.2).

import type { PeerId } from '../../protocol.ts'
import { idBits, idOf } from '../shared/distributed-hash-tables/hashed-id.ts'
import type { KademliaDecisions } from './decision-functions.ts'

/** XOR, read as an integer. The first differing bit outweighs all later ones (§2.1). */
export const xorDistance = (left: number, right: number): number => (left ^ right) >>> 0

export const sharedPrefixLength = (left: number, right: number): number => Math.clz32(left ^ right)

export const binaryDigits = (id: number): string => id.toString(2).padStart(idBits, '0')

export interface Contact {
  readonly peer: PeerId
  readonly id: number
  /** The number of consecutive calls that have timed out. */
  readonly failures: number
}

/** Both lists are ordered from least to most recently seen. */
export interface Bucket {
  readonly contacts: readonly Contact[]
  /** The replacement cache, for nodes seen while the bucket was full (§4.1). */
  readonly replacements: readonly Contact[]
}

export interface RoutingTable {
  readonly ownId: number
  /** Indexed by the length of the prefix that a contact shares with our ID. */
  readonly buckets: Map<number, Bucket>
}

/** A stale contact stays until there is a replacement, because our own connection may be at fault (§4.1). */
export const staleAfterFailures = 5
export const isStale = ({ failures }: Contact): boolean => failures >= staleAfterFailures

export function recordSeen(
  { ownId, buckets }: RoutingTable,
  peer: PeerId,
  bucketSize: number,
  decisions: KademliaDecisions,
): void {
  const contact = { peer, id: idOf(peer), failures: 0 }
  const index = sharedPrefixLength(contact.id, ownId)
  const bucket = buckets.get(index) ?? { contacts: [], replacements: [] }
  const others = without(bucket.contacts, peer)
  const waiting = without(bucket.replacements, peer)
  const stale = others.length < bucketSize ? undefined : others.find(decisions.isReplaceable)
  const kept = stale === undefined ? others : without(others, stale.peer)
  buckets.set(
    index,
    kept.length < bucketSize
      ? { contacts: [...kept, contact], replacements: waiting }
      : {
          contacts: decisions.contactsOfFullBucket(kept, contact),
          replacements: [...waiting, contact].slice(-bucketSize),
        },
  )
}

/** Returns the contact's consecutive timeouts, or 0 if the peer is not a contact. */
export function recordTimeout({ ownId, buckets }: RoutingTable, peer: PeerId, decisions: KademliaDecisions): number {
  const index = sharedPrefixLength(idOf(peer), ownId)
  const bucket = buckets.get(index)
  const contact = bucket?.contacts.find(contact => contact.peer === peer)
  if (bucket === undefined || contact === undefined) return 0
  const silent = { ...contact, failures: contact.failures + 1 }
  const replacement = bucket.replacements.at(-1)
  if (replacement !== undefined && decisions.isReplaceable(silent))
    buckets.set(index, {
      contacts: [replacement, ...without(bucket.contacts, peer)],
      replacements: bucket.replacements.slice(0, -1),
    })
  else buckets.set(index, { ...bucket, contacts: bucket.contacts.map(other => (other === contact ? silent : other)) })
  return silent.failures
}

export function contactsOf({ buckets }: RoutingTable): readonly Contact[] {
  const all: Contact[] = []
  for (const { contacts } of buckets.values()) all.push(...contacts)
  return all
}

/** The index of the bucket that holds our nearest contact. */
export const closestBucket = ({ buckets }: RoutingTable): number => Math.max(0, ...buckets.keys())

export const closestPeers = (
  contacts: readonly Pick<Contact, 'peer' | 'id'>[],
  target: number,
  count: number,
  decisions: KademliaDecisions,
): readonly PeerId[] =>
  contacts
    .toSorted(byDistanceTo(target, decisions))
    .slice(0, count)
    .map(({ peer }) => peer)

/** A comparator that puts the closest to the target first. */
export const byDistanceTo =
  (target: number, { distance }: KademliaDecisions) =>
  (left: { readonly id: number }, right: { readonly id: number }): number =>
    distance(left.id, target) - distance(right.id, target)

const without = (contacts: readonly Contact[], peer: PeerId): readonly Contact[] =>
  contacts.filter(contact => contact.peer !== peer)
