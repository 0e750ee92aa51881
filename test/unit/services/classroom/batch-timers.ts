// Fake timers scan every pending timer whenever one fires, which dominates the cost of simulating 50 pages. This rounds
// timeouts up to a coarser clock, so that many of them share one fake timer.

const tickMs = 10

/** Call this after `vi.useFakeTimers`. `vi.useRealTimers` undoes it. */
export function batchTimers(): void {
  const { setTimeout: start, clearTimeout: stop } = globalThis
  const batches = new Map<number, { timer: ReturnType<typeof start>; callbacks: Set<() => void> }>()
  const startBatched = (callback: () => void, delayMs = 0) => {
    const dueMs = Math.ceil((performance.now() + delayMs) / tickMs) * tickMs
    const fire = () => {
      batches.delete(dueMs)
      for (const call of batch.callbacks) call()
    }
    const batch = batches.get(dueMs) ?? {
      timer: start(fire, dueMs - performance.now()),
      callbacks: new Set<() => void>(),
    }
    batches.set(dueMs, batch)
    const call = () => callback()
    batch.callbacks.add(call)
    return {
      cancel() {
        batch.callbacks.delete(call)
        if (batch.callbacks.size > 0 || batches.get(dueMs) !== batch) return
        batches.delete(dueMs)
        stop(batch.timer)
      },
    }
  }
  Object.assign(globalThis, {
    setTimeout: Object.assign(startBatched, start),
    clearTimeout: Object.assign((timer: any) => (timer?.cancel ? timer.cancel() : stop(timer)), stop),
  })
}
