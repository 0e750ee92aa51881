// Detects a reducer that behaves differently on different peers, by comparing their digests after the same command.

import type { PeerId } from '../../engine/core/ids.ts'
import { setAsLatest } from '../../network/base/limits/least-recently-used.ts'
import type { MachineState } from './machine.ts'
import type { Beacon } from './messages.ts'

/** Each digest covers all earlier commands, so a comparison that we miss is made up for by any later one. */
const digestsMax = 1024

export class DivergenceDetector {
  readonly #digestsByCount = new Map<number, string>()
  /** Voters stay in here after they leave, because they may have stopped for this very reason. */
  readonly #dissenters = new Set<PeerId>()

  record({ count, digest }: MachineState): void {
    setAsLatest(this.#digestsByCount, count, digest, digestsMax)
  }

  /** Returns whether most voters are now known to disagree with this replica. */
  isOutvoted({ node, applied }: Beacon, voters: readonly PeerId[]): boolean {
    const own = applied === null ? undefined : this.#digestsByCount.get(applied.count)
    if (own === undefined) return false
    if (own === applied!.digest) this.#dissenters.delete(node)
    else this.#dissenters.add(node)
    for (const dissenter of this.#dissenters) if (!voters.includes(dissenter)) this.#dissenters.delete(dissenter)
    return this.#dissenters.size > voters.length / 2
  }
}
