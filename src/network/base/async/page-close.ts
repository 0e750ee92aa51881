// Lets services send their last messages when the page closes. Chromium calls `pagehide` listeners in the order they
// were added, even capturing ones, so a listener of their own would run after the room has closed its connections.

const handlers = new Set<() => void>()

function runHandlers({ persisted }: PageTransitionEvent): void {
  if (!persisted) for (const handler of handlers) handler()
}

/** Must be called before any connection is opened. Further calls have no effect. */
export const listenForPageClose = (): void => globalThis.addEventListener?.('pagehide', runHandlers)

/** Calls `handler` while connections are still open. Returns a function that unsubscribes. */
export function onPageClose(handler: () => void): () => void {
  listenForPageClose()
  handlers.add(handler)
  return () => void handlers.delete(handler)
}
