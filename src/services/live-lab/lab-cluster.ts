// Runs a lab on the peers of a room: opens their cluster, records its current run, and presents that as a lab session.
// Subclasses decide who starts the runs: any participant of a live lab, or the instructor of a class.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Workload } from '../../engine/trace/workload.ts'
import type { Lab } from '../../lab/define-lab.ts'
import type { LabAttributes, OpenedSession } from '../../lab/experiment-from-attributes.ts'
import { LabSession, type NodeOwner } from '../../lab/interactive/session.ts'
import { LiveRun } from '../../lab/live-run.ts'
import type { Room } from '../../network/room/room.ts'
import type { ClusterNode, RoomCluster } from '../cluster/cluster.ts'
import type { ClusterOptions, RunSettings } from '../cluster/options.ts'
import type { Recording, RecordingOptions } from '../cluster/recording/recording.ts'
import { SameBrowserPeers } from '../page/same-browser-peers.ts'
import { type LabClusterConfig, LabClusterConfigReader, nodeCountFor } from './cluster-config.ts'

/** Limits redraws while playback is not following the run. */
const redrawIntervalMs = 250
/** A local session is never rewound, and it often runs on a phone. */
const localWindowEvents = 2000

export interface LabClusterOptions {
  readonly lab: Lab
  readonly room: Room
  /** The setup of the run, if this page ends up creating it. */
  readonly attributes: LabAttributes
  /** Only this browser's tabs can be in the room. */
  readonly isPrivate?: boolean
  /** Names a participant, even one who has left. Without it, the diagram shows only node IDs. */
  readonly nameOf?: (peer: PeerId) => string
  /** See `LabSession.isClass`. */
  readonly isClass?: boolean
  /** The participants, their nodes or the quorum changed. */
  readonly onChange: () => void
  /** `details` is for developers: it is in English, and may contain peer IDs. */
  readonly onError: (details: string) => void
}

export interface RecordedSession extends OpenedSession {
  readonly run: LiveRun
  readonly recording: Recording<any, any>
}

/** A cluster that has just opened, with the reader that has parsed its configuration. */
export interface OpenedCluster {
  readonly cluster: RoomCluster
  readonly configReader: LabClusterConfigReader
}

/** `open` creates or joins the cluster. It is called only if the attributes are valid. Throws `InvalidAttributeError`. */
export async function openLabCluster(
  options: LabClusterOptions,
  open: (settings: ClusterOptions<any, any> & RunSettings) => Promise<RoomCluster>,
): Promise<OpenedCluster> {
  const { lab, attributes } = options
  // A link joins without a click, even in a hidden frame, and must not start mining.
  if (lab.onRealPeers?.wallet !== undefined && globalThis.navigator?.userActivation?.hasBeenActive === false)
    (await import('../mining/page-miner.ts')).pageMiner.stop('user')
  const configReader = new LabClusterConfigReader(lab)
  const cluster = await open({
    ...runSettingsOf(configReader.write(attributes), options, 1),
    name: `lab ${lab.name}`,
    protocol: config => configReader.read(config).protocol,
    quorum: (memberCount, config) => configReader.read(config).quorumOf(memberCount),
    initialFaults: (node, config, members) => configReader.read(config).initialFaultsOf(node, members),
    latencyMs: config => configReader.read(config).latencyMs,
  })
  return { cluster, configReader }
}

export abstract class LabCluster {
  readonly lab: Lab
  readonly room: Room
  readonly cluster: RoomCluster
  protected readonly configReader: LabClusterConfigReader
  protected readonly sameBrowserPeers: SameBrowserPeers
  readonly #options: LabClusterOptions
  readonly #removeLeaveHandler: () => void
  readonly #closed = new AbortController()
  #recorded: RecordedSession | null = null
  #local: RecordedSession | null = null
  #stopWorkload: (() => void) | null = null

