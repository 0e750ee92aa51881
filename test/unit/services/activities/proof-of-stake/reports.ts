// Builds the reports of a proof-of-stake swarm, without running one.

import { memberIds, type PeerId } from '../../../../../src/engine/core/ids.ts'
import type { ChainView, StakeReport } from '../../../../../src/services/activities/chains/stake-report.ts'

/** A healthy chain in which every member has the same stake, and has attested in every slot. */
export function chainWith(count: number, changes: Partial<ChainView> = {}): ChainView {
  const ids = memberIds(count)
  const { slot = 20, justifiedSlot = slot - 1, finalizedSlot = slot - 2 } = changes
  const shown = new Set([finalizedSlot, justifiedSlot, ...[5, 4, 3, 2, 1, 0].map(age => slot - age)])
  const content = { transfer: null, transactionCount: 0, hasEvidence: false }
  return {
    id: 'chain',
    slot,
    justifiedSlot,
    finalizedSlot,
    isLeaking: false,
    slots: [...shown]
      .sort((a, b) => a - b)
      .map(slot => ({ slot, proposer: ids[slot % count]!, hash: `h${slot}`, ...content })),
    nextProposer: ids[(slot + 1) % count]!,
    voters: ids.map(peer => ({ peer, stake: 100, attestedSlots: [...shown], isSilent: false, isCaught: false })),
    transfer: null,
    slashings: [],
    isVoter: true,
    ...changes,
  }
}

export const reportsOf = (count: number, chain: ChainView): Map<PeerId, StakeReport> =>
  new Map(memberIds(count).map(id => [id, { chain, balance: 0 }]))
