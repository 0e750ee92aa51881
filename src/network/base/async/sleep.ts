// Ways to wait that also work in a hidden tab.

import { startTimeout } from './unthrottled-timers.ts'

/** Resolves early when the signal aborts. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted) return Promise.resolve()
  return new Promise(resolve => {
    const wake = () => {
      cancelTimeout()
      signal?.removeEventListener('abort', wake)
      resolve()
    }
    const cancelTimeout = startTimeout(ms, wake)
    signal?.addEventListener('abort', wake)
  })
}

/** Yields to the event loop. Unlike a timer, this is neither delayed nor throttled. */
export function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel()
  return new Promise(resolve => {
    port1.onmessage = () => resolve(port1.close())
    port2.postMessage(null)
  })
}

/** Resolves when the work is done or the time is up. */
export function waitAtMost(timeoutMs: number, work: Promise<unknown>): Promise<void> {
  return new Promise((resolve, reject) => {
    work.then(() => resolve(), reject).finally(startTimeout(timeoutMs, resolve))
  })
}
