// The violations for which the relay's yamux closes a stock node's connection.

import { multiaddrConnectionPair } from '@libp2p/utils'
import { expect, it } from 'vitest'
import { concatBytes } from '../../../../../src/engine/core/bytes.ts'
import { visitorMuxer } from '../../../../../src/network/transport/libp2p/internals/visitor-muxer.ts'
import {
  frameRate,
  streamWindowBytes,
} from '../../../../../src/network/transport/libp2p/internals/yamux-frame-limits.ts'
import { polyfillPromiseWithResolvers } from '../../../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import { eventually } from '../../eventually.ts'
import { data, header, syn, windowUpdate } from './yamux-frames.ts'

polyfillPromiseWithResolvers()

it.each([
  { violation: 'announces a frame above the window', sent: header(data, 0, 1, streamWindowBytes + 1) },
  {
    violation: 'keeps sending empty frames',
    sent: concatBytes(...Array.from({ length: 2 * frameRate.capacity }, () => header(windowUpdate, 0, 3, 0))),
  },
])('closes the connection when the remote peer $violation', async ({ sent }) => {
  const [outbound, inbound] = multiaddrConnectionPair()
  const muxer = visitorMuxer().createStreamMuxer(inbound)
  outbound.send(header(windowUpdate, syn, 1, 0))
  await eventually(() => muxer.streams.length).toBe(1)
  expect(inbound.status).toBe('open')
  outbound.send(sent)
  await eventually(() => inbound.status).toBe('aborted')
})
