// The run of a class: a lab whose nodes are on the devices of the students. The lecturer's page hosts none, as long as somebody else
// is there, so that the run does not end with it.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { deadline } from '../../network/async/deadline.ts'
import { viaOtherPeers } from '../../network/network-adapters/network-adapter.ts'
import type { Room } from '../../network/room/room.ts'
import { type Lesson, mayUseLab, type RunAttributes, type ShownRun } from '../../services/classroom/lesson.ts'
import type { RoomCluster } from '../../services/cluster/cluster.ts'
import type { ClusterPermissions } from '../../services/cluster/permissions.ts'
import { pageMiner } from '../../services/mining/page-miner.ts'
import { traitorFaults } from '../faults/node-fault-actions.ts'
import { leadersOf } from '../faults/send-request.ts'
import { requireLab } from '../lab/session/open-from-attributes.ts'
import { LiveLabSession } from '../live-cluster/live-lab-session.ts'
import { rolesIn } from './available-roles.ts'

/** How long students look for the page that founds the run, or for others who are in it. */
const discoveryMs = 10_000
/** For so long they wait for the lecturer alone, whom a large room hears every eight seconds. */
const lecturerDiscoveryMs = 9500
/** Enough to find the run and to fetch a full log. Each new id that claims the run and stays silent would prolong the wait. */
export const openTimeoutMs = 60_000

export interface ClassClusterOptions extends Pick<Extract<ShownRun, { type: 'live' }>, 'epoch' | 'attributes'> {
  readonly room: Room
  readonly isLecturer: boolean
  readonly isFounder: boolean
  readonly lesson: () => Lesson
  readonly changed: () => void
  readonly error: (why: string) => void
  /** Cancels the opening. */
  readonly signal: AbortSignal
}

export class ClassCluster {
  readonly epoch: ClusterPermissions['epoch']
  readonly attributes: RunAttributes
  readonly #live: LiveLabSession
  /** Of each node while the network is cut. */
  readonly #sideByNode = new Map<PeerId, number>()
  #isCutRecorded = false
  /** Until they are recorded, the recording shows earlier cuts. */
  #unrecordedHealCount = 0
  /** Nodes that were told to lie. One that has been away since then still does, unless its page was reloaded. */
  readonly #traitors = new Map<PeerId, 'lying' | 'unknown'>()
  #mayMine = true
  #leaders: readonly PeerId[] = []

