// WebRTC without a network, for tests in simulated time: peer connections with one data channel, between computers that can
// go offline, slow down or change their address.

import { compactSdp, expandSdp } from '../../../../../src/network/transport/webrtc/compact-sdp.ts'
import { type PathConditions, SimulatedPipe } from '../../simulated-pipe.ts'

const latencyMs = 20
/** Chromium reports a connection as disconnected after this time without an answer. */
const consentTimeoutMs = 5000
const retransmissionMs = 1000

export class SimulatedWebRtc {
  /** What they send or are sent waits until they are back. */
  readonly #offline = new Set<string>()
  /** Computers that reach all others, but not each other. */
  readonly behindSymmetricNat = new Set<string>()
  /** Computers that can open no new connections. */
  readonly withoutUdp = new Set<string>()
  /** What a computer's own network adds to every path. */
  readonly conditions = new Map<string, PathConditions>()
  readonly #addresses = new Map<string, number>()
  /** By ICE user name. */
  readonly connections = new Map<string, SimulatedPeerConnection>()
  createdCount = 0
  /** The computers on one side of a partition. */
  partitioned: ReadonlySet<string> = new Set()
  /** What each computer has sent over data channels. */
  readonly sentBytes = new Map<string, number>()

  /** The class `RTCPeerConnection`. The first of its ICE servers names the computer. */
  readonly PeerConnection = SimulatedPeerConnection.bind(null, this)

  iceServersOf(computer: string): RTCIceServer[] {
    return [{ urls: computer }]
  }

  conditionsOf(computer: string): PathConditions {
    return this.conditions.get(computer) ?? { delayMs: 0, bytesPerSecond: Infinity }
  }

  addressOf(computer: string): number {
    return this.#addresses.get(computer) ?? 0
  }

  /** Its open connections go silent. */
  changeAddress(computer: string): void {
    this.#addresses.set(computer, this.addressOf(computer) + 1)
  }

  setOnline(computer: string, isOnline: boolean): void {
    if (isOnline) this.#offline.delete(computer)
    else this.#offline.add(computer)
  }

  isOnline(computer: string): boolean {
    return !this.#offline.has(computer)
  }
}

