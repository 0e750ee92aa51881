// The properties of gossip: anti-entropy delivers every update, rumors die out, and no update is lost or invented.

import {
  type ClusterView,
  deepEqual,
  type Effect,
  emitted,
  expiredTimer,
  type Message,
  msg,
  type PeerId,
  propertiesFor,
  type TraceEvent,
  timersSet,
} from '../../protocol.ts'
import type { GossipNode } from './protocol.ts'
import type { Gossip, GossipUpdate, UpdateVersion } from './schemas.ts'
import { isNewer } from './update-version.ts'

const { safety, safetyAfterStep, liveness, reachability, reachabilityAfterStep } = propertiesFor<Gossip, GossipNode>()

/** The newest version of each key that a node has. */
type VersionsByKey = Map<string, UpdateVersion>

export const properties = [
  liveness({
    id: 'eventual-delivery',
    appliesTo: ({ antiEntropyIntervalMs }) => antiEntropyIntervalMs > 0,
    title: 'Eventual delivery',
    description:
      'If anti-entropy is on and messages get through, every update eventually reaches every connected node.',
    source: 'anti-entropy, §1.3',
    memory: () => ({ hasAntiEntropy: false }),
    observe: observeAntiEntropy,
    check({ hasAntiEntropy }, cluster) {
      if (!hasAntiEntropy) return true
      for (const [key, { peer }] of newestUpdates(cluster)) {
        const uninformed = cluster.livenessCore.find(other => !cluster.node(other)!.rumors.has(key))
        if (uninformed !== undefined)
          return msg('{uninformed} never received {key}, although {peer} had it', { uninformed, key, peer })
      }
      return true
    },
  }),

  liveness({
    id: 'convergence',
    appliesTo: ({ antiEntropyIntervalMs }) => antiEntropyIntervalMs > 0,
    title: 'Convergence',
    description:
      'If anti-entropy is on and messages get through, connected nodes eventually agree on the newest version of each key.',
    source: 'anti-entropy, §1.1',
    memory: () => ({ hasAntiEntropy: false }),
    observe: observeAntiEntropy,
    check({ hasAntiEntropy }, cluster) {
      if (!hasAntiEntropy) return true
      for (const [key, { peer, update }] of newestUpdates(cluster)) {
        for (const other of cluster.livenessCore) {
          const held = cluster.node(other)!.rumors.get(key)?.update
          if (held !== undefined && !deepEqual(held, update))
            return msg(
              '{other} ended with {key} = {value} (version {version} from {author}), but {peer} had {peerKey} = {peerValue} (version {peerVersion} from {peerAuthor})',
              {
                other,
                key: held.key,
                version: held.version.count,
                author: held.version.by,
                value: held.value,
                peer,
                peerKey: update.key,
                peerVersion: update.version.count,
                peerAuthor: update.version.by,
                peerValue: update.value,
              },
            )
        }
      }
      return true
    },
  }),

  liveness({
    id: 'rumors-die',
    title: 'Rumors die out',
    description: 'As long as messages get through, every node eventually stops spreading each rumor.',
    source: '§1.4',
    check(_memory, cluster) {
      if (cluster.livenessCore.length < 2) return true // A lone node never gets feedback.
      for (const peer of cluster.livenessCore) {
        for (const { update, state } of cluster.node(peer)!.rumors.values()) {
          if (state.type !== 'cold')
            return msg('{peer} kept spreading version {version} of {key}, written by {author}', {
              peer,
              key: update.key,
              version: update.version.count,
              author: update.version.by,
            })
        }
      }
      return true
    },
  }),

  safety({
    id: 'monotonic-versions',
    title: 'Monotonic versions',
    description:
      'A node replaces a value only with a newer one, and a crash never undoes an update that the node has sent.',
    memory: ({ keptKeysMax }) => ({
      keptKeysMax,
      known: new Map<PeerId, VersionsByKey>(),
      sent: new Map<PeerId, VersionsByKey>(),
    }),
    check({ keptKeysMax, known, sent }, event, cluster) {
      if (event.type === 'fault' && event.fault.type === 'crash' && event.fault.disk === 'lost') {
        sent.delete(event.fault.node) // A node that has lost its disk cannot know what it sent.
      }
      if (event.type !== 'step') return true
      const { input, node: peer } = event
      if (input.type === 'message')
        for (const version of versionsIn(input.message)) recordNewest(versionsOf(sent, input.from), version)
      if (input.type === 'start') known.set(peer, new Map(sent.get(peer)))
      const before = versionsOf(known, peer)
      const { rumors } = cluster.node(peer)!
      for (const [key, version] of before) {
        const now = rumors.get(key)?.update.version
        const isEvicted = rumors.size === keptKeysMax && [...rumors.keys()].every(kept => kept > key)
        if (isNewer(version, now) && !isEvicted)
          return msg('{peer} lost version {version} of {key}, written by {author}', {
            peer,
            key,
            version: version.count,
            author: version.by,
          })
      }
      for (const { update } of rumors.values()) before.set(update.key, update.version)
      return true
    },
  }),

  safety({
    id: 'integrity',
    title: 'Integrity',
    description: 'Every update that a node stores was written by a client.',
    memory: () => ({ written: new Set<string>() }),
    check({ written }, event, cluster) {
      if (event.type !== 'step') return true
      const { input, node: peer } = event
      const { rumors } = cluster.node(peer)!
      if (input.type === 'request' && input.request.type === 'write') {
        const { key, value } = input.request
        const held = rumors.get(key)?.update
        if (held !== undefined && held.value === value && held.version.by === peer) written.add(formatUpdate(held))
      }
      for (const { update } of rumors.values()) {
        if (!written.has(formatUpdate(update)))
          return msg('{peer} stored {key} = {value} as version {version} from {author}, which no client wrote', {
            peer,
            key: update.key,
            version: update.version.count,
            author: update.version.by,
            value: update.value,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'removed-nodes-silent',
    title: 'Removed nodes are silent',
    description: 'A node that has lost interest in a rumor no longer spreads it.',
    source: 'removed, §1.4',
    memory: () => ({ lostInterest: new Map<PeerId, Set<string>>() }),
    check({ lostInterest }, { peer, input, effects }) {
      const removed = (input.type === 'start' ? undefined : lostInterest.get(peer)) ?? new Set()
      lostInterest.set(peer, removed)
      for (const { key, version } of emitted(effects, 'lostInterest')) removed.add(formatVersion(key, version))
      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'rumors') continue
        const spread = effect.message.updates.find(({ key, version }) => removed.has(formatVersion(key, version)))
        if (spread !== undefined)
          return msg('{peer} kept spreading version {version} of {key}, written by {author}', {
            peer,
            key: spread.key,
            version: spread.version.count,
            author: spread.version.by,
          })
      }
      return true
    },
  }),

  safety({
    id: 'traffic-accounting',
    title: 'Traffic accounting',
    description: 'A node’s traffic counter equals the number of updates that it has sent.',
    memory: () => ({ sent: new Map<PeerId, number>() }),
    check({ sent }, event, cluster) {
      if (event.type !== 'step') return true
      const { input, node: peer, effects } = event
      const before = input.type === 'start' ? 0 : sent.get(peer)!
      const now = effects.reduce((sum, effect) => sum + sentUpdateCount(effect), before)
      sent.set(peer, now)
      const { traffic } = cluster.node(peer)!
      return traffic === now || msg('{peer} counted {traffic} updates but sent {now}', { peer, traffic, now })
    },
  }),

  safety({
    id: 'accurate-feedback',
    title: 'Accurate feedback',
    description: 'Feedback correctly reports whether a rumor was new to its receiver in that round.',
    source: 'feedback, table 1',
    memory: () => ({ atCycleStart: new Map<PeerId, VersionsByKey>() }),
    check({ atCycleStart }, event, cluster) {
      if (event.type !== 'step') return true
      const { input, node: peer, effects } = event
      const { rumors } = cluster.node(peer)!
      if (input.type === 'start' || expiredTimer(input, 'cycle')) {
        atCycleStart.set(peer, new Map([...rumors.values()].map(({ update }) => [update.key, update.version])))
      }
      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'feedback') continue
        for (const { key, version, isUseful } of effect.message.responses) {
          const held = rumors.get(key)?.update.version
          const wasSusceptible =
            isNewer(version, atCycleStart.get(peer)!.get(key)) && held !== undefined && !isNewer(held, version)
          if (isUseful !== wasSusceptible)
            return isUseful
              ? msg('{peer} wrongly reported that version {version} of {key} from {author} was new', {
                  peer,
                  key,
                  version: version.count,
                  author: version.by,
                })
              : msg('{peer} wrongly reported that it already had version {version} of {key} from {author}', {
                  peer,
                  key,
                  version: version.count,
                  author: version.by,
                })
        }
      }
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'residue',
    title: 'Residue',
    description: 'A rumor dies out before it has reached every node.',
    source: 'residue, §1.4',
    memory: () => ({ spreaders: new Map<string, PeerId>() }),
    check({ spreaders }, { peer, effects }, cluster) {
      for (const { key } of emitted(effects, 'infected')) if (!spreaders.has(key)) spreaders.set(key, peer)
      return [...spreaders.keys()].some(key => leavesResidue(key, spreaders, cluster))
    },
  }),

  reachability({
    id: 'redundant-push',
    title: 'Redundant contact',
    description: 'A node sends a rumor to a peer that already has it.',
    check: (_memory, event) =>
      event.type === 'step' &&
      event.input.type === 'message' &&
      event.input.message.type === 'feedback' &&
      event.input.message.responses.some(({ isUseful }) => !isUseful),
  }),
]

interface KeyVersion {
  readonly key: string
  readonly version: UpdateVersion
}

/** The versions that a message proves its sender has. */
function versionsIn(message: Message<Gossip>): readonly KeyVersion[] {
  switch (message.type) {
    case 'rumors':
    case 'reconcile':
    case 'repair':
      return message.updates
    case 'versionSummary':
      return message.versions
    case 'feedback':
      return message.responses
    case 'pull':
      return []
  }
}

function sentUpdateCount(effect: Effect<Gossip>): number {
  return effect.type === 'send' && 'updates' in effect.message ? effect.message.updates.length : 0
}

function observeAntiEntropy(memory: { hasAntiEntropy: boolean }, event: TraceEvent<Gossip>): void {
  if (event.type !== 'step' || memory.hasAntiEntropy) return
  memory.hasAntiEntropy = timersSet(event.effects, 'antiEntropy').length > 0
}

interface HeldUpdate {
  readonly update: GossipUpdate
  readonly peer: PeerId
}

/** The newest update of each key in the core, and a node that holds it. */
function newestUpdates(cluster: ClusterView<GossipNode>): ReadonlyMap<string, HeldUpdate> {
  const newest = new Map<string, HeldUpdate>()
  for (const peer of cluster.livenessCore) {
    for (const { update } of cluster.node(peer)!.rumors.values())
      if (isNewer(update.version, newest.get(update.key)?.update.version)) newest.set(update.key, { update, peer })
  }
  return newest
}

/**
 * Whether a rumor has died out before reaching every running node. `spreaders` caches one infective node per rumor,
 * which avoids scanning up to 100,000 nodes on every step.
 */
function leavesResidue(key: string, spreaders: Map<string, PeerId>, cluster: ClusterView<GossipNode>): boolean {
  const isSpreading = (peer: PeerId): boolean => (cluster.node(peer)?.rumors.get(key)?.state.type ?? 'cold') !== 'cold'
  if (isSpreading(spreaders.get(key)!)) return false
  const other = cluster.members.find(isSpreading)
  if (other !== undefined) {
    spreaders.set(key, other)
    return false
  }
  spreaders.delete(key)
  return cluster.members.some(peer => cluster.node(peer)?.rumors.has(key) === false)
}

function recordNewest(versions: VersionsByKey, { key, version }: KeyVersion): void {
  if (isNewer(version, versions.get(key))) versions.set(key, version)
}

function versionsOf<K>(map: Map<K, VersionsByKey>, key: K): VersionsByKey {
  const known = map.get(key)
  if (known !== undefined) return known
  const versions: VersionsByKey = new Map()
  map.set(key, versions)
  return versions
}

const formatVersion = (key: string, { count, by }: UpdateVersion): string => `${key} in version ${count} of ${by}`
const formatUpdate = ({ key, value, version }: GossipUpdate): string => `${formatVersion(key, version)}: ${value}`
