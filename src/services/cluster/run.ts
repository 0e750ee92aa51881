// One run on one peer: hosts the nodes that the manifest gives this peer, and exchanges their messages with the others.

import { MalformedError } from '../../engine/core/byte-reader-writer.ts'
import { MemberList } from '../../engine/core/cluster-members.ts'
import {
  decodeMessage,
  encode,
  encodedLength,
  messageBytesMaxOf,
  schemasOf,
  validationError,
} from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, Message, Protocol, ProtocolSchema } from '../../engine/core/protocol.ts'
import { toError } from '../../engine/core/to-error.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { instantNetwork, networkLatency } from '../../engine/faults/network-conditions.ts'
import type { MessageLostTraceEvent, TraceEvent } from '../../engine/trace/event.ts'
import { type StorageEntry, StorageError } from '../../storage/storage.ts'
import { type ForwardingResult, NodeHost } from '../node/node-host.ts'
import { type Membership, slowestRoundTripMs } from '../reachability.ts'
import { faultsBetween, noFaults, type SharedFaults } from '../shared-faults.ts'
import type { SynchronizedClock } from './clock.ts'
import { hostOf, type ManifestNode, nodesOn, type RunManifest } from './manifest.ts'
import type { ClusterChannel, NodeMessage } from './messages.ts'
import type { ClusterOptions, Warn } from './options.ts'
import { Outbox } from './outbox.ts'
import { EventLog } from './recording/event-log.ts'
import { checkpointOf, encodeConditions, encodeEvent, faultEvent } from './recording/log-entry.ts'
import { diskFormatOf } from './saved-disks.ts'
import type { RunStore, SavedRun } from './saved-run.ts'

export interface RunOptions<V extends ProtocolSchema, Node> {
  readonly self: PeerId
  readonly room: Membership
  readonly manifest: RunManifest
  readonly protocol: Protocol<V, Node>
  readonly clock: SynchronizedClock
  readonly channel: ClusterChannel
  readonly store: RunStore
  readonly diskId: number
  readonly isReachable: (peer: PeerId) => boolean
  readonly onEvent: (event: TraceEvent<V>) => void
  readonly warn: Warn
  readonly initialFaults: ClusterOptions['initialFaults']
  readonly latencyMs: ClusterOptions['latencyMs']
}

export class Run<V extends ProtocolSchema = any, Node = any> {
  readonly options: RunOptions<V, Node>
  readonly initialMembers: readonly PeerId[]
  readonly environment: NodeHost<V, Node>
  readonly log: EventLog
  manifest: RunManifest
  /** The latecomers of an open run that are in the room. The manifest does not list them. */
  guests: readonly ManifestNode[] = []
  conditions = noFaults
  members: MemberList
  hasStarted = false
  isClosed = false
  readonly #outboxes = new Map<PeerId, Outbox>()
  /** What the nodes saved before a reload, until they have started from it. */
  readonly #unreadDisks: Map<PeerId, StorageEntry['value']>
  /** Nodes whose disk is lost or unreadable. With an empty one, they would break the promises that they have made. */
  readonly nodesKeptDown = new Set<PeerId>()

