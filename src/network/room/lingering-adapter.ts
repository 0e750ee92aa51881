// Lingering close of a room's network adapter, as SO_LINGER is for a socket: connections stay open until the members have read
// what was sent to them. Each layer below drops what it still buffers when it is closed.

import type { PeerId } from '../../engine/core/ids.ts'
import { startTimeout } from '../async/unthrottled-timers.ts'
import type { NetworkAdapter } from '../network-adapters/network-adapter.ts'

/** A member that does not answer delays the close by this time. */
export const lingerTimeoutMs = 2000

/** One-byte messages, as in TCP. Messages arrive in order, so a peer that acknowledges has read everything before. */
const [finTag, ackTag] = [0xfe, 0xfd]

/** It can be opened once. `closed` resolves when the inner adapter has been closed. */
export function lingeringAdapter<Inner extends NetworkAdapter>(inner: Inner): Inner & { closed: Promise<void> } {
  /** The members that are waited for; null until the close. */
  let readers: readonly PeerId[] | null = null
  let stopWaiting = () => {}
  let closeInner = () => {}
  const closed = new Promise<void>(resolve => (stopWaiting = resolve)).then(() => closeInner())
  const waitFor = (peers: readonly PeerId[]) => {
    readers = peers
    if (peers.length === 0) stopWaiting()
  }
  return {
    ...inner,
    closed,
    send: (to, bytes) => (readers === null ? inner.send(to, bytes) : undefined),
    open(listener) {
      closeInner = inner.open({
        receive(from, bytes) {
          const tag = bytes.length === 1 ? bytes[0] : null
          if (readers === null) {
            listener.receive(from, bytes) // The room cannot decode our messages, but it charges the sender for them.
            if (tag === finTag) void inner.send(from, Uint8Array.of(ackTag))
          } else if (tag === ackTag || tag === finTag) waitFor(readers.filter(peer => peer !== from)) // It may be leaving too.
        },
        peersChanged(peers) {
          if (readers === null) listener.peersChanged(peers)
          else waitFor(readers.filter(peer => peers.includes(peer)))
        },
      })
      return () => {
        waitFor(inner.peers())
        for (const peer of inner.peers()) void inner.send(peer, Uint8Array.of(finTag))
        const cancelTimeout = startTimeout(lingerTimeoutMs, stopWaiting)
        void closed.then(cancelTimeout)
      }
    },
  }
}
