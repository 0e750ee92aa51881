// Keeps errors in an application's callbacks from interrupting the library.

/** Reports the error as uncaught. */
export function throwLater(error: unknown): void {
  queueMicrotask(() => {
    throw error
  })
}

export function callIsolated<Value>(callback: (value: Value) => void, value: Value): void {
  try {
    callback(value)
  } catch (error) {
    throwLater(error)
  }
}
