// Rooms whose uplinks have a limited speed, in virtual time: how long a file takes does not depend on the machine.

import { vi } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import {
  bufferedBytesHighWaterMark,
  bufferedBytesLowWaterMark,
} from '../../../../src/network/transport/message-ports/message-port.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'

/** Reading and hashing take no virtual time, however long they take on this machine. */
let unfinishedCount = 0

export function useVirtualTime(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  for (const [owner, method] of [
    [Blob.prototype, 'arrayBuffer'],
    [Object.getPrototypeOf(crypto.subtle), 'digest'],
  ] as const) {
    const original = owner[method]
    vi.spyOn(owner, method).mockImplementation(function (this: unknown, ...values: unknown[]) {
      unfinishedCount++
      return original.apply(this, values).finally(() => unfinishedCount--)
    })
  }
}

/** Returns the virtual time at which the condition holds. */
export async function virtualTimeOf(condition: () => boolean): Promise<number> {
  for (;;) {
    for (let turn = 0; turn < 3 || unfinishedCount > 0; turn++) await new Promise(resolve => setImmediate(resolve))
    if (condition()) return performance.now()
    vi.advanceTimersToNextTimer()
  }
}

/** Sends one message after the other, and asks to wait where a data channel would. */
export function withLimitedUplink(adapter: NetworkAdapter, bytesPerSecond: number): NetworkAdapter {
  const queuedBytes = new Map<PeerId, number>()
  const waiting = new Map<PeerId, () => void>()
  /** Timers can fire a millisecond too early: none of them may decide which message is next. */
  const queue: (() => void)[] = []
  let idleAtMs = 0
  const add = (to: PeerId, bytes: number): number => {
    const sum = (queuedBytes.get(to) ?? 0) + bytes
    queuedBytes.set(to, sum)
    return sum
  }
  return {
    ...adapter,
    send(to, bytes) {
      const copy = bytes.slice()
      idleAtMs = Math.max(idleAtMs, performance.now()) + (1000 * copy.length) / bytesPerSecond
      queue.push(() => {
        void adapter.send(to, copy)
        if (add(to, -copy.length) <= bufferedBytesLowWaterMark) waiting.get(to)?.()
      })
      setTimeout(() => queue.shift()!(), idleAtMs - performance.now())
      if (add(to, copy.length) < bufferedBytesHighWaterMark) return
      const before = waiting.get(to)
      return new Promise(resolve => {
        waiting.set(to, () => {
          before?.()
          resolve()
        })
      })
    },
  }
}
