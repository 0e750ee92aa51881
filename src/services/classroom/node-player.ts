// "Play the node" in a class: a student's own node waits for them at each of the lab's questions. Bots decide by themselves.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Answer, AnyExercises } from '../../lab/exercise.ts'
import { type JudgedAnswer, judge, type PosedQuestion, pose } from '../../lab/interactive/play-the-node.ts'
import type { RoomCluster } from '../cluster/cluster.ts'
import type { ClassCluster } from './class-cluster.ts'
import type { ClassSession } from './class-session.ts'
import type { RunAttributes } from './lesson.ts'
import type { PlayProgress } from './play-progress.ts'

/** Adds the options that slow the protocol's timers down. */
export const pacedForPeople = (attributes: RunAttributes, { liveOptions }: AnyExercises): RunAttributes => ({
  ...attributes,
  options: JSON.stringify({ ...JSON.parse(attributes.options || '{}'), ...liveOptions }),
})

export class NodePlayer {
  /** The answers since this page joined the run. */
  readonly answers: JudgedAnswer[] = []
  readonly #cluster: RoomCluster
  readonly #exercises: AnyExercises
  #node: PeerId | null = null
  #isHandedBack = false
  #posed: { readonly input: object; readonly question: PosedQuestion | null } | null = null

  constructor(cluster: RoomCluster, exercises: AnyExercises) {
    this.#cluster = cluster
    this.#exercises = exercises
    this.#takeOver()
    cluster.on('change', () => this.#takeOver()) // A latecomer gets its node after it has joined.
    // A fault is reported just before it applies. The scenario's faults arrive this way too, as the node starts.
    cluster.watch(event => {
      if (event.type === 'fault' && event.fault.type === 'byzantine' && event.fault.node === this.#node)
        queueMicrotask(() => this.#play())
    })
  }

  /** What the node is waiting for. It stays the same object until the node moves on. */
  get question(): PosedQuestion | null {
    const input = this.#node && this.#cluster.heldInputOf(this.#node)
    if (input === null) return null
    if (input !== this.#posed?.input) this.#posed = { input, question: pose(input, this.#exercises) }
    return this.#posed.question
  }

  get progress(): Omit<PlayProgress, 'runId'> {
    const { question, answers } = this
    const wrongCount = answers.filter(({ isCorrect }) => !isCorrect).length
    return { isWaiting: question !== null, answerCount: answers.length, wrongCount }
  }

  /** Ignores the answer if the question is out of date, for example because the node has crashed since it was shown. */
  answer(question: PosedQuestion, answer: Answer): void {
    if (question !== this.question) return
    this.answers.push(judge(question, answer))
    this.#cluster.choose(question.node, answer.choice)
  }

  get isHandedBack(): boolean {
    return this.#isHandedBack
  }

  /** While this is on, the protocol makes the node's decisions, starting with the one that is waiting. */
  handBack(isHandedBack: boolean): void {
    if (isHandedBack === this.#isHandedBack) return
    this.#isHandedBack = isHandedBack
    this.#play()
  }

  #takeOver(): void {
    if (this.#node !== null) return
    this.#node = this.#cluster.ownNode
    this.#play()
  }

  /** The questions are about what an honest node should do, so a traitor gets none. */
  #play(): void {
    const node = this.#node
    if (node === null) return
    const isPlayed = !this.#isHandedBack && !this.#cluster.isByzantine(node)
    this.#cluster.play(node, { decisions: isPlayed ? Object.keys(this.#exercises.questions) : [] })
  }
}

/** Whether the instructor is showing a played run in which no student has been asked anything yet. */
export function isBeforeFirstQuestion({ attributes, cluster }: ClassCluster, session: ClassSession): boolean {
  if (!session.isInstructor || !attributes.isPlayed) return false
  const reports = cluster.nodes.map(({ peer }) => session.progressOf(peer))
  return !reports.some(progress => progress !== null && (progress.isWaiting || progress.answerCount > 0))
}

/** The nodes whose students are present and have a question to answer. */
export const awaitedNodesOf = ({ cluster }: ClassCluster, session: ClassSession): readonly PeerId[] =>
  cluster.nodes.flatMap(({ id, peer, isBot, isReachable }) =>
    !isBot && isReachable && session.progressOf(peer)?.isWaiting ? [id] : [],
  )
