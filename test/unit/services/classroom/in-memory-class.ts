// A class whose pages run in one process under fake timers: the instructor starts a run, and students join it.

import { vi } from 'vitest'
import { classWordsIn } from '../../../../src/elements/classroom/class-words.ts'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import { ClassCluster } from '../../../../src/services/classroom/class-cluster.ts'
import { emptyLesson, type Lesson, type RunAttributes } from '../../../../src/services/classroom/lesson.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { InMemoryPages } from '../cluster/in-memory-pages.ts'

const instructor = peerId('instructor')
export const [ann, bob] = [peerId('ann'), peerId('bob')]
export const runId = 'run'

export class InMemoryClass {
  readonly pages = new InMemoryPages()
  readonly errors: string[] = []
  lesson: Lesson = { ...emptyLesson, instructors: [instructor] }
  readonly #attributes: RunAttributes

  constructor(protocol: string, attributes: Partial<RunAttributes> = {}) {
    this.#attributes = {
      protocol,
      scenario: null,
      mutant: null,
      nodes: '4',
      options: null,
      isPlayed: false,
      ...attributes,
    }
  }

  /** Starts a run of four nodes on the pages of Ann and Bob. */
  async start() {
    const lab = await requireLab(this.#attributes.protocol)
    await lab.exercises?.()
    vi.useFakeTimers()
    const opening = Promise.all([
      this.open(this.pages.join(instructor)),
      this.open(this.pages.join(ann)),
      this.open(this.pages.join(bob)),
    ])
    const [ofInstructor, ofAnn, ofBob] = await advanceTimeUntilSettled(opening)
    await vi.advanceTimersByTimeAsync(2000)
    return { ofInstructor, ofAnn, ofBob }
  }

  /** Every page records, as it does when students may use the lab. */
  async open(room: Room): Promise<ClassCluster> {
    const isInstructor = room.self === instructor
    const lesson = () => this.lesson
    const run = await ClassCluster.open({
      room,
      session: {
        isInstructor,
        summary: null,
        roster: { removed: [] },
        get lesson() {
          return lesson()
        },
      },
      runId,
      attributes: this.#attributes,
      hosts: [ann, bob],
      isNew: isInstructor,
      prepare: async () => {},
      loadLab: requireLab,
      words: () => classWordsIn(english),
      onChange: () => {},
      onError: details => void this.errors.push(details),
      signal: new AbortController().signal,
    })
    run.startRecording()
    return run
  }

  async close(): Promise<void> {
    await advanceTimeUntilSettled(this.pages.close())
    vi.useRealTimers()
  }
}
