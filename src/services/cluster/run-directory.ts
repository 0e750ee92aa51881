// Finds the runs of one cluster name among the room's records, decides which to follow, and starts new ones.

import { memberIds, type PeerId } from '../../engine/core/ids.ts'
import type { Protocol, ProtocolSchema } from '../../engine/core/protocol.ts'
import { sleep, waitAtMost } from '../../network/base/async/sleep.ts'
import { setAsLatest } from '../../network/base/limits/least-recently-used.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { reachablePeers, slowestRoundTripMs } from '../reachability.ts'
import { SynchronizedClock, synchronizeClock } from './clock.ts'
import {
  assignNodes,
  clusterNodesMax,
  compareOpenRuns,
  compareRuns,
  isConsistent,
  isExtensionOf,
  isRestartOf,
  type NodePlacement,
  newRunId,
  nodesOn,
  type RunManifest,
  runManifest,
} from './manifest.ts'
import type { ClusterChannel, ClusterRequest } from './messages.ts'
import { ClusterError, type ClusterOptions, type ClusterRoom, type RunSettings } from './options.ts'
import { type RunStore, reservationsMax } from './saved-run.ts'

/** Time for a manifest to reach every peer and its disk, so that all nodes can start at the same instant. */
export const startDelayMs = 300
const prepareRetryMs = 200
/** One for the request, and one by which the last clock sample can overrun its time. */
const prepareRoundTrips = 2
const clockTimeoutMs = 3000

type PrepareRequest = Extract<ClusterRequest, { type: 'prepare' }>

export interface RunDirectoryOptions<V extends ProtocolSchema, Node> extends ClusterOptions<V, Node> {
  readonly room: ClusterRoom
  readonly name: string
  readonly channel: ClusterChannel
  /** A throwaway run gives way to an unrelated run that takes precedence, and loses its data. */
  readonly isThrowaway: boolean
}

export class RunDirectory<V extends ProtocolSchema, Node> {
  /** By ID: the clocks of the runs that this peer has proposed or prepared for. */
  readonly preparedClocks = new Map<string, SynchronizedClock>()
  readonly records
  readonly #options: RunDirectoryOptions<V, Node>
  readonly #store: RunStore
  readonly #compare: typeof compareRuns
  /** Runs whose protocol or configuration this peer does not support. */
  readonly #unsupported = new Set<string>()

  constructor(options: RunDirectoryOptions<V, Node>, store: RunStore) {
    this.#options = options
    this.#store = store
    this.#compare = options.isOpen ? compareOpenRuns : compareRuns
    this.records = options.room.records(`tabswarm run ${options.name}`, runManifest)
  }

