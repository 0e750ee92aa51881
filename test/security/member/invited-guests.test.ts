// Guarantee: one member's traffic is bounded. An invited guest floods its host, or another guest through the host.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { forwardedBytesMax } from '../../../src/network/base/limits/forwarding-limit.ts'
import { FramedPort, forwardedSenderRate, receivedRate } from '../../../src/network/transport/message-ports/framed.ts'
import { portMessageBytesMax } from '../../../src/network/transport/message-ports/message-port.ts'
import { TunnelPort } from '../../../src/network/transport/message-ports/tunnel.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
afterEach(() => void vi.useRealTimers())

const [ann, eve] = [peerId('ann'), peerId('eve')]
const [small, large, signaling] = [new Uint8Array(1), new Uint8Array(60_000), new Uint8Array(300)]

/** What the sender sends is delivered at once, but counts as unsent while `link.isSlow`. */
function connect() {
  const link = { isSlow: false, bufferedBytes: 0, isClosed: false }
  const receiver = new TunnelPort({ send: () => undefined, closedLocally() {}, closedRemotely() {} })
  const lengths: number[] = []
  new FramedPort(receiver).listen({
    message({ length }) {
      lengths.push(length)
    },
    closed() {
      link.isClosed = true
    },
  })
  const sender = new FramedPort({
    get bufferedBytes() {
      return link.bufferedBytes
    },
    send(bytes) {
      receiver.receive(bytes)
      if (link.isSlow) link.bufferedBytes += bytes.length
    },
    listen() {},
    close() {},
  })
  const forward = (from: PeerId, bytes: Uint8Array, count = 1) => {
    for (let number = 0; number < count; number++) sender.forward(bytes, from)
  }
  return { link, receiver, lengths, forward }
}

it.each([
  { kind: 'many messages in one', bytes: new Uint8Array(portMessageBytesMax), count: 7 },
  { kind: 'parts that complete no message', bytes: new Uint8Array(0), count: receivedRate.capacity + 1 },
])('a guest that keeps sending $kind is disconnected', ({ bytes, count }) => {
  const { link, receiver } = connect()
  for (let number = 1; number < count; number++) receiver.receive(bytes)
  expect(link.isClosed).toBe(false)
  receiver.receive(bytes)
  expect(link.isClosed).toBe(true)
})

it('a host that forwards the floods of several guests is not disconnected', () => {
  const { link, forward } = connect()
  for (let number = 0; number < 6; number++) forward(peerId(`eve ${number}`), small, forwardedSenderRate.capacity)
  expect(link.isClosed).toBe(false)
})

it("one guest's large messages leave room for signaling to a slow guest", () => {
  const { link, lengths, forward } = connect()
  link.isSlow = true
  forward(eve, large, 100)
  expect(lengths.length * large.length).toBeLessThan(forwardedBytesMax)
  forward(ann, signaling)
  expect(lengths.at(-1)).toBe(signaling.length)
  link.bufferedBytes = 0
  forward(eve, large)
  expect(lengths.at(-1)).toBe(large.length)
})
