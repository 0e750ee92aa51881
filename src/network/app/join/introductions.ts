// Members forward signaling between the peers that they are connected to, so a newcomer that reaches one member can
// reach the rest without a server.

import { assert } from '../../../engine/core/assert.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { bytesOf } from '../../../engine/core/schema.ts'
import { sleep } from '../../base/async/sleep.ts'
import { ForwardingLimit } from '../../base/limits/forwarding-limit.ts'
import { TokenBucket } from '../../base/limits/rate-limiter.ts'
import { MessageForwarder, type NeighborLink } from '../../discovery/message-forwarder.ts'
import { introductionsChannelName } from '../../messaging/messages.ts'
import { defaultLimits } from '../../room/limits.ts'
import type { Room } from '../../room/room.ts'
import { bufferedBytesHighWaterMark } from '../../transport/message-ports/message-port.ts'
import {
  assertMessageFits,
  type NetworkAdapter,
  type NetworkAdapterListener,
  viaMember,
  viaOtherPeers,
} from '../../transport/network-adapter.ts'

export interface IntroductionAdapter extends NetworkAdapter {
  /** Call this once, with the room whose signaling this adapter carries. */
  useConnectionsOf(room: Room): void
}

/** Leaves room for both peer IDs within one room message. */
const introductionBytesMax = 131_072
/** Forwarded traffic counts against our budget at the receiver, so it may use only half of that. */
const linkRate = { perSecond: defaultLimits.messagesPerSecondMax / 2, capacity: defaultLimits.messageBurstMax / 2 }
/** Even two members at this rate leave part of the link to others. */
export const senderRate = { perSecond: 0.4 * linkRate.perSecond, capacity: 0.4 * linkRate.capacity }
/** Our own messages stay well below what a neighbor forwards, because one dropped message breaks a tunnel. */
const ownRate = { perSecond: 0.9 * senderRate.perSecond, capacity: senderRate.capacity / 4 }
/** Signaling ignores backpressure, so its debt has to be capped. */
const sendWaitMsMax = 4000
/** A large message counts as several, so that these rates also limit bytes. */
const bytesPerMessage = 16_384
/** Tunnels batch small messages while they wait. At this cost, 12 senders together stay within one link's rate. */
const smallMessageCost = (12 * ownRate.perSecond) / (0.9 * linkRate.perSecond)

export function introductionAdapter(self: PeerId): IntroductionAdapter {
  let forwarder: MessageForwarder | null = null
  let links = new Map<PeerId, NeighborLink>()
  return {
    self,
    messageBytesMax: introductionBytesMax,
    peers: () => forwarder?.peers() ?? [],
    send(to, bytes) {
      assertMessageFits(bytes, introductionBytesMax)
      return forwarder?.send(to, bytes)
    },
    open(listener: NetworkAdapterListener) {
      assert(forwarder === null, 'a network adapter can only be open once')
      const opened = new MessageForwarder(self, listener)
      forwarder = opened
      for (const [id, link] of links) opened.addNeighbor(id, link)
      return () => {
        if (forwarder === opened) forwarder = null
      }
    },
    useConnectionsOf(room) {
      const channel = room.channel(introductionsChannelName, {
        message: bytesOf(introductionBytesMax),
        mayBeBroadcast: () => false, // Every neighbor of the recipient would forward a copy.
        isTransient: () => true, // Dials are retried, and sessions resend what a tunnel loses.
        reportsUndelivered: false,
        // Signaling includes the password exchange, ICE passwords and IP addresses.
        inspection: { isUpkeep: true, secretFields: 'all' },
      })
      channel.onMessage((from, bytes) => forwarder?.receive(from, bytes))
      const update = () => {
        // A tunnel cannot carry itself.
        const connected = [...room.peers.values()]
          .filter(({ route, isReachable }) => isReachable && route !== viaOtherPeers && route !== viaMember)
          .map(({ id }) => id)
        const before = links
        links = new Map(connected.map(id => [id, before.get(id) ?? linkOver(bytes => channel.send(id, bytes))]))
        for (const id of before.keys()) if (!links.has(id)) forwarder?.removeNeighbor(id)
        for (const [id, link] of links) if (!before.has(id)) forwarder?.addNeighbor(id, link)
      }
      for (const event of ['peer-join', 'peer-change', 'peer-leave'] as const) room.on(event, update)
      update()
    },
  }
}

function linkOver(send: (bytes: Uint8Array) => Promise<void>): NeighborLink {
  const limit = new ForwardingLimit({ linkRate, senderRate, bytesPerMessage })
  const rate = new TokenBucket({ ...ownRate, nowMs: performance.now() })
  let unsentBytes = 0
  return {
    send(bytes) {
      const cost = bytes.length < bytesPerMessage ? smallMessageCost : Math.ceil(bytes.length / bytesPerMessage)
      const waitMs = rate.overdraw(cost, performance.now())
      if (waitMs > sendWaitMsMax) rate.refund(cost)
      unsentBytes += bytes.length
      const sent = send(bytes).finally(() => (unsentBytes -= bytes.length))
      if (unsentBytes > bufferedBytesHighWaterMark) return sleep(waitMs).then(() => sent)
      return waitMs > 0 ? sleep(waitMs) : undefined
    },
    forward(bytes, from) {
      const release = limit.admit(from, bytes.length)
      if (release !== null) void send(bytes).finally(release)
    },
  }
}
