// Measures membership in large rooms: first on a virtual clock, and then with real clients whose links all go through a
// real relay. `npm run bench -- membership 16 64 --clients 30` is a shorter run.

import { spawnSync } from 'node:child_process'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { WebSocket } from 'ws'
import { joinRoom } from '../../src/network/app/join/join-room.ts'
import { maintenanceIntervalMs, onDemandIdleTimeoutMs } from '../../src/network/connections/connection-manager.ts'
import type { Room } from '../../src/network/room/room.ts'
import type { WebSocketLike } from '../../src/network/transport/message-ports/web-socket.ts'
import { atMost } from './at-most.ts'
import { startChildProcess } from './classroom/child-process.ts'
import type { RelayFunctions } from './classroom/relay-process.ts'
import { progress } from './progress.ts'

const idleSeconds = 40
const joinTimeoutMs = 120_000

export async function membershipBench(args: string[]): Promise<boolean> {
  const options = { clients: { type: 'string', default: '100' } } as const
  const { positionals, values } = parseArgs({ args, options, allowPositionals: true })
  const isSimulationMet = simulate(positionals.join() || '16,64,300')
  return (await measureRealClients(Number(values.clients))) && isSimulationMet
}

/** The virtual clock needs Vitest, and the test checks the targets. */
function simulate(sizes: string): boolean {
  progress(`simulating rooms of ${sizes}`)
  const args = ['vitest', 'run', '--project=node-network', 'membership-at-scale', '-t', 'targets']
  return spawnSync('npx', args, { stdio: 'inherit', env: { ...process.env, TABSWARM_ROOM_SIZES: sizes } }).status === 0
}

async function measureRealClients(count: number): Promise<boolean> {
  Reflect.deleteProperty(globalThis, 'BroadcastChannel') // The clients would find each other as tabs do.
  const relay = await startChildProcess<RelayFunctions>(new URL('classroom/relay-process.ts', import.meta.url))
  const relays = [`ws://127.0.0.1:${await relay.call('start', { host: '127.0.0.1', port: 0 })}/relay`]
  const [rooms, sockets]: [Room[], Socket[]] = [[], []]
  const openWebSocket = (url: string) =>
    new WebSocket(url).once('upgrade', ({ socket }) => sockets.push(socket)) as unknown as WebSocketLike
  const incompleteCount = () =>
    rooms.filter(({ peers }) => [...peers.values()].filter(peer => peer.isReachable).length < rooms.length - 1).length
  let leaveCount = 0
  while (rooms.length < count) {
    const room = await joinRoom({
      room: 'hall',
      name: `Student ${rooms.length}`,
      relays,
      storage: 'memory',
      openWebSocket,
    })
    room.on('peer-leave', () => leaveCount++)
    // One thread stands in for all the devices, so they arrive in small groups.
    if (rooms.push(room) % 5 !== 0) continue
    for (const untilMs = Date.now() + joinTimeoutMs; incompleteCount() > 0 && Date.now() < untilMs; ) await sleep(200)
    progress(`${rooms.length} clients have joined`)
  }
  progress('waiting for spare connections to close')
  await sleep(onDemandIdleTimeoutMs + 8 * maintenanceIntervalMs)
  const rate = (counter: 'bytesWritten' | 'bytesRead') =>
    sockets.reduce((sum, socket) => sum + socket[counter], 0) / count / idleSeconds
  const [sentBefore, receivedBefore] = [rate('bytesWritten'), rate('bytesRead')]
  await sleep(1000 * idleSeconds)
  return [
    atMost(`${count} relayed clients: mean idle B/s sent on the socket`, rate('bytesWritten') - sentBefore, 500),
    atMost(`${count} relayed clients: mean idle B/s received`, rate('bytesRead') - receivedBefore, 500),
    atMost('clients that miss a member', incompleteCount(), 0),
    atMost('peer-leave events', leaveCount, 0),
  ].every(Boolean)
}
