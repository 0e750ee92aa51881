// The room for documents that have no room name. Its only transport is BroadcastChannel, so nothing leaves the browser,
// even on a page served by a relay.

import { peerId } from '../../engine/core/ids.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { broadcastChannelAdapter } from '../../network/discovery/broadcast-channel.ts'
import { Room } from '../../network/room/room.ts'
import type { NetworkAdapter } from '../../network/transport/network-adapter.ts'

export function joinBrowserRoom(): Room {
  const tabs = broadcastChannelAdapter({ channel: 'tabswarm private documents', self: peerId(randomId()) })
  // The room ID is part of each document's table name. An empty one selects the same tables as `openDocument(null, name)`.
  return new Room({ adapter: reopenOnPageShow(tabs), id: '' })
}

/** The adapter closes on `pagehide`, but the back-forward cache can bring the page back. */
const reopenOnPageShow = (adapter: NetworkAdapter): NetworkAdapter => ({
  ...adapter,
  open(listener) {
    let close = adapter.open(listener)
    const reopen = ({ persisted }: PageTransitionEvent) => {
      if (!persisted) return
      close()
      listener.peersChanged([])
      close = adapter.open(listener)
    }
    globalThis.addEventListener?.('pageshow', reopen)
    return () => {
      globalThis.removeEventListener?.('pageshow', reopen)
      close()
    }
  },
})
