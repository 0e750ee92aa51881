// Simulated clients that read, write and delete platforms, passing along the context of their last response.

import { emptyVersionVector, type VersionVector } from '../../algorithms.ts'
import type { Workload } from '../../protocol.ts'
import type { Content } from './dotted-version-vectors.ts'
import type { Consistency, QuorumStore } from './schemas.ts'

interface Client {
  readonly name: string
  left: number
  consistency: Consistency
  /** The latest version vector that this client has seen for each key. */
  readonly contexts: Map<string, VersionVector>
}

const trains = ['8:44', '8:55', '9:06', '9:12']
const departureEveryMs = 2_500

/** Anti-entropy needs a few rounds after the last write. */
const settleMs = 3_500

export const travelers: Workload<QuorumStore, Client> = {
  clientCount: 4,
  thinkTimeMs: [10, 200],
  attemptTimeoutMs: 700,
  initialMemory: name => ({ name, left: 60, consistency: 'asConfigured', contexts: new Map() }),
  nextOperation(memory, random, { nowMs, endMs }) {
    if (memory.left-- === 0 || nowMs > endMs - settleMs) return null
    memory.consistency = random.pick(['asConfigured', 'asConfigured', 'quorum', 'all'] as const)
    // One hot key makes reads race with writes. After that train departs, only anti-entropy can repair its key.
    const next = trains.slice(Math.min(trains.length - 1, Math.floor(nowMs / departureEveryMs)))
    const key = random.chance(0.6) ? next[0]! : random.pick(next)
    if (random.chance(0.6)) return { f: 'get', key, value: null }
    return { f: 'put', key, value: random.chance(0.2) ? null : `${random.between(1, 12)}` }
  },
  requestFor({ name, consistency, contexts }, { f, key = '', value }) {
    if (f === 'get') return { type: 'get', client: name, key, consistency }
    const context = contexts.get(key) ?? emptyVersionVector
    return { type: 'put', client: name, key, value: value as string | null, context, consistency }
  },
  completeOrRetry({ contexts }, { key = '' }, outcome) {
    if (outcome.type === 'answered') contexts.set(key, (outcome.response as Content).context)
    return outcome
  },
}
