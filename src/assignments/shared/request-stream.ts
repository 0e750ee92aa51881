// A workload that sends a fixed number of requests, each to a random node.

import type { ProtocolSchema, Request } from '../../engine/core/protocol.ts'
import type { Random } from '../../engine/core/seeded-random.ts'
import type { Workload } from '../../engine/trace/workload.ts'
import { backgroundWorkload } from '../../lab/background-workload.ts'

/** `requestOf` gets the request's index, which starts at 0. */
export function requestStream<V extends ProtocolSchema>(
  total: number,
  thinkTimeMs: readonly [low: number, high: number],
  requestOf: (index: number, random: Random) => Request<V>,
): Workload<V> {
  const endless = backgroundWorkload<V>({
    thinkTimeMs,
    next: ({ members, random, count }) => ({ node: random.pick(members), request: requestOf(count, random) }),
  })
  return {
    ...endless,
    nextOperation: (memory, random, run) => (memory.count < total ? endless.nextOperation(memory, random, run) : null),
  }
}
