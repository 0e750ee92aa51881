// The decisions that a gossip node makes. Each mutant replaces one of them.

import type { PeerId, Peers, Random } from '../../protocol.ts'
import { isFresh, isHot, type Rumor } from './rumor-state.ts'
import type { GossipUpdate } from './schemas.ts'
import { isNewer } from './update-version.ts'

export interface InterestLossOptions {
  /** After `k` useless cycles in a row, or after each one with probability `1/k`. */
  readonly lossOfInterest: 'counter' | 'coin'
  readonly k: number
}

export const gossipDecisions = {
  /** Versions alone decide conflicts, so every node picks the same winner. */
  replaces: isNewer,

  /** Anti-entropy sends what the other node lacks or holds in an older version. */
  needsRepair: isNewer,

  /** The peers to contact in a cycle, chosen uniformly at random (§1.3). */
  contacts(peers: Peers, fanout: number, random: Random): Iterable<PeerId> {
    if (fanout >= peers.length) return peers
    const chosen = new Set<PeerId>()
    while (chosen.size < fanout) chosen.add(random.pick(peers))
    return chosen
  },

  isSpread: (rumor: Rumor): boolean => isHot(rumor),

  /** The paper's tables count updates, and one message can carry several. */
  trafficOf: (updates: readonly GossipUpdate[]): number => updates.length,

  /** A contact is useful if the rumor was new to us in this cycle, even if another sender got here first. */
  isUsefulContact: (rumor: Rumor): boolean => isFresh(rumor),

  hasLostInterest: (uselessCycles: number, { lossOfInterest, k }: InterestLossOptions, random: Random): boolean =>
    lossOfInterest === 'counter' ? uselessCycles >= k : random.chance(1 / k),
}

export type GossipDecisions = typeof gossipDecisions
