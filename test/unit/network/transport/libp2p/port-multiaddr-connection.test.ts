// How a connection combines the writes of one turn into port messages.

import { multiaddr } from '@multiformats/multiaddr'
import { expect, it } from 'vitest'
import { noopLogger } from '../../../../../src/network/transport/libp2p/noop-logger.ts'
import { PortMultiaddrConnection } from '../../../../../src/network/transport/libp2p/port-multiaddr-connection.ts'
import {
  type Port,
  pieceBytesMax,
  portMessageBytesMax,
} from '../../../../../src/network/transport/message-ports/message-port.ts'

it.each([
  { where: 'over a network', isLocal: false, messageBytes: pieceBytesMax },
  { where: 'within one browser', isLocal: true, messageBytes: portMessageBytesMax },
])('sends messages of $messageBytes bytes $where', async ({ isLocal, messageBytes }) => {
  const sizes: number[] = []
  const port: Port = { bufferedBytes: 0, send: ({ length }) => void sizes.push(length), listen() {}, close() {} }
  const [remoteAddr, log] = [multiaddr('/memory/test'), noopLogger.forComponent('test')]
  const connection = new PortMultiaddrConnection({ port, remoteAddr, direction: 'outbound', log, isLocal })
  for (let sent = 0; sent < 2 * messageBytes; sent += 1024) connection.send(new Uint8Array(1024))
  await Promise.resolve()
  expect(sizes).toEqual([messageBytes, messageBytes])
})
