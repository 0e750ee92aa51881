// The state machine with which every element joins a room, waits for the user's consent, resumes, fails and leaves. An
// element supplies only its own steps. Rooms are imported as types, so this file loads no network code.

import { toError } from '../../engine/core/to-error.ts'
import { CleanupStack } from '../../network/base/async/cleanup-stack.ts'
import { raceWithSignal } from '../../network/base/async/deadline.ts'
import type { RoomWithServices } from '../join-room.ts'
import type { PageRoom } from './page-room.ts'

/** Whether the user creates something, joins someone else's, or returns to their own. */
type JoinIntent = 'start' | 'join' | 'resume'

/** `password` and `consent` wait for the user before anything is contacted. */
type Question = { readonly type: 'password' } | { readonly type: 'consent'; readonly pageRoom: PageRoom }

export type JoinState<T> =
  | { readonly type: 'outside' }
  | { readonly type: 'joining'; readonly intent: JoinIntent }
  | Question
  | { readonly type: 'joined'; readonly value: T }
  | { readonly type: 'failed'; readonly error: Error }

/** Steps that return without calling `arrive` have found nothing to join. It throws if the attempt has ended. */
export type JoinSteps<T> = (attempt: JoinAttempt, arrive: (value: T) => void) => Promise<void>

/** Runs one attempt at a time. An attempt that has ended can no longer change the state. */
export class Joiner<T> {
  readonly #onChange: (state: JoinState<T>) => void
  #state: JoinState<T> = { type: 'outside' }
  #attempt = new JoinAttempt()

  constructor(onChange: (state: JoinState<T>) => void) {
    this.#onChange = onChange
  }

  get state(): JoinState<T> {
    return this.#state
  }

  /** What the steps arrived with. It is null in every state but `joined`. */
  get value(): T | null {
    return this.#state.type === 'joined' ? this.#state.value : null
  }

  /** Leaves first. It never rejects, because a failure is a state. */
  join(steps: JoinSteps<T>, intent: JoinIntent = 'join'): Promise<void> {
    return this.#run(steps, intent, null)
  }

  /** Stays outside until `isSaved` has found something, so that a first visit never looks like a return. */
  resume(isSaved: () => Promise<boolean>, steps: JoinSteps<T>): Promise<void> {
    return this.#run(steps, 'resume', isSaved)
  }

  /** Works in every state. */
  leave(): void {
    this.#restart({ type: 'outside' })
  }

  async #run(steps: JoinSteps<T>, intent: JoinIntent, isSaved: (() => Promise<boolean>) | null): Promise<void> {
    const joining = { type: 'joining', intent } as const
    const advance = (state: JoinState<T>) => {
      attempt.signal.throwIfAborted()
      this.#state = state
      this.#onChange(state)
    }
    const attempt = this.#restart(isSaved ? { type: 'outside' } : joining, question => advance(question ?? joining))
    try {
      attempt.signal.throwIfAborted()
      if (isSaved) {
        if (!(await isSaved())) return
        advance(joining)
      }
      await steps(attempt, value => advance({ type: 'joined', value }))
      if (!attempt.signal.aborted && this.#state.type !== 'joined') this.leave()
    } catch (error) {
      if (!attempt.signal.aborted) this.#restart({ type: 'failed', error: toError(error) })
    }
  }

  /** The state changes first, because cleaning up can dispatch events whose listeners read it, or even join again. */
  #restart(state: JoinState<T>, ask?: (question: Question | null) => void): JoinAttempt {
    const previous = this.#attempt
    const attempt = new JoinAttempt(previous.released, ask)
    this.#attempt = attempt
    this.#state = state
    previous.end()
    if (!attempt.signal.aborted) this.#onChange(state)
    return attempt
  }
}

/** Owns everything that the steps acquire. Its methods reject once it has ended, which stops the steps. */
export class JoinAttempt {
  /** Resolves once this attempt and all earlier ones have ended and released everything. */
  readonly released: Promise<unknown>
  readonly #ended = new AbortController()
  readonly #cleanup = new CleanupStack()
  readonly #earlierReleased: Promise<unknown> | undefined
  readonly #ask: (question: Question | null) => void
  #entering: Promise<unknown> | null = null
  #resolveReleased: (releasing: Promise<unknown>) => void = () => {}

  constructor(earlierReleased?: Promise<unknown>, ask: (question: Question | null) => void = () => {}) {
    this.#earlierReleased = earlierReleased
    this.#ask = ask
    this.released = new Promise(resolve => (this.#resolveReleased = resolve)).then(() => earlierReleased)
  }

  get signal(): AbortSignal {
    return this.#ended.signal
  }

  /** Aborts the signal, and then releases what the attempt holds, the latest first. */
  end(): void {
    if (this.signal.aborted) return
    this.#ended.abort()
    this.#resolveReleased(Promise.allSettled([this.#cleanup.run().catch(console.error), this.#entering]))
  }

  /** Keeps a value until the attempt ends. A value that arrives after that is released at once. */
  async hold<Value>(
    acquiring: Value | Promise<Value>,
    release: (value: Value) => Promise<void> | void,
  ): Promise<Value> {
    const value = await acquiring
    if (this.signal.aborted) await release(value)
    this.signal.throwIfAborted()
    this.#cleanup.add(() => release(value))
    return value
  }

  /** The page room closes without waiting for its members, since it holds a lock that the next visit looks for. */
  async open(opening: Promise<PageRoom>): Promise<PageRoom> {
    const pageRoom = await opening
    if (this.signal.aborted) pageRoom.close()
    this.signal.throwIfAborted()
    this.signal.addEventListener('abort', () => pageRoom.close())
    return pageRoom
  }

  /**
   * Resolves once the user has allowed public servers or made the room private. A password takes a new attempt. Steps
   * that skip this join without public servers, and the user can allow them later.
   */
  async askUser(pageRoom: PageRoom): Promise<void> {
    while (pageRoom.needsPassword || pageRoom.needsConsent) {
      let unsubscribe = () => {}
      const changed = new Promise<void>(resolve => {
        unsubscribe = pageRoom.subscribe(resolve)
        this.#ask(pageRoom.needsPassword ? { type: 'password' } : { type: 'consent', pageRoom })
      })
      await raceWithSignal(this.signal, changed).finally(unsubscribe)
    }
    this.#ask(null)
  }

  /** Waits until earlier attempts have left, even one that was still joining, in order to get the same identity. */
  async enter(pageRoom: PageRoom): Promise<RoomWithServices> {
    await this.#earlierReleased
    this.signal.throwIfAborted()
    const entering = this.hold(pageRoom.join(), room => room.leave())
    this.#entering = entering
    return await entering
  }
}