  protected constructor(options: LabClusterOptions, { cluster, configReader }: OpenedCluster) {
    this.lab = options.lab
    this.room = options.room
    this.cluster = cluster
    this.configReader = configReader
    this.#options = options
    this.sameBrowserPeers = new SameBrowserPeers(() => this.update()).add(cluster.self)
    cluster.on('run', () => this.#switchRun())
    cluster.on('change', () => this.update())
    cluster.on('warning', ({ subject, message }) => options.onError(`${subject}: ${message}`))
    this.#removeLeaveHandler = options.room.onLeave(() => this.#close())
  }

  /** `laptops` as soon as one participant is in another browser. */
  get backend(): 'tabs' | 'laptops' {
    return this.cluster.otherParticipants.every(peer => this.sameBrowserPeers.has(peer)) ? 'tabs' : 'laptops'
  }

  /**
   * A session with only the nodes on this page, which starts when it is first read. It reads no other peer's log, so it
   * checks no properties.
   */
  get localSession(): LabSession {
    const { onRealPeers: _, ...lab } = this.lab
    this.#local ??= this.#record({ ...lab, properties: [] }, { isLocal: true, windowEvents: localWindowEvents })
    return this.#local.session
  }

  /** Whether this page runs the first reachable node. Work that needs a single page falls to it, and moves on if it leaves. */
  get isFirstHost(): boolean {
    return this.cluster.nodes.find(node => node.isReachable)?.peer === this.cluster.self
  }

  /** The participant who runs a node of the current run. */
  readonly hostOf = (id: PeerId): NodeOwner | null => this.#hostOf(this.cluster.nodes.find(node => node.id === id))

  /** Leaves the cluster, which crashes this page's nodes. The recording stays. */
  async close(): Promise<void> {
    await this.cluster.close()
    this.#close()
  }

  /** Starts reading the log of every node, unless this page is doing so already. Returns the recording either way. */
  startRecording(): RecordedSession {
    this.#recorded ??= this.#record()
    return this.#recorded
  }

  /** Discards the recording and stops reading the other peers' logs. This page's nodes keep running. */
  stopRecording(): void {
    this.#recorded?.recording.stop()
    this.#recorded?.run.disconnect()
    this.#recorded = null
  }

  /** Applies the subclass's policy after any change to the cluster. */
  protected abstract reconcile(): void

  /** Called when another run has replaced the one in `previous`. */
  protected runReplaced?(previous: OpenedSession): void

  /** Null unless this page is recording. */
  protected get recorded(): RecordedSession | null {
    return this.#recorded
  }

  /** Aborts when this page leaves the cluster. */
  protected get closed(): AbortSignal {
    return this.#closed.signal
  }

  protected get config(): LabClusterConfig {
    return this.configReader.read(this.cluster.config)
  }

  protected update(): void {
    if (this.closed.aborted) return
    this.reconcile()
    this.#options.onChange()
  }

  /** The clients run on the first host, so they outlive the page that started the run. Pass undefined to stop them. */
  protected placeWorkload(workload: Workload | undefined): void {
    const isHere = workload !== undefined && this.isFirstHost
    if (isHere === (this.#stopWorkload !== null)) return
    this.#stopWorkload?.()
    this.#stopWorkload = isHere ? this.cluster.startLoad(workload) : null
  }

  protected notifySession(): void {
    this.#recorded?.session.notifyListeners()
  }

  #switchRun(): void {
    const previous = this.#recorded
    this.#local = null
    this.#stopWorkload = null // The workload ended with its run.
    if (previous !== null) {
      void endRun(previous)
      this.#recorded = this.#record()
      this.runReplaced?.({ session: previous.session, attributes: previous.attributes })
    }
    this.update()
  }

  #close(): void {
    this.#removeLeaveHandler()
    if (this.closed.aborted) return
    this.#closed.abort()
    this.sameBrowserPeers.close()
    if (this.#recorded !== null) void endRun(this.#recorded)
    this.notifySession()
    this.#options.onChange()
  }

  #hostOf(node: ClusterNode | undefined): NodeOwner | null {
    const { nameOf, isPrivate, lab } = this.#options
    if (node === undefined || nameOf === undefined) return null
    const { peer, isBot } = node
    const hasClosed = isPrivate || this.cluster.hasLeft(peer) || this.sameBrowserPeers.has(peer)
    const presence = presenceOf(node, hasClosed)
    // Braces would be markup in a caption.
    const name = nameOf(peer).replace(/{/g, '(').replace(/}/g, ')')
    const runsOwnCode = lab.onRealPeers?.ownCode !== undefined
    return { name, isYou: peer === this.cluster.self, isBot, presence, ...(runsOwnCode && { runsOwnCode }) }
  }

  #record(lab = this.lab, recordingOptions: RecordingOptions = {}): RecordedSession {
    const { cluster } = this
    const { scenario, mutant, options, attributes } = this.config
    const recording = cluster.record(recordingOptions)
    const run = new LiveRun({
      lab,
      parameters: { scenario: scenario.name, mutant, options },
      cluster,
      recording,
      backend: () => this.backend,
      onRequestResult: () => session.notifyListeners(),
      onHold: () => session.notifyListeners(),
      onSlide: count => session.slide(count),
      onPropertyError: error => this.#options.onError(error.message),
    })
    // The cluster moves on to its next run, so a run that has ended keeps its last list of nodes.
    let { nodes } = cluster
    const stopFollowing = cluster.on('change', () => {
      if (run.isEnded) return stopFollowing()
      nodes = cluster.nodes
      session.notifyListeners()
    })
    const hostOf = (id: PeerId) => this.#hostOf(nodes.find(node => node.id === id))
    const session: LabSession = new LabSession(run, () => cluster.ownNode, hostOf, this.#options.isClass)
    recording.on('caught-up', () => session.notifyListeners())
    let isRedrawPending = false
    recording.watch(() => {
      if (isRedrawPending) return
      isRedrawPending = true
      setTimeout(() => {
        isRedrawPending = false
        session.notifyListeners()
      }, redrawIntervalMs)
    })
    return { session, attributes, run, recording }
  }
}

export function runSettingsOf(config: LabClusterConfig, options: LabClusterOptions, peerCount: number): RunSettings {
  // Nodes never move, so a new tab can take over bots only in the next run. It starts one if it cannot join this one.
  const hasBotsToSpread = options.isPrivate && options.lab.onRealPeers?.spreadsBots && peerCount < config.nodesMin
  return {
    config: config.text,
    acceptsJoins: config.acceptsJoins && !hasBotsToSpread,
    nodes: participantCount => nodeCountFor(config, participantCount),
  }
}

export function presenceOf(
  node: Pick<ClusterNode, 'isReachable' | 'isReconnecting'>,
  hasClosed = false,
): NodeOwner['presence'] {
  if (node.isReachable) return 'present'
  if (node.isReconnecting) return 'reconnecting'
  return hasClosed ? 'closed' : 'unreachable'
}

/** Runs the final property checks in slices, because they can take a second after a long run. */
async function endRun({ run, session }: RecordedSession): Promise<void> {
  run.disconnect()
  for (const _ of run.propertyVerdicts.checkAtEnd()) await new Promise(resolve => setTimeout(resolve))
  // Let the lab switch to the next run first. Drawing this one as ended would remove its buttons, perhaps during a click.
  setTimeout(() => session.notifyListeners())
}
