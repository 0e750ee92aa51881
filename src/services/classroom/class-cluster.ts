// The run of a class or of one group: a live lab whose nodes are on the students' devices. The instructor's page hosts
// none while students are present, so the run survives without it.

import type { PeerId } from '../../engine/core/ids.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { roleNameOf } from '../../engine/trace/value-formatter.ts'
import type { Lab } from '../../lab/define-lab.ts'
import type { AnyExercises } from '../../lab/exercise.ts'
import { protocolOptionsOf } from '../../lab/experiment.ts'
import { traitorFaults } from '../../lab/interactive/inject-faults.ts'
import { leadersOf } from '../../lab/interactive/send-request.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { deadline } from '../../network/base/async/deadline.ts'
import { sleep } from '../../network/base/async/sleep.ts'
import type { Room } from '../../network/room/room.ts'
import { memoryStorage } from '../../storage/memory.ts'
import type { RoomCluster } from '../cluster/cluster.ts'
import { nodesOn } from '../cluster/manifest.ts'
import { createCluster, joinCluster } from '../cluster/open-cluster.ts'
import type { ClusterPermissions } from '../cluster/options.ts'
import { automaticNodesMax, LabClusterConfigReader, nodeCountFor } from '../live-lab/cluster-config.ts'
import {
  LabCluster,
  type LabClusterOptions,
  type OpenedCluster,
  openLabCluster,
  type RecordedSession,
} from '../live-lab/lab-cluster.ts'
import { pageMiner } from '../mining/page-miner.ts'
import { rolesIn } from './available-roles.ts'
import { ClassClient } from './class-client.ts'
import { ClassFaults } from './class-faults.ts'
import type { ClassSession } from './class-session.ts'
import { clusterNameOf, groupOf, isSplit } from './groups.ts'
import { type Lesson, type LiveRuns, mayUseLab, type RunAttributes, roleOf } from './lesson.ts'
import { NodePlayer, pacedForPeople } from './node-player.ts'
import type { SummaryNode } from './run-summary.ts'
import { type ClassWords, rememberNames } from './student-names.ts'

/** How long the instructor waits for the hosts to load the lab and connect. Bots replace slower ones. */
const readyTimeoutMs = 20_000
/** How long a host waits for the others. Less than `readyTimeoutMs`, so that one absent host does not hold back the rest. */
const connectTimeoutMs = 10_000
const connectPollMs = 50
/** How long a page looks for the run that the lesson names. */
const openTimeoutMs = 45_000

export interface ClassClusterOptions {
  readonly room: Room
  readonly session: Pick<ClassSession, 'isInstructor' | 'lesson' | 'summary'> & {
    readonly roster: Pick<ClassSession['roster'], 'removed'>
  }
  readonly runId: string
  /** Default: the first group, which may be the whole class. */
  readonly groupIndex?: number
  readonly attributes: RunAttributes
  /** The students who were chosen to run the first nodes. */
  readonly hosts: readonly PeerId[]
  /** The instructor creates the run. Every other page joins it. */
  readonly isNew?: boolean
  /** Called once the setup is known to be valid, just before the cluster opens. */
  readonly prepare: () => Promise<void>
  readonly loadLab: (name: string) => Promise<Lab>
  readonly words: () => ClassWords
  readonly onChange: () => void
  readonly onError: (details: string) => void
  /** Cancels the opening. */
  readonly signal: AbortSignal
}

/** What a device knows of its own node without a recording. The counts start when the page joins the run. */
export interface OwnNode extends Pick<SummaryNode, 'id' | 'status' | 'role'> {
  /** The scenario or the instructor has made the node Byzantine. */
  readonly isTraitor: boolean
  readonly sent: number
  readonly received: number
}

/** Why a class should start another run, and with how many nodes. Null leaves the size to the lab. */
export type NextRun = { readonly nodes: number | null } & (
  | { readonly reason: 'lostQuorum' }
  | { readonly reason: 'studentsWithoutNodes'; readonly clientCount: number }
)

