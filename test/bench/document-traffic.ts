// Compares the traffic of a large room with and without a document: first on a virtual clock, and then with real clients whose
// links all go through a real relay. `npm run bench -- document-traffic 14 --clients 15,20` is a shorter run.

import { spawnSync } from 'node:child_process'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { WebSocket } from 'ws'
import { joinRoom } from '../../src/network/app/join/join-room.ts'
import type { Room } from '../../src/network/room/room.ts'
import type { WebSocketLike } from '../../src/network/transport/message-ports/web-socket.ts'
import { openDocument } from '../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../src/services/documents/public-types.ts'
import { atMost } from './at-most.ts'
import { startChildProcess } from './classroom/child-process.ts'
import type { RelayFunctions } from './classroom/relay-process.ts'
import { progress } from './progress.ts'

const settleMs = 5000
const convergenceTimeoutMs = 120_000

export async function documentTrafficBench(args: string[]): Promise<boolean> {
  const options = {
    clients: { type: 'string', default: '12,15,20,30' },
    'interval-ms': { type: 'string', default: '0' },
    'skip-simulation': { type: 'boolean', default: false },
  } as const
  const { positionals, values } = parseArgs({ args, options, allowPositionals: true })
  const results = [values['skip-simulation'] || simulate(positionals.join() || '14,30,100')]
  Reflect.deleteProperty(globalThis, 'BroadcastChannel') // The clients would find each other as tabs do.
  const relay = await startChildProcess<RelayFunctions>(new URL('classroom/relay-process.ts', import.meta.url))
  const relays = [`ws://127.0.0.1:${await relay.call('start', { host: '127.0.0.1', port: 0 })}/relay`]
  for (const count of values.clients.split(',').map(Number)) {
    const without = await measure(relays, count, Number(values['interval-ms']), false)
    const { bytes, convergedMs, idleBytes } = await measure(relays, count, Number(values['interval-ms']), true)
    const megabytes = (total: number) => `${(total / 1e6).toFixed(2)} MB`
    results.push(
      atMost(
        `${count} clients: ${megabytes(bytes)} with a document, over ${megabytes(without.bytes)}`,
        bytes / without.bytes,
        3,
      ),
      atMost(
        `${count} clients: ms from the last arrival until all agree (joining alone takes ${without.convergedMs.toFixed(0)})`,
        convergedMs,
        settleMs,
      ),
      atMost(
        `${count} clients: B/s that the document adds per client after that`,
        (idleBytes - without.idleBytes) / count / (settleMs / 1000),
        500,
      ),
    )
  }
  return results.every(Boolean)
}

/** The virtual clock needs Vitest, and the test checks the targets. */
function simulate(sizes: string): boolean {
  progress(`simulating rooms of ${sizes}`)
  const args = ['vitest', 'run', '--project=node-network', 'documents/traffic']
  return spawnSync('npx', args, { stdio: 'inherit', env: { ...process.env, TABSWARM_ROOM_SIZES: sizes } }).status === 0
}

/** Counts what the clients receive. Each sets one key as soon as it has joined. */
async function measure(relays: string[], count: number, intervalMs: number, hasDocument: boolean) {
  progress(`${count} clients ${hasDocument ? 'with' : 'without'} a document`)
  const [rooms, documents, sockets]: [Room[], SharedDocument[], Socket[]] = [[], [], []]
  const openWebSocket = (url: string) =>
    new WebSocket(url).once('upgrade', ({ socket }) => sockets.push(socket)) as unknown as WebSocketLike
  const receivedBytes = () => sockets.reduce((sum, { bytesRead }) => sum + bytesRead, 0)
  while (rooms.length < count) {
    await sleep(intervalMs)
    const name = `Student ${rooms.length}`
    const room = await joinRoom({
      room: `hall ${count} ${hasDocument}`,
      name,
      relays,
      storage: 'memory',
      openWebSocket,
    })
    rooms.push(room)
    if (hasDocument) documents.push(openDocument(room, 'notes'))
    documents.at(-1)?.doc.getMap('keys').set(name, true)
  }
  const arrivedMs = performance.now()
  const hasConverged = () =>
    rooms.every(({ peers }) => peers.size === count - 1) &&
    documents.every(({ doc, status }) => doc.getMap('keys').size === count && status.peerCount === count - 1)
  while (!hasConverged() && performance.now() - arrivedMs < convergenceTimeoutMs) await sleep(50)
  const convergedMs = performance.now() - arrivedMs
  await sleep(Math.max(0, settleMs - convergedMs))
  const bytes = receivedBytes()
  await sleep(settleMs)
  const idleBytes = receivedBytes() - bytes
  await Promise.all(rooms.map(room => room.leave()))
  await Promise.all(documents.map(document => document.close()))
  return { bytes, convergedMs, idleBytes }
}
