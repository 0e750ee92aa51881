// Exponential backoff for everything that retries.

export interface Backoff {
  /** The delay after the first failure. It doubles with each further one. */
  readonly firstMs: number
  readonly maxMs: number
}

/** How long to wait after `failures` consecutive failures, counting from 1. */
export const backoffMs = (failures: number, { firstMs, maxMs }: Backoff): number =>
  Math.min(firstMs * 2 ** (failures - 1), maxMs)
