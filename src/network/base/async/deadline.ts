// Deadlines and cancellation. We avoid `AbortSignal.any` with `AbortSignal.timeout`, because Node 20 can
// garbage-collect the timeout, which then never fires.

import { startTimeout } from './unthrottled-timers.ts'

export interface Deadline {
  readonly signal: AbortSignal
  /** Call this when the wait is over, whatever its outcome. */
  clear(): void
}

export function deadline(withinMs: number, other: AbortSignal): Deadline {
  const controller = new AbortController()
  const stop = startTimeout(withinMs, () =>
    controller.abort(new DOMException(`not within ${withinMs} ms`, 'TimeoutError')),
  )
  const abort = () => controller.abort(other.reason)
  if (other.aborted) abort()
  other.addEventListener('abort', abort)
  return {
    signal: controller.signal,
    clear() {
      stop()
      other.removeEventListener('abort', abort)
    },
  }
}

/**
 * Handlers cannot be removed from a promise, and all senders on a full stream share one for a long time. So each
 * promise gets a single handler, which serves a set of waiters.
 */
const waitersByWork = new WeakMap<Promise<unknown>, Set<() => void>>()

/** Rejects when the signal aborts. The work may continue, but it no longer keeps the caller in memory. */
export async function raceWithSignal<Result>(signal: AbortSignal, work: Promise<Result>): Promise<Result> {
  const waiters = waitersByWork.get(work) ?? subscribeTo(work)
  signal.throwIfAborted()
  return await new Promise((resolve, reject) => {
    const settle = () => {
      waiters.delete(settle)
      signal.removeEventListener('abort', settle)
      if (signal.aborted) reject(signal.reason)
      else resolve(work)
    }
    waiters.add(settle)
    signal.addEventListener('abort', settle)
  })
}

function subscribeTo(work: Promise<unknown>): Set<() => void> {
  const waiters = new Set<() => void>()
  const notify = () => {
    waitersByWork.delete(work)
    for (const settle of waiters) settle()
  }
  waitersByWork.set(work, waiters)
  work.then(notify, notify)
  return waiters
}
