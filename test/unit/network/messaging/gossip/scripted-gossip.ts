// Ann's room, with the real member table and failure detector. The test plays gossipsub and her only neighbor, Eve.

import { vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { decodeOrNull, encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { untypedMessage } from '../../../../../src/network/messaging/channel-registry.ts'
import {
  type BroadcastContent,
  type BroadcastMessage,
  decodeBroadcast,
} from '../../../../../src/network/messaging/gossip/broadcast-message.ts'
import { FailureDetector } from '../../../../../src/network/messaging/gossip/failure-detector.ts'
import type { GossipListener } from '../../../../../src/network/messaging/gossip/gossipsub.ts'
import {
  type Announcement,
  type MemberEntry,
  type MembershipMessage,
  type RoomMessage,
  roomMessage,
} from '../../../../../src/network/messaging/messages.ts'
import type { RoomLimits } from '../../../../../src/network/room/limits.ts'
import { join } from '../../room/in-memory-rooms.ts'

export const [ann, bob, cleo, eve] = [peerId('ann'), peerId('bob'), peerId('cleo'), peerId('eve')]
const signature = new Uint8Array(64)

/** Ann has discovered the `others`, but is not connected to them. */
export async function joinLargeRoom(others: readonly PeerId[], limits: Partial<RoomLimits> = {}) {
  vi.useFakeTimers()
  let listener!: GossipListener
  const published: BroadcastMessage[] = []
  const network = new InMemoryNetwork()
  const statusOfEve = {
    isReachable: true,
    roundTripMs: 0,
    bufferedBytes: 0,
    isClosing: false,
    congestedMs: 0,
    stalledMs: 0,
  }
  const room = join(network, ann, {
    adapter: {
      ...network.adapter(ann),
      unconnectedPeers: () => others,
      hasMet: peer => peer === eve || others.includes(peer),
      statusOf: peer => (peer === eve ? statusOfEve : undefined),
    },
    limits,
    async openGossip(opened) {
      listener = opened
      return {
        connected() {},
        disconnected() {},
        receive() {},
        async close() {},
        backlogOf: () => undefined,
        meshNeighbors: () => new Set([eve]),
        subscribers: () => new Set([eve]),
        publish: async bytes => void published.push(decodeBroadcast(bytes)!),
        trackMembers: options => new FailureDetector(options, { sign: () => signature, verify: () => true }),
      }
    },
  })
  /** What Ann has sent to Eve about the member table. */
  const sent: MembershipMessage[] = []
  const adapterOfEve = network.adapter(eve)
  adapterOfEve.open({
    peersChanged() {},
    receive(from, bytes) {
      const message = decodeOrNull(roomMessage, bytes, 'room')
      if (from === ann && message?.type === 'membership') sent.push(message.message)
    },
  })
  const send = async (message: RoomMessage) => {
    void adapterOfEve.send(ann, encodeWithSchema(roomMessage, message))
    await vi.advanceTimersByTimeAsync(50)
  }
  const tell = (message: MembershipMessage) => send({ type: 'membership', message })
  const profile = { name: '', presence: '', session: 1, number: 0 }
  await send({ type: 'hello', epoch: 0, ...profile, expectsReply: false })
  await tell({ type: 'summary', hashes: [], expectsReply: false })
  const sentEntriesOf = (member: PeerId) =>
    sent
      .flatMap(message => ('entries' in message ? message.entries : []))
      .filter(entry => entry.announcement.member === member)
  const gossip = (author: PeerId, firstFrom: PeerId, message: BroadcastMessage) => {
    const bytes = encodeWithSchema(roomMessage, message)
    const isForwarded = listener.shouldForward(author, bytes)
    if (isForwarded) listener.received(author, bytes, { firstFrom, duplicatesFrom: new Set() })
    return isForwarded
  }
  return {
    room,
    network,
    published,
    sent,
    statusOfEve,
    tell,
    sentEntriesOf,
    /** A list of newcomers that proves a broadcast fresh. */
    proof: [sentEntriesOf(ann)[0]!.announcement.session],
    /** Eve passes on an entry, by default of Bob. */
    announce(fields: Partial<Announcement> = {}, status: MemberEntry['status'] = 'alive') {
      const announcement = { ...profile, member: bob, incarnation: 1, ...fields }
      return tell({ type: 'entries', entries: [{ announcement, signature, status }] })
    },
    /** A broadcast arrives straight from its author. */
    hear: (author: PeerId, number: number, content: BroadcastContent) =>
      gossip(author, author, { ...content, session: 1, number, name: '', newcomers: [] }),
    /** Eve passes on a broadcast of Bob. Returns whether Ann forwards it. */
    forward(session: number, number: number, newcomers: number[] = []) {
      const bytes = encodeWithSchema(untypedMessage, Uint8Array.of(number))
      const content = { type: 'broadcast', channel: '', bytes, isTransient: false } as const
      return gossip(bob, eve, { ...content, name: '', session, number, newcomers })
    },
    /** The sessions that Ann's next broadcast lists. */
    async nextNewcomers() {
      await room.broadcast(0)
      return published.at(-1)!.newcomers
    },
  }
}
