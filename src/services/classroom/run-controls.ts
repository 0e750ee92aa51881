// The instructor's commands for live runs: starting and ending them, forming groups, and injecting faults. They decide
// what the class runs, and the synchronizer takes the class there.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Lab } from '../../lab/define-lab.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { chooseHosts, groupNodesFor } from './class-cluster.ts'
import type { ClassSession } from './class-session.ts'
import { faultsFor, type GroupFault, type SkippedGroups } from './group-faults.ts'
import { groupSizeMax, groupSizeMin, groupsOf, membersOf, splitIntoGroups } from './groups.ts'
import type { LabSynchronizer } from './lab-synchronizer.ts'
import { isAwaitingCode, type LessonGroup, type LiveRuns } from './lesson.ts'
import type { DevicesSetup } from './lesson-plan.ts'

export class RunControls {
  readonly #session: ClassSession
  readonly #labs: LabSynchronizer
  readonly #loadLab: (name: string) => Promise<Lab>
  #playsNextRun: boolean | null = null

  constructor(session: ClassSession, labs: LabSynchronizer, loadLab: (name: string) => Promise<Lab>) {
    this.#session = session
    this.#labs = labs
    this.#loadLab = loadLab
  }

  /** Whether students will play their nodes in the next run. Until the instructor chooses, it follows the current run. */
  get playsNextRun(): boolean {
    const { shown } = this.#session.lesson
    return this.#playsNextRun ?? (shown?.type === 'live' && shown.attributes.isPlayed)
  }

  set playsNextRun(isPlayed: boolean) {
    this.#playsNextRun = isPlayed
  }

  /** Starts the lab's current setup as a live run on the first of these students' devices. */
  startRun(students: readonly PeerId[], nodes: number | null): Promise<void> {
    return this.#startLab(students, (lab, attributes, hosts) => [wholeClass(lab, attributes, hosts, nodes)])
  }

  /**
   * Splits these students into groups of about this size, and starts a run of the lab's current setup in each. Bots bring
   * a smaller group up to that size.
   */
  startGroups(students: readonly PeerId[], size: number): Promise<void> {
    return this.#startLab(students, (lab, attributes, hosts) => newGroups(lab, attributes, hosts, size))
  }

  /** Those of the students who can run a node of this lab. The others watch. */
  candidatesFor(lab: Lab, students: readonly PeerId[]): readonly PeerId[] {
    if (lab.onRealPeers?.ownCode === undefined) return students
    const { studentsWithCode } = this.#session
    return students.filter(student => studentsWithCode.includes(student))
  }

  /**
   * Starts the live run of a lesson's step, unless the signal aborts first. If students bring their own code, the first call
   * opens the lobby, and the second starts the run.
   */
  async startStep({ attributes, nodes, groupSize }: DevicesSetup, signal: AbortSignal): Promise<void> {
    const lab = await this.#loadLab(attributes.protocol)
    while (this.#labs.work !== null) await this.#labs.work
    if (signal.aborted) return
    const session = this.#session
    const students = this.candidatesFor(lab, session.students)
    const opensLobby =
      lab.onRealPeers?.ownCode !== undefined && (!isAwaitingCode(session.lesson) || students.length === 0)
    this.#playsNextRun = null
    await this.#labs.lead(() => {
      if (opensLobby) return { type: 'live', attributes, groups: [], projected: 0, atMs: null }
      const groups =
        groupSize === null || students.length <= groupSize
          ? [wholeClass(lab, attributes, students, nodes ?? groupSize)]
          : newGroups(lab, attributes, students, groupSize)
      return { type: 'live', attributes, groups, projected: 0, atMs: null }
    })
  }

  /** Gives one group a new run, with a node for each of its students who is present. */
  async restartGroup(index: number): Promise<void> {
    const { liveRuns: shown, liveLab: lab } = this.#labs
    const group = shown?.groups[index]
    if (shown === null || group === undefined || lab === undefined) return
    const candidates = this.candidatesFor(lab, this.#session.students)
    const members = membersOf(group).filter(member => candidates.includes(member))
    if (members.length === 0) return
    await this.#labs.lead(() => {
      const size = Math.min(...shown.groups.map(({ nodes }) => Number(nodes ?? groupSizeMin)))
      const groups = shown.groups.with(index, newGroup(lab, shown.attributes, members, size))
      return { ...shown, groups, atMs: index === shown.projected ? null : shown.atMs }
    })
  }

  /** Carries out a command in these runs, or in every group's. */
  injectIntoGroups(command: GroupFault, only?: readonly string[]): SkippedGroups {
    const session = this.#session
    const runIds: string[] = []
    for (const group of groupsOf(session.lesson).filter(({ runId }) => only?.includes(runId) ?? true)) {
      const cluster = this.#labs.runOf(group)?.cluster
      const faults = cluster === undefined ? [] : faultsFor(command, cluster.nodes, session.summaryOf(group))
      for (const fault of faults) cluster?.injectFault(fault)
      if (faults.length === 0) runIds.push(group.runId)
    }
    return { command, runIds }
  }

  /** Shows a group's run in the instructor's lab, which records only that one. */
  async project(index: number): Promise<void> {
    const shown = this.#labs.liveRuns
    if (shown !== null) await this.#labs.lead(() => ({ ...shown, projected: index, atMs: null }))
  }

  /** Ends the live run and returns to a simulation of the same scenario. */
  async endRun(): Promise<void> {
    const { run, lab } = this.#labs
    if (run !== null) await lab?.openSimulation(run.attributes)
  }

  async #startLab(
    students: readonly PeerId[],
    formGroups: (lab: Lab, attributes: LiveRuns['attributes'], hosts: readonly PeerId[]) => readonly LessonGroup[],
  ): Promise<void> {
    const { lab } = this.#labs
    const current = lab?.session
    if (lab === null || current == null) return
    const hosts = this.candidatesFor(current.lab, students)
    // Without any host, the nodes would run on this page, which has no student's code.
    if (hosts.length === 0 && current.lab.onRealPeers?.ownCode !== undefined) return
    const { protocol, mutant, options } = lab.attributes
    const isPlayed = this.playsNextRun && current.lab.exercises !== undefined
    const attributes = { protocol, scenario: current.run.header.scenario, mutant, options, isPlayed }
    await this.#labs.lead(() => ({
      type: 'live',
      attributes,
      groups: formGroups(current.lab, attributes, hosts),
      projected: 0,
      atMs: null,
    }))
  }
}

/** Like the next two functions, this throws if the attributes are invalid. */
function wholeClass(
  lab: Lab,
  attributes: LiveRuns['attributes'],
  students: readonly PeerId[],
  size: number | null,
): LessonGroup {
  const nodes = size?.toString() ?? null
  return { runId: randomId(), hosts: chooseHosts(lab, { ...attributes, nodes }, students), latecomers: [], nodes }
}

const newGroups = (lab: Lab, attributes: LiveRuns['attributes'], students: readonly PeerId[], size: number) =>
  splitIntoGroups(students, size).map(members => newGroup(lab, attributes, members, size))

function newGroup(lab: Lab, attributes: LiveRuns['attributes'], members: readonly PeerId[], size: number): LessonGroup {
  const candidates = members.slice(0, groupSizeMax)
  const nodes = groupNodesFor(lab, attributes, Math.max(candidates.length, size))
  const hosts = chooseHosts(lab, { ...attributes, nodes }, candidates)
  return { runId: randomId(), hosts, latecomers: members.slice(hosts.length), nodes }
}
