// Limits of a merged log, and how much of them is used.

import { utf8Length } from '../../../core/bytes.ts'
import type { Fault } from '../../../faults/fault.ts'
import type { NetworkConditions } from '../../../faults/network-conditions.ts'
import { clusterNodesMax } from '../messages.ts'

/** Later events are not recorded. */
export const mergedLogEntriesMax = 100_000
/** Bytes of all entries: those of the protocols have three hundred. A newcomer fetches them within half a minute. */
export const mergedLogLengthMax = 33_554_432

/** Links that are cut or have conditions of their own. Each fault copies them, and a recording keeps all copies. */
export const changedLinksMax = 200

export const isOversizedPartition = (fault: Fault): boolean =>
  fault.type === 'partition' && Math.max(fault.groups.length, fault.groups.flat().length) > clusterNodesMax

export function exceedsNetworkLimits({ cuts, links }: NetworkConditions, fault: Fault): boolean {
  if (isOversizedPartition(fault)) return true
  return 'from' in fault && fault.type !== 'mend' && cuts.size + links.size >= changedLinksMax
}

const isUsedUp = (used: { readonly count: number; readonly length: number }): boolean =>
  used.count >= mergedLogEntriesMax || used.length >= mergedLogLengthMax

export class LogUsage {
  readonly #merged = { count: 0, length: 0 }
  /** Own entries also count while they wait to be merged, which others can prolong. */
  readonly #own = { count: 0, length: 0 }

  get isFull(): boolean {
    return isUsedUp(this.#merged) || isUsedUp(this.#own)
  }

  get canMerge(): boolean {
    return !isUsedUp(this.#merged)
  }

  add(kind: 'merged' | 'own', text: string): void {
    const used = kind === 'own' ? this.#own : this.#merged
    used.count++
    used.length += utf8Length(text)
  }
}
