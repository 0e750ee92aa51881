// This error reports that a lab's setup has more nodes than a live run supports.

import { InvalidAttributeError } from '../../lab/invalid-attribute-error.ts'

/** Larger clusters can only be simulated. */
export const liveNodesMax = 128

export class TooManyNodesError extends InvalidAttributeError {
  constructor(count: number) {
    super('nodes', `expected at most ${liveNodesMax} on real peers, got ${count}`)
  }
}
