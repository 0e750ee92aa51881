// The room for documents that have no room name. Its only transport is BroadcastChannel, so nothing leaves the browser,
// even on a page served by a relay.

import { peerId } from '../../engine/core/ids.ts'
import { browserLocks } from '../../network/identity/cross-tab-lock.ts'
import { randomId } from '../../network/identity/random-id.ts'
import { broadcastChannelAdapter } from '../../network/network-adapters/broadcast-channel.ts'
import type { NetworkAdapter } from '../../network/network-adapters/network-adapter.ts'
import { Room } from '../../network/room/room.ts'

export async function joinBrowserRoom(): Promise<Room> {
  const [tabIndex, release] = await claimTabIndex()
  const tabs = broadcastChannelAdapter({ channel: 'tabswarm private documents', self: peerId(randomId()) })
  // The room ID is part of each document's table name. An empty one selects the same tables as `openDocument(null, name)`.
  const room = new Room({ adapter: reopenOnPageShow(tabs), id: '', tabIndex })
  room.onLeave(release)
  return room
}

/** The index only picks the tab's name, so it is not worth the slow fallback for browsers without Web Locks. */
async function claimTabIndex(): Promise<[number, () => void]> {
  for (let index = 0; globalThis.navigator?.locks !== undefined; index++) {
    const lock = browserLocks().acquire(`tabswarm private documents ${index}`, 0)
    const release = await lock.catch(() => () => {}) // Browsers that block storage refuse locks.
    if (release !== null) return [index, release]
  }
  return [0, () => {}]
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