  constructor(options: RunOptions<V, Node>, disks: SavedRun['disks']) {
    this.#unreadDisks = new Map(disks)
    const { manifest, protocol, clock, warn } = options
    const [lowMs, highMs] = options.latencyMs?.(manifest.config) ?? [0, 0]
    this.options = options
    options.channel.describePayload(schemasOf(protocol.schema).message)
    this.manifest = manifest
    this.initialMembers = manifest.nodes.slice(0, manifest.initialCount).map(({ id }) => id)
    this.members = new MemberList(this.initialMembers)
    this.environment = new NodeHost({
      protocol,
      conditions: { ...instantNetwork, ...networkLatency(lowMs, highMs) },
      nowUs: () => Math.max(0, clock.nowUs - manifest.startMs * 1000),
      members: () => this.members,
      roundTripMs: () => slowestRoundTripMs(options.room),
      onEvent: event => {
        this.log.append(encodeEvent(event, this.isClosed))
        if (event.type === 'lost') this.#reportLost(event)
        options.onEvent(event)
      },
      isSendable: (from, message) => this.#isSendable(from, message),
      send: (from, to, message, cause) => this.#forward(from, to, message, cause),
      save: (node, durable) => this.#saveDisk(node, durable),
      onFailure: (node, error) => warn(node, error.message),
      onCallbackFailure: error => warn('client', error.message),
    })
    const id = this.environment.latestLogIndex + 1
    this.log = new EventLog({ id, nowMs: () => this.nowMs, checkpoint: () => this.#checkpoint() })
  }

  get nowMs(): number {
    return this.environment.nowUs / 1000
  }

  get nodes(): RunManifest['nodes'] {
    return this.guests.length === 0 ? this.manifest.nodes : [...this.manifest.nodes, ...this.guests]
  }

  /** Brings the hosted nodes and the network in line with the manifest, the guests and the conditions. */
  update(manifest: RunManifest, guests: readonly ManifestNode[], conditions: SharedFaults): void {
    const { environment, options } = this
    const faults = faultsBetween(this.conditions, conditions)
    const [formerMembers, formerlyRemoved] = [this.members.all, this.conditions.removed]
    this.manifest = manifest
    this.guests = guests
    const members = this.nodes.map(({ id }) => id).filter(node => !conditions.removed.includes(node))
    this.conditions = conditions
    this.hasStarted = true
    this.members = new MemberList(members, this.initialMembers)
    if (faults.length > 0) this.log.append(this.#conditionsEntry())
    for (const fault of faults) if (!('node' in fault)) environment.applyFault(fault, environment.latestLogIndex)
    const ownNodes = nodesOn(this, options.self)
    for (const node of ownNodes) if (!members.includes(node)) environment.removeNode(node)
    if (members.join() !== formerMembers.join()) environment.sendPeersToNodes(null)
    for (const node of ownNodes) {
      if (this.members.indexOf(node) < 0 || environment.hosts.has(node) || this.nodesKeptDown.has(node)) continue
      // As in the simulator, a node that left comes back as a new machine.
      if (formerlyRemoved.includes(node))
        this.#saveDisk(node, undefined)?.catch(error => options.warn(node, toError(error).message))
      this.#startNode(node)
    }
  }

  /** Injects a fault into a node that this peer runs. */
  injectFault(fault: Fault): void {
    if (!('node' in fault) || !this.environment.hosts.has(fault.node)) return
    this.environment.injectFault(fault, index => this.environment.applyFault(fault, index))
  }

  /** Returns false unless `peer` runs the sending node. */
  receive(peer: PeerId, { runId, from, to, bytes, cause }: NodeMessage): boolean {
    if (runId !== this.manifest.id || hostOf(this, from) !== peer) return false
    if (!this.environment.hosts.has(to)) return true
    try {
      this.environment.deliverMessage(from, to, decodeMessage(this.options.protocol.schema, bytes), cause)
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      this.options.warn(from, error.message)
    }
    return true
  }

  /** Crashes the nodes, and sends the end of the log to the peers that are recording it. */
  close(): void {
    if (this.isClosed) return
    this.isClosed = true
    const { environment, options, manifest } = this
    for (const [node, { isUp }] of environment.hosts) if (isUp) environment.recordTraceEvent(crashOf(node))
    environment.close()
    for (const [reader, batch] of this.log.close())
      options.channel.send(reader, { type: 'lastEntries', runId: manifest.id, ...batch }).catch(() => {})
  }

  #startNode(node: PeerId): void {
    const { protocol, diskId, warn, initialFaults } = this.options
    if (this.nodes.find(({ id }) => id === node)!.diskId !== diskId) return this.#keepDown(node)
    const disk = this.#unreadDisks.get(node) ?? null
    try {
      const durable = disk === null ? undefined : diskFormatOf(protocol.schema).decode(disk)
      this.#unreadDisks.delete(node)
      const faults = initialFaults?.(node, this.manifest.config, this.initialMembers)
      this.environment.startNode(node, durable, null, faults)
    } catch (error) {
      if (!(error instanceof StorageError || error instanceof MalformedError)) throw error
      warn(node, `its disk is unreadable, so it stays down: ${error.message}`)
      this.#keepDown(node)
    }
  }

  #keepDown(node: PeerId): void {
    this.nodesKeptDown.add(node)
    this.environment.recordTraceEvent(crashOf(node))
  }

  #saveDisk(node: PeerId, durable: Durable<V> | undefined): Promise<void> | null {
    const { store, protocol } = this.options
    this.#unreadDisks.delete(node)
    const disk = durable === undefined ? null : diskFormatOf(protocol.schema).encode(durable)
    return store.saveDisk(this.manifest.id, node, disk)
  }

  #isSendable(from: PeerId, message: Message<V>): boolean {
    const { protocol, warn } = this.options
    const schema = schemasOf(protocol.schema).message
    const problem = validationError(() => {
      const bytesMax = messageBytesMaxOf(protocol.schema, schema.check(message, 'message').type)
      if (encodedLength(schema, message) > bytesMax)
        throw new MalformedError(`message: expected at most ${bytesMax} bytes`)
    })
    if (problem !== null) warn(from, problem)
    return problem === null
  }

  #forward(from: PeerId, to: PeerId, message: Message<V>, cause: number): ForwardingResult {
    const { channel, protocol, isReachable } = this.options
    const peer = hostOf(this, to)
    if (peer === undefined || this.members.indexOf(to) < 0 || !isReachable(peer)) return 'gone'
    const outbox = this.#outboxes.get(peer) ?? new Outbox(channel, peer)
    this.#outboxes.set(peer, outbox)
    const bytes = encode(schemasOf(protocol.schema).message, message)
    return outbox.send({ runId: this.manifest.id, from, to, bytes, cause }) ? 'sent' : 'loss'
  }

  /** A cluster's faults stop a message before it reaches the room, where an inspector would see it. */
  #reportLost({ from, to, message, reason, cause }: MessageLostTraceEvent<V>): void {
    const { channel, protocol, self } = this.options
    const peer = hostOf(this, to)
    if (peer === undefined || peer === self || (reason !== 'cut' && reason !== 'loss')) return
    const bytes = () => encode(schemasOf(protocol.schema).message, message)
    const fields = { runId: this.manifest.id, from, to, cause: cause ?? 0 }
    channel.reportDropped(peer, () => ({ type: 'nodeMessage', ...fields, bytes: bytes() }), reason)
  }

  #conditionsEntry(): string {
    return encodeConditions(this.conditions, this.environment.latestLogIndex, this.nowMs)
  }

  #checkpoint(): string[] {
    const { hosts } = this.environment
    const events = [...hosts.values()].flatMap(host =>
      checkpointOf<V>(host.peer, {
        state: host.node,
        durable: host.disk.durable,
        ...host.contextState,
        isPaused: host.isPaused,
        byzantineActions: host.byzantineActions,
      }),
    )
    events.push(...[...this.nodesKeptDown].map(crashOf))
    const atMs = this.nowMs
    return [this.#conditionsEntry(), ...events.map(event => encodeEvent({ ...event, index: 0, atMs } as TraceEvent))]
  }
}

const crashOf = (node: PeerId) => faultEvent({ type: 'crash', node, disk: 'synced' })
