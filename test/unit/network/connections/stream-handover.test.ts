// Reading a peer's streams: time slices, pauses, and the handover from one stream to the next. The test writes the frames.

import type { Connection } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { utf8Encode } from '../../../../src/engine/core/bytes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { Semaphore } from '../../../../src/network/base/async/semaphore.ts'
import { nextTask } from '../../../../src/network/base/async/sleep.ts'
import { withLengthPrefix } from '../../../../src/network/base/encoding/length-prefix-framing.ts'
import { timeSliceExtensionMsMax, timeSliceMs } from '../../../../src/network/base/limits/time-slice.ts'
import { wireVersion } from '../../../../src/network/base/versions/greeting.ts'
import { PeerConnector } from '../../../../src/network/connections/peer-connector.ts'
import type { Libp2pNode } from '../../../../src/network/transport/libp2p/node.ts'
import { TunnelPort } from '../../../../src/network/transport/message-ports/tunnel.ts'
import { MemoryStream } from '../../../security/memory-stream.ts'
import { frame, muxerOn } from '../../../security/muxer-frame.ts'
import { framedGreeting } from '../framed-greeting.ts'

const numbersUpTo = (count: number): number[] => Array.from({ length: count }, (_, number) => number)

describe('the streams of a peer', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] }))
  afterEach(() => void vi.useRealTimers())

  function connect(events: unknown[], msPerMessage = 1) {
    const node = { self: peerId('a'), dialer: { routesTo: () => [], takeSetup: () => null } } as unknown as Libp2pNode
    const connector = new PeerConnector(node, peerId('b'), {
      received(bytes) {
        events.push(Number(new TextDecoder().decode(bytes)))
        vi.advanceTimersByTime(msPerMessage)
      },
      routeChanged: route => route === null && events.push('lost'),
      receiving() {},
      failed() {},
    })
    onTestFinished(() => connector.disconnect())
    /** Opens a further connection, and sends the numbers over it. */
    const send = (numbers: readonly number[]) => {
      const port = new TunnelPort({ send: () => undefined, closedLocally() {}, closedRemotely() {} })
      const { connection, muxer } = muxerOn(port, 'inbound')
      port.receive(frame('open'))
      connector.acceptStream(muxer.streams[0]!, connection as unknown as Connection)
      for (const number of numbers) port.receive(frame('data', withLengthPrefix(utf8Encode(`${number}`))))
      return { port, connection }
    }
    return { connector, send }
  }

  it('deliver a flood in time slices, with other peers read in between', async () => {
    const events: unknown[] = []
    connect(events).send(numbersUpTo(1000))
    await Promise.resolve()
    connect(events).send([-1])
    await runTasks(1000 / timeSliceMs)
    expect([events.indexOf(-1), events.length]).toEqual([timeSliceMs, 1001])
  })

  it('get a longer slice, up to a limit, after the page has been busy', async () => {
    const events: unknown[] = []
    connect(events).send(numbersUpTo(1000))
    while (events.length === 0) await nextTask()
    const countBefore = events.length
    vi.advanceTimersByTime(500)
    while (events.length === countBefore) await nextTask()
    expect(events.length - countBefore).toBe(timeSliceMs + timeSliceExtensionMsMax)
  })

  it('cannot extend a time slice by reconnecting', async () => {
    const events: unknown[] = []
    const { send } = connect(events)
    for (let stream = 0; stream < 100; stream++) {
      send(numbersUpTo(timeSliceMs - 1)).port.receive(frame('reset'))
      await Promise.resolve()
    }
    expect(events.filter(event => event !== 'lost').length).toBeLessThanOrEqual(timeSliceMs)
  })

  it('deliver their unread messages before they report their end', async () => {
    const events: unknown[] = []
    connect(events).send(numbersUpTo(250)).port.remoteClosed()
    await runTasks(250 / timeSliceMs + 1)
    expect(events).toEqual([...numbersUpTo(250), 'lost'])
  })

  it('deliver nothing once they are replaced, and close when the peer has switched too', async () => {
    const events: unknown[] = []
    const { send } = connect(events)
    const old = send([0])
    await runTasks(1)
    const { port } = send([])
    old.port.receive(frame('data', withLengthPrefix(utf8Encode('1'))))
    await runTasks(1)
    expect(old.connection.status).toBe('open')
    port.receive(frame('data', withLengthPrefix(utf8Encode('2'))))
    expect([events, old.connection.status]).toEqual([[0, 2], 'aborted'])
  })

  it('are not used if they closed while opening, even though the greeting arrived', async () => {
    const stream = new MemoryStream()
    stream.status = 'closed'
    const connection = { remoteAddr: multiaddr('/webrtc'), newStream: async () => stream, abort() {}, async close() {} }
    const node = {
      self: peerId('a'),
      wireVersion,
      dialer: { routesTo: () => ['direct'] },
      dialSemaphore: new Semaphore(1),
      transport: { dialRoute: async () => connection },
    }
    const listener = { received() {}, routeChanged() {}, receiving() {}, failed: vi.fn() }
    const connector = new PeerConnector(node as unknown as Libp2pNode, peerId('b'), listener)
    onTestFinished(() => connector.disconnect())
    void connector.connect()
    await runTasks(1)
    stream.dispatchEvent(Object.assign(new Event('message'), { data: framedGreeting('here', 'b') }))
    expect(connector.route).toBeNull()
    expect(listener.failed).toHaveBeenCalledOnce()
  })

  it('cannot skip a pause by reconnecting', async () => {
    const events: unknown[] = []
    const { connector, send } = connect(events)
    send([0])
    await runTasks(1)
    connector.pauseReading(3000)
    send([1])
    await vi.advanceTimersByTimeAsync(2999)
    await runTasks(1)
    expect(events).toEqual([0])
    await vi.advanceTimersByTimeAsync(1)
    await runTasks(1)
    expect(events).toEqual([0, 1])
  })

  it('do not leave their connection open when the peer resets only the stream', async () => {
    const { port, connection } = connect([]).send([])
    const close = vi.spyOn(connection, 'close')
    await runTasks(1)
    port.receive(frame('reset'))
    await runTasks(1)
    expect(close).toHaveBeenCalled()
  })

  it('do not pile up when the peer keeps reconnecting', async () => {
    const { send } = connect([])
    const connections = numbersUpTo(10).map(number => send([number]).connection)
    await nextTask()
    expect(connections.filter(({ status }) => status === 'open')).toHaveLength(2)
  })
})

async function runTasks(count: number): Promise<void> {
  for (let task = 0; task < 2 * count; task++) await nextTask()
}
