// A libp2p transport between the members of a room. A connection is a pair of room streams: the dialing member opens
// `dial/N`, and the other answers with `answer/N`. The room has already authenticated and encrypted them, and they
// survive a change of route.

import {
  type ComponentLogger,
  type Connection,
  type DialTransportOptions,
  type PeerId as Libp2pPeerId,
  type Listener,
  type MessageStreamDirection,
  type PeerStore,
  type Transport,
  transportSymbol,
  type Upgrader,
} from '@libp2p/interface'
import { peerIdFromString } from '@libp2p/peer-id'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import { toError } from '../../../engine/core/to-error.ts'
import { raceWithSignal } from '../../base/async/deadline.ts'
import { randomInteger } from '../../base/identity/random-id.ts'
import type { IncomingStream } from '../../messaging/byte-streams.ts'
import type { Room, RoomPeer } from '../../room/room.ts'
import { libp2pRefusal, libp2pStreamPrefix } from '../../room/room-libp2p.ts'
import { viaOtherPeers } from '../../transport/network-adapter.ts'
import { MemberConnection, type MemberStreams } from './member-connection.ts'

interface MemberTransportComponents {
  readonly upgrader: Upgrader
  readonly peerStore: PeerStore
  readonly logger: ComponentLogger
  readonly connectionManager: { openConnection(address: Multiaddr): Promise<Connection> }
}

const dialPrefix = `${libp2pStreamPrefix}dial/`
const answerPrefix = `${libp2pStreamPrefix}answer/`
const upgradeTimeoutMs = 10_000

/**
 * Libp2p aborts a new connection if it already has one with the same address. If both directions shared an address, two
 * members that dial each other at once would abort both connections.
 */
const addressOf = (member: PeerId, direction: MessageStreamDirection = 'outbound'): Multiaddr =>
  multiaddr(`/memory/${direction === 'outbound' ? 'room' : 'room-inbound'}/p2p/${member}`)

const memberIn = (address: Multiaddr): string | undefined => /^\/memory\/room\/p2p\/(\w+)$/.exec(`${address}`)?.[1]

export class MemberTransport implements Transport {
  readonly [transportSymbol] = true
  readonly [Symbol.toStringTag] = 'tabswarm-members'
  readonly #components: MemberTransportComponents
  /** Dials that await their answer, by member and stream name. */
  readonly #pendingDials = new Map<string, (answer: ReadableStream<Uint8Array>) => void>()
  /** Neighbors that we have dialed on our own initiative since their connection was last lost. */
  readonly #dialedNeighbors = new Set<PeerId>()
  #room: Room | null = null

  constructor(components: MemberTransportComponents) {
    this.#components = components
  }

  attach(room: Room): void {
    this.#room = room
    room.on('peer-join', peer => this.#connectIfNeighbor(room, peer))
    room.on('peer-change', peer => this.#connectIfNeighbor(room, peer))
    room.on('peer-leave', ({ id }) => this.#dialedNeighbors.delete(id))
  }

  /** Makes a member dialable by its ID alone. */
  async storeAddressOf(peer: Libp2pPeerId): Promise<void> {
    const id = peer.toString() as PeerId
    if (this.#room?.peers.has(id)) await this.#components.peerStore.merge(peer, { multiaddrs: [addressOf(id)] })
  }

  async dial(address: Multiaddr, { signal }: DialTransportOptions): Promise<Connection> {
    const member = peerId(memberIn(address)!)
    if (this.#room === null) throw new Error(`${member} is not in the room`)
    const number = randomInteger(32)
    const writer = this.#room.stream(member, { name: dialPrefix + number }).getWriter()
    const key = `${member} ${answerPrefix}${number}`
    try {
      const answer = new Promise<ReadableStream<Uint8Array>>((resolve, reject) => {
        this.#pendingDials.set(key, resolve)
        writer.closed.catch(reject)
      })
      const reader = (await raceWithSignal(signal, answer)).getReader()
      const connection = this.#createConnection(member, 'outbound', { reader, writer })
      return await connection.upgrade(options => this.#components.upgrader.upgradeOutbound(connection, options), signal)
    } catch (error) {
      writer.abort(error).catch(() => {}) // It may have failed already.
      throw error
    } finally {
      this.#pendingDials.delete(key)
    }
  }

  acceptStream(from: PeerId, { name, readable }: IncomingStream): void {
    const resolveDial = this.#pendingDials.get(`${from} ${name}`)
    this.#pendingDials.delete(`${from} ${name}`)
    if (resolveDial !== undefined) return resolveDial(readable)
    const reader = readable.getReader()
    this.#answer(from, name, reader).catch(error => reader.cancel(error).catch(() => {}))
  }

  createListener(): Listener {
    throw new Error('members are accepted without a listener')
  }

  listenFilter(): Multiaddr[] {
    return []
  }

  dialFilter(addresses: Multiaddr[]): Multiaddr[] {
    return addresses.filter(address => memberIn(address) !== undefined)
  }

  async #answer(member: PeerId, name: string, reader: MemberStreams['reader']): Promise<void> {
    if (!name.startsWith(dialPrefix)) throw new Error('the dial was canceled')
    const writer = this.#room!.stream(member, { name: answerPrefix + name.slice(dialPrefix.length) }).getWriter()
    const connection = this.#createConnection(member, 'inbound', { reader, writer })
    const signal = AbortSignal.timeout(upgradeTimeoutMs)
    await connection.upgrade(options => this.#components.upgrader.upgradeInbound(connection, options), signal)
  }

  #createConnection(member: PeerId, direction: MessageStreamDirection, streams: MemberStreams): MemberConnection {
    const connection = new MemberConnection({
      ...streams,
      direction,
      remotePeer: peerIdFromString(member),
      remoteAddr: addressOf(member, direction),
      log: this.#components.logger.forComponent('tabswarm:member'),
      charge: work => this.#room!.charge(member, work),
    })
    connection.addEventListener('close', ({ error }) => error !== undefined && this.#dialedNeighbors.delete(member))
    return connection
  }

  /**
   * Mirrors the room's own connections, because services such as gossipsub use only those that exist. Round-trip
   * measurements cause a `peer-change` every few seconds, which retries a lost connection.
   */
  #connectIfNeighbor(room: Room, { id, route }: RoomPeer): void {
    if (route === viaOtherPeers) this.#dialedNeighbors.delete(id)
    else if (room.self < id && !this.#dialedNeighbors.has(id)) {
      this.#dialedNeighbors.add(id)
      this.#components.connectionManager.openConnection(addressOf(id)).catch(error => {
        if (!toError(error).message.endsWith(libp2pRefusal)) this.#dialedNeighbors.delete(id)
      })
    }
  }
}