  /** The published manifests that this peer could follow, in order of precedence. */
  get manifests(): RunManifest[] {
    return [...this.records.all]
      .filter(([publisher, manifest]) => this.mayStart(publisher) && this.isEligible(manifest))
      .map(([, manifest]) => manifest)
      .sort(this.#compare)
  }

  mayStart(peer: PeerId): boolean {
    return this.#options.permissions?.mayStart?.(peer) ?? true
  }

  isEligible(manifest: RunManifest): boolean {
    const { runId = manifest.id } = this.#options
    return manifest.id === runId && isConsistent(manifest) && !this.#unsupported.has(manifest.id)
  }

  /** The manifest to follow instead of `current`, if any. Unless it is throwaway, only a restart ends a run. */
  successorOf(current: RunManifest | null): RunManifest | undefined {
    const { manifests } = this
    const { room, isThrowaway } = this.#options
    if (current === null)
      return (isThrowaway ? undefined : manifests.find(run => nodesOn(run, room.self).length > 0)) ?? manifests[0]
    return manifests.find(next => {
      if (next.id === current.id) return isExtensionOf(next, current)
      return isThrowaway ? this.#compare(next, current) < 0 : isRestartOf(next, current)
    })
  }

  /** Records live in memory, so after every tab has been closed, the first to return publishes its saved manifest. */
  keepPublished(current: RunManifest): void {
    const isPublished = this.manifests.some(
      ({ id, nodes }) => id === current.id && nodes.length >= current.nodes.length,
    )
    if (!isPublished && this.mayStart(this.#options.room.self)) this.records.publish(current)
  }

  /** Throws if the run is not supported. */
  protocolOf({ protocol, config, initialCount }: RunManifest): Protocol<V, Node> {
    return this.#buildProtocol(config, initialCount, protocol)
  }

  /** Throws if the run is not supported, and ignores it from then on. */
  checkSupported(manifest: RunManifest): void {
    try {
      this.protocolOf(manifest)
    } catch (error) {
      this.#unsupported.add(manifest.id)
      throw error
    }
  }

  /** Synchronizes with a peer that knows the run's time. If none answers, the wall clock has to do. */
  async clockOf({ id, author, nodes, startMs }: RunManifest): Promise<SynchronizedClock> {
    if (this.preparedClocks.has(id)) return this.preparedClocks.get(id)!
    const peers = new Set(reachablePeers(this.#options.room))
    const sources = [...new Set([author, ...nodes.map(({ peer }) => peer)])].filter(peer => peers.has(peer))
    const clock = Promise.any(sources.slice(0, 3).map(peer => this.#synchronizeWith(peer, id)))
    return await clock.catch(() => new SynchronizedClock(Math.max(Date.now(), startMs)))
  }

  /** Gets ready for a run that another peer is about to start, and returns its disk ID. Throws if this peer cannot take part. */
  async prepare(from: PeerId, { runId, config, nodeCount, protocol }: PrepareRequest): Promise<number> {
    if (!this.mayStart(from) || runId !== (this.#options.runId ?? runId))
      throw new RequestError('refused', 'this peer does not follow that run')
    this.#buildProtocol(config, nodeCount, protocol)
    const [clock, diskId] = await Promise.all([this.#synchronizeWith(from, runId), this.#store.reserve(runId)])
    setAsLatest(this.preparedClocks, runId, clock, reservationsMax)
    return diskId
  }

  /** Gets the participants ready, and returns an unpublished manifest for those that were ready in time. */
  async propose(settings: RunSettings, previous: RunManifest | null): Promise<RunManifest> {
    const { room, runId = newRunId(), isClient } = this.#options
    const { config = '', acceptsJoins = false, participants = [room.self, ...reachablePeers(room)] } = settings
    if (!this.mayStart(room.self)) throw new ClusterError('This peer does not have permission to start a run.')
    // Each run gets a new clock, because the previous one may have been synchronized with a dishonest peer.
    const clock = new SynchronizedClock()
    setAsLatest(this.preparedClocks, runId, clock, reservationsMax)
    const nodeCount = nodeIdsFor(settings, participants.length).length
    const protocol = this.#buildProtocol(config, nodeCount).name
    const [ready, diskId] = await Promise.all([
      this.#gather(participants, { type: 'prepare', runId, config, nodeCount, protocol }, settings),
      this.#store.reserve(runId),
    ])
    const own = { peer: room.self, diskId }
    const offers = isClient ? ready : [own, ...ready]
    const hosts = [...new Set(participants)].flatMap(peer => offers.find(offer => offer.peer === peer) ?? [])
    const nodes = assignNodes(nodeIdsFor(settings, hosts.length), hosts, own)
    this.#buildProtocol(config, nodes.length)
    return {
      id: runId,
      firstRunId: previous?.firstRunId ?? runId,
      generation: previous === null ? 0 : previous.generation + 1,
      author: room.self,
      startMs: Math.floor(clock.nowUs / 1000) + (ready.length === 0 ? 0 : startDelayMs),
      protocol,
      config,
      acceptsJoins,
      isSizeFixed: settings.nodes !== undefined && typeof settings.nodes !== 'function',
      initialCount: nodes.length,
      nodes,
    }
  }

  /** Returns the peers that are ready and want a node. Named and expected ones are retried: they may still be loading. */
  async #gather(peers: readonly PeerId[], request: PrepareRequest, settings: RunSettings): Promise<NodePlacement[]> {
    const { room, channel } = this.#options
    const { readyTimeoutMs = 5000, participants, isExpected = () => participants !== undefined } = settings
    const timeoutMs = readyTimeoutMs + prepareRoundTrips * slowestRoundTripMs(room)
    const ready: NodePlacement[] = []
    let isOver = false
    const ask = async (peer: PeerId) => {
      while (!isOver) {
        const response = await channel.request(peer, request, { timeoutMs }).catch(() => null)
        if (response?.type === 'prepared' && response.wantsNode) ready.push({ peer, diskId: response.diskId })
        if (response !== null || !isExpected(peer)) return
        await sleep(prepareRetryMs)
      }
    }
    await waitAtMost(timeoutMs, Promise.all(peers.filter(peer => peer !== room.self).map(ask)))
    isOver = true
    return ready
  }

  #buildProtocol(config: string, nodeCount: number, expectedName?: string): Protocol<V, Node> {
    const { protocol: source, name } = this.#options
    const protocol = typeof source === 'function' ? source(config, nodeCount) : source
    if (expectedName === undefined || expectedName === protocol.name) return protocol
    throw new ClusterError(`The cluster "${name}" runs ${expectedName}, not ${protocol.name}. Use a different name.`)
  }

  #synchronizeWith(peer: PeerId, runId: string): Promise<SynchronizedClock> {
    return synchronizeClock(async () => {
      const response = await this.#options.channel.request(peer, { type: 'time', runId }, { timeoutMs: clockTimeoutMs })
      if (response.type !== 'time') throw new RequestError('unknown', `${peer} did not answer with its time`)
      return response.nowUs
    })
  }
}

function nodeIdsFor({ nodes }: RunSettings, participantCount: number): readonly PeerId[] {
  const capped = Math.min(participantCount, clusterNodesMax)
  const ids = memberIds(typeof nodes === 'function' ? nodes(capped) : (nodes ?? Math.max(3, capped)))
  if (ids.length >= 1 && ids.length <= clusterNodesMax && new Set(ids).size === ids.length) return ids
  throw new ClusterError(`A cluster needs 1 to ${clusterNodesMax} nodes with distinct names.`)
}