/** Picks the students who get a node, in order of arrival. Throws if the attributes are invalid. */
export function chooseHosts(lab: Lab, attributes: RunAttributes, students: readonly PeerId[]): readonly PeerId[] {
  return students.slice(0, nodeCountFor(new LabClusterConfigReader(lab).write(attributes), students.length))
}

/** The `nodes` attribute for a group's cluster of this size, or null if the lab decides. */
export function groupNodesFor(lab: Lab, attributes: LiveRuns['attributes'], size: number): string | null {
  const { initialNodes, hasNodePerParticipant } = lab.onRealPeers ?? {}
  if (initialNodes !== undefined || hasNodePerParticipant) return null
  const nodes = `${size}`
  try {
    new LabClusterConfigReader(lab).write({ ...attributes, nodes })
    return nodes
  } catch {
    return null // The scenario does not work with that many nodes.
  }
}

export class ClassCluster extends LabCluster {
  readonly runId: string
  readonly attributes: RunAttributes
  /** Empty for the instructor. */
  readonly nameOf: (peer: PeerId) => string
  /** Null unless students play their nodes in this run. */
  readonly player: NodePlayer | null
  /** Null unless the lab makes every student a client. */
  readonly client: ClassClient | null = ClassClient.of(this)
  /** The timers that a played run does not count down to. */
  readonly uneventfulTimers: readonly string[]
  /** Only the instructor's page has them. */
  readonly #faults: ClassFaults | null = null
  readonly #ownActivity = { sent: 0, received: 0, isPaused: false }
  readonly #onChange: () => void
  #mayMine = true
  #leaders: readonly PeerId[] = []

