// Meeting without your own server. A newcomer finds one member over public Nostr relays, and members introduce it to
// the rest.

import type { PrivateKey } from '@libp2p/interface'
import type { PeerId } from '../../engine/core/ids.ts'
import { createBrowserWebSocket, type WebSocketFactory } from '../libp2p/web-socket-transport.ts'
import { viaMember } from '../network-adapters/network-adapter.ts'
import type { SignalingProtection } from '../password/signaling-protection.ts'
import { introductionAdapter } from '../room/introductions.ts'
import type { Room } from '../room/room.ts'
import { VersionTracker } from '../versions/version-tracker.ts'
import type { SignalingAdapter } from '../webrtc/dialer.ts'
import { stayConnectedWithHosts } from './host-connections.ts'
import { nostrAdapter } from './network-adapter.ts'
import { publicNostrRelays } from './public-relays.ts'
import { serverClockOffsetMs } from './server-clock.ts'

export interface MeetAnywhereOptions {
  readonly self: PeerId
  /** The key of `self`. */
  readonly privateKey: PrivateKey
  readonly rendezvousId: string
  readonly versions?: VersionTracker
  readonly relays?: readonly string[] | undefined
  readonly openWebSocket?: WebSocketFactory | undefined
  readonly protection: SignalingProtection
  readonly onStatus: (url: string, error: string | null) => void
}

export interface MeetingAnywhere {
  readonly signalingAdapters: readonly SignalingAdapter[]
  /** Call this once the room exists. */
  start(room: Room): void
}

export function meetAnywhere({
  self,
  privateKey,
  rendezvousId,
  versions = new VersionTracker(),
  relays = publicNostrRelays,
  openWebSocket = createBrowserWebSocket,
  protection: { throughServer },
  onStatus,
}: MeetAnywhereOptions): MeetingAnywhere {
  const introductions = introductionAdapter(self)
  const clockOffsetMs = serverClockOffsetMs()
  const nostr = nostrAdapter({
    self,
    privateKey,
    rendezvousId,
    versions,
    relays,
    openWebSocket,
    clockOffsetMs,
    onStatus,
  })
  return {
    signalingAdapters: [
      { name: viaMember, adapter: throughServer(introductions) },
      { name: 'nostr', adapter: throughServer(nostr), isForSignalingOnly: true },
    ],
    start(room) {
      introductions.useConnectionsOf(room)
      stayConnectedWithHosts(room, introductions.peers)
      // A peer that has lost its connections needs the relays to get them back.
      let members = ''
      const updateMembers = () => {
        const reachable = [...room.peers.values()].filter(({ isReachable }) => isReachable).map(({ id }) => id)
        if (`${reachable}` !== members) nostr.setMembers(reachable)
        members = `${reachable}`
      }
      room.subscribe(updateMembers)
      updateMembers()
      room.on('network-change', ({ isOnline }) => isOnline && nostr.retryNow())
    },
  }
}
