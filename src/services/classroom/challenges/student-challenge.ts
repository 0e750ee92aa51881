// Keeps a student's device in the lesson's game, whose code loads on first use.

import type { ClassChallenge } from './class-challenge.ts'
import type { StudentGame, StudentGameOptions } from './student-game.ts'

type Options = Pick<StudentGameOptions, 'room' | 'session' | 'onChange'>

export class StudentChallenge {
  /** Null until it has loaded. */
  game: StudentGame | null = null
  hasFailed = false
  readonly #options: Options
  #runId: string | undefined
  #closed = new AbortController()

  constructor(options: Options) {
    this.#options = options
  }

  /** Call this after every change of the lesson or the roster. */
  update(): void {
    const { lesson, roster } = this.#options.session
    const run = roster.standing === 'removed' ? null : lesson.challenge
    if (run?.runId === this.#runId) return this.game?.update()
    this.close()
    this.#runId = run?.runId
    if (run !== null) void this.#open(run, this.#closed.signal)
  }

  close(): void {
    this.#closed.abort()
    this.#closed = new AbortController()
    this.game = null
    this.hasFailed = false
  }

  async #open(run: ClassChallenge, signal: AbortSignal): Promise<void> {
    const onError = (error: unknown) => {
      if (signal.aborted) return
      console.error(error)
      this.hasFailed = true
      this.#options.onChange()
    }
    try {
      const { StudentGame } = await import('./student-game.ts')
      const game = await StudentGame.open(run, { ...this.#options, signal, onError })
      if (!signal.aborted) this.game = game
      this.#options.onChange()
    } catch (error) {
      onError(error)
    }
  }
}
