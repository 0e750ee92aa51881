// Exponential backoff for everything that retries.

import { sleep } from './sleep.ts'

export interface Backoff {
  /** The delay after the first failure. It doubles with each further one. */
  readonly firstMs: number
  readonly maxMs: number
}

/** How long to wait after `failures` consecutive failures, counting from 1. */
export const backoffMs = (failures: number, { firstMs, maxMs }: Backoff): number =>
  Math.min(firstMs * 2 ** (failures - 1), maxMs)

/** Repeats `attempt` until it resolves. Rejects with the signal's reason once the signal aborts. */
export async function retry<Result>(
  attempt: () => Promise<Result>,
  { signal, ...backoff }: Backoff & { readonly signal: AbortSignal },
): Promise<Result> {
  for (let failures = 1; ; failures++) {
    signal.throwIfAborted()
    try {
      return await attempt()
    } catch {
      await sleep(backoffMs(failures, backoff), signal)
    }
  }
}
