// Peer IDs are random, so no fixed key would always show a referral. This chooses a key and a starting peer from the real
// routing tables. The lookup itself then runs like any other.

import type { PeerId } from '../../../engine/core/ids.ts'
import { byDistance, type DhtReport } from './report.ts'

/**
 * Among five peers, one half of the ID tree has at least three, and a peer in the other half knows only one of them. For at
 * least one key in eight, the other two are closer than that contact.
 */
export const peersForTwoHops = 5

/** They are not translated, so that peers in different languages look up the same keys. */
export const sampleKeys = [
  'exam',
  'quiz',
  'lab',
  'demo',
  'talk',
  'test',
  'class',
  'party',
  'review',
  'lecture',
  'seminar',
  'meeting',
]
const candidateKeys = Array.from({ length: 16 }, (_, round) =>
  sampleKeys.map(word => (round === 0 ? word : `${word} ${round + 1}`)),
).flat()

export interface Tables {
  readonly replicaCount: number
  readonly reports: ReadonlyMap<PeerId, DhtReport>
  readonly online: readonly PeerId[]
  /** The online peers that this page operates, the visitor first. */
  readonly local: readonly PeerId[]
}

/** The hop at which a lookup would reach a replica, if each peer refers it to its closest contact. */
export function expectedHops(
  { replicaCount, reports, online }: Omit<Tables, 'local'>,
  caller: PeerId,
  key: string,
): number {
  const holders = byDistance(online, key).slice(0, replicaCount)
  const path = [caller]
  while (!holders.includes(path.at(-1)!)) {
    const contacts = reports.get(path.at(-1)!)?.contacts ?? []
    const next = byDistance(contacts, key).find(peer => !path.includes(peer))
    if (next === undefined) return 0
    path.push(next)
  }
  return path.length - 1
}

/** The peer on this page whose lookup takes two hops, or else longest. A peer with a replica, even an old one, takes none. */
export function chooseReader(tables: Tables, key: string): PeerId | undefined {
  const holdsKey = (peer: PeerId) => tables.reports.get(peer)?.replicas.some(replica => replica.key === key)
  const hopsOf = (peer: PeerId) => (holdsKey(peer) ? 0 : expectedHops(tables, peer, key))
  return tables.local.find(peer => hopsOf(peer) === 2) ?? tables.local.toSorted((a, b) => hopsOf(b) - hopsOf(a))[0]
}

/** An unused key. It is ideal if this page can look it up in two hops, and can take one of its replicas offline. */
export function chooseKey(tables: Tables): { readonly key: string; readonly isIdeal: boolean } {
  const { replicaCount, reports, online, local } = tables
  const used = new Set([...reports.values()].flatMap(({ replicas }) => replicas.map(({ key }) => key)))
  const unused = candidateKeys.filter(key => !used.has(key))
  const takesTwoHops = (key: string, readers = local) => readers.some(peer => expectedHops(tables, peer, key) === 2)
  const [visitor, others] = [local.slice(0, 1), local.slice(1)]
  const holdersOf = (key: string) => byDistance(online, key).slice(0, replicaCount)
  const isClosestHere = (key: string) => others.includes(holdersOf(key)[0]!)
  const ideal =
    unused.find(key => isClosestHere(key) && takesTwoHops(key, visitor)) ??
    unused.find(key => isClosestHere(key) && takesTwoHops(key)) ??
    unused.find(key => holdersOf(key).some(peer => local.includes(peer)) && takesTwoHops(key))
  // Failing that, this page's lookup should still show something that its peer does not know.
  const takesAHop = (key: string) => local.some(peer => expectedHops(tables, peer, key) > 0)
  const needsReferral = (key: string) =>
    local.some(peer => holdersOf(key).some(holder => holder !== peer && !reports.get(peer)?.contacts.includes(holder)))
  const key =
    ideal ??
    unused.find(key => takesTwoHops(key)) ??
    unused.find(key => takesAHop(key) && takesTwoHops(key, online)) ??
    unused.find(key => takesAHop(key) && needsReferral(key)) ??
    unused.find(takesAHop) ??
    unused[0] ??
    candidateKeys[0]!
  return { key, isIdeal: ideal !== undefined }
}
