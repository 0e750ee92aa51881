// What an inspector draws from. A plain room, a page's swarm and a live lab each provide it.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Room } from '../../network/room/room.ts'
import { type PeerRoute, viaOtherPeers } from '../../network/transport/network-adapter.ts'
import type { FaultControls } from '../page/injected-faults.ts'
import { colorCount } from '../page/person.ts'

export type InspectedRoom = Pick<
  Room,
  'self' | 'name' | 'address' | 'peers' | 'isConnected' | 'subscribe' | 'tap' | 'linkTo'
>

export interface NetworkMember {
  readonly id: PeerId
  readonly name: string
  /** An index into `personColors`. */
  readonly color: number
  readonly isOnline: boolean
}

/** A tab or a device, and the peers that it runs. */
interface NetworkWindow {
  readonly title: string
  readonly peers: readonly PeerId[]
  readonly isOwn: boolean
}

export interface NetworkLink {
  readonly a: PeerId
  readonly b: PeerId
  readonly route: PeerRoute
}

export interface NetworkView {
  readonly members: readonly NetworkMember[]
  /** A member whose place is unknown is in none of them. */
  readonly windows: readonly NetworkWindow[]
  readonly links: readonly NetworkLink[]
  /** A sentence or two about the network as a whole. */
  readonly note?: string
}

export interface InspectorSource {
  /** The members that run on this page, its own peer first. Only their messages and links can be inspected. */
  readonly rooms: readonly InspectedRoom[]
  /** Null makes the inspector read-only. */
  readonly faults: FaultControls | null
  /** If present, a channel whose name starts with none of these counts as upkeep. */
  readonly channelPrefixes?: readonly string[]
  view(t: Translator): NetworkView
  /** Calls the listener when the rooms, the view or the faults change. */
  subscribe(listener: () => void): () => void
}

/** A member knows only its own links, and not where the others run. */
export const sourceOfRoom = (room: InspectedRoom): InspectorSource => ({
  rooms: [room],
  faults: null,
  subscribe: room.subscribe,
  view(t) {
    const peers = [...room.peers.values()]
    const members = [{ id: room.self, name: room.name, isReachable: room.isConnected }, ...peers]
    return {
      members: members.map(({ id, name, isReachable }, index) => ({
        id,
        name: name || id.slice(-4),
        color: index % colorCount,
        isOnline: isReachable,
      })),
      windows: [{ title: t('This tab'), peers: [room.self], isOwn: true }],
      links: peers
        .filter(({ route }) => route !== viaOtherPeers)
        .map(({ id, route }) => ({ a: room.self, b: id, route })),
    }
  },
})

/** The same for both directions. */
export const pairKey = (a: PeerId, b: PeerId): string => (a < b ? `${a} ${b}` : `${b} ${a}`)
