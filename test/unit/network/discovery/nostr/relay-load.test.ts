// Load on Nostr relays: how often a page announces itself, and how large its events are.

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { EnvelopeCodec, signalingMessageBytesMax } from '../../../../../src/network/discovery/nostr/envelope.ts'
import { nostrAdapter } from '../../../../../src/network/discovery/nostr/network-adapter.ts'
import { signatureBytes } from '../../../../../src/network/discovery/nostr/page-signature.ts'
import { batchDelayMs, type MessageBatch, RemotePage } from '../../../../../src/network/discovery/nostr/remote-page.ts'
import { FakeSocket } from './fake-socket.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const privateKey = await generateKeyPair()
const self = peerIdOfKey(privateKey)
const rendezvousId = '1'.repeat(64)

describe('a page on Nostr relays', () => {
  it('announces itself after 0, 0.5 and 1.5 s, and then each minute', async () => {
    const socket = new FakeSocket()
    await new Promise<void>(resolve => {
      const adapter = nostrAdapter({
        self,
        privateKey,
        rendezvousId,
        relays: ['ws://127.0.0.1/'],
        openWebSocket() {
          resolve()
          return socket
        },
        clockOffsetMs: Promise.resolve(0),
        onStatus: () => {},
      })
      onTestFinished(adapter.open({ receive: () => {}, peersChanged: () => {} }))
    })
    const startMs = Date.now()
    const timesMs: number[] = []
    socket.send = message => {
      socket.emit('message', '["OK","id",true]')
      if (JSON.parse(`${message}`)[0] === 'EVENT') timesMs.push(Date.now() - startMs)
    }
    socket.emit('open')
    vi.advanceTimersByTime(130_000)
    expect(timesMs).toEqual([0, 500, 1500, 61_500, 121_500])
  })

  it('splits messages into events with less than 8 kB of content', () => {
    const batches: MessageBatch[] = []
    const remote = new RemotePage({
      peer: self,
      createdAtS: 0,
      firstNumber: 0,
      publish: batch => batches.push(batch),
      received: () => {},
    })
    const messages = Array.from({ length: 8 }, (_, number) => new Uint8Array(signalingMessageBytesMax - (number % 2)))
    for (const message of messages) remote.send(message)
    vi.advanceTimersByTime(batchDelayMs)
    expect(batches.flatMap(batch => batch.messages)).toEqual(messages)
    const codec = new EnvelopeCodec(rendezvousId)
    const [page, signature] = ['2'.repeat(64), new Uint8Array(signatureBytes)]
    for (const batch of batches)
      expect(codec.encode({ type: 'messages', from: self, signature, page, ...batch }, page).length).toBeLessThan(8000)
  })
})
