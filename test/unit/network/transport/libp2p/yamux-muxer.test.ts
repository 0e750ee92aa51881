// Yamux over a pair of connections: what it transfers, and which violations close the connection.

import { multiaddrConnectionPair } from '@libp2p/utils'
import { describe, expect, it } from 'vitest'
import { concatBytes } from '../../../../../src/engine/core/bytes.ts'
import { acceptedStreamsMax } from '../../../../../src/network/transport/libp2p/data-channel-muxer.ts'
import {
  frameRate,
  streamWindowBytes,
} from '../../../../../src/network/transport/libp2p/internals/yamux-frame-limits.ts'
import { yamuxMuxer } from '../../../../../src/network/transport/libp2p/internals/yamux-muxer.ts'
import { polyfillPromiseWithResolvers } from '../../../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import { pieceBytesMax } from '../../../../../src/network/transport/message-ports/message-port.ts'
import { eventually } from '../../eventually.ts'
import { data, header, reset, syn, windowUpdate } from './yamux-frames.ts'

polyfillPromiseWithResolvers()

it('a stream carries more than its window, in order and in small pieces', async () => {
  const [outbound, inbound] = multiaddrConnectionPair()
  const [sender, receiver] = [outbound, inbound].map(connection => yamuxMuxer().createStreamMuxer(connection))
  const heard: Uint8Array[] = []
  receiver!.addEventListener('stream', ({ detail }) => {
    detail.protocol = '/test/1'
    detail.addEventListener('message', ({ data }) => heard.push(data.slice()))
  })
  const sent = Uint8Array.from({ length: 3 * streamWindowBytes }, (_, index) => index % 251)
  const stream = await sender!.createStream()
  stream.send(sent.slice())
  await eventually(() => heard.reduce((sum, { length }) => sum + length, 0)).toBe(sent.length)
  expect(Buffer.compare(concatBytes(...heard), sent)).toBe(0)
  expect(Math.max(...heard.map(({ length }) => length))).toBeLessThanOrEqual(pieceBytesMax)
})

describe('the connection is closed when the remote peer', () => {
  const openAndReset = (_: unknown, index: number) =>
    concatBytes(header(windowUpdate, syn, 2 * index + 1, 0), header(windowUpdate, reset, 2 * index + 1, 0))

  it.each([
    { violation: 'announces a frame above the window', sent: [header(data, syn, 1, streamWindowBytes + 1)] },
    {
      violation: 'returns more of the window than was sent',
      sent: [header(windowUpdate, syn, 1, 0), header(windowUpdate, 0, 1, 1)],
    },
    {
      violation: 'keeps sending empty frames',
      sent: [
        header(windowUpdate, syn, 1, 0),
        concatBytes(...Array.from({ length: 2 * frameRate.capacity }, () => header(windowUpdate, 0, 3, 0))),
      ],
    },
    { violation: 'opens too many streams', sent: Array.from({ length: acceptedStreamsMax + 1 }, openAndReset) },
  ])('$violation', async ({ sent }) => {
    const [outbound, inbound] = multiaddrConnectionPair()
    let openedCount = 0
    yamuxMuxer()
      .createStreamMuxer(inbound)
      .addEventListener('stream', () => openedCount++)
    for (const bytes of sent.slice(0, -1)) outbound.send(bytes)
    await eventually(() => openedCount).toBe(sent.length - 1)
    expect(inbound.status).toBe('open')
    outbound.send(sent.at(-1)!)
    await eventually(() => inbound.status).toBe('aborted')
  })
})
