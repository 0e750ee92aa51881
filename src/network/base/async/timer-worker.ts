// Runs the timers of a hidden page. Browsers throttle such a page's own timers to one per minute, but not a worker's.

import type { TimerFired, TimerWorkerRequest } from './unthrottled-timers.ts'

const timers = new Map<number, ReturnType<typeof setTimeout>>()

addEventListener('message', ({ data: { timer, delayMs } }: MessageEvent<TimerWorkerRequest>) => {
  clearTimeout(timers.get(timer))
  timers.delete(timer)
  if (delayMs === null) return
  const fire = () => {
    timers.delete(timer)
    postMessage({ timer } satisfies TimerFired)
  }
  timers.set(timer, setTimeout(fire, delayMs))
})
