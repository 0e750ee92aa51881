// Reconstructs how one message spread, from the copies that each peer says it received.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { GossipCopy, GossipStatus } from '../../../services/gossip/status.ts'

export interface Arrival {
  readonly from: PeerId
  readonly to: PeerId
  readonly via: GossipCopy['via']
  /** Its position among the receiver's copies. Every copy after the first is a duplicate. */
  readonly index: number
  /** The length of its path from the author. */
  readonly hop: number
  /** Zero for the initial spread. Each repair by anti-entropy starts a later wave, which is numbered by its time. */
  readonly wave: number
  /** These two compare the clocks of different peers, so they only mean something on one device. */
  readonly sinceSenderMs: number
  readonly sinceAuthorMs: number
}

export interface Spread {
  /** Null while the author's status is missing, and after the author has reloaded. */
  readonly author: PeerId | null
  readonly holders: ReadonlySet<PeerId>
  /** The copies whose path back to the author is known, ordered by wave and then by hop. */
  readonly arrivals: readonly Arrival[]
}

export function traceSpread(id: string, statuses: ReadonlyMap<PeerId, Pick<GossipStatus, 'newest'>>): Spread {
  const copiesByPeer = new Map<PeerId, readonly GossipCopy[]>()
  for (const [peer, { newest }] of statuses) if (newest?.id === id) copiesByPeer.set(peer, newest.copies)
  const holders = new Set(copiesByPeer.keys())
  const author = [...holders].find(peer => copiesByPeer.get(peer)![0]?.from === null) ?? null
  if (author === null) return { author, holders, arrivals: [] }

  const startMs = copiesByPeer.get(author)![0]!.atMs
  const reached = new Map([[author, { hop: 0, wave: 0, atMs: startMs }]])
  const arrivals: Arrival[] = []
  // A breadth-first search: the loop also visits the peers that it adds.
  for (const [from, sender] of reached)
    for (const [to, copies] of copiesByPeer)
      for (const [index, { from: source, via, atMs }] of copies.entries()) {
        if (source !== from) continue
        const hop = sender.hop + 1
        const wave = via === 'anti-entropy' ? Math.max(atMs, sender.wave + 1) : sender.wave
        const times = { sinceSenderMs: atMs - sender.atMs, sinceAuthorMs: atMs - startMs }
        arrivals.push({ from, to, via, index, hop, wave, ...times })
        if (index === 0) reached.set(to, { hop, wave, atMs })
      }
  return { author, holders, arrivals: arrivals.sort((left, right) => left.wave - right.wave || left.hop - right.hop) }
}

/** Splits ordered arrivals into the groups that are animated together. */
export function groupByHop(arrivals: readonly Arrival[]): Arrival[][] {
  const groups: Arrival[][] = []
  for (const arrival of arrivals) {
    const previous = groups.at(-1)?.[0]
    if (previous?.wave === arrival.wave && previous.hop === arrival.hop) groups.at(-1)!.push(arrival)
    else groups.push([arrival])
  }
  return groups
}
