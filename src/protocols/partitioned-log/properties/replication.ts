// The properties of a replicated partition: the guarantees of each acknowledgment level and of the high watermark.

import {
  type CompletedStep,
  emitted,
  msg,
  noteRequest,
  type OpenRequests,
  type PeerId,
  propertiesFor,
  received,
  sent,
  takeSettled,
} from '../../../protocol.ts'
import { controller, replicatedRoles } from '../controller.ts'
import { isReplicated, type PartitionedLogOptions } from '../options.ts'
import type { PartitionedLogNode } from '../protocol.ts'
import type { PartitionedLog, ReplicaEntry } from '../schemas.ts'

type Entries = readonly ReplicaEntry[]

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  PartitionedLog,
  PartitionedLogNode,
  PartitionedLogOptions
>()

export const replicationProperties = [
  safetyAfterStep({
    id: 'acknowledgment-levels',
    appliesTo: isReplicated,
    title: 'Acknowledgment levels',
    description:
      'An acknowledged record is on the leader’s disk with acks=1, and on at least the minimum number of replicas with acks=all.',
    memory: ({ acks, inSyncMin }: PartitionedLogOptions) => ({
      copiesNeeded: { none: 0, leader: 1, all: inSyncMin }[acks],
      appends: new Map() as OpenRequests<string>,
      logs: new Map<PeerId, Entries>(),
      /** The replicas that have ever saved each entry, keyed by offset and epoch. */
      holders: new Map<string, Set<PeerId>>(),
    }),
    check({ copiesNeeded, appends, logs, holders }, step) {
      const { peer, node } = step
      if (node.role !== 'replica') return true
      const { entries, state } = node.saved
      const before = logs.get(peer)
      logs.set(peer, entries)
      for (const [offset, entry] of before === entries ? [] : entries.entries()) {
        const key = `${offset} ${entry.epoch}`
        if (entry !== before?.[offset]) holders.set(key, (holders.get(key) ?? new Set()).add(peer))
      }
      for (const { name, offset } of takeConfirmed(appends, step)) {
        const copies = holders.get(`${offset} ${state.epoch}`)?.size ?? 0
        if (copies < copiesNeeded) return msg('{peer} acknowledged {name}’s record with too few copies', { peer, name })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'durability',
    appliesTo: isReplicated,
    title: 'Durability',
    description:
      'Every later leader has each acknowledged record (with acks=0, each sent record), which requires acks=all and clean elections.',
    memory: () => ({
      appends: new Map() as OpenRequests<string>,
      confirmed: [] as (ReplicaEntry & { readonly offset: number })[],
    }),
    check({ appends, confirmed }, step) {
      const { peer, node } = step
      if (node.role !== 'replica') return true
      const { entries, state } = node.saved
      for (const { name, offset } of takeConfirmed(appends, step)) {
        if (state.leader !== peer) return msg('{name}’s record was lost', { name })
        confirmed.push({ name, offset: offset ?? entries.length - 1, epoch: state.epoch })
      }
      if (state.leader !== peer) return true
      const lost = confirmed.find(record => record.epoch <= state.epoch && !isSame(entries[record.offset], record))
      return lost === undefined || msg('{name}’s record was lost', { name: lost.name })
    },
  }),

  safetyAfterStep({
    id: 'high-watermark',
    appliesTo: isReplicated,
    title: 'High watermark',
    description:
      'Records that have been read or are below a high watermark are on every in-sync replica and are never replaced.',
    memory: () => ({ committed: [] as Entries, inSync: [] as readonly PeerId[], logs: new Map<PeerId, Entries>() }),
    check(memory, { peer, node, effects }) {
      if (node.role === 'controller') memory.inSync = node.saved.state.inSync
      if (node.role === 'replica') {
        const { entries, highWatermark } = node.saved
        memory.logs.set(peer, entries)
        let count = highWatermark
        for (const effect of effects)
          if (effect.type === 'respond' && Array.isArray(effect.response))
            count = Math.max(count, effect.response.length)
        const replaced = memory.committed.find((entry, offset) => offset < count && !isSame(entries[offset], entry))
        if (replaced !== undefined)
          return msg('{peer} had a different record at the offset of {name}’s', { peer, name: replaced.name })
        if (count > memory.committed.length) memory.committed = entries.slice(0, count)
      }
      for (const replica of memory.inSync) {
        const entries = memory.logs.get(replica)
        const missing = memory.committed.find((entry, offset) => !isSame(entries?.[offset], entry))
        if (missing !== undefined)
          return msg('{replica} was in the ISR without {name}’s record', { replica, name: missing.name })
      }
      return true
    },
  }),

  liveness({
    id: 'in-sync-replicas-converge',
    appliesTo: isReplicated,
    title: 'ISR convergence',
    description:
      'If the controller can reach an in-sync replica and messages arrive in time, the ISR becomes the set of reachable replicas, and all records become readable if the ISR meets the minimum.',
    check({ inSyncMin }, cluster) {
      const node = cluster.node(controller)
      if (node?.role !== 'controller' || !cluster.livenessCore.includes(controller)) return true
      const { leader, inSync } = node.saved.state
      const reached = replicatedRoles.in('replica', cluster.livenessCore)
      if (!reached.some(peer => inSync.includes(peer))) return true
      const absent = [leader, ...inSync].find(peer => !reached.includes(peer))
      if (absent !== undefined) return msg('{absent} was unreachable but stayed in the ISR', { absent })
      const leading = cluster.node(leader)
      const endOffset = leading?.role === 'replica' ? leading.saved.entries.length : 0
      const behind = reached.find(peer => {
        const replica = cluster.node(peer)
        if (replica?.role !== 'replica' || !inSync.includes(peer)) return true
        return inSync.length >= inSyncMin && replica.saved.highWatermark !== endOffset
      })
      return behind === undefined || msg('{behind} never caught up', { behind })
    },
  }),

  safetyAfterStep({
    id: 'leader-epoch-fencing',
    appliesTo: isReplicated,
    title: 'Leader epoch fencing',
    description: 'A leader serves fetches only from followers in its own epoch.',
    check(_options, { peer, node, input, effects }) {
      const fetch = received(input, 'fetch')
      if (node.role !== 'replica' || fetch === undefined || sent(effects, 'fetchReply').length === 0) return true
      const { epoch } = node.saved.state
      const { from, message } = fetch
      return (
        message.epoch === epoch ||
        msg('{peer} was the leader for epoch {epoch} but served {from}, which was in epoch {other}', {
          peer,
          epoch,
          from,
          other: message.epoch,
        })
      )
    },
  }),

  reachabilityAfterStep({
    id: 'log-truncated',
    appliesTo: isReplicated,
    title: 'Truncation',
    description: 'A replica truncates records that the new leader does not have.',
    check: (_options, { effects }) => emitted(effects, 'truncated').length > 0,
  }),
]

/** Returns the records whose producers get a reply in this step. */
function takeConfirmed(
  appends: OpenRequests<string>,
  { input, effects }: CompletedStep<PartitionedLog, PartitionedLogNode>,
): readonly { readonly name: string; readonly offset: number | null }[] {
  noteRequest(appends, input, 'append', ({ name }) => name)
  return takeSettled(appends, effects).flatMap(([name, outcome]) =>
    outcome.type === 'respond' ? [{ name, ...(outcome.response as { readonly offset: number | null }) }] : [],
  )
}

const isSame = (entry: ReplicaEntry | undefined, { name, epoch }: ReplicaEntry): boolean =>
  entry?.name === name && entry.epoch === epoch
