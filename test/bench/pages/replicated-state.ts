// One tab that shares a counter through replicated state, over links that the benchmark can slow down or cut.

import { joinRoom } from '../../../src/services/join-room.ts'
import type { ReplicatedState } from '../../../src/services/replicated-state/public-types.ts'
import { createReplicatedState, joinReplicatedState } from '../../../src/services/replicated-state/replicated-state.ts'

/** How long this tab's messages take. If it is infinite, they are held back, as a data channel does in a blackout. */
let delayMs = 0
const heldSends: (() => void)[] = []

const { send } = RTCDataChannel.prototype
RTCDataChannel.prototype.send = function (this: RTCDataChannel, data: any) {
  if (delayMs === 0) return send.call(this, data)
  const copy = data.slice(0)
  const sendNow = () => this.readyState === 'open' && send.call(this, copy)
  if (delayMs < Infinity) setTimeout(sendNow, delayMs)
  else heldSends.push(sendNow)
}

const room = await joinRoom({ room: 'replicated state' })
const echo = room.channel('echo')
echo.onRequest(() => null)

const reducer = (count: number, step: number) => ({ state: count + step, result: count })
let counter: ReplicatedState<number, number, number>

async function medianMs(count: number, work: () => Promise<unknown>): Promise<number> {
  const durationsMs: number[] = []
  while (durationsMs.length < count) {
    const startMs = performance.now()
    await work()
    durationsMs.push(performance.now() - startMs)
  }
  return durationsMs.sort((left, right) => left - right)[count >> 1]!
}

const stateBench = {
  async open(id: string | null): Promise<string> {
    counter = await (id === null
      ? createReplicatedState(room, { initial: 0, reducer })
      : joinReplicatedState(room, id, { reducer }))
    return counter.id
  },
  status: () => counter.status,
  read: () => counter.read(),
  setDelay(ms: number): void {
    delayMs = ms
    for (const sendNow of heldSends.splice(0)) sendNow()
  },
  roundTripMs: (count: number) => medianMs(count, () => echo.request([...room.peers.keys()][0]!, null)),
  commitMs: (count: number) => medianMs(count, () => counter.dispatch(1)),
  /** Keeps 32 commands outstanding. */
  async commitMany(count: number): Promise<void> {
    const client = async () => {
      while (count-- > 0) await counter.dispatch(1, { timeoutMs: 60_000 })
    }
    await Promise.all(Array.from({ length: 32 }, client))
  },
}

declare global {
  interface Window {
    stateBench: typeof stateBench
  }
}

window.stateBench = stateBench
