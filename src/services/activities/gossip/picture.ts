// One moment of a rumor's replay. The overview and the caption both read it, so they say the same about each peer.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Scene } from '../scene.ts'
import type { GossipReport } from './report.ts'
import type { Arrival, Spread } from './spread.ts'

export type Standing =
  /** A `silent` peer has sent no report, so it may or may not know. A peer `knows` if its path from the author is unknown. */
  | { readonly type: 'silent' | 'waiting' | 'author' | 'knows' }
  /** The first wave reached it. */
  | { readonly type: 'pushed'; readonly hop: number }
  /** It heard the rumor by anti-entropy, or from a peer that did. */
  | { readonly type: 'repaired' }

export interface GossipPicture {
  readonly spread: Spread | null
  /** The copies that are traveling, which are none at the rumor's start. Null once the replay has ended. */
  readonly traveling: readonly Arrival[] | null
  /** The copies that the replay has got to. */
  readonly shown: readonly Arrival[]
  /** The copies that arrived while this page was watching. */
  readonly news: readonly Arrival[]
  /** Of every member, unless there is no rumor. */
  readonly standings: ReadonlyMap<PeerId, Standing>
}

/** Position 0 is the rumor's start, and position N shows its first N steps. By default, the replay has ended. */
export function pictureAt(
  { peers, silent }: Scene<GossipReport>,
  spread: Spread | null,
  position = Infinity,
  pastCount = 0,
): GossipPicture {
  if (spread === null) return { spread, traveling: null, shown: [], news: [], standings: new Map() }
  const shown = spread.steps.slice(0, position).flat()
  const informed = new Set(shown.filter(({ index }) => index === 0).map(({ to }) => to))
  const standingOf = (id: PeerId): Standing => {
    const first = spread.firsts.get(id)
    if (id === spread.author) return { type: 'author' }
    if (!spread.holders.has(id)) return { type: silent.includes(id) ? 'silent' : 'waiting' }
    if (first === undefined) return { type: 'knows' }
    if (!informed.has(id)) return { type: 'waiting' }
    return first.wave === 0 ? { type: 'pushed', hop: first.hop } : { type: 'repaired' }
  }
  return {
    spread,
    traveling: position > spread.steps.length ? null : (spread.steps[position - 1] ?? []),
    shown,
    news: spread.steps.slice(Math.max(0, pastCount - 1)).flat(),
    standings: new Map(peers.members.map(({ id }) => [id, standingOf(id)])),
  }
}

export function knows({ standings }: GossipPicture, id: PeerId): boolean {
  const type = standings.get(id)?.type
  return type !== undefined && type !== 'waiting' && type !== 'silent'
}

export const peersThatAre = ({ standings }: GossipPicture, type: Standing['type']): PeerId[] =>
  [...standings].filter(([, standing]) => standing.type === type).map(([id]) => id)

/** Whether the peer has missed the rumor, or has started one that it could not pass on. */
export const isOutOfStep = ({ spread }: GossipPicture, id: PeerId): boolean =>
  spread !== null && (!spread.holders.has(id) || spread.holders.size === 1)
