// Reconstructs how the newest rumor spread, from the copies that each peer says it received.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { EventsOf } from '../definition.ts'
import type { Scene } from '../scene.ts'
import type { gossipActivity } from './definition.ts'
import type { GossipCopy, GossipReport } from './report.ts'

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
  /** This compares the clocks of different peers, so it only means something on one device. */
  readonly sinceAuthorMs: number
}

export interface Spread {
  readonly id: string
  readonly text: string
  /** Null while the author's report is missing. */
  readonly author: PeerId | null
  readonly holders: ReadonlySet<PeerId>
  /** How each peer first heard the rumor, if its path back to the author is known. */
  readonly firsts: ReadonlyMap<PeerId, Arrival>
  /** The copies whose path back to the author is known, in the groups that are animated together: by wave, then by hop. */
  readonly steps: readonly (readonly Arrival[])[]
}

export type Outcome = EventsOf<typeof gossipActivity>['rumor']

/** Null if no peer that is present has a rumor. */
export function traceSpread({ peers, reports }: Pick<Scene<GossipReport>, 'peers' | 'reports'>): Spread | null {
  const rumors = peers.members.flatMap(({ id }) => reports.get(id)?.newest ?? [])
  if (rumors.length === 0) return null
  const { id, text } = rumors.reduce((newest, rumor) => (rumor.id > newest.id ? rumor : newest))
  const copiesByPeer = new Map<PeerId, readonly GossipCopy[]>()
  for (const [peer, { newest }] of reports) if (newest?.id === id) copiesByPeer.set(peer, newest.copies)
  const holders = new Set(copiesByPeer.keys())
  const author = [...holders].find(peer => copiesByPeer.get(peer)![0]?.from === null) ?? null
  if (author === null) return { id, text, author, holders, firsts: new Map(), steps: [] }

  const startMs = copiesByPeer.get(author)![0]!.atMs
  const reached = new Map([[author, { hop: 0, wave: 0 }]])
  const arrivals: Arrival[] = []
  // A breadth-first search: the loop also visits the peers that it adds.
  for (const [from, sender] of reached)
    for (const [to, copies] of copiesByPeer)
      for (const [index, { from: source, via, atMs }] of copies.entries()) {
        // Anti-entropy can race with a push. Its copy then repairs nothing, and is no cost of the pushes either.
        if (source !== from || (via === 'anti-entropy' && index > 0)) continue
        const hop = sender.hop + 1
        const wave = via === 'anti-entropy' ? Math.max(atMs, sender.wave + 1) : sender.wave
        arrivals.push({ from, to, via, index, hop, wave, sinceAuthorMs: atMs - startMs })
        if (index === 0) reached.set(to, { hop, wave })
      }
  arrivals.sort((left, right) => left.wave - right.wave || left.hop - right.hop)
  const firsts = new Map(arrivals.filter(({ index }) => index === 0).map(arrival => [arrival.to, arrival]))
  return { id, text, author, holders, firsts, steps: groupByHop(arrivals) }
}

/** What the first wave achieved and cost. Anti-entropy goes on indefinitely, so its repairs do not count. */
export function outcomeOf({ text, author, steps }: Spread, { peers }: Pick<Scene<GossipReport>, 'peers'>): Outcome {
  const pushes = steps.flat().filter(({ wave }) => wave === 0)
  const firsts = pushes.filter(({ index }) => index === 0)
  const isReached = (id: PeerId) => id === author || firsts.some(({ to }) => to === id)
  return {
    text,
    author: author === null ? '' : peers.nameOf(author),
    reached: 1 + firsts.length,
    missed: peers.members.filter(({ id }) => !isReached(id)).length,
    hops: firsts.at(-1)?.hop ?? 0,
    messages: pushes.length,
    duplicates: pushes.length - firsts.length,
  }
}

function groupByHop(arrivals: readonly Arrival[]): Arrival[][] {
  const groups: Arrival[][] = []
  for (const arrival of arrivals) {
    const previous = groups.at(-1)?.[0]
    if (previous?.wave === arrival.wave && previous.hop === arrival.hop) groups.at(-1)!.push(arrival)
    else groups.push([arrival])
  }
  return groups
}
