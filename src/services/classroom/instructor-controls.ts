// What only the instructor's page runs: the lesson's player, the activity's director, the live runs' controls, and the
// commands of the console and the projector.

import { toError } from '../../engine/core/to-error.ts'
import { Throttle } from '../../network/base/limits/throttle.ts'
import { ActivityDirector } from './activity-director.ts'
import { ChallengeDirector } from './challenges/challenge-director.ts'
import type { ClassPorts, JoinedClass, LabTools } from './joined-class.ts'
import type { LabSynchronizer } from './lab-synchronizer.ts'
import { isInLobby } from './lesson.ts'
import { LessonPlayer } from './lesson-player.ts'
import type { StageCommand } from './projector-link.ts'
import { RunControls } from './run-controls.ts'
import { StepFaults } from './step-faults.ts'

/** Every student's report changes the overview. */
const reportChangesMs = 200

export class InstructorControls {
  readonly player: LessonPlayer
  readonly director: ActivityDirector
  readonly challenges: ChallengeDirector
  readonly labs: LabSynchronizer
  readonly runs: RunControls
  readonly #joined: JoinedClass
  readonly #ports: ClassPorts
  readonly #stepFaults: StepFaults
  #position = ''
  #soughtTitle = ''
  #isLobbyOpen = false
  #stepError: Error | null = null

  constructor(joined: JoinedClass, labs: LabSynchronizer, ports: ClassPorts & LabTools) {
    const { room, session, records, changed } = joined
    const reports = new Throttle<'reports', true>(reportChangesMs, changed)
    this.#joined = joined
    this.#ports = ports
    this.labs = labs
    this.runs = new RunControls(session, labs, ports.loadLab)
    this.director = new ActivityDirector({
      room,
      session,
      isOverlayNeeded: () => this.player.isOverlayNeeded,
      onChange: () => reports.receive('reports', true),
    })
    this.challenges = new ChallengeDirector({
      room,
      session,
      textsOf: ports.textsOf,
      onChange: () => reports.receive('reports', true),
      onError: this.#showError,
    })
    this.player = new LessonPlayer({
      session,
      records,
      director: this.director,
      challenges: this.challenges,
      synchronizer: labs,
      runs: this.runs,
      simulate: ports.simulate,
      onError: this.#showError,
    })
    this.#stepFaults = new StepFaults(session, labs, this.runs, this.player)
    joined.beforeLeave(() => {
      this.#stepFaults.close()
      this.player.close()
      this.director.close()
      this.challenges.close()
      reports.clear()
    })
  }

  /** Whether the stage shows the class code in the middle of a lesson. */
  get isLobbyOpen(): boolean {
    return this.#isLobbyOpen
  }

  /** Why a step could not be shown. The next command clears it. */
  get stepError(): Error | null {
    return this.#stepError
  }

  /** Carries out a button of the console or the projector, or a clicker's key. */
  async command(command: StageCommand): Promise<void> {
    const { lesson } = this.#joined.session
    this.#stepError = null
    this.#joined.changed()
    if (typeof command === 'object') {
      if (lesson.challenge !== null) this.challenges.change({ projected: command.index })
      else if (lesson.activity === null) await this.runs.project(command.index)
      else this.director.change({ projected: command.index })
    } else if (command === 'restart') await (lesson.challenge === null ? this.director : this.challenges).restart()
    else if (command === 'toggleLobby') this.#isLobbyOpen = !this.#isLobbyOpen && !isInLobby(lesson)
    else if (command !== 'next' && command !== 'back') this.challenges.command(command)
    else if (this.#isLobbyOpen) this.#isLobbyOpen = false
    else await this.player[command]()
  }

  /** The joined class calls this after every change. */
  update(): void {
    const { number, isAside } = this.#joined.session.lesson.step
    const position = `${number} ${isAside}`
    if (position !== this.#position) this.#isLobbyOpen = false
    this.#position = position
    this.director.update()
    this.challenges.update()
    this.#stepFaults.update()
    this.#findPlan().catch(this.#showError)
  }

  readonly #showError = (error: unknown): void => {
    this.#stepError = toError(error)
    this.#joined.changed()
  }

  /** A class that is resumed on another device knows only the title of its lesson. */
  async #findPlan(): Promise<void> {
    const { session, room } = this.#joined
    const title = session.lesson.step.lesson
    if (this.player.plan !== null || title === '' || title === this.#soughtTitle) return
    this.#soughtTitle = title
    const plan = await this.#ports.findPlan?.(title)
    const isStillMissing = this.player.plan === null && session.lesson.step.lesson === title
    if (plan && isStillMissing && !room.signal.aborted) await this.player.revise(plan)
  }
}
