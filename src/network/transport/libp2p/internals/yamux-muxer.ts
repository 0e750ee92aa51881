// The yamux muxer, with the limits that pages and the relay share.

import type { Stream, StreamMuxerFactory } from '@libp2p/interface'
import { AbstractMessageStream, AbstractStream, AbstractStreamMuxer } from '@libp2p/utils'
import { yamux } from '@libp2p/yamux'
import { assert } from '../../../../engine/core/assert.ts'
import { MalformedError } from '../../../../engine/core/byte-reader-writer.ts'
import { arrayOverheadBytes } from '../../../base/limits/array-overhead.ts'
import { pieceBytesMax } from '../../message-ports/message-port.ts'
import { acceptedStreamsMax } from '../data-channel-muxer.ts'
import { compactBuffer } from './buffer-compaction.ts'
import { limitDecryption } from './noise-message-limits.ts'
import { limitNegotiation } from './stream-negotiation.ts'
import { frameHeaderBytes, streamWindowBytes, YamuxFrameLimits } from './yamux-frame-limits.ts'
import { WindowUpdateCombiner, windowUpdateBytesMin } from './yamux-window-updates.ts'

/** A page opens one stream to a peer, and one per room to a relay. */
const streamsPerConnectionMax = 32
/** A stream with more unread or unsent bytes is reset. */
const streamBufferBytesMax = 4_194_304
/**
 * Per connection: twice the windows of the eight rooms that a relay connection can carry. More is queued only if the
 * peer acknowledges data that it has not read.
 */
const unsentBytesMax = 16 * streamWindowBytes

/** Keep-alive pings are off, because they would wake every idle pair and the room sends its own. */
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

/** The default is the limit for a page. */
export function yamuxMuxer(openedStreamsMax = acceptedStreamsMax): StreamMuxerFactory {
  const factory = createYamux()
  return {
    protocol: factory.protocol,
    createStreamMuxer(connection) {
      const muxer = factory.createStreamMuxer(connection)
      assert(muxer instanceof AbstractStreamMuxer, 'yamux extends the muxer of libp2p')
      assert(connection instanceof AbstractMessageStream, 'noise extends the message stream of libp2p')
      limitDecryption(connection)
      limitReceiving(muxer, new YamuxFrameLimits(openedStreamsMax))
      limitSending(muxer, connection)
      limitStreams(muxer)
      return muxer
    },
  }
}

/**
 * For stock nodes, which grow their windows and may propose several protocols. The muxer above would disconnect them for
 * that. This one only bounds what is buffered, so the caller must limit the connection's byte rate.
 */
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
      const [limits, handleData] = [new YamuxFrameLimits(Number.POSITIVE_INFINITY), muxer.onData.bind(muxer)]
      muxer.onData = bytes => {
        limits.check(bytes)
        handleData(bytes)
      }
      return muxer
    },
  }
}

function limitReceiving(muxer: AbstractStreamMuxer, limits: YamuxFrameLimits): void {
  const handleData = muxer.onData.bind(muxer)
  let retainedBytes = 0
  muxer.onData = bytes => {
    retainedBytes += bytes.byteLength + arrayOverheadBytes * limits.check(bytes)
    handleData(bytes)
    if (muxer.streams.some(isWindowExceeded)) throw new MalformedError('frame.length: more bytes returned than sent')
    for (const stream of muxer.streams) avoidSillyWindow(stream)
    if (retainedBytes < streamWindowBytes) return
    retainedBytes = 0
    // A paused stream keeps each frame as a view of the message that carried it, so one byte can retain 64 kB.
    for (const stream of muxer.streams) compactBuffer(stream, 'readBuffer')
  }
}

function limitSending(muxer: AbstractStreamMuxer, connection: AbstractMessageStream): void {
  connection.maxWriteBufferLength = unsentBytesMax
  const windowUpdates = new WindowUpdateCombiner()
  const send = muxer.send.bind(muxer)
  muxer.send = bytes => {
    if (connection.writeStatus === 'closed') return true // The library would throw, even in `abort()`.
    const frame = windowUpdates.filter(bytes, muxer.streams)
    return frame === null || send(frame)
  }
}

function limitStreams(muxer: AbstractStreamMuxer): void {
  const [accept, create] = [muxer.onRemoteStream.bind(muxer), muxer.onCreateStream.bind(muxer)]
  muxer.onRemoteStream = stream => {
    if (muxer.status === 'open') accept(sendInPieces(limitNegotiation(stream)))
    else stream.abort(new Error('its connection has ended')) // The library would accept it and never close it.
  }
  muxer.onCreateStream = options => sendInPieces(limitNegotiation(create(options) as AbstractStream))
}

/** Leaves room for headers, so that a tunnel's frame fits into a single frame of the relay connection. */
const splitFrameBytes = pieceBytesMax - 256

/** The library would send a whole window as one frame, of which the receiver sees nothing until its last byte. */
function sendInPieces(stream: AbstractStream): AbstractStream {
  const sendData = stream.sendData.bind(stream)
  stream.sendData = bytes => sendData(bytes.byteLength > pieceBytesMax ? bytes.sublist(0, splitFrameBytes) : bytes)
  return stream
}

/**
 * The library adds up window updates without limit, so a peer could make us move all queued data to the connection at
 * once. `maxMessageSize` tracks the window.
 */
const isWindowExceeded = (stream: Stream): boolean =>
  stream instanceof AbstractStream && (stream.maxMessageSize ?? 0) > streamWindowBytes - frameHeaderBytes

/**
 * Silly window avoidance, as in TCP. The library would fill a 13-byte window with 13 frames. Honest updates are twice
 * this threshold.
 */
function avoidSillyWindow(stream: AbstractStream): void {
  if (stream.maxMessageSize !== undefined && stream.maxMessageSize < windowUpdateBytesMin / 2) stream.maxMessageSize = 0
}
