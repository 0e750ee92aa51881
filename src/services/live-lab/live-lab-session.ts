// A lab that the peers of a room run as equals: anyone can start the next run, and a new tab starts one by itself.

import type { PeerId } from '../../engine/core/ids.ts'
import { toError } from '../../engine/core/to-error.ts'
import type { Workload } from '../../engine/trace/workload.ts'
import type { OpenedSession } from '../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { joinOrCreateCluster } from '../cluster/open-cluster.ts'
import type { Recording } from '../cluster/recording/recording.ts'
import { reachablePeers } from '../reachability.ts'
import { ActionFeed } from './action-feed.ts'
import { nodeCountFor, type RunVariation } from './cluster-config.ts'
import { LabCluster, type LabClusterOptions, type OpenedCluster, openLabCluster, runSettingsOf } from './lab-cluster.ts'
import { WorkloadSwitch } from './workload-switch.ts'

/** Tabs that join at the same moment may need more than one attempt, but they must not restart the run forever. */
const automaticRunsMax = 3

export interface LiveLabSessionOptions extends LabClusterOptions {
  /** Another run has replaced the current one. */
  readonly onRun?: (opened: OpenedSession) => void
}

export class LiveLabSession extends LabCluster {
  readonly workloadSwitch: WorkloadSwitch
  readonly actionFeed: ActionFeed
  readonly #options: LiveLabSessionOptions
  #previous: OpenedSession | null = null
  #automaticRunCount = 0
  #isRestarting = false

  private constructor(options: LiveLabSessionOptions, opened: OpenedCluster) {
    super(options, opened)
    const { lab, room, cluster } = this
    this.#options = options
    this.workloadSwitch = new WorkloadSwitch(room, lab.name)
    this.actionFeed = new ActionFeed(room, lab.name, () => cluster.manifest.id)
    this.closed.addEventListener(
      'abort',
      this.workloadSwitch.subscribe(() => this.update()),
    )
    this.closed.addEventListener(
      'abort',
      this.actionFeed.subscribe(() => this.notifySession()),
    )
    try {
      this.startRecording()
    } catch (error) {
      void this.close() // Otherwise its nodes would keep running unseen.
      throw error
    }
    this.#placeWorkload()
  }

  /** Joins the room's run, or creates one. Throws `InvalidAttributeError`. */
  static async open(options: LiveLabSessionOptions): Promise<LiveLabSession> {
    const opened = await openLabCluster(options, settings => joinOrCreateCluster(options.room, settings))
    return new LiveLabSession(options, opened)
  }

  /** The current run and its setup, which another participant may have chosen. */
  get current(): OpenedSession {
    return this.startRecording() // The constructor has started it.
  }

  get session(): LabSession {
    return this.current.session
  }

  get recording(): Recording<any, any> {
    return this.startRecording().recording
  }

  /** The recording of the run before the last restart. */
  get previous(): OpenedSession | null {
    return this.#previous
  }

  /** The lab started the current run by itself, to give a new tab a node. */
  get isAutomaticRun(): boolean {
    return this.config.isAutomatic
  }

  /** The clients that run in the background, unless they are turned off. */
  get workload(): Workload | undefined {
    return this.config.scenario.workload ?? this.lab.onRealPeers?.workload
  }

  /** What the lab adds to every message, without any fault. */
  get latencyMs(): readonly [low: number, high: number] | undefined {
    return this.config.latencyMs
  }

  /** This page has no node, and would get one in the next run. */
  get needsNextRun(): boolean {
    const { manifest, ownNode, otherParticipants } = this.cluster
    if (ownNode !== null || (manifest.acceptsJoins && otherParticipants.includes(manifest.author))) return false
    const hostCount = this.#hosts.length
    return nodeCountFor(this.config, hostCount + 1) > hostCount
  }

  /** A participant has left the run, and has taken its nodes with it. */
  get hasLostHost(): boolean {
    const { cluster } = this
    const present = [cluster.self, ...reachablePeers(this.room).filter(peer => !cluster.hasLeft(peer))]
    return cluster.nodes.some(node => !node.isReachable && !node.isReconnecting && !present.includes(node.peer))
  }

  /** One participant runs most of the nodes, because the others joined later. The next run would spread them evenly. */
  get isLopsided(): boolean {
    const { nodes } = this.cluster
    const hosts = this.#hosts
    const most = Math.max(...hosts.map(host => nodes.filter(node => node.peer === host).length))
    return most > nodes.length / 2 && most > Math.ceil(nodes.length / hosts.length)
  }

  /** This page is starting the next run, and is waiting for the other participants to get ready. */
  get isRestarting(): boolean {
    return this.#isRestarting
  }

  /** Another run is replacing this one, or is about to because a tab is joining. */
  get isRunEnding(): boolean {
    return !this.closed.aborted && (this.#isRestarting || this.cluster.isBetweenRuns || this.#isTabJoining)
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
  async restart(attributes = this.current.attributes, variation: RunVariation = {}): Promise<void> {
    const { self, otherParticipants } = this.cluster
    // Current hosts go first, so that they keep their node names.
    const participants = [...new Set([...this.#hosts, self, ...otherParticipants])]
    const settings = runSettingsOf(this.configReader.write(attributes, variation), this.#options, participants.length)
    this.#isRestarting = true
    await this.cluster.restart({ ...settings, participants }).finally(() => (this.#isRestarting = false))
    this.update()
  }

  protected reconcile(): void {
    this.#placeWorkload()
    this.#startRunForNewTab()
  }

  protected override runReplaced(previous: OpenedSession): void {
    this.#previous = previous
    this.#options.onRun?.(this.current)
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
      (this.#options.isPrivate || others.every(peer => this.sameBrowserPeers.has(peer))) &&
      [...hosts].every(peer => peer === self || others.includes(peer)) &&
      Math.min(others.length + 1, this.config.nodesMax) > hosts.size
    )
  }

  /** Only one person uses the tabs of a browser, so a restart cannot disturb anyone else. */
  #startRunForNewTab(): void {
    const { self, manifest, nodes, otherParticipants } = this.cluster
    if (manifest.acceptsJoins) return
    if (this.#isRestarting || this.#automaticRunCount >= automaticRunsMax || !this.needsNextRun) return
    const everyone = [...nodes.map(node => node.peer), ...otherParticipants]
    if (!everyone.every(peer => peer === self || this.sameBrowserPeers.has(peer))) return
    if (!nodes.every(node => node.isReachable)) return // A closed tab is a crash to watch, not a reason to restart.
    this.#automaticRunCount++
    this.restart(this.current.attributes, { isAutomatic: true }).catch(error => {
      if (!this.closed.aborted) this.#options.onError(toError(error).message)
    })
  }

  #placeWorkload(): void {
    this.placeWorkload(this.workloadSwitch.isOn ? this.workload : undefined)
  }
}
