// A class's run: a live lab whose nodes are on the students' devices. The instructor's page hosts none while students
// are present, so the run survives without it. It also does the recording, which students' pages do not need.

import type { PeerId } from '../../engine/core/ids.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { roleNameOf } from '../../engine/trace/value-formatter.ts'
import type { Lab } from '../../lab/define-lab.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { deadline } from '../../network/async/deadline.ts'
import { sleep } from '../../network/async/sleep.ts'
import type { Room } from '../../network/room/room.ts'
import { ClassFaults } from '../../services/classroom/class-faults.ts'
import { classPermissions } from '../../services/classroom/class-permissions.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import type { Lesson, RunAttributes } from '../../services/classroom/lesson.ts'
import type { SummaryNode } from '../../services/classroom/run-summary.ts'
import type { RoomCluster } from '../../services/cluster/cluster.ts'
import { nodesOn } from '../../services/cluster/manifest.ts'
import { createCluster, joinCluster } from '../../services/cluster/open-cluster.ts'
import { pageMiner } from '../../services/mining/page-miner.ts'
import { traitorFaults } from '../faults/node-fault-actions.ts'
import { leadersOf } from '../faults/send-request.ts'
import { requireLab } from '../lab/session/open-from-attributes.ts'
import { LabClusterConfigReader, nodeCountFor } from '../live-cluster/cluster-config.ts'
import { LiveLabSession } from '../live-cluster/live-lab-session.ts'
import { rolesIn } from './available-roles.ts'

/** How long the instructor waits for the hosts to load the lab and connect. Bots replace slower ones. */
const readyTimeoutMs = 20_000
/** How long a host waits for the others. Less than `readyTimeoutMs`, so that one absent host does not hold back the rest. */
const connectTimeoutMs = 10_000
const connectPollMs = 50
/** How long a page looks for the run that the lesson names. */
const openTimeoutMs = 45_000

export interface ClassClusterOptions {
  readonly room: Room
  readonly session: Pick<ClassSession, 'isLecturer' | 'lesson' | 'summary'>
  readonly runId: string
  readonly attributes: RunAttributes
  /** The students who were chosen to run the first nodes. */
  readonly hosts: readonly PeerId[]
  /** The instructor creates the run. Every other page joins it. */
  readonly isNew?: boolean
  /** Called once the setup is known to be valid, just before the cluster opens. */
  readonly prepare: () => Promise<void>
  readonly onChange: () => void
  readonly onError: (details: string) => void
  /** Cancels the opening. */
  readonly signal: AbortSignal
}

/** What a device knows of its own node without a recording. The counts start when the page joins the run. */
export interface OwnNode extends Pick<SummaryNode, 'id' | 'status' | 'role'> {
  readonly sent: number
  readonly received: number
}

/** Picks the students who get a node, in order of arrival. Throws if the attributes are invalid. */
export function chooseHosts(lab: Lab, attributes: RunAttributes, students: readonly PeerId[]): readonly PeerId[] {
  return students.slice(0, nodeCountFor(new LabClusterConfigReader(lab).write(attributes), students.length))
}

export class ClassCluster {
  readonly lab: Lab
  readonly runId: string
  readonly attributes: RunAttributes
  readonly hosts: readonly PeerId[]
  readonly #options: ClassClusterOptions
  readonly #live: LiveLabSession
  /** Only the instructor's page has them. */
  readonly #faults: ClassFaults | null = null
  /** Remembered, so that a host who has left keeps a name. */
  readonly #names = new Map<PeerId, string>()
  readonly #ownActivity = { sent: 0, received: 0, isPaused: false }
  #mayMine = true
  #leaders: readonly PeerId[] = []

