// Runs code whose errors a page survives, such as a step, a property or a diagram with invented input.

/** Null if it throws, unless it has asked for an impossible length: with a smaller number, it would use up the memory instead. */
export function attempt<Result>(run: () => Result): Result | null {
  try {
    return run()
  } catch (error) {
    if (error instanceof RangeError && /^Invalid .*length|maximum size|allocation/.test(error.message)) throw error
    return null
  }
}
