// A tunnel passes one message at a time to a congested adapter, and loses nothing. The adapter in these tests always
// applies backpressure.

import { setImmediate } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { portMessageBytesMax } from '../../../../../src/network/transport/message-ports/message-port.ts'
import { TunnelPort, waitMsMax } from '../../../../../src/network/transport/message-ports/tunnel.ts'

function congestedTunnel() {
  const sent: (number | 'end')[] = []
  let endWait = () => {}
  const port = new TunnelPort({
    send(bytes) {
      sent.push(bytes.length)
      return new Promise(resolve => (endWait = resolve))
    },
    closedLocally: () => void sent.push('end'),
    closedRemotely() {},
  })
  const drained = vi.fn()
  port.listen({ message() {}, drained, closed() {} })
  for (const length of [1, 2, 3, portMessageBytesMax]) port.send(new Uint8Array(length))
  return { port, sent, drained, endWait: () => setImmediate(endWait()) }
}

it('coalesces writes while the adapter applies backpressure', async () => {
  const { port, sent, drained, endWait } = congestedTunnel()
  expect([sent, port.bufferedBytes]).toEqual([[1], portMessageBytesMax + 6])
  await endWait()
  expect(sent).toEqual([1, 5])
  await endWait()
  expect(sent).toEqual([1, 5, portMessageBytesMax])
  expect(drained).not.toHaveBeenCalled()
  await endWait()
  expect([drained.mock.calls.length, port.bufferedBytes]).toEqual([1, 0])
})

it('flushes its queue at the same pace before closing', async () => {
  const { port, sent, endWait } = congestedTunnel()
  port.close()
  expect(sent).toEqual([1])
  for (let count = 0; count < 3; count++) await endWait()
  expect(sent).toEqual([1, 5, portMessageBytesMax, 'end'])
})

it('makes slow progress over an adapter that others keep congested', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { port, sent } = congestedTunnel()
  vi.advanceTimersByTime(waitMsMax)
  expect([sent, port.bufferedBytes]).toEqual([[1, 5], portMessageBytesMax + 6])
})
