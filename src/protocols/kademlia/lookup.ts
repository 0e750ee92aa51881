// An iterative lookup asks the closest known nodes for closer ones, until the k closest have all replied (§2.3).

import type { Infer, PeerId, RequestId } from '../../protocol.ts'
import { idOf } from '../shared/distributed-hash-tables/hashed-id.ts'
import type { KademliaDecisions } from './decision-functions.ts'
import { byDistanceTo } from './routing-table.ts'
import type { Kademlia, SignedVersion } from './schemas.ts'

export type LookupResponse = Infer<Kademlia['calls']['findValue']['response']>

export type LookupGoal =
  | { readonly type: 'join' | 'refresh' }
  | { readonly type: 'republish'; readonly key: string }
  | { readonly type: 'get'; readonly key: string; readonly requestId: RequestId<'get'> }
  | { readonly type: 'put'; readonly key: string; readonly value: string; readonly requestId: RequestId<'put'> }

export interface Candidate {
  readonly peer: PeerId
  readonly id: number
  /** The number of referrals that led to this node, or 0 for ourselves. */
  readonly hops: number
  /** The path that heard of this node. A node can be a candidate on several paths until one of them queries it. */
  readonly path: number
  status: 'new' | 'asked' | 'answered' | 'silent'
}

export interface Lookup {
  readonly id: number
  readonly target: number
  readonly goal: LookupGoal
  /** The shortlist, closest to the target first. */
  candidates: readonly Candidate[]
  newest: (SignedVersion & { readonly hops: number }) | null
}

/** Limits how many nodes an attacker can invent. The limit applies per path, so that one path cannot crowd out the others. */
const candidatesPerPathMax = 1_000

/** Skips nodes that the same path already knows, or that any path has queried. */
export function addCandidates(
  lookup: Lookup,
  named: readonly Pick<Candidate, 'peer' | 'hops' | 'path'>[],
  decisions: KademliaDecisions,
): void {
  const candidates = [...lookup.candidates]
  for (const { peer, hops, path } of named) {
    if (candidates.some(known => known.peer === peer && (known.path === path || known.status !== 'new'))) continue
    if (candidates.filter(known => known.path === path).length < candidatesPerPathMax)
      candidates.push({ peer, id: idOf(peer), hops, path, status: 'new' })
  }
  lookup.candidates = candidates.sort(byDistanceTo(lookup.target, decisions))
}

/**
 * A path claims a node by querying it, which keeps the paths disjoint. If hearing of a node were enough, a malicious node could take an
 * honest node away from the other paths just by naming it.
 */
export function claim(lookup: Lookup, candidate: Candidate): void {
  candidate.status = 'asked'
  lookup.candidates = lookup.candidates.filter(other => other === candidate || other.peer !== candidate.peer)
}

/** A null response means that the call timed out. */
export function recordResponse(
  lookup: Lookup,
  from: PeerId,
  response: LookupResponse | null,
  decisions: KademliaDecisions,
): void {
  const candidate = lookup.candidates.find(({ peer }) => peer === from)!
  candidate.status = decisions.statusAfter(response)
  if (response === null) return
  const { hops, path } = candidate
  const { copy, closestPeers } = response
  if (copy !== null && (lookup.newest === null || decisions.isNewer(copy, lookup.newest)))
    lookup.newest = { ...copy, hops }
  const named = closestPeers.map(peer => ({ peer, hops: hops + 1, path }))
  addCandidates(lookup, named, decisions)
}

/** The closest candidates that have not timed out. */
export const closestCandidates = (candidates: readonly Candidate[], count: number): readonly Candidate[] =>
  candidates.filter(({ status }) => status !== 'silent').slice(0, count)

export const candidatesOn = ({ candidates }: Lookup, path: number): readonly Candidate[] =>
  candidates.filter(candidate => candidate.path === path)

/** The next nodes to query on a path, keeping at most α queries in flight. */
export function nextToAsk(path: readonly Candidate[], bucketSize: number, parallelism: number): readonly Candidate[] {
  const openCount = path.filter(({ status }) => status === 'asked').length
  return closestCandidates(path, bucketSize)
    .filter(({ status }) => status === 'new')
    .slice(0, Math.max(0, parallelism - openCount))
}
