// Loads code shortly after joining a room, because the page's server may be gone by the time the code is needed.

import { startTimeout } from './unthrottled-timers.ts'

/** By then, the connections to the peers that were already present are open. */
const prefetchDelayMs = 5000

/** Returns a cancel function. Failures are left for the import that really needs the code to report. */
export const prefetch = (load: () => Promise<unknown>): (() => void) =>
  startTimeout(prefetchDelayMs, () => void load().catch(() => {}))
