// The properties of leader-follower replication: durability, session guarantees and correct failover.

import {
  type CompletedStep,
  deepEqual,
  emitted,
  evictOldest,
  expiredTimer,
  isFullyConnected,
  msg,
  type PeerId,
  propertiesFor,
  type RequestId,
  received,
  sent,
  withNoClientWaiting,
} from '../../protocol.ts'
import type { Progress } from './decision-functions.ts'
import { compareEpochs } from './epoch.ts'
import type { LeaderFollowerNode } from './node-state.ts'
import { hasLeader, type LeaderFollowerOptions } from './options.ts'
import type { LeaderFollower, LogEntry } from './schemas.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  LeaderFollower,
  LeaderFollowerNode,
  LeaderFollowerOptions
>()

/** Pending and acknowledged writes. Two leaders may have acknowledged different writes at the same position. */
interface AcknowledgedWrites {
  readonly authors: Map<RequestId, string>
  readonly saved: { readonly number: number; readonly author: string }[]
}
export const noWrites = (): AcknowledgedWrites => ({ authors: new Map(), saved: [] })

/** What a client had already seen when it started a read. */
interface Reading {
  readonly reader: string
  readonly seen: readonly string[]
}

export const properties = [
  safetyAfterStep({
    id: 'durability',
    title: 'Durability',
    description: 'An acknowledged write is never lost.',
    memory: () => ({ ...noWrites(), lists: new Map<PeerId, readonly LogEntry[]>() }),
    check(memory, step) {
      observeAcknowledgedWrites(memory, step)
      const { peer, node, effects } = step
      const before = memory.lists.get(peer) ?? [] // This survives a crash.
      memory.lists.set(peer, node.saved.log)
      const isNewLeader = emitted(effects, 'leads').length > 0
      if (before === node.saved.log && !isNewLeader) return true
      const isMissing = ({ number, author }: AcknowledgedWrites['saved'][number], log = node.saved.log): boolean =>
        log[number - 1]?.author !== author
      const deleted = memory.saved.find(entry => isMissing(entry) && !isMissing(entry, before))
      if (deleted !== undefined)
        return msg('{peer} discarded {author}’s acknowledged write {number}', {
          peer,
          number: deleted.number,
          author: deleted.author,
        })
      const unknown = isNewLeader && memory.saved.find(entry => isMissing(entry))
      return (
        !unknown ||
        msg('{peer} became the leader without {author}’s acknowledged write {number}', {
          peer,
          number: unknown.number,
          author: unknown.author,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'read-your-writes',
    title: 'Read-your-writes',
    description: 'A client’s reads include all of its own acknowledged writes.',
    memory: () => ({ ...noWrites(), ownWrites: new Map<RequestId, AcknowledgedWrites['saved'][number]>() }),
    check(memory, step) {
      const { input, effects, peer } = step
      if (input.type === 'request' && input.request.type === 'read') {
        const { reader } = input.request
        const own = memory.saved.findLast(({ author }) => author === reader)
        if (own !== undefined) memory.ownWrites.set(input.requestId, own)
      }
      observeAcknowledgedWrites(memory, step)
      for (const effect of effects) {
        const own = effect.type === 'respond' ? memory.ownWrites.get(effect.requestId) : undefined
        if (
          effect.type === 'respond' &&
          own !== undefined &&
          (effect.response as readonly string[])[own.number - 1] !== own.author
        )
          return msg('{reader} read from {peer} and missed their own write {number}', {
            peer,
            reader: own.author,
            number: own.number,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'monotonic-reads',
    title: 'Monotonic reads',
    description: 'Once a client has read a write, its later reads include that write too.',
    memory: () => ({ readings: new Map<RequestId, Reading>(), seen: new Map<string, readonly string[]>() }),
    check({ readings, seen }, { peer, input, effects }) {
      if (input.type === 'request' && input.request.type === 'read') {
        const { reader } = input.request
        readings.set(input.requestId, { reader, seen: seen.get(reader) ?? [] })
      }
      for (const effect of effects) {
        const reading = effect.type === 'respond' ? readings.get(effect.requestId) : undefined
        if (effect.type !== 'respond' || reading === undefined) continue
        const authors = effect.response as readonly string[]
        const missing = reading.seen.findIndex((author, index) => authors[index] !== author)
        if (missing >= 0)
          return msg('{reader} read from {peer} and missed write {number}, which an earlier read had returned', {
            peer,
            reader: reading.reader,
            number: missing + 1,
          })
        seen.set(reading.reader, authors)
      }
      return true
    },
  }),

  withNoClientWaiting(
    liveness({
      id: 'convergence',
      title: 'Convergence',
      description:
        'Once faults stop and messages arrive in time, there is one leader, all logs match, and every request completes.',
      appliesTo: hasLeader,
      check({ topology, takeover }, cluster) {
        if (topology === 'chain') return true
        const servers = cluster.livenessCore.map(peer => ({ peer, ...cluster.node(peer)!.saved }))
        const leader = servers.find(({ peer, epoch }) => epoch.leader === peer)
        if (leader === undefined)
          return servers.length === 0 || takeover === 'manual' || msg('no node became the leader')
        const other = servers.find(({ epoch, log }) => !deepEqual([epoch, log], [leader.epoch, leader.log]))
        if (other !== undefined)
          return msg('{node} and {other} ended with different logs', { node: leader.peer, other: other.peer })
        const hiding = servers.find(({ log, confirmedCount }) => confirmedCount !== log.length)
        const isPossible = isFullyConnected(cluster) && servers.length > 1
        return hiding === undefined || !isPossible || msg('{node} never committed its whole log', { node: hiding.peer })
      },
    }),
  ),

  reachabilityAfterStep({
    id: 'failover',
    title: 'Failover',
    description: 'A follower is promoted to leader.',
    appliesTo: hasLeader,
    check: (_memory, { effects }) => emitted(effects, 'leads').length > 0,
  }),

  reachabilityAfterStep({
    id: 'split-brain',
    title: 'Split brain',
    description: 'A deposed leader discovers its successor and discards the writes that conflict.',
    appliesTo: hasLeader,
    check: (_memory, { effects }) => emitted(effects, 'stepsDown').some(({ lost }) => lost > 0),
  }),

  safetyAfterStep({
    id: 'acknowledged-copies',
    title: 'Required copies',
    description: 'A write is acknowledged only after as many replicas store it as the replication mode requires.',
    source: 'in every mode',
    appliesTo: hasLeader,
    memory: ({ waitFor }) => ({
      waitFor,
      writes: new Map<RequestId, LogEntry>(),
      /** The last log that each node had in each epoch. */
      lists: new Map<string, readonly LogEntry[]>(),
      /** Each leader's out-of-sync followers. */
      leftBehind: new Map<PeerId, Set<PeerId>>(),
    }),
    check({ waitFor, writes, lists, leftBehind }, step, { members }) {
      const { peer, node, input, effects } = step
      if (node.saved.chain !== null) return true
      const keyOf = (server: PeerId) => `${node.saved.epoch.number} ${node.saved.epoch.leader} ${server}`
      evictOldest(lists.set(keyOf(peer), node.saved.log))
      const lagging = updateLeftBehind(leftBehind, step)
      if (input.type === 'request' && input.request.type === 'write')
        evictOldest(writes.set(input.requestId, input.request))
      for (const effect of effects) {
        const entry = effect.type === 'respond' ? writes.get(effect.requestId) : undefined
        if (effect.type !== 'respond' || entry === undefined) continue
        const number = effect.response as number
        const hasIt = (server: PeerId) => lists.get(keyOf(server))?.[number - 1]?.author === entry.author
        const copies = members.filter(server => server !== peer && hasIt(server)).length
        const isKept = {
          none: true,
          one: copies > 0,
          oneIfImportant: copies > 0 || !entry.isImportant,
          inSync: copies > 0 && members.every(server => hasIt(server) || lagging.has(server)),
          all: members.every(hasIt),
        }
        if (!hasIt(peer) || !isKept[waitFor])
          return msg('{peer} acknowledged {author}’s write before enough replicas had stored it', {
            peer,
            author: entry.author,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'freshest-follower-promoted',
    title: 'Freshest follower wins',
    description: 'A follower never promotes itself after hearing from a more up-to-date one.',
    appliesTo: hasLeader,
    before: node => node.saved.epoch,
    /** Each follower's GET_POSITION calls, with the reply or null while it is pending. */
    memory: () => new Map<PeerId, Map<number, Progress | null>>(),
    check(elections, { peer, node, input, effects }, _cluster, epoch = node.saved.epoch) {
      const calls = sent(effects, 'getProgress')
      if (calls.length > 0) elections.set(peer, new Map(calls.map(({ message }) => [message.callId, null])))
      const responses = elections.get(peer)
      const reply = received(input, 'getProgressReply')?.message
      if (reply !== undefined && responses?.get(reply.callId) === null) responses.set(reply.callId, reply.response)
      const timeout = expiredTimer(input, 'callTimeout')
      if (timeout !== undefined) responses?.delete(timeout.callId)
      if (input.type === 'request' || emitted(effects, 'leads').length === 0) return true
      const isAhead = (other: Progress | null) =>
        other !== null && (compareEpochs(other.epoch, epoch) || other.count - node.saved.log.length) > 0
      return (
        ![...(responses?.values() ?? [])].some(isAhead) ||
        msg('{peer} promoted itself although it knew of a more up-to-date follower', { peer })
      )
    },
  }),
]

/** Returns the followers that this leader has declared out of sync and that have not caught up since. */
function updateLeftBehind(
  byLeader: Map<PeerId, Set<PeerId>>,
  { peer, node, input, effects }: CompletedStep<LeaderFollower, LeaderFollowerNode>,
): ReadonlySet<PeerId> {
  const followers = byLeader.get(peer) ?? new Set()
  byLeader.set(peer, followers)
  if (input.type === 'start' || emitted(effects, 'leads').length > 0) followers.clear()
  for (const event of emitted(effects, 'leavesBehind')) followers.add(event.peer)
  const copied = received(input, 'copied')
  if (copied?.message.count === node.saved.log.length && deepEqual(copied.message.epoch, node.saved.epoch))
    followers.delete(copied.from)
  return followers
}

export function observeAcknowledgedWrites(
  { authors, saved }: AcknowledgedWrites,
  { input, effects }: CompletedStep<LeaderFollower, LeaderFollowerNode>,
): void {
  if (input.type === 'request' && input.request.type === 'write') authors.set(input.requestId, input.request.author)
  for (const effect of effects) {
    const author = effect.type === 'respond' ? authors.get(effect.requestId) : undefined
    if (effect.type === 'respond' && author !== undefined) saved.push({ number: effect.response as number, author })
  }
}
