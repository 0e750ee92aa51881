// A fault that delays messages by a day must not fill the page's memory.

import { expect, it, onTestFinished, vi } from 'vitest'
import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import { memberIds, type PeerId } from '../../../../src/engine/core/ids.ts'
import { delayedBytesMax } from '../../../../src/services/node/delayed-messages.ts'
import { NodeHost } from '../../../../src/services/node/node-host.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'

const dayMs = 86_400_000

it.each([false, true])('drops delayed messages over the limit until earlier ones arrive (FIFO: %s)', isFifo => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const [from, to] = memberIds(2) as [PeerId, PeerId]
  const counts = { forwarded: 0, lost: 0 }
  const environment = new NodeHost({
    protocol: effectsProtocol,
    conditions: { isFifo },
    nowUs: () => 1000 * performance.now(),
    members: () => new MemberList([from, to]),
    onEvent: ({ type }) => void (type === 'lost' && counts.lost++),
    send() {
      counts.forwarded++
      return 'sent'
    },
    save: () => null,
    onFailure: () => expect.unreachable(),
    onCallbackFailure: () => expect.unreachable(),
  })
  environment.startNode(from, undefined, null)
  environment.applyFault({ type: 'delay', from: null, to: null, lowMs: dayMs, highMs: dayMs }, 0)
  const message = { type: 'told', total: 0, padding: new Uint8Array(0.3 * delayedBytesMax) } as const
  const sendAndWait = (count: number) => {
    for (let number = 0; number < count; number++) environment.send(environment.hosts.get(from)!, to, message, 0)
    vi.advanceTimersByTime(dayMs + 1000)
  }
  sendAndWait(5)
  expect(counts).toEqual({ forwarded: 3, lost: 2 })
  sendAndWait(3)
  expect(counts).toEqual({ forwarded: 6, lost: 2 })
})
