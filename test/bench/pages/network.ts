// This page is one end of `bench network`. It sends numbered messages to the other end, and logs the ones it receives.

import type { MeasuredConnection, MeasuredTab } from './connections/measured-connection.ts'

const libraries = {
  raw: () => import('./connections/raw-data-channel.ts'),
  tabswarm: () => import('./connections/tabswarm-room.ts'),
  trystero: () => import('./connections/trystero.ts'),
}
export type Library = keyof typeof libraries

/** Times come from `Date.now()`. Both browsers run on the benchmark's machine, so they share its clock. */
export interface MessageLog {
  sent: number
  leaves: number
  readonly received: { readonly number: number; readonly sentAt: number; readonly receivedAt: number }[]
}

declare global {
  interface Window {
    networkBench: typeof networkBench
  }
}

const log: MessageLog = { sent: 0, leaves: 0, received: [] }
let connection: MeasuredConnection
let timer: number | undefined

function send(length: number): void {
  const bytes = new Uint8Array(length)
  new Float64Array(bytes.buffer, 0, 3).set([log.sent++, Date.now(), length])
  // A message that the library refuses to send counts as lost.
  new Promise(resolve => resolve(connection.send(bytes))).catch(() => {})
}

function receive(bytes: Uint8Array): void {
  const [number, sentAt, length] = new Float64Array(bytes.slice(0, 24).buffer)
  if (length === bytes.length) log.received.push({ number: number!, sentAt: sentAt!, receivedAt: Date.now() })
}

const networkBench = {
  log,
  async connect(library: Library, tab: MeasuredTab) {
    const { openConnections } = await libraries[library]()
    connection = (await openConnections({ ...tab, onLeave: () => log.leaves++ })).each[0]!
    connection.hear = receive
  },
  send,
  startSending() {
    timer = window.setInterval(() => send(64), 100)
  },
  stopSending: () => clearInterval(timer),
}
window.networkBench = networkBench
