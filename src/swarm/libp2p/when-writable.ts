// Backpressure of libp2p streams.

import type { Stream } from '@libp2p/interface'

/**
 * Resolves when a full stream accepts data again, or closes. `Stream.onDrain()` waits only the first time. After a `drain`, what
 * was buffered can fill the stream again.
 */
export async function whenWritable(stream: Stream): Promise<void> {
  while (stream.writableNeedsDrain && stream.status === 'open') await nextDrainOrClose(stream)
}

const nextDrainOrClose = (stream: Stream): Promise<void> =>
  new Promise(resolve => {
    const events = ['drain', 'close'] as const
    const end = () => {
      for (const event of events) stream.removeEventListener(event, end)
      resolve()
    }
    for (const event of events) stream.addEventListener(event, end)
  })
