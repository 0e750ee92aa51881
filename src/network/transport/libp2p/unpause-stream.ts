// Resumes a paused libp2p stream whose connection may be closing.

import type { Stream } from '@libp2p/interface'

/** Resuming writes to the connection, which throws if it has just closed. In that case the stream is aborted. */
export function resumeStream(stream: Stream): void {
  if (stream.readStatus !== 'paused') return
  try {
    stream.resume()
  } catch {
    stream.abort(new Error('its connection closed'))
  }
}
