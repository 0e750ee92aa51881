// Makes `for await` end on every stream of a muxer.

import type { Stream, StreamMuxer } from '@libp2p/interface'

/**
 * Libp2p's `for await` never ends on a stream that the remote side closed before the loop began. That is common here,
 * because a short response arrives in the same chunk as the protocol negotiation.
 */
export function withFiniteIteration(muxer: StreamMuxer): StreamMuxer {
  const patch = (stream: Stream): Stream => {
    const iterate = stream[Symbol.asyncIterator].bind(stream)
    stream[Symbol.asyncIterator] = async function* () {
      const isComplete = stream.remoteWriteStatus === 'closed'
      if (isComplete && stream.readBufferLength === 0) return
      for await (const bytes of { [Symbol.asyncIterator]: iterate }) {
        yield bytes
        if (isComplete) return // The whole buffer is delivered as one message.
      }
    }
    return stream
  }
  const createStream = muxer.createStream.bind(muxer)
  muxer.createStream = async options => patch(await createStream(options))
  muxer.addEventListener('stream', ({ detail }) => patch(detail))
  return muxer
}
