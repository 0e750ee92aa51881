// The relay's yamux, for stock nodes. It only bounds what is buffered, so the caller must limit the connection's byte rate.

import type { StreamMuxerFactory } from '@libp2p/interface'
import { AbstractStreamMuxer } from '@libp2p/utils'
import { yamux } from '@libp2p/yamux'
import { assert } from '../../../../engine/core/assert.ts'
import { limitDecryption } from './noise-message-limits.ts'
import { YamuxFrameLimits } from './yamux-frame-limits.ts'

export function visitorMuxer(): StreamMuxerFactory {
  const factory = yamux({
    enableKeepAlive: false,
    maxInboundStreams: 8,
    streamOptions: { maxReadBufferLength: 1024 },
  })()
  return {
    protocol: factory.protocol,
    createStreamMuxer(connection) {
      const muxer = factory.createStreamMuxer(connection)
      assert(muxer instanceof AbstractStreamMuxer, 'yamux extends the muxer of libp2p')
      limitDecryption(connection)
      const limits = new YamuxFrameLimits()
      const handleData = muxer.onData.bind(muxer)
      muxer.onData = bytes => {
        limits.check(bytes)
        handleData(bytes)
      }
      return muxer
    },
  }
}
