// Yamux stream muxer with the limits that rooms and the relay share.

import type { Stream, StreamMuxerFactory } from '@libp2p/interface'
import { AbstractStream } from '@libp2p/utils'
import { yamux } from '@libp2p/yamux'
import { MalformedError } from '../../core/byte-reader-writer.ts'
import { streamsPerConnectionMax } from './data-channel-muxer.ts'
import { frameHeaderBytes, streamWindowBytes, YamuxFrameLimits } from './yamux-frame-limits.ts'

/** A stream with more unread or unsent bytes is reset. */
export const streamBufferBytesMax = 4_194_304

/** No keep-alive pings: they wake each idle pair, and the room sends its own pings. */
const createYamux = yamux({
  enableKeepAlive: false,
  maxInboundStreams: streamsPerConnectionMax,
  maxOutboundStreams: streamsPerConnectionMax,
  streamOptions: {
    inactivityTimeout: Number.POSITIVE_INFINITY,
    maxReadBufferLength: streamBufferBytesMax,
    initialStreamWindowSize: streamWindowBytes,
    maxStreamWindowSize: streamWindowBytes,
  },
})

export function yamuxMuxer(): StreamMuxerFactory {
  const factory = createYamux()
  return {
    protocol: factory.protocol,
    createStreamMuxer(connection) {
      const muxer = factory.createStreamMuxer(connection)
      const limits = new YamuxFrameLimits()
      const handleData = muxer.onData.bind(muxer)
      muxer.onData = bytes => {
        limits.check(bytes)
        handleData(bytes)
        if (muxer.streams.some(isWindowExceeded))
          throw new MalformedError('frame.length: more bytes returned than sent')
      }
      return muxer
    },
  }
}

/**
 * The library adds up window updates without a limit. Whoever sends to a peer that returns too much would hand over all data to
 * the connection, whose buffer nobody counts. The size of the next message follows the window.
 */
const isWindowExceeded = (stream: Stream): boolean =>
  stream instanceof AbstractStream && (stream.maxMessageSize ?? 0) > streamWindowBytes - frameHeaderBytes
