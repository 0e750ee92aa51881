// Keeps this peer in the right run: resumes the saved one, follows manifests and shared faults, and admits latecomers.

import type { PeerId } from '../../engine/core/ids.ts'
import type { ProtocolSchema } from '../../engine/core/protocol.ts'
import { record, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { sleep } from '../../network/base/async/sleep.ts'
import { FaultAgreement } from '../shared-faults.ts'
import { SynchronizedClock } from './clock.ts'
import {
  clusterNodesMax,
  guestNode,
  hostOf,
  type ManifestNode,
  type NodePlacement,
  nodesOn,
  type RunManifest,
  runIdSchema,
  withNode,
} from './manifest.ts'
import type { NodeMessage } from './messages.ts'
import { Run, type RunOptions } from './run.ts'
import { RunDirectory, type RunDirectoryOptions, startDelayMs } from './run-directory.ts'
import type { SavedDisks } from './saved-disks.ts'
import { RunStore, type SavedRun } from './saved-run.ts'

/** A message can overtake the manifest that introduces its run or its sender. It is held this long. */
const earlyMessageMs = 5000
const earlyMessagesMax = 1000
const earlyBytesMax = 4 * 2 ** 20

const guestRecord = record({ runId: runIdSchema, diskId: uint })

export interface RunFollowerOptions<V extends ProtocolSchema, Node>
  extends RunDirectoryOptions<V, Node>,
    Pick<RunOptions<V, Node>, 'isReachable' | 'onEvent' | 'warn'> {
  readonly disks: SavedDisks
  /** Called after this peer has switched to another run, and whenever its run may have changed. */
  readonly changed: () => void
  /** A run could not be followed, because it is not supported or the store failed. */
  readonly failed: (error: unknown) => void
}

export class RunFollower<V extends ProtocolSchema, Node> {
  readonly directory: RunDirectory<V, Node>
  run: Run<V, Node> | null = null
  /** Whether this peer gave up an unrelated run for the current one. */
  hasYielded = false
  /** Whether this peer was in the current run before, and has loaded it from its disk. */
  hasResumed = false
  readonly #options: RunFollowerOptions<V, Node>
  readonly #store: RunStore
  readonly #faults: FaultAgreement
  /** Null unless the cluster is open. */
  readonly #guests
  readonly #unsubscribe: (() => void)[]
  #earlyMessages: { readonly peer: PeerId; readonly message: NodeMessage; readonly untilMs: number }[] = []
  /** Changes of the run involve the disk, so they take turns. */
  #queue = Promise.resolve()
  #isClosed = false

  constructor(options: RunFollowerOptions<V, Node>) {
    this.#options = options
    this.#store = new RunStore(options.disks)
    this.directory = new RunDirectory(options, this.#store)
    const mayInject = (peer: PeerId, fault: Fault) => options.permissions?.mayInject?.(peer, fault) ?? true
    this.#faults = new FaultAgreement(options.room, `tabswarm faults ${options.name}`, mayInject)
    this.#guests = options.isOpen ? options.room.records(`tabswarm guest ${options.name}`, guestRecord) : null
    this.#unsubscribe = [this.directory.records, this.#faults, this.#guests].flatMap(
      records => records?.subscribe(() => void this.refresh()) ?? [],
    )
    void this.#enqueue(() => this.#resume())
  }

  /** Catches up with the room's records. */
  refresh(): Promise<void> {
    return this.#enqueue(async () => {
      const next = () => this.directory.successorOf(this.run?.manifest ?? null)
      for (let manifest = next(); manifest !== undefined && !this.#isClosed; manifest = next())
        await (manifest.id === this.run?.manifest.id ? this.#extend(this.run, manifest) : this.#switchTo(manifest))
      if (this.run === null || this.#isClosed) return
      if (this.#options.isOpen && hasUnreadableDisk(this.run)) await this.#switchTo(this.run.manifest)
      this.directory.keepPublished(this.run.manifest)
      this.#update(this.run, this.run.manifest)
      this.#faults.keepPublished(this.run.manifest.id, this.run.conditions)
      this.#keepGuestPublished(this.run)
    })
  }

  /** Adds a node on the peer, if this peer is the run's author and the rules allow it. */
  admit(host: NodePlacement, bot: PeerId | null): Promise<void> {
    return this.#enqueue(async () => {
      const { room, permissions } = this.#options
      if (this.run?.manifest.author !== room.self) return
      const { manifest } = this.run
      const { peer } = host
      const isAllowed =
        bot === null
          ? manifest.acceptsJoins && nodesOn(manifest, peer).length === 0 && permissions?.mayJoin?.(peer) !== false
          : hostOf(manifest, bot) === undefined && permissions?.mayInject?.(peer, { type: 'join', node: bot }) !== false
      if (!isAllowed || manifest.nodes.length >= clusterNodesMax) return
      // Saved before it is published, so that the author cannot give the same node to somebody else after a reload.
      await this.#extend(this.run, withNode(manifest, host, bot))
      void this.refresh()
    })
  }

  /** Throws if the conditions would become too large. */
  injectSharedFault(run: Run<V, Node>, fault: Fault): void {
    this.#faults.inject(run.manifest.id, run.conditions, fault)
    this.#update(run, run.manifest)
  }

  receive(peer: PeerId, message: NodeMessage): void {
    if (this.run?.receive(peer, message) || this.#earlyMessages.length >= earlyMessagesMax) return
    const bytes = this.#earlyMessages.reduce((sum, { message }) => sum + message.bytes.length, message.bytes.length)
    if (bytes <= earlyBytesMax) this.#earlyMessages.push({ peer, message, untilMs: performance.now() + earlyMessageMs })
  }

  close(): void {
    this.#isClosed = true
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
    this.run?.close()
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(() => (this.#isClosed ? undefined : task())).catch(this.#options.failed)
    return this.#queue
  }

  async #resume(): Promise<void> {
    const saved = await this.#store.load()
    if (saved === null || !this.directory.isEligible(saved.manifest)) return
    const successor = this.directory.successorOf(saved.manifest)
    if (successor !== undefined && successor.id !== saved.manifest.id)
      return await this.#switchTo(successor, saved.manifest)
    try {
      this.directory.protocolOf(saved.manifest)
    } catch (error) {
      return this.#options.warn('saved run', (error as Error).message)
    }
    this.#start(saved.manifest, new SynchronizedClock(Date.now() + saved.clockOffsetMs), saved.diskId, saved)
  }

  async #switchTo(manifest: RunManifest, previous = this.run?.manifest): Promise<void> {
    this.directory.checkSupported(manifest)
    const clock = await this.directory.clockOf(manifest)
    if (this.#isClosed) return
    this.run?.close() // before its disks are deleted
    const diskId = await this.#store.begin(manifest, clock.offsetMs)
    const waitMs = manifest.startMs - clock.nowUs / 1000
    if (waitMs > 0) await sleep(Math.min(waitMs, startDelayMs))
    this.hasYielded = previous !== undefined && previous.firstRunId !== manifest.firstRunId
    this.#start(manifest, clock, diskId)
  }

  #start(manifest: RunManifest, clock: SynchronizedClock, diskId: number, saved?: SavedRun): void {
    if (this.#isClosed) return
    const { room, channel, isReachable, onEvent, warn, initialFaults, latencyMs } = this.#options
    const protocol = this.directory.protocolOf(manifest)
    const store = this.#store
    this.hasResumed = saved !== undefined
    this.run = new Run(
      {
        self: room.self,
        room,
        manifest,
        protocol,
        clock,
        channel,
        store,
        diskId,
        isReachable,
        onEvent,
        warn,
        initialFaults,
        latencyMs,
      },
      saved?.disks ?? new Map(),
    )
    this.#update(this.run, manifest, saved?.conditions)
  }

  async #extend(run: Run<V, Node>, manifest: RunManifest): Promise<void> {
    await this.#store.update(manifest)
    this.#update(run, manifest)
  }

  #update(run: Run<V, Node>, manifest: RunManifest, known = run.conditions): void {
    if (run.isClosed) return
    const conditions = this.#faults.latest(manifest.id, known)
    if (conditions !== known) this.#store.saveConditions(manifest.id, conditions).catch(this.#options.failed)
    const guests = this.#guestsOf(run)
    const isCurrent = manifest === run.manifest && conditions === run.conditions && deepEqual(guests, run.guests)
    if (!isCurrent || !run.hasStarted) run.update(manifest, guests, conditions)
    this.#earlyMessages = this.#earlyMessages.filter(
      ({ peer, message, untilMs }) => performance.now() < untilMs && !run.receive(peer, message),
    )
    this.#options.changed()
  }

  /** Every peer works this out for itself, from what each of the others says about its own disk. */
  #guestsOf({ manifest, options: { diskId } }: Run<V, Node>): ManifestNode[] {
    if (this.#guests === null) return []
    const { room, isClient, permissions } = this.#options
    const others = [...this.#guests.all]
      .filter(([peer, { runId }]) => runId === manifest.id && room.peers.has(peer))
      .map(([peer, guest]) => ({ peer, diskId: guest.diskId }))
    return [...others, ...(isClient ? [] : [{ peer: room.self, diskId }])]
      .filter(host => !manifest.nodes.some(({ peer, diskId }) => peer === host.peer && diskId === host.diskId))
      .filter(({ peer }) => permissions?.mayJoin?.(peer) !== false)
      .map(guestNode)
      .sort((left, right) => (left.id < right.id ? -1 : 1))
  }

  #keepGuestPublished({ manifest, guests, options: { self, diskId } }: Run<V, Node>): void {
    const own = { runId: manifest.id, diskId }
    if (guests.some(({ peer }) => peer === self) && !deepEqual(this.#guests!.get(self), own)) this.#guests!.publish(own)
  }
}

const hasUnreadableDisk = ({ nodes, nodesKeptDown, options }: Run): boolean =>
  nodes.some(({ id, diskId }) => diskId === options.diskId && nodesKeptDown.has(id))
