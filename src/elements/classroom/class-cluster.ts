// A class's run: a live lab whose nodes are on the students' devices. The instructor's page hosts none while students
// are present, so the run survives without it.

import type { PeerId } from '../../engine/core/ids.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { deadline } from '../../network/async/deadline.ts'
import type { Room } from '../../network/room/room.ts'
import { ClassFaults } from '../../services/classroom/class-faults.ts'
import { classPermissions } from '../../services/classroom/class-permissions.ts'
import type { Lesson, RunAttributes } from '../../services/classroom/lesson.ts'
import type { RoomCluster } from '../../services/cluster/cluster.ts'
import { createCluster, joinCluster } from '../../services/cluster/open-cluster.ts'
import { pageMiner } from '../../services/mining/page-miner.ts'
import { traitorFaults } from '../faults/node-fault-actions.ts'
import { leadersOf } from '../faults/send-request.ts'
import { requireLab } from '../lab/session/open-from-attributes.ts'
import { LiveLabSession } from '../live-cluster/live-lab-session.ts'
import { rolesIn } from './available-roles.ts'

/** How long the instructor waits for students to receive the lesson and load the lab. Slower ones become clients. */
const readyTimeoutMs = 10_000
/** How long a page looks for the run that the lesson names. */
const openTimeoutMs = 30_000

export interface ClassClusterOptions {
  readonly room: Room
  readonly runId: string
  readonly attributes: RunAttributes
  readonly isLecturer: boolean
  /** The instructor passes the students to create the run with. Every other page joins it. */
  readonly students?: readonly PeerId[]
  /** Called once the setup is known to be valid, just before the cluster opens. */
  readonly prepare: () => Promise<void>
  readonly lesson: () => Lesson
  readonly onChange: () => void
  readonly onError: (details: string) => void
  /** Cancels the opening. */
  readonly signal: AbortSignal
}

export class ClassCluster {
  readonly runId: string
  readonly attributes: RunAttributes
  readonly #live: LiveLabSession
  readonly #faults: ClassFaults
  #mayMine = true
  #leaders: readonly PeerId[] = []

  private constructor({ runId, attributes, isLecturer, onChange }: ClassClusterOptions, live: LiveLabSession) {
    this.runId = runId
    this.attributes = attributes
    this.#live = live
    this.#faults = new ClassFaults(live.cluster, live.recording)
    if (isLecturer) live.session.watch(() => this.#updateLeaders(onChange))
    // The page shows closed lids even while its lab is paused.
    live.recording.watch(event => event.type === 'fault' && onChange())
  }

  static async open(options: ClassClusterOptions): Promise<ClassCluster> {
    const { room, runId, attributes, isLecturer, students, onChange, onError } = options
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
      isClient: isLecturer && !lecturerHosts,
      permissions: classPermissions(options.lesson),
      signal,
    }
    const live = await LiveLabSession.open({
      lab,
      room,
      attributes,
      onChange,
      onError,
      async openCluster(settings) {
        await options.prepare()
        if (students === undefined) return await joinCluster(room, { ...settings, ...shared })
        const participants = lecturerHosts ? [room.self, ...students] : students
        return await createCluster(room, { ...settings, ...shared, participants, readyTimeoutMs })
      },
    }).finally(clear)
    return new ClassCluster(options, live)
  }

  get session(): LabSession {
    return this.#live.session
  }

  get cluster(): RoomCluster {
    return this.#live.cluster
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
