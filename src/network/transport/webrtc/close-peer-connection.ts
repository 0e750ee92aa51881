// Closes peer connections without leaking them. Chromium never frees one that is closed while a state change is waiting
// to be dispatched, and keeps counting it toward its limit of 500.

/** A busy page never gets to its background tasks, so they need a deadline. */
export const closeDelayMsMax = 1000

/**
 * Closes in a background task, which runs only when no event is pending. A settled connection is closed immediately,
 * because a page entering the back/forward cache runs no more tasks.
 */
export function closePeerConnection(connection: RTCPeerConnection, channel: RTCDataChannel): void {
  channel.close()
  const isSettled = connection.iceGatheringState === 'complete' && connection.connectionState === 'connected'
  const close = () => connection.close()
  if (isSettled || globalThis.scheduler === undefined) return close()
  void scheduler.postTask(close, { priority: 'background' })
  setTimeout(close, closeDelayMsMax)
}