class SimulatedPeerConnection extends EventTarget {
  connectionState: RTCPeerConnectionState = 'new'
  iceGatheringState: RTCIceGatheringState = 'new'
  localDescription: RTCSessionDescriptionInit | null = null
  remoteDescription: RTCSessionDescriptionInit | null = null
  onicecandidate: ((event: { candidate: object | null }) => void) | null = null
  onicegatheringstatechange: (() => void) | null = null
  readonly #network: SimulatedWebRtc
  readonly #computer: string
  readonly #user: string
  readonly #channel = new SimulatedDataChannel(this)
  readonly #pipe = new SimulatedPipe(
    () => this.#conditions,
    () => this.#hasPath,
  )
  #address = 0
  #remote: SimulatedPeerConnection | undefined
  #unansweredMs = 0

  constructor(network: SimulatedWebRtc, { iceServers }: RTCConfiguration) {
    super()
    this.#network = network
    this.#computer = `${iceServers![0]!.urls}`
    this.#user = `user${network.createdCount++}`
    network.connections.set(this.#user, this)
  }

  createDataChannel(): SimulatedDataChannel {
    return this.#channel
  }

  async createOffer(): Promise<RTCSessionDescriptionInit> {
    const fingerprint = new Uint8Array(32)
    return {
      type: 'offer',
      sdp: expandSdp({ usernameFragment: this.#user, icePassword: 'password', fingerprint, setup: 'actpass' }),
    }
  }

  async createAnswer(): Promise<RTCSessionDescriptionInit> {
    return { ...(await this.createOffer()), type: 'answer' }
  }

  async setLocalDescription(description: RTCSessionDescriptionInit): Promise<void> {
    this.#address = this.#network.addressOf(this.#computer)
    const candidate = 'candidate:1 1 udp 1 192.0.2.1 5000 typ host'
    this.localDescription = { ...description, sdp: `${description.sdp}a=${candidate}\r\n` }
    this.iceGatheringState = 'complete'
    this.onicecandidate?.({ candidate: { candidate } })
    this.onicecandidate?.({ candidate: null })
  }

  async setRemoteDescription(description: RTCSessionDescriptionInit): Promise<void> {
    this.remoteDescription = description
    this.#remote = this.#network.connections.get(compactSdp(description.sdp!).usernameFragment)
    if (description.type === 'answer') setTimeout(() => this.#connect(), 4 * this.#conditions.delayMs)
  }

  async addIceCandidate(): Promise<void> {}

  close(): void {
    if (this.#isClosed) return
    if (this.#channel.readyState === 'open') this.transmit(null)
    if (!this.#hasPath) this.#pipe.close()
    this.connectionState = 'closed'
    this.#channel.readyState = 'closed'
    this.#network.connections.delete(this.#user)
  }

  /** Null closes the other end. */
  transmit(data: ArrayBuffer | null): void {
    const { sentBytes } = this.#network
    sentBytes.set(this.#computer, (sentBytes.get(this.#computer) ?? 0) + (data?.byteLength ?? 0))
    this.#pipe.send(data?.byteLength ?? 0, () => {
      const channel = this.#remote!.#channel
      if (channel.readyState === 'open')
        channel.dispatchEvent(data === null ? new Event('close') : new MessageEvent('message', { data }))
    })
  }

  get #conditions(): PathConditions {
    const [own, other] = [this, this.#remote ?? this].map(end => this.#network.conditionsOf(end.#computer))
    return {
      delayMs: latencyMs + own!.delayMs + other!.delayMs,
      bytesPerSecond: Math.min(own!.bytesPerSecond, other!.bytesPerSecond),
    }
  }

  get #isClosed(): boolean {
    return this.connectionState === 'closed'
  }

  get #hasPath(): boolean {
    return (
      this.#remote !== undefined &&
      this.#network.partitioned.has(this.#computer) === this.#network.partitioned.has(this.#remote.#computer) &&
      [this, this.#remote].every(
        end => this.#network.isOnline(end.#computer) && this.#network.addressOf(end.#computer) === end.#address,
      )
    )
  }

  #connect(): void {
    const remote = this.#remote
    if (remote === undefined || this.#isClosed || remote.#isClosed) return
    if ([this, remote].every(end => this.#network.behindSymmetricNat.has(end.#computer))) return
    if ([this, remote].some(end => this.#network.withoutUdp.has(end.#computer))) return
    if (!this.#hasPath) return void setTimeout(() => this.#connect(), retransmissionMs)
    for (const end of [this, remote]) {
      end.#channel.readyState = 'open'
      end.#checkConsent()
      end.#channel.onopen?.()
    }
  }

  #checkConsent(): void {
    if (this.#isClosed) return
    this.#unansweredMs = this.#hasPath && !this.#remote!.#isClosed ? 0 : this.#unansweredMs + retransmissionMs
    const before = this.connectionState
    this.connectionState = this.#unansweredMs < consentTimeoutMs ? 'connected' : 'disconnected'
    if (this.connectionState !== before) this.dispatchEvent(new Event('connectionstatechange'))
    setTimeout(() => this.#checkConsent(), retransmissionMs)
  }
}

class SimulatedDataChannel extends EventTarget {
  readyState: RTCDataChannelState = 'connecting'
  readonly bufferedAmount = 0
  onopen: (() => void) | null = null
  readonly #connection: SimulatedPeerConnection

  constructor(connection: SimulatedPeerConnection) {
    super()
    this.#connection = connection
  }

  send(bytes: Uint8Array): void {
    this.#connection.transmit(bytes.slice().buffer)
  }

  close(): void {
    this.#connection.close()
  }
}
