// The members of the `room-fill` benchmark. Each has its own key and WebSocket.

// Node would otherwise compile these lazily loaded modules while the clock is running.
import '../../src/network/connections/relay-signaling.ts'
import '../../src/network/discovery/encrypted.ts'
import '../../src/network/discovery/invitations/invited-connections.ts'
import '../../src/network/messaging/gossip/gossipsub.ts'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { WebSocket } from 'ws'
import { joinRoom } from '../../src/network/app/join/join-room.ts'
import { neighborsOf } from '../../src/network/connections/topology.ts'
import type { Room } from '../../src/network/room/room.ts'
import { newRoomKey } from '../../src/network/room/room-key.ts'
import type { WebSocketLike } from '../../src/network/transport/message-ports/web-socket.ts'
import { viaOtherPeers } from '../../src/network/transport/network-adapter.ts'
import { serve } from './classroom/child-process.ts'

// Otherwise the members would find each other as the tabs of one browser do.
Reflect.deleteProperty(globalThis, 'BroadcastChannel')

const pollMs = 100
const timeoutMs = 240_000

export interface FillOptions {
  readonly size: number
  readonly hasKey: boolean
  /** Whether each member waits until the one before it has reached the relay. */
  readonly isInTurn: boolean
}

/** Whether the member lists all the others, and has a link to each of its neighbors. */
function isComplete({ self, peers }: Room, size: number): boolean {
  if (peers.size < size - 1) return false
  return [...neighborsOf(self, peers.keys())].every(neighbor => peers.get(neighbor)?.route !== viaOtherPeers)
}

/** Resolves with the totals of all members. A link counts at both of its ends. */
async function fill(relayUrl: string, { size, hasKey, isInTurn }: FillOptions) {
  const sockets: Socket[] = []
  let messageCount = 0
  let linkCount = 0
  const openWebSocket = (url: string) =>
    new WebSocket(url)
      .once('upgrade', ({ socket }) => sockets.push(socket))
      .on('message', () => messageCount++) as unknown as WebSocketLike
  const countLinks = (room: Room) => {
    const linked = new Set<string>()
    for (const event of ['peer-join', 'peer-change'] as const)
      room.on(event, ({ id, route }) => {
        if (route === viaOtherPeers) linked.delete(id)
        else if (!linked.has(id)) {
          linked.add(id)
          linkCount++
        }
      })
  }
  const protection = hasKey ? { key: newRoomKey() } : {}
  const options = { room: 'hall', relays: [relayUrl], storage: 'memory', openWebSocket, ...protection } as const
  const join = async (number: number) => {
    const room = await joinRoom({ ...options, name: `Member ${number}` })
    countLinks(room)
    if (room.discovery !== 'online') await new Promise(resolve => room.on('relay-change', resolve))
    return room
  }
  const startMs = performance.now()
  const cpuBefore = process.cpuUsage()
  const joins: Promise<Room>[] = []
  for (let number = 0; number < size; number++) {
    joins.push(join(number))
    if (isInTurn) await joins.at(-1)
  }
  let incomplete = await Promise.all(joins)
  while (incomplete.length > 0) {
    if (performance.now() - startMs > timeoutMs) throw new Error(`${incomplete.length} members miss a peer or a link`)
    await sleep(pollMs)
    incomplete = incomplete.filter(room => !isComplete(room, size))
  }
  const { user, system } = process.cpuUsage(cpuBefore)
  return {
    seconds: (performance.now() - startMs) / 1000,
    cpuMs: (user + system) / 1000,
    linkCount,
    messageCount,
    byteCount: sockets.reduce((sum, { bytesRead }) => sum + bytesRead, 0),
  }
}

const functions = { fill }
export type MemberFunctions = typeof functions

serve(functions)
