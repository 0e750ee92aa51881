// Gives each in-memory peer its own wall clock. `vi.setSystemTime` moves all clocks together, so it cannot make two peers disagree.

import { AsyncLocalStorage } from 'node:async_hooks'
import { onTestFinished, vi } from 'vitest'
import type { RoomNetworkAdapter } from '../../../src/network/connections/sessions/room-network-adapter.ts'

const current = new AsyncLocalStorage<DeviceClock>()

/** Create it after `vi.useFakeTimers()`. The callbacks of fake timers still read the correct time. */
export class DeviceClock {
  skewMs: number

  constructor(skewMs: number) {
    this.skewMs = skewMs
    if (vi.isMockFunction(Date.now)) return
    const { now } = Date
    const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() + (current.getStore()?.skewMs ?? 0))
    onTestFinished(() => spy.mockRestore())
  }

  /** `Date.now` reads this clock in the action, and in the promises that it starts. */
  run<Result>(action: () => Result): Result {
    return current.run(this, action)
  }

  /** Handles the adapter's events on this clock. Every peer needs this, or it would read the sender's clock. */
  adapter(inner: RoomNetworkAdapter): RoomNetworkAdapter {
    return {
      ...inner,
      open: listener =>
        inner.open({
          ...listener,
          receive: (...message) => this.run(() => listener.receive(...message)),
          peersChanged: peers => this.run(() => listener.peersChanged(peers)),
        }),
    }
  }
}
