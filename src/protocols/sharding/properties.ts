// The properties of sharding: a migration loses nothing and moves no more keys than necessary.

import { compareMembers } from '../../algorithms.ts'
import {
  type ClusterView,
  type CompletedStep,
  completedStep,
  emitted,
  isFullyConnected,
  msg,
  noteRequest,
  type ObservedEvent,
  type PeerId,
  propertiesFor,
  type Request,
  type RequestId,
  takeSettled,
  withNoClientWaiting,
} from '../../protocol.ts'
import type { ShardingOptions } from './options.ts'
import { partitionerOf } from './partitioning.ts'
import type { ShardingNode } from './protocol.ts'
import type { Sharding } from './schemas.ts'

const { safetyAfterStep, liveness, reachability, reachabilityAfterStep } = propertiesFor<
  Sharding,
  ShardingNode,
  ShardingOptions
>()

type ReadResponse = { readonly server?: PeerId | null; readonly version?: number; readonly keys?: readonly string[] }

type Upload = { readonly key: string; readonly version: number }

interface Uploads {
  readonly open: Map<RequestId, Upload>
  /** The highest acknowledged version of each key. */
  readonly saved: Map<string, number>
}
export const noUploads = (): Uploads => ({ open: new Map(), saved: new Map() })

export const properties = [
  safetyAfterStep({
    id: 'readable-during-migration',
    title: 'Readable during migration',
    description: 'A read never misses an acknowledged key, even while that key is moving.',
    /** `expected` holds the keys that each pending read must find. */
    memory: () => ({ ...noUploads(), expected: new Map<RequestId, readonly string[]>() }),
    check(memory, step) {
      const { peer, input, effects } = step
      const { saved, expected } = memory
      if (input.type === 'request') {
        const { request, requestId } = input
        if (request.type === 'read' && saved.has(request.key)) expected.set(requestId, [request.key])
        if (request.type === 'rangeQuery')
          expected.set(
            requestId,
            [...saved.keys()].filter(key => isBetween(key, request)),
          )
      }
      observeUploads(memory, step)
      for (const effect of effects) {
        if (!('requestId' in effect)) continue
        const keys = expected.get(effect.requestId)
        expected.delete(effect.requestId)
        if (effect.type !== 'respond' || keys === undefined) continue
        const response = effect.response as ReadResponse
        if (response.server === null)
          return msg('key {looked} was acknowledged, but a read did not find it', { looked: String(keys[0]) })
        const missing = keys.find(key => response.keys?.includes(key) === false)
        if (missing !== undefined)
          return msg('key {missing} was acknowledged, but {peer}’s range query omitted it', { missing, peer })
      }
      return true
    },
  }),

  withNoClientWaiting(
    liveness({
      id: 'placement-converges',
      title: 'Placement converges',
      description: 'Once messages arrive in time, each key ends up on exactly its owners and every request completes.',
      memory: options => ({ options, ...noUploads() }),
      observe: (memory, event, cluster) => observeConfirmations(memory, event, cluster),
      check({ options, saved: uploaded }, cluster) {
        const members = cluster.members.toSorted(compareMembers)
        const ownersOf = partitionerOf(options)
        const running = cluster.livenessCore.map(peer => [peer, cluster.node(peer)!] as const)
        const lost = [...uploaded.keys()].find(key => running.every(([, { saved }]) => !saved.keys.has(key)))
        if (lost !== undefined && isFullyConnected(cluster))
          return msg('key {lost} was acknowledged and then lost', { lost })
        for (const [peer, { saved }] of running) {
          for (const key of saved.keys.keys()) {
            const owners = ownersOf(key, members)
            const missing = running.find(([other, node]) => owners.includes(other) && !node.saved.keys.has(key))
            if (missing !== undefined) return msg('{missing} never received key {key}', { missing: missing[0], key })
            const areAllRunning = owners.every(owner => cluster.livenessCore.includes(owner))
            if (areAllRunning && !owners.includes(peer))
              return msg('{peer} kept key {key}, which belongs to {owners}', {
                peer,
                key,
                owners: String(owners[0]),
              })
          }
        }
        return true
      },
    }),
  ),

  safetyAfterStep({
    id: 'minimal-movement',
    title: 'Monotonicity',
    description: 'When a server joins, keys move only to that server, never between the existing ones.',
    before: ({ members }) => members,
    check(_memory, { peer, input, effects }, _cluster, before = []) {
      if (input.type !== 'peers') return true
      const other = emitted(effects, 'moves').find(({ to }) => before.includes(to))
      return (
        other === undefined ||
        msg('{peer} moved {other} of its keys to {to}, which was not the new server', {
          peer,
          other: other.count,
          to: other.to,
        })
      )
    },
  }),

  reachabilityAfterStep({
    id: 'read-from-old-owner',
    title: 'Fallback read',
    description: 'A read finds a migrating key on its previous owner.',
    check: (_memory, { effects }) => emitted(effects, 'foundElsewhere').length > 0,
  }),

  safetyAfterStep({
    id: 'replicated-before-ack',
    title: 'Stored before acknowledgment',
    description: 'A write is acknowledged only after every owner has stored that version or a newer one.',
    /** `received` holds the highest version of each key that each server has ever saved. */
    memory: options => ({
      options,
      ...noUploads(),
      received: new Map<PeerId, Map<string, number>>(),
      memberCounts: new Map<RequestId, number>(),
    }),
    check(memory, step) {
      const { peer, node, input, effects } = step
      const { options, received } = memory
      const versionAt = (server: PeerId, key: string) => received.get(server)?.get(key) ?? 0
      if (!received.has(peer)) received.set(peer, new Map())
      if (input.type === 'start' || effects.some(({ type }) => type === 'save'))
        for (const [key, version] of node.saved.keys)
          if (version > versionAt(peer, key)) received.get(peer)!.set(key, version)
      const acknowledged = observeUploads(memory, step)
      // A denormalized write also waits for its copies, so the row may have gained an owner since it was stored.
      noteRequest(memory.memberCounts, input, 'upload', () => node.members.length)
      const hasGrown = takeSettled(memory.memberCounts, effects).some(([count]) => count < node.members.length)
      if (options.layout === 'denormalized' && hasGrown) return true
      for (const { key, version } of acknowledged) {
        const missing = partitionerOf(options)(key, node.members).find(owner => versionAt(owner, key) < version)
        if (missing !== undefined)
          return msg('version {version} of key {key} was acknowledged before it reached {missing}', {
            version,
            key,
            missing,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'read-integrity',
    title: 'Read integrity',
    description: 'A read returns only data that was written and that matches the query.',
    /** `uploaded` holds every version of each key that has been written. */
    memory: () => ({ uploaded: new Map<string, readonly number[]>(), open: new Map<RequestId, Request<Sharding>>() }),
    check({ uploaded, open }, { peer, node, input, effects }) {
      const add = (key: string, version: number) => uploaded.set(key, [...(uploaded.get(key) ?? []), version])
      // A write can reach the disk even if the server crashes before finishing the step.
      if (input.type === 'start') for (const [key, version] of node.saved.keys) add(key, version)
      if (input.type === 'request' && input.request.type === 'upload') add(input.request.key, input.request.version)
      else if (input.type === 'request') open.set(input.requestId, input.request)
      for (const [request, outcome] of takeSettled(open, effects)) {
        if (outcome.type !== 'respond' || request.type === 'join') continue
        const { server = null, version, keys = [] } = outcome.response as ReadResponse
        const shown = request.type === 'read' && server !== null ? [request.key] : keys
        const invented = shown.find(key => !uploaded.get(key)?.some(one => one === (version ?? one)))
        if (invented !== undefined)
          return msg('{peer} returned a version of key {invented} that was never written', { peer, invented })
        const unwanted = keys.find(key => request.type === 'rangeQuery' && !isBetween(key, request))
        if (unwanted !== undefined)
          return msg('{peer} returned key {unwanted}, which was outside the range', { peer, unwanted })
      }
      return true
    },
  }),

  liveness({
    id: 'no-lost-updates',
    title: 'No lost updates',
    description:
      'Once all servers are connected and messages arrive in time, no stored copy is older than the latest acknowledged write.',
    memory: noUploads,
    observe: observeConfirmations,
    check({ saved }, cluster) {
      if (!isFullyConnected(cluster)) return true // The update may be on an unreachable server.
      for (const peer of cluster.members)
        for (const [key, version] of cluster.node(peer)!.saved.keys)
          if (version < (saved.get(key) ?? 0))
            return msg('{peer} kept version {version} of key {key} after version {saved} was acknowledged', {
              peer,
              version,
              key,
              saved: String(saved.get(key)),
            })
      return true
    },
  }),

  reachability({
    id: 'shard-unavailable',
    title: 'Unavailable shard',
    description: 'A crash takes down the only copy of a key.',
    check(_memory, event, cluster) {
      if (event.type !== 'fault' || event.fault.type !== 'crash') return false
      const { node: crashed } = event.fault
      const others = cluster.members.filter(peer => peer !== crashed).map(peer => cluster.node(peer))
      const keys = [...(cluster.node(crashed)?.saved.keys.keys() ?? [])]
      return keys.some(key => !others.some(node => node?.saved.keys.has(key)))
    },
  }),
]

function observeConfirmations(
  uploads: Uploads,
  event: ObservedEvent<Sharding>,
  cluster: ClusterView<ShardingNode>,
): void {
  const step = completedStep(event, cluster)
  if (step !== null) observeUploads(uploads, step)
}

/** Returns the writes that this step acknowledges. */
export function observeUploads(
  { open, saved }: Uploads,
  { input, effects }: CompletedStep<Sharding, ShardingNode>,
): readonly Upload[] {
  noteRequest(open, input, 'upload', request => request)
  const confirmed = takeSettled(open, effects).flatMap(([upload, { type }]) => (type === 'respond' ? [upload] : []))
  for (const { key, version } of confirmed) saved.set(key, Math.max(version, saved.get(key) ?? 0))
  return confirmed
}

/** Written independently of the protocol's comparison, so that the two cannot share a bug. */
export const isBetween = (key: string, { first, last }: { readonly first: string; readonly last: string }): boolean =>
  !(key.toLowerCase() < first.toLowerCase() || last.toLowerCase() < key.toLowerCase())