  private constructor(options: ClassClusterOptions, lab: Lab, live: LiveLabSession) {
    const { onChange } = options
    this.lab = lab
    this.runId = options.runId
    this.attributes = options.attributes
    this.hosts = options.hosts
    this.#options = options
    this.#live = live
    live.cluster.watch(event => this.#observeOwnNode(event))
    if (!options.session.isLecturer) return
    this.#faults = new ClassFaults(live.cluster, live.recording)
    live.session.watch(() => this.#updateLeaders(onChange))
    // The page shows closed lids even while its lab is paused.
    live.recording.watch(event => event.type === 'fault' && onChange())
  }

  static async open(options: ClassClusterOptions): Promise<ClassCluster> {
    const { room, session, runId, attributes, hosts, isNew, onChange, onError } = options
    const connectUntilMs = performance.now() + connectTimeoutMs
    const lab = await requireLab(attributes.protocol)
    // A link can join a class without a click, even in a hidden frame, and must not start mining.
    const isUnused = globalThis.navigator?.userActivation?.hasBeenActive === false
    if (isUnused && lab.onRealPeers?.wallet !== undefined) pageMiner.stop('user')
    // Where nodes come and go with the students, the instructor runs the first one, which often coordinates the rest.
    const lecturerHosts = lab.onRealPeers?.hasNodePerParticipant === true
    const { signal, clear } = deadline(openTimeoutMs, options.signal)
    const shared = {
      name: 'class',
      runId,
      isClient: session.isLecturer && !lecturerHosts,
      permissions: classPermissions(() => session.lesson),
      signal,
    }
    const live = await LiveLabSession.open({
      lab,
      room,
      attributes,
      recordsOnDemand: true,
      onChange,
      onError,
      async openCluster(settings) {
        await options.prepare()
        const participants = lecturerHosts ? [room.self, ...hosts] : hosts
        if (isNew) return await createCluster(room, { ...settings, ...shared, participants, readyTimeoutMs })
        if (hosts.includes(room.self)) await waitForHosts(options, connectUntilMs)
        return await joinCluster(room, { ...settings, ...shared })
      },
    }).finally(clear)
    return new ClassCluster(options, lab, live)
  }

  /** Reading this starts a recording, which polls every node. A student's page does so only while it shows the lab. */
  get session(): LabSession {
    return this.#live.session
  }

  stopRecording(): void {
    this.#live.stopRecording()
  }

  get cluster(): RoomCluster {
    return this.#live.cluster
  }

  /** Whether a student has a node, or will get one on joining the run. Absent hosts count, so that they can return. */
  isHost(student: PeerId): boolean {
    const { manifest } = this.cluster
    return manifest.acceptsJoins || nodesOn(manifest, student).length > 0
  }

  /** Empty for the instructor. */
  nameOf(peer: PeerId): string {
    const { room, session } = this.#options
    if (session.lesson.lecturers.includes(peer)) return ''
    this.#names.set(peer, room.peers.get(peer)?.name.trim() || this.#names.get(peer) || peer.slice(-4))
    return this.#names.get(peer)!
  }

  get ownNode(): OwnNode | null {
    const id = this.cluster.ownNode
    if (id === null) return null
    const [state, { sent, received, isPaused }] = [this.cluster.node(id), this.#ownActivity]
    const status = state === undefined ? 'down' : isPaused ? 'paused' : 'up'
    return { id, status, role: roleNameOf(state), sent, received }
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

  /** As of the moment that the instructor's lab shows. */
  isLeader(node: PeerId): boolean {
    return this.#leaders.includes(node)
  }

  #updateLeaders(onChange: () => void): void {
    const leaders = leadersOf(this.session)
    if (leaders.join() === this.#leaders.join()) return
    this.#leaders = leaders
    onChange()
  }

  /** Whether all nodes on this device are paused, as if its lid were closed. */
  isAsleep(participant: PeerId): boolean {
    const { history } = this.session
    const nodes = this.nodesOf(participant)
    return nodes.length > 0 && nodes.every(({ id }) => history.nodeAt(id, history.length).status === 'paused')
  }

  setAsleep(participant: PeerId, isAsleep: boolean): void {
    for (const { id } of this.nodesOf(participant))
      this.cluster.injectFault({ type: isAsleep ? 'pause' : 'resume', node: id })
  }

  /** Applies the lesson's sides and traitors. Returns false if someone has healed the partition from the lab. */
  applyLesson({ sides, roles }: Lesson): boolean {
    if (this.#faults === null) return true
    if (rolesIn(this.session).includes('traitor')) {
      const traitors = roles.flatMap(({ student, role }) => (role === 'traitor' ? [student] : []))
      this.#faults.assignTraitors(traitors, node => traitorFaults(this.session, node))
    }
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

  close(): Promise<void> {
    this.allowMining(true)
    return this.#live.close()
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
