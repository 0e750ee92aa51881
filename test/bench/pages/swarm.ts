// One tab of the bench of rooms: opens its paths to the other tabs, and tells how long it took to say something on them.

import {
  type MeasuredConnection,
  type MeasuredConnections,
  type MeasuredTab,
  type OpenConnections,
  payloadOf,
  roundTrip,
} from './connections/measured-connection.ts'

const kinds = {
  raw: () => import('./connections/raw-data-channel.ts'),
  tabswarm: () => import('./connections/tabswarm-room.ts'),
  carried: () => import('./connections/tabswarm-without-webrtc.ts'),
  peerjs: () => import('./connections/peerjs.ts'),
  trystero: () => import('./connections/trystero.ts'),
  'y-webrtc': () => import('./connections/y-webrtc.ts'),
  libp2p: () => import('./connections/libp2p.ts'),
} satisfies Record<string, () => Promise<{ openConnections: OpenConnections }>>
export type NetworkLibrary = keyof typeof kinds

interface SwarmBench {
  /** What is measured begins with code that is there, and has never run. */
  load(kind: NetworkLibrary): Promise<void>
  /** Until every path has carried a word there and back. */
  connect(tab: MeasuredTab): Promise<number>
  /** The mean time for 1 KiB, after `warmUpCount` round trips that are not measured. A page's clock is too coarse for one. */
  roundTrip(warmUpCount: number): Promise<number>
  /** Megabytes a second. */
  bulk(): Promise<number>
  receiveFiles(): void
  /** The same for a file, including its digests; null for a library without files. */
  file(): Promise<number | null>
  /** Until everyone has every one of 200 words of 1 KiB, once the code has run: the mean of a few. */
  burst(): Promise<number>
}

declare global {
  interface Window {
    swarmBench: SwarmBench
  }
}

const roundTrips = 400
const wordBytes = 1024
const burstWords = 200
const bursts = 5
const blockBytes = 64_000
const bulkBytes = 20_000_000

let openConnections: OpenConnections
let connections: MeasuredConnections

window.swarmBench = {
  async load(kind) {
    openConnections = (await kinds[kind]()).openConnections
  },
  connect: tab =>
    taking(async () => {
      connections = await openConnections(tab)
      await askEach()
    }),
  async roundTrip(warmUpCount) {
    await askOften(warmUpCount)
    return (await taking(() => askOften(roundTrips))) / roundTrips
  },
  async bulk() {
    const took = await taking(async () => {
      const [path] = connections.each as [MeasuredConnection]
      const block = payloadOf(blockBytes)
      for (let sent = 0; sent < bulkBytes; sent += blockBytes) await path.send(block)
      await roundTrip(path, 64)
    })
    return bulkBytes / 1000 / took
  },
  receiveFiles: () => connections.receiveFiles?.(),
  async file() {
    const { sendFile } = connections
    if (sendFile === undefined) return null
    const took = await taking(() => sendFile(new Blob([payloadOf(bulkBytes)])))
    return bulkBytes / 1000 / took
  },
  async burst() {
    await sayOften() // for the compiler
    const took = await taking(async () => {
      for (let number = 0; number < bursts; number++) await sayOften()
    })
    return took / bursts
  },
}

async function askOften(count: number): Promise<void> {
  for (let number = 0; number < count; number++) await roundTrip(connections.each[0] as MeasuredConnection, wordBytes)
}

async function sayOften(): Promise<void> {
  const message = payloadOf(wordBytes)
  for (let number = 0; number < burstWords; number++) connections.toAll(message)
  await askEach()
}

const askEach = () => Promise.all(connections.each.map(path => roundTrip(path, 64)))

async function taking(run: () => Promise<unknown>): Promise<number> {
  const begun = performance.now()
  await run()
  return performance.now() - begun
}
