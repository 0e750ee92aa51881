// Peers with the whole network stack, and a relay in another process for them to meet at.

import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { afterAll, afterEach, beforeAll } from 'vitest'
import { WebSocket } from 'ws'
import { type CommonJoinOptions, joinRoom } from '../../src/network/app/join/join-room.ts'
import { newSeed } from '../../src/network/base/identity/ed25519-key-pair.ts'
import type { Room } from '../../src/network/room/room.ts'
import type { WebSocketLike } from '../../src/network/transport/message-ports/web-socket.ts'
import type { RelayLimits } from '../../src/server/limits.ts'
import { muteBroadcastChannels } from '../unit/network/mute-broadcast-channel.ts'

muteBroadcastChannels()

const undo: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const step of undo.splice(0).reverse()) await step()
})

/** One process for all relays of a test file, because it takes longer to start than they do. */
let relayProcess: ChildProcess

/** Before the tests, so that loading its modules does not count towards the time limit of the first one. */
export function useRelayProcess(): void {
  beforeAll(async () => {
    relayProcess = fork(`${import.meta.dirname}/relay-process.ts`, { execArgv: ['--import', 'tsx'] })
    await once(relayProcess, 'message')
  }, 60_000)
  afterAll(() => void relayProcess.kill())
}

export async function startRelayInAnotherProcess(limits: Partial<RelayLimits> = {}): Promise<string> {
  relayProcess.send(limits)
  const [port] = await once(relayProcess, 'message')
  return `ws://127.0.0.1:${port}/relay`
}

export interface RealPeerOptions extends CommonJoinOptions {
  readonly relay: string
  readonly room: string
  /** A peer that returns with the same seed is the same member. */
  readonly seed?: Uint8Array
}

export async function joinAsRealPeer({ relay, seed = newSeed(), ...options }: RealPeerOptions): Promise<Room> {
  const room = await joinRoom({
    ...options,
    relays: [relay, ...(options.relays ?? [])],
    seed,
    openWebSocket: url => new WebSocket(url) as unknown as WebSocketLike,
  })
  undo.push(() => room.leave())
  return room
}
