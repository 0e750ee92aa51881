// Random clients that write and read the log, and one that only reads.

import type { Workload } from '../../protocol.ts'
import type { LeaderFollower } from './schemas.ts'

interface Client {
  name: string
  /** A read-only client always reads from the same replica, with no minimum position. */
  readonly isReadOnly: boolean
  left: number
  atLeast: number
  isReading: boolean
  isImportant: boolean
  /** The index of the node that this client believes is the leader, or the head of a chain. */
  leaderIndex: number
  tailIndex: number
}

/** Clients stop this long before the end, so that replication and pending reads can finish. */
const settleMs = 2_000

/** A client reads from any replica, and passes the highest log position seen so far. */
export const clients: Workload<LeaderFollower, Client> = {
  clientCount: 5,
  thinkTimeMs: [50, 300],
  attemptTimeoutMs: 500,
  initialMemory: name => ({
    name,
    isReadOnly: name === 'c5',
    left: 50,
    atLeast: 0,
    isReading: false,
    isImportant: false,
    leaderIndex: 0,
    tailIndex: 0,
  }),
  nextOperation(client, random, { nowMs, endMs }) {
    if (client.left-- === 0 || nowMs > endMs - settleMs) return null
    client.isReading = client.isReadOnly || random.chance(0.5)
    client.isImportant = random.chance(0.5)
    return { f: client.isReading ? 'read' : 'write', value: null }
  },
  requestFor: ({ name, atLeast, isReading, isImportant }) =>
    isReading ? { type: 'read', reader: name, atLeast } : { type: 'write', author: name, isImportant },
  chooseNode({ isReadOnly, isReading, leaderIndex }, members, _attempt, random) {
    if (isReadOnly) return members.at(-1)!
    return isReading ? random.pick(members) : members[leaderIndex % members.length]!
  },
  completeOrRetry(client, _operation, outcome) {
    // After a timeout the client cannot know its position, so it starts a new session under a new name.
    if (outcome.type === 'unknown' && !client.isReadOnly) client.name = `${client.name.split('-')[0]}-${client.left}`
    if (outcome.type !== 'answered') client[client.isReading ? 'tailIndex' : 'leaderIndex']++
    if (outcome.type !== 'answered' || client.isReadOnly) return outcome
    const seen = Array.isArray(outcome.response) ? outcome.response.length : (outcome.response as number)
    client.atLeast = Math.max(client.atLeast, seen)
    return outcome
  },
}

/** The same clients for a chain. They find its head and its tail by trying one node after another. */
export const chainClients: Workload<LeaderFollower, Client> = {
  ...clients,
  chooseNode: ({ isReading, leaderIndex, tailIndex }, members) =>
    members[(isReading ? tailIndex : leaderIndex) % members.length]!,
}

/** Writes every few seconds, which is slow enough to follow in a live run. It stops long before the log is full. */
export const lightWorkload: Workload<LeaderFollower, Client> = {
  ...clients,
  clientCount: 1,
  thinkTimeMs: [5_000, 8_000],
  attemptTimeoutMs: 4_000,
  nextOperation: client => (client.left-- > 0 ? { f: 'write', value: null } : null),
  requestFor: ({ left }) => ({ type: 'write', author: left % 2 === 0 ? 'Dan' : 'Gina', isImportant: true }),
}
