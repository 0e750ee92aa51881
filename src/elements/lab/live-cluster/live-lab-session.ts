// Runs a lab on the peers of a room: opens their cluster, records its current run, and presents that as a lab session.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Workload } from '../../../engine/trace/workload.ts'
import type { Lab } from '../../../lab/define-lab.ts'
import { LabSession, type NodeHost } from '../../../lab/interactive/session.ts'
import { LiveRun } from '../../../lab/live-run.ts'
import type { Room } from '../../../network/room/room.ts'
import type { ClusterNode, RoomCluster } from '../../../services/cluster/cluster.ts'
import { joinOrCreateCluster } from '../../../services/cluster/open-cluster.ts'
import type { ClusterOptions, RunSettings } from '../../../services/cluster/options.ts'
import type { Recording, RecordingOptions } from '../../../services/cluster/recording/recording.ts'
import { reachablePeers } from '../../../services/reachability.ts'
import { traitorFaults } from '../faults/node-fault-actions.ts'
import { presenceOf } from '../node-owners.ts'
import type { LabAttributes } from '../session/experiment-from-attributes.ts'
import type { OpenedSession } from '../session/open-from-attributes.ts'
import { ActionFeed } from './action-feed.ts'
import { type LabClusterConfig, LabClusterConfigReader, nodeCountFor, type RunVariation } from './cluster-config.ts'
import { SameBrowserPeers } from './same-browser-peers.ts'
import { WorkloadSwitch } from './workload-switch.ts'

/** Limits redraws while playback is not following the run. */
const redrawIntervalMs = 250
/** Tabs that join at the same moment may need more than one attempt, but they must not restart the run forever. */
const automaticRunsMax = 3
/** A local session is never rewound, and it often runs on a phone. */
const localWindowEvents = 2000

export interface LiveLabSessionOptions {
  readonly lab: Lab
  readonly room: Room
  /** The setup of the run, if this page ends up creating it. */
  readonly attributes: LabAttributes
  /** Set by a class, whose instructor starts every run. By default the lab joins the room's run, or creates one. */
  readonly openCluster?: (options: ClusterOptions<any, any> & RunSettings) => Promise<RoomCluster>
  /** Only this browser's tabs can be in the room. */
  readonly isPrivate?: boolean
  /** By default the page records from the start. Otherwise it begins when `session`, `recording` or `current` is read. */
  readonly recordsOnDemand?: boolean
  /** Names a participant, even one who has left. Without it, the diagram shows only node IDs. */
  readonly nameOf?: (peer: PeerId) => string
  /** Another run has replaced the current one. */
  readonly onRun?: (opened: OpenedSession) => void
  /** The participants, their nodes or the quorum changed. */
  readonly onChange: () => void
  /** `details` is for developers: it is in English, and may contain peer IDs. */
  readonly onError: (details: string) => void
}

interface RecordedSession extends OpenedSession {
  readonly run: LiveRun
  readonly recording: Recording<any, any>
}

export class LiveLabSession {
  readonly cluster: RoomCluster
  readonly room: Room
  /** Null in a class, where students may not change the run. */
  readonly workloadSwitch: WorkloadSwitch | null
  /** Null in a class, where it would keep every student's page busy. */
  readonly actionFeed: ActionFeed | null
  readonly #stopWatchingFeed: (() => void) | undefined
  readonly #stopWatchingSwitch: (() => void) | undefined
  readonly #options: LiveLabSessionOptions
  readonly #configReader: LabClusterConfigReader
  readonly #removeLeaveHandler: () => void
  readonly #sameBrowserPeers: SameBrowserPeers
  #recorded: RecordedSession | null = null
  #local: RecordedSession | null = null
  #previous: OpenedSession | null = null
  #stopWorkload: (() => void) | null = null
  #automaticRunCount = 0
  #isRestarting = false
  #isClosed = false

