// Small Nostr relay for tests (NIP-01, ephemeral events only), which can refuse, delay, drop, repeat and reorder events.

import { createHash } from 'node:crypto'
import type { AddressInfo } from 'node:net'
import { schnorr } from '@noble/curves/secp256k1.js'
import { type WebSocket, WebSocketServer } from 'ws'
import type { NostrEvent } from '../../../../../src/network/discovery/nostr/events.ts'

export interface NostrRelayFaults {
  /** Answers every event with this reason, such as `blocked: ...`, and forwards none. */
  refusal?: string
  /** Clients get no acknowledgement. */
  isSilent?: boolean
  /** How far its clock is ahead of that of the clients. */
  clockOffsetMs?: number
  /** How often an event is delivered, and after how many milliseconds each time. */
  delaysMs?: (event: NostrEvent, number: number) => readonly number[]
}

export interface TestNostrRelay {
  readonly url: string
  readonly faults: NostrRelayFaults
  readonly events: NostrEvent[]
  readonly clientCount: number
  stop(): Promise<void>
}

interface Subscription {
  readonly id: string
  readonly kinds: readonly number[]
  readonly topics: readonly string[]
}

export async function startNostrRelay(faults: NostrRelayFaults = {}): Promise<TestNostrRelay> {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' })
  await new Promise(resolve => server.once('listening', resolve))
  const subscriptions = new Map<WebSocket, Subscription>()
  const events: NostrEvent[] = []

  const deliver = (event: NostrEvent): void => {
    for (const [socket, { id, kinds, topics }] of subscriptions) {
      const isWanted =
        kinds.includes(event.kind) && event.tags.some(([tag, topic]) => tag === 'x' && topics.includes(topic!))
      if (isWanted) socket.send(JSON.stringify(['EVENT', id, event]))
    }
  }

  const publish = (socket: WebSocket, event: NostrEvent): void => {
    const refusal = faults.refusal ?? problemOf(event, Date.now() + (faults.clockOffsetMs ?? 0))
    if (!faults.isSilent) socket.send(JSON.stringify(['OK', event.id, refusal === null, refusal ?? '']))
    if (refusal !== null) return
    events.push(event)
    const delaysMs = faults.delaysMs?.(event, events.length - 1) ?? [0]
    for (const delayMs of delaysMs) setTimeout(() => deliver(event), delayMs)
  }

  server.on('connection', socket => {
    socket.on('close', () => subscriptions.delete(socket))
    socket.on('message', data => {
      const [type, value, filter] = JSON.parse(`${data}`)
      if (type === 'EVENT') publish(socket, value)
      else if (type === 'REQ') {
        subscriptions.set(socket, { id: value, kinds: filter.kinds, topics: filter['#x'] })
        socket.send(JSON.stringify(['EOSE', value]))
      }
    })
  })
  return {
    url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    faults,
    events,
    get clientCount() {
      return server.clients.size
    },
    async stop() {
      for (const client of server.clients) client.terminate()
      await new Promise(resolve => server.close(resolve))
    },
  }
}

/** What public relays check. */
function problemOf(event: NostrEvent, nowMs: number): string | null {
  const { id, pubkey, created_at, kind, tags, content, sig } = event
  const serialized = JSON.stringify([0, pubkey, created_at, kind, tags, content])
  if (createHash('sha256').update(serialized).digest('hex') !== id) return 'invalid: event id does not match'
  if (!schnorr.verify(Buffer.from(sig, 'hex'), Buffer.from(id, 'hex'), Buffer.from(pubkey, 'hex')))
    return 'invalid: bad signature'
  const ageS = nowMs / 1000 - created_at
  if (ageS > 60 || ageS < -900) return 'invalid: created_at is too far from the current time'
  return content.length > 8192 ? 'invalid: content is too long' : null
}