  private constructor(
    options: ClassClusterOptions,
    labOptions: LabClusterOptions & Pick<ClassCluster, 'nameOf'>,
    opened: OpenedCluster,
    exercises: AnyExercises | null,
  ) {
    super(labOptions, opened)
    const { cluster } = opened
    this.runId = options.runId
    this.attributes = options.attributes
    this.#onChange = options.onChange
    this.nameOf = labOptions.nameOf
    this.uneventfulTimers = exercises?.uneventfulTimers ?? []
    this.player = exercises === null || options.session.isInstructor ? null : new NodePlayer(cluster, exercises)
    cluster.watch(event => this.#observeOwnNode(event))
    if (options.session.isInstructor) this.#faults = new ClassFaults(cluster)
    this.reconcile()
  }

  static async open(options: ClassClusterOptions): Promise<ClassCluster> {
    const { room, session, runId, attributes, hosts, isNew, onChange, onError } = options
    const isGroup = isSplit(session.lesson)
    const connectUntilMs = performance.now() + connectTimeoutMs
    const lab = await options.loadLab(attributes.protocol)
    const exercises = attributes.isPlayed ? ((await lab.exercises?.())?.default ?? null) : null
    // Where nodes come and go with the students, the instructor runs the first one, which often coordinates the rest.
    const instructorHosts = !isGroup && lab.onRealPeers?.hasNodePerParticipant === true
    const { signal, clear } = deadline(openTimeoutMs, options.signal)
    const shared = {
      name: clusterNameOf(options.groupIndex ?? 0),
      runId,
      isClient: session.isInstructor && !instructorHosts,
      permissions: classPermissions(() => session.lesson, runId),
      signal,
      // A browser keeps only a few saved runs. After a reload, the students hand the groups' manifests back.
      ...(isGroup && session.isInstructor && { storage: memoryStorage() }),
    }
    const nameOfStudent = rememberNames(options)
    const labOptions = {
      lab,
      room,
      attributes: exercises === null ? attributes : pacedForPeople(attributes, exercises),
      nameOf: (peer: PeerId) => (session.lesson.instructors.includes(peer) ? '' : nameOfStudent(peer)),
      isClass: true,
      onChange,
      onError,
    }
    const opened = await openLabCluster(labOptions, async settings => {
      await options.prepare()
      const participants = instructorHosts ? [room.self, ...hosts] : hosts
      if (isNew) return await createCluster(room, { ...settings, ...shared, participants, readyTimeoutMs })
      if (hosts.includes(room.self)) await waitForHosts(options, connectUntilMs)
      return await joinCluster(room, { ...settings, ...shared })
    }).finally(clear)
    return new ClassCluster(options, labOptions, opened, exercises)
  }

  /** Only the scenario's own clients run, since students cannot turn a workload off. */
  protected reconcile(): void {
    this.placeWorkload(this.config.scenario.workload)
  }

  /** Null unless this page is recording, which it does only to show the lab, summarize the run or turn a traitor. */
  get session(): LabSession | null {
    return this.recorded?.session ?? null
  }

  override startRecording(): RecordedSession {
    if (this.recorded !== null || this.#faults === null) return super.startRecording()
    const [recorded, faults] = [super.startRecording(), this.#faults]
    recorded.session.watch(() => this.#updateLeaders(recorded.session))
    recorded.recording.watch(event => {
      faults.observe(event)
      // The seat map must show paused nodes even while playback is paused.
      if (event.type === 'fault') this.#onChange()
    })
    return recorded
  }

  /** Whether a student has a node, or will get one on joining the run. Absent hosts count, so that they can return. */
  isHost(student: PeerId): boolean {
    const { manifest } = this.cluster
    return manifest.acceptsJoins || nodesOn(manifest, student).length > 0
  }

  /** Returns null unless this run has lost its quorum, or another one would give a node to students who have none. */
  nextRunFor(students: readonly PeerId[]): NextRun | null {
    const { manifest, hasQuorum, self } = this.cluster
    const { acceptsJoins, initialCount, author } = manifest
    if (!hasQuorum) return { reason: 'lostQuorum', nodes: acceptsJoins ? null : initialCount }
    const clientCount = students.filter(student => this.nodesOf(student).length === 0).length
    const nodes = Math.max(initialCount, Math.min(students.length, automaticNodesMax))
    // Where the protocol supports joining, the page that started the run gives latecomers a node.
    const needsNextRun = acceptsJoins ? author !== self : nodes > students.length - clientCount
    if (clientCount === 0 || !needsNextRun) return null
    return { reason: 'studentsWithoutNodes', nodes: acceptsJoins ? null : nodes, clientCount }
  }

  get ownNode(): OwnNode | null {
    const id = this.cluster.ownNode
    if (id === null) return null
    const [state, { sent, received, isPaused }] = [this.cluster.node(id), this.#ownActivity]
    const status = state === undefined ? 'down' : isPaused ? 'paused' : 'up'
    return { id, status, role: roleNameOf(state), isTraitor: this.cluster.isByzantine(id), sent, received }
  }

  #observeOwnNode(event: TraceEvent): void {
    const activity = this.#ownActivity
    const subject = event.type === 'fault' ? event.fault : event
    if (!('node' in subject) || subject.node !== this.#ownNodeId) return
    if (subject.type === 'pause') activity.isPaused = true
    if (subject.type === 'resume' || subject.type === 'crash') activity.isPaused = false
    if (event.type !== 'step') return
    activity.received += Number(event.input.type === 'message')
    activity.sent += event.effects.filter(({ type }) => type === 'send').length
  }

  /** Unlike `cluster.ownNode`, this is cheap enough to read for every event. */
  get #ownNodeId(): PeerId | undefined {
    const { manifest, self } = this.cluster
    return manifest.nodes.find(({ peer, isBot }) => peer === self && !isBot)?.id
  }

  /** The participant's own node, followed by the bots that it hosts. */
  nodesOf(participant: PeerId): RoomCluster['nodes'] {
    return this.cluster.nodes.filter(node => node.peer === participant)
  }

  /** Whether clients send their requests to a leader in this variant of the protocol. Single-decree Paxos has none. */
  get needsLeader(): boolean {
    const { lab, config } = this
    const scenario = config.scenario.name
    const options = protocolOptionsOf(lab, { scenario, mutant: config.mutant, options: config.options })
    return (lab.mainActions ?? []).some(
      action =>
        'request' in action &&
        lab.requestForms?.[action.request]?.leaderKnownTo !== undefined &&
        (action.appliesTo?.(options, scenario) ?? true),
    )
  }

  /** As of the moment that the instructor's lab shows. */
  isLeader(node: PeerId): boolean {
    return this.#leaders.includes(node)
  }

  #updateLeaders(session: LabSession): void {
    const leaders = leadersOf(session)
    if (leaders.join() === this.#leaders.join()) return
    this.#leaders = leaders
    this.#onChange()
  }

  /** Whether all of the participant's nodes are paused. */
  isAsleep(participant: PeerId): boolean {
    const [history, nodes] = [this.session?.history, this.nodesOf(participant)]
    return nodes.length > 0 && nodes.every(({ id }) => history?.nodeAt(id, history.length).status === 'paused')
  }

  setAsleep(participant: PeerId, isAsleep: boolean): void {
    for (const { id } of this.nodesOf(participant))
      this.cluster.injectFault({ type: isAsleep ? 'pause' : 'resume', node: id })
  }

  /** Applies the lesson's sides and traitors. Returns false if someone has healed the partition from the lab. */
  applyLesson({ sides, roles }: Lesson): boolean {
    if (this.#faults === null) return true
    // The scenario's own traitors keep their lies, whichever roles come and go.
    const isScripted = (student: PeerId) =>
      this.nodesOf(student).some(
        ({ id, isBot }) => !isBot && this.config.initialFaultsOf(id, this.cluster.initialMembers).length > 0,
      )
    const traitors = roles.flatMap(({ student, role }) => (role === 'traitor' && !isScripted(student) ? [student] : []))
    // A group without a traitor does not need to be recorded.
    const recordedSession = () => this.startRecording().session
    const hasTraitor =
      traitors.some(student => this.nodesOf(student).length > 0) && rolesIn(recordedSession()).includes('traitor')
    this.#faults.assignTraitors(hasTraitor ? traitors : [], node => traitorFaults(recordedSession(), node))
    return this.#faults.keepSides(sides)
  }

  get mayMine(): boolean {
    return this.#mayMine
  }

  /** A student who may mine can still stop, to save battery. */
  allowMining(mayMine: boolean): void {
    if (mayMine === this.#mayMine) return
    this.#mayMine = mayMine
    if (mayMine) pageMiner.resume('role')
    else pageMiner.stop('role')
  }

  override close(): Promise<void> {
    this.allowMining(true)
    return super.close()
  }
}

/**
 * Hosts were in the audience until a moment ago, and a message to a node whose device is not connected yet is lost.
 * A host therefore reports ready only once it has met the others. A summary shows that the run has started already.
 */
async function waitForHosts({ room, session, hosts, signal }: ClassClusterOptions, untilMs: number): Promise<void> {
  const isConnected = () => hosts.every(host => host === room.self || room.peers.has(host))
  while (!isConnected() && session.summary === null && performance.now() < untilMs && !signal.aborted)
    await sleep(connectPollMs, signal)
}

/** The permissions follow from the instructor's lesson and roster, so a student cannot grant any. */
export function classPermissions(lesson: () => Lesson, runId: string): ClusterPermissions {
  const isInstructor = (peer: PeerId) => lesson().instructors.includes(peer)
  const isInGroup = (peer: PeerId) => !isSplit(lesson()) || groupOf(lesson(), peer)?.runId === runId
  return {
    mayStart: isInstructor,
    mayJoin: isInGroup,
    // A network adversary may disturb links, but not nodes.
    mayInject: (peer, fault) =>
      isInstructor(peer) || (isInGroup(peer) && !('node' in fault) && roleOf(lesson(), peer) === 'adversary'),
    mayRequest: peer => isInstructor(peer) || (isInGroup(peer) && mayUseLab(lesson(), peer)),
  }
}