  private constructor(options: LiveLabSessionOptions, configReader: LabClusterConfigReader, cluster: RoomCluster) {
    this.cluster = cluster
    this.room = options.room
    this.#options = options
    this.#configReader = configReader
    this.#sameBrowserPeers = new SameBrowserPeers(cluster.self, () => this.#update())
    if (!options.recordsOnDemand) this.#recorded = this.#record()
    this.workloadSwitch = options.openCluster === undefined ? new WorkloadSwitch(options.room, options.lab.name) : null
    this.#stopWatchingSwitch = this.workloadSwitch?.subscribe(() => this.#update())
    this.actionFeed =
      options.openCluster === undefined
        ? new ActionFeed(options.room, options.lab.name, () => cluster.manifest.id)
        : null
    this.#stopWatchingFeed = this.actionFeed?.subscribe(() => this.#recorded?.session.notifyListeners())
    cluster.on('run', () => this.#switchRun())
    cluster.watch(event => {
      if (event.type === 'step' && event.input.type === 'start') queueMicrotask(() => this.#turnTraitor(event.node))
    })
    cluster.on('change', () => this.#update())
    cluster.on('warning', ({ subject, reason }) => options.onError(`${subject}: ${reason}`))
    this.#removeLeaveHandler = options.room.onLeave(() => this.#close())
    this.#placeWorkload()
  }

  /** Throws `InvalidAttributeError`. */
  static async open(options: LiveLabSessionOptions): Promise<LiveLabSession> {
    const { lab, room, attributes, openCluster = settings => joinOrCreateCluster(room, settings) } = options
    const { hasNodePerParticipant = false, quorum = hasNodePerParticipant ? () => 1 : undefined } =
      lab.onRealPeers ?? {}
    const configReader = new LabClusterConfigReader(lab)
    const cluster = await openCluster({
      ...runSettingsOf(configReader.write(attributes), options, 1),
      name: `lab ${lab.name}`,
      protocol: config => configReader.read(config).protocol,
      ...(quorum === undefined ? {} : { quorum }),
    })
    try {
      return new LiveLabSession(options, configReader, cluster)
    } catch (error) {
      void cluster.close() // Otherwise its nodes would keep running unseen.
      throw error
    }
  }

  /** `laptops` as soon as one participant is in another browser. */
  get backend(): 'tabs' | 'laptops' {
    return this.cluster.otherParticipants.every(peer => this.#sameBrowserPeers.has(peer)) ? 'tabs' : 'laptops'
  }

  get session(): LabSession {
    return this.#current.session
  }

  /**
   * A session with only the nodes on this page, which starts when it is first read. It reads no other peer's log, so it
   * checks no properties.
   */
  get localSession(): LabSession {
    const { onRealPeers: _, ...lab } = this.#options.lab
    this.#local ??= this.#record({ ...lab, properties: [] }, { isLocal: true, windowEvents: localWindowEvents })
    return this.#local.session
  }

  get recording(): Recording<any, any> {
    return this.#current.recording
  }

  /** The current run and its setup, which another participant may have chosen. */
  get current(): OpenedSession {
    return this.#current
  }

  /** The recording of the run before the last restart. */
  get previous(): OpenedSession | null {
    return this.#previous
  }

  /** The lab started the current run by itself, to give a new tab a node. */
  get isAutomaticRun(): boolean {
    return this.#config.isAutomatic
  }

  /** The clients that run in the background, unless they are turned off. */
  get workload(): Workload | undefined {
    const light = this.workloadSwitch === null ? undefined : this.#options.lab.onRealPeers?.workload
    return this.#config.scenario.workload ?? light
  }

  /** This page has no node, and would get one in the next run. */
  get needsNextRun(): boolean {
    const { manifest, ownNode, otherParticipants } = this.cluster
    if (ownNode !== null || (manifest.acceptsJoins && otherParticipants.includes(manifest.author))) return false
    const hostCount = this.#hosts.length
    return nodeCountFor(this.#config, hostCount + 1) > hostCount
  }

  /** Another run is replacing this one, or is about to because a tab is joining. */
  get isRunEnding(): boolean {
    return !this.#isClosed && (this.#isRestarting || this.cluster.isBetweenRuns || this.#isTabJoining)
  }

  /** Every reachable node has started, and the recording shows its current state. */
  get isRunUnderWay(): boolean {
    const { history } = this.session
    const hasStarted = (id: PeerId) => {
      const { node, status } = history.nodeAt(id, history.length)
      return node !== undefined || status === 'down'
    }
    return this.recording.isCaughtUp && this.cluster.nodes.every(node => !node.isReachable || hasStarted(node.id))
  }

  /** Starts the next run for everyone who is here now. Throws `InvalidAttributeError`. */
  async restart(attributes = this.#current.attributes, variation: RunVariation = {}): Promise<void> {
    const { self, otherParticipants } = this.cluster
    // Current hosts go first, so that they keep their node names.
    const participants = [...new Set([...this.#hosts, self, ...otherParticipants])]
    const settings = runSettingsOf(this.#configReader.write(attributes, variation), this.#options, participants.length)
    this.#isRestarting = true
    await this.cluster.restart({ ...settings, participants }).finally(() => (this.#isRestarting = false))
    this.#update()
  }

  /** Leaves the cluster, which crashes this page's nodes. The recording stays. */
  async close(): Promise<void> {
    await this.cluster.close()
    this.#close()
  }

  /** Discards the recording and stops reading the other peers' logs. This page's nodes keep running. */
  stopRecording(): void {
    this.#recorded?.recording.stop()
    this.#recorded?.run.disconnect()
    this.#recorded = null
  }

  get #current(): RecordedSession {
    this.#recorded ??= this.#record()
    return this.#recorded
  }

  get #config(): LabClusterConfig {
    return this.#configReader.read(this.cluster.config)
  }

  /** The participants who have a node and are present, in node order. */
  get #hosts(): readonly PeerId[] {
    return this.cluster.nodes.filter(node => node.isReachable && !node.isBot).map(node => node.peer)
  }

  /** Whether a tab in the room is going to call `#startRunForNewTab`, even if it has not opened the cluster yet. */
  get #isTabJoining(): boolean {
    const { self, manifest, nodes } = this.cluster
    const others = reachablePeers(this.room).filter(peer => !this.cluster.hasLeft(peer))
    const hosts = new Set(nodes.map(node => node.peer))
    return (
      !manifest.acceptsJoins &&
      (this.#options.isPrivate || others.every(peer => this.#sameBrowserPeers.has(peer))) &&
      [...hosts].every(peer => peer === self || others.includes(peer)) &&
      Math.min(others.length + 1, this.#config.nodesMax) > hosts.size
    )
  }

  #update(): void {
    if (this.#isClosed) return
    this.#placeWorkload()
    this.#startRunForNewTab()
    this.#options.onChange()
  }

  /** Only one person uses the tabs of a browser, so a restart cannot disturb anyone else. */
  #startRunForNewTab(): void {
    const { self, manifest, nodes, otherParticipants } = this.cluster
    if (this.#options.openCluster !== undefined || manifest.acceptsJoins) return
    if (this.#isRestarting || this.#automaticRunCount >= automaticRunsMax || !this.needsNextRun) return
    const everyone = [...nodes.map(node => node.peer), ...otherParticipants]
    if (!everyone.every(peer => peer === self || this.#sameBrowserPeers.has(peer))) return
    if (!nodes.every(node => node.isReachable)) return // A closed tab is a crash to watch, not a reason to restart.
    this.#automaticRunCount++
    this.restart(this.#current.attributes, { isAutomatic: true }).catch((error: Error) => {
      if (!this.#isClosed) this.#options.onError(error.message)
    })
  }

  /** The scenario's clients run on the page of the first reachable node, so they outlive the page that started the run. */
  #placeWorkload(): void {
    const { workload } = this
    const isHere =
      this.workloadSwitch?.isOn !== false &&
      this.cluster.nodes.find(node => node.isReachable)?.peer === this.cluster.self
    if (workload === undefined || isHere === (this.#stopWorkload !== null)) return
    this.#stopWorkload?.()
    this.#stopWorkload = isHere ? this.cluster.startLoad(workload) : null
  }

  /** Called whenever one of this page's nodes has started. */
  #turnTraitor(node: PeerId): void {
    if (node !== this.#config.traitor) return
    for (const fault of traitorFaults(this.session, node)) this.cluster.injectFault(fault)
  }

  #switchRun(): void {
    void endRun(this.#current)
    const { session, attributes } = this.#current
    this.#previous = { session, attributes }
    this.#recorded = this.#record()
    this.#local = null
    this.#stopWorkload = null // The workload ended with its run.
    this.#options.onRun?.(this.current)
    this.#update()
  }

  #close(): void {
    this.#removeLeaveHandler()
    if (this.#isClosed) return
    this.#isClosed = true
    this.#sameBrowserPeers.close()
    this.#stopWatchingSwitch?.()
    this.#stopWatchingFeed?.()
    if (this.#recorded !== null) void endRun(this.#recorded)
    this.#recorded?.session.notifyListeners()
    this.#options.onChange()
  }

  #hostOf(node: ClusterNode | undefined): NodeHost | null {
    const { nameOf, isPrivate } = this.#options
    if (node === undefined || nameOf === undefined) return null
    const { peer, isBot } = node
    const hasClosed = isPrivate || this.cluster.hasLeft(peer) || this.#sameBrowserPeers.has(peer)
    const presence = presenceOf(node, hasClosed)
    // Braces would be markup in a caption.
    const name = nameOf(peer).replace(/{/g, '(').replace(/}/g, ')')
    return { name, isYou: peer === this.cluster.self, isBot, presence }
  }

  #record(lab = this.#options.lab, recordingOptions: RecordingOptions = {}): RecordedSession {
    const { cluster } = this
    const { scenario, mutant, options, attributes } = this.#config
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
    const session: LabSession = new LabSession(run, () => cluster.ownNode, hostOf)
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

function runSettingsOf(config: LabClusterConfig, options: LiveLabSessionOptions, peerCount: number): RunSettings {
  // Nodes never move, so a new tab can take over bots only in the next run. It starts one if it cannot join this one.
  const hasBotsToSpread = options.isPrivate && options.lab.onRealPeers?.spreadsBots && peerCount < config.nodesMin
  return {
    config: config.text,
    acceptsJoins: config.acceptsJoins && !hasBotsToSpread,
    nodes: participantCount => nodeCountFor(config, participantCount),
  }
}

/** Runs the final property checks in slices, because they can take a second after a long run. */
async function endRun({ run, session }: RecordedSession): Promise<void> {
  run.disconnect()
  for (const _ of run.propertyVerdicts.checkAtEnd()) await new Promise(resolve => setTimeout(resolve))
  // Let the lab switch to the next run first. Drawing this one as ended would remove its buttons, perhaps during a click.
  setTimeout(() => session.notifyListeners())
}
