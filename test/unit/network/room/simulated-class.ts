// A class whose pages call `joinRoom`, with the whole network stack, in simulated time. Only WebRTC and the servers are replaced.

// Rooms load these on demand. A first load takes real time, during which minutes of simulated time would pass.
import '../../../../src/network/messaging/gossip/gossipsub.ts'
import '../../../../src/network/transport/noise/tunnel-handshake.ts'
import { onTestFinished, vi } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { type CommonJoinOptions, joinRoom } from '../../../../src/network/app/join/join-room.ts'
import * as tabs from '../../../../src/network/discovery/broadcast-channel.ts'
import * as nostrEvents from '../../../../src/network/discovery/nostr/events.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import { FakeSocket } from '../discovery/nostr/fake-socket.ts'
import { SimulatedClock } from '../simulated-clock.ts'
import { SimulatedWebRtc } from '../transport/webrtc/simulated-webrtc.ts'
import { UnconnectedBroadcastChannel } from '../unconnected-broadcast-channel.ts'
import { SimulatedRelay } from './simulated-relay.ts'

/** `relay` is a signaling adapter in memory on which all who are online discover each other. */
export type MeetingPoint = 'relay' | 'nostr'

export interface SimulatedPage {
  readonly computer: string
  /** Of its key. */
  readonly seed: Uint8Array
  readonly room: Room
}

const serverLatencyMs = 50

export class SimulatedClass {
  readonly clock = new SimulatedClock()
  readonly webRtc = new SimulatedWebRtc()
  readonly pages = new Set<SimulatedPage>()
  readonly #meetingPoint: MeetingPoint
  readonly #password: string | undefined
  readonly relay = new SimulatedRelay()
  readonly #nostrSockets = new Map<FakeSocket, string>()
  readonly #offlineIds = new Set<PeerId>()
  #pageCount = 0

  constructor(meetingPoint: MeetingPoint, password?: string) {
    this.#password = password
    this.#meetingPoint = meetingPoint
    vi.stubGlobal('RTCPeerConnection', this.webRtc.PeerConnection)
    vi.stubGlobal('BroadcastChannel', UnconnectedBroadcastChannel)
    if (meetingPoint === 'relay')
      vi.spyOn(tabs, 'broadcastChannelAdapter').mockImplementation(({ self }) => {
        const computer = `computer${this.#pageCount - 1}`
        return this.relay.adapter(self, {
          conditions: () => this.webRtc.conditionsOf(computer),
          isUp: () => this.webRtc.isOnline(computer),
          address: () => this.webRtc.addressOf(computer),
        })
      })
    vi.spyOn(nostrEvents, 'isSignedByAuthor').mockReturnValue(true) // all are honest, and it takes a quarter of the time
    onTestFinished(async () => {
      await this.clock.advanceUntilSettled(Promise.all([...this.pages].map(({ room }) => room.leave())))
      vi.unstubAllGlobals()
      vi.restoreAllMocks()
      vi.resetAllMocks() // Vitest keeps every spy, whose implementation and calls would keep this simulation alive.
    })
  }

  /** A page with the seed of an earlier one has its id. */
  async join(seed: Uint8Array, name: string, options: CommonJoinOptions = {}): Promise<SimulatedPage> {
    const computer = `computer${this.#pageCount++}`
    const joining = joinRoom({
      room: 'class',
      name,
      ...(this.#password !== undefined && { password: this.#password }),
      seed,
      iceServers: this.webRtc.iceServersOf(computer),
      ...(this.#meetingPoint === 'nostr' && { meet: 'anywhere', nostrRelays: ['ws://127.0.0.1/'] }),
      openWebSocket: () => this.#openNostrSocket(computer),
      ...options,
    })
    const page = { computer, seed, room: await this.clock.advanceUntilSettled(joining) }
    this.pages.add(page)
    return page
  }

  async leave(page: SimulatedPage): Promise<void> {
    this.pages.delete(page)
    await this.clock.advanceUntilSettled(page.room.leave())
    if (this.#offlineIds.delete(page.room.self)) this.relay.network.partition(this.#offlineIds)
  }

  /** A blackout. Unlike `setOnline`, it leaves the relay's socket open. */
  setStalled(page: SimulatedPage, isStalled: boolean): void {
    if (this.#meetingPoint === 'relay') this.webRtc.setOnline(page.computer, !isStalled)
    else this.setOnline(page, !isStalled)
  }

  setOnline({ computer, room }: SimulatedPage, isOnline: boolean): void {
    this.webRtc.setOnline(computer, isOnline)
    if (isOnline) this.#offlineIds.delete(room.self)
    else this.#offlineIds.add(room.self)
    this.relay.network.partition(this.#offlineIds)
    if (!isOnline) for (const [socket, owner] of this.#nostrSockets) if (owner === computer) socket.emit('close')
  }

  #openNostrSocket(computer: string): FakeSocket {
    const socket = new FakeSocket()
    const address = this.webRtc.addressOf(computer)
    const isDead = () => this.webRtc.addressOf(computer) !== address
    const emit = socket.emit.bind(socket)
    socket.emit = (...event) => void ((event[0] === 'message' && isDead()) || emit(...event))
    socket.send = text => {
      if (isDead()) return
      const [type, event] = JSON.parse(`${text}`)
      if (type !== 'REQ') return void setTimeout(() => this.#publish(event), serverLatencyMs)
      this.#nostrSockets.set(socket, computer)
      setTimeout(() => socket.emit('message', '["EOSE","room"]'), serverLatencyMs)
    }
    setTimeout(() => socket.emit(this.webRtc.isOnline(computer) ? 'open' : 'close'), serverLatencyMs)
    return socket
  }

  #publish(event: unknown): void {
    for (const socket of this.#nostrSockets.keys())
      if (socket.isClosed) this.#nostrSockets.delete(socket)
      else socket.emit('message', JSON.stringify(['EVENT', 'room', event]))
  }
}
