// This page is one end of `bench first-message`: the member who waits, or the newcomer who joins and sends a message.

import {
  type MeasuredConnection,
  type MeasuredTab,
  type OpenConnections,
  payloadOf,
  pollUntil,
  roundTrip,
} from './connections/measured-connection.ts'
import { openConnections as peerjs } from './connections/peerjs.ts'
import { openConnections as raw } from './connections/raw-data-channel.ts'
import { openConnections as tabswarm } from './connections/tabswarm-room.ts'
import { openConnections as trystero } from './connections/trystero.ts'

/** Both browsers need the same one. */
const key = 'A'.repeat(43)

/** These seeds give peer IDs that are lower or higher than almost any other. */
const seeds = { low: new Uint8Array(32).fill(79), high: new Uint8Array(32).fill(115) }

const libraries = {
  tabswarm,
  keyed: tab => tabswarm({ ...tab, joinOptions: { ...tab.joinOptions, key } }),
  raw,
  peerjs,
  trystero,
} satisfies Record<string, OpenConnections>
export type Library = keyof typeof libraries

declare global {
  interface Window {
    firstMessageBench: typeof firstMessageBench
  }
}

const messageBytes = 64

/** Times come from `Date.now()`. Both browsers run on the benchmark's machine, so they share its clock. */
const firstMessageBench = {
  /** Resolves to the time at which the newcomer's message arrived. */
  async wait(library: Library, tab: MeasuredTab, peerId: keyof typeof seeds): Promise<number> {
    const joinOptions = { storage: 'browser', seed: seeds[peerId] } as const
    const [connection] = (await libraries[library]({ ...tab, joinOptions })).each as [MeasuredConnection]
    await pollUntil(() => connection.firstMessageAt !== undefined)
    return connection.firstMessageAt as number
  },
  /** Tabswarm creates an identity and saves it in IndexedDB, as it does by default. */
  async join(library: Library, tab: MeasuredTab) {
    const joinedAt = Date.now()
    const { each, untilDirect } = await libraries[library]({ ...tab, joinOptions: { storage: 'browser' } })
    const [connection] = each as [MeasuredConnection]
    await connection.send(payloadOf(messageBytes))
    await untilDirect?.()
    const directAt = Date.now()
    // These two show whether the network had the intended delays.
    const peerRoundTripMs = await fastestOfTwo(() => roundTrip(connection, messageBytes))
    const serverRoundTripMs = await fastestOfTwo(() => fetch(location.href, { method: 'HEAD', cache: 'no-store' }))
    return { joinedAt, directAt, peerRoundTripMs, serverRoundTripMs }
  },
}
window.firstMessageBench = firstMessageBench

async function fastestOfTwo(run: () => Promise<unknown>): Promise<number> {
  const measure = async () => {
    const startMs = performance.now()
    await run()
    return performance.now() - startMs
  }
  return Math.min(await measure(), await measure())
}