  private constructor({ epoch, attributes, isLecturer, changed }: ClassClusterOptions, live: LiveLabSession) {
    this.epoch = epoch
    this.attributes = attributes
    this.#live = live
    if (isLecturer) live.session.watch(() => this.#updateLeaders(changed))
    live.cluster.watch(event => {
      if (event.type === 'fault' && event.fault.type === 'heal' && this.#unrecordedHealCount > 0)
        this.#unrecordedHealCount--
    })
  }

  static async open(options: ClassClusterOptions): Promise<ClassCluster> {
    const { room, epoch, attributes, isFounder, isLecturer, lesson, changed, error } = options
    const lab = await requireLab(attributes.protocol)
    // A link joins a class without a click, also in a hidden frame.
    const isUnused = globalThis.navigator?.userActivation?.hasBeenActive === false
    if (isUnused && lab.onRealPeers?.wallet !== undefined) pageMiner.stop('user')
    const hasNodePerParticipant = lab.onRealPeers?.hasNodePerParticipant === true
    const injectorsOf = (fault: Fault) =>
      fault.type === 'join' && hasNodePerParticipant ? null : injectorsIn(lesson(), fault)
    const trustedParticipant = isLecturer ? () => null : trustLecturer(room, lesson)
    const mayAsk = (page: PeerId) => lesson().lecturers.includes(page) || mayUseLab(lesson(), page)
    const listeners = { clusterStarted: () => {}, changed, error }
    const { signal, clear } = deadline(openTimeoutMs, options.signal)
    const live = await LiveLabSession.open(lab, room, attributes, listeners, {
      permissions: { epoch, isFounder, trustedParticipant, injectorsOf, mayAsk },
      isObserver: isLecturer,
      discoveryMs: isFounder ? 0 : discoveryMs,
      signal,
    }).finally(clear)
    // The page tells of closed lids and of a full recording, also while its lab is paused.
    live.cluster.watch(({ type }) => {
      if (type === 'fault' || live.cluster.isLogFull) changed()
    })
    return new ClassCluster(options, live)
  }

  get session(): LabSession {
    return this.#live.session
  }

  get cluster(): RoomCluster {
    return this.#live.cluster
  }

  nodesOf(participant: PeerId): readonly PeerId[] {
    return [...this.cluster.participantsByNode].flatMap(([node, host]) => (host === participant ? [node] : []))
  }

  /** At the moment that the lecturer's lab shows. */
  isLeader(node: PeerId): boolean {
    return this.#leaders.includes(node)
  }

  #updateLeaders(changed: () => void): void {
    const leaders = leadersOf(this.session)
    if (leaders.join() === this.#leaders.join()) return
    this.#leaders = leaders
    changed()
  }

  /** Whether the lid of this device is closed for the run: all of its nodes sleep. */
  isAsleep(participant: PeerId): boolean {
    const { history } = this.session
    const nodes = this.nodesOf(participant)
    return nodes.length > 0 && nodes.every(node => history.nodeAt(node, history.length).status === 'paused')
  }

  setAsleep(participant: PeerId, isAsleep: boolean): void {
    for (const node of this.nodesOf(participant)) this.#inject({ type: isAsleep ? 'pause' : 'resume', node })
  }

  /**
   * Cuts the network between these groups of devices; without any, connects all. Called after each update of the page, as nodes
   * move between devices, and then to the side of the new one. False if somebody has reconnected the network in the lab.
   */
  keepSides(sides: Lesson['sides']): boolean {
    const { history } = this.session
    const isCut = history.networkConditionsAt(history.length).groups !== null
    const isReconnected = this.#isCutRecorded && !isCut
    if (sides.length === 0 || isReconnected) {
      if (this.#sideByNode.size > 0 && !isReconnected) {
        this.#unrecordedHealCount++
        this.#inject({ type: 'heal' })
      }
      this.#sideByNode.clear()
      this.#isCutRecorded = false
      return !isReconnected
    }
    this.#isCutRecorded = isCut && this.#unrecordedHealCount === 0
    this.#separateNodes(sides)
    return true
  }

  /** Nodes without a device in these groups stay with the first. */
  #separateNodes(sides: Lesson['sides']): void {
    let isChanged = false
    for (const [node, host] of this.cluster.participantsByNode) {
      const side = sides.findIndex(participants => participants.includes(host))
      if (side < 0 || this.#sideByNode.get(node) === side) continue
      this.#sideByNode.set(node, side)
      isChanged = true
    }
    const sideOf = (node: PeerId) => this.#sideByNode.get(node) ?? 0
    const groups = sides.map((_, side) => this.cluster.members.filter(node => sideOf(node) === side))
    if (isChanged) this.#inject({ type: 'partition', groups })
  }

  /** Makes the nodes of traitors lie, and those of all others honest. */
  assignTraitors(participants: readonly PeerId[]): void {
    if (!rolesIn(this.session).includes('traitor')) return
    const hosts = this.cluster.participantsByNode
    for (const node of this.#traitors.keys()) if (!hosts.has(node)) this.#traitors.set(node, 'unknown')
    for (const [node, host] of hosts) {
      if (!participants.includes(host)) {
        if (this.#traitors.delete(node)) this.#inject({ type: 'byzantine', node, actions: [] })
      } else if (this.#traitors.get(node) !== 'lying') {
        this.#traitors.set(node, 'lying')
        for (const fault of traitorFaults(this.session, node)) this.#inject(fault)
      }
    }
  }

  get mayMine(): boolean {
    return this.#mayMine
  }

  /** Whoever may mine can still stop, to save the battery. */
  allowMining(mayMine: boolean): void {
    if (mayMine === this.#mayMine) return
    this.#mayMine = mayMine
    if (mayMine) pageMiner.resume('role')
    else pageMiner.stop('role')
  }

  /** Leaves its nodes to the others. */
  close(): Promise<void> {
    this.allowMining(true)
    return this.#live.close()
  }

  #inject(fault: Fault): void {
    this.cluster.injectFault(fault)
  }
}

/** The page from which a student takes the log. Another student can be connected before the lecturer, and would forge it. */
function trustLecturer(room: Room, lesson: () => Lesson): ClusterPermissions['trustedParticipant'] {
  let expectedUntilMs = performance.now() + lecturerDiscoveryMs
  return () => {
    const { lecturers } = lesson()
    const present = lecturers.findLast(page => room.peers.has(page))
    // A lecturer who leaves is not waited for. Without a connection, a student could make that up.
    if (present !== undefined && room.peers.get(present)!.route !== viaOtherPeers) expectedUntilMs = 0
    const expected = performance.now() < expectedUntilMs ? lecturers.at(-1) : null
    return present ?? expected ?? null
  }
}

/** The lecturer, and for faults of the network whoever has the role of an adversary. */
function injectorsIn({ lecturers, roles }: Lesson, fault: Fault): readonly PeerId[] {
  const adversaries = roles.flatMap(({ student, role }) => (role === 'adversary' ? [student] : []))
  return 'node' in fault ? lecturers : [...lecturers, ...adversaries]
}
