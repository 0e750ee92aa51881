// A peer connection that can be created before the remote peer is known, because a page's first one is slow to set up.

export interface IceOptions {
  /** STUN and TURN servers. A function is called for each connection, so it can fetch short-lived credentials. */
  readonly iceServers: readonly RTCIceServer[] | (() => Promise<readonly RTCIceServer[]>)
  /** `relay` hides the IP address from the other peers, and needs a TURN server. */
  readonly iceTransportPolicy?: RTCIceTransportPolicy
}

let createdCount = 0
const connectionsPerCollection = 64

export class PreparedPeerConnection {
  readonly connection: RTCPeerConnection
  /** Negotiated out of band with a fixed id, so that neither side has to announce it. */
  readonly channel: RTCDataChannel
  readonly #ice: IceOptions
  /** A room may add or remove its public servers before this connection is used. */
  readonly #initialServers: IceOptions['iceServers']
  #offer: Promise<RTCSessionDescriptionInit> | null = null

  constructor(ice: IceOptions) {
    this.#ice = ice
    this.#initialServers = ice.iceServers
    if (++createdCount % connectionsPerCollection === 0) requestGarbageCollection()
    this.connection = new RTCPeerConnection(
      configurationOf(ice, typeof ice.iceServers === 'function' ? [] : ice.iceServers),
    )
    this.channel = this.connection.createDataChannel('tabswarm', { negotiated: true, id: 0 })
  }

  /** Cached, because some browsers number the sections of a second offer differently. */
  offer(): Promise<RTCSessionDescriptionInit> {
    this.#offer ??= this.connection.createOffer()
    return this.#offer
  }

  /** Starts ICE gathering. */
  async setLocalDescription(own: RTCSessionDescriptionInit): Promise<void> {
    const { iceServers } = this.#ice
    if (typeof iceServers === 'function')
      this.connection.setConfiguration(configurationOf(this.#ice, await iceServers()))
    else if (iceServers !== this.#initialServers)
      this.connection.setConfiguration(configurationOf(this.#ice, iceServers))
    await this.connection.setLocalDescription(own)
  }

  /** Ignores candidates that this browser does not support. */
  addRemoteCandidate(candidate: string): void {
    this.connection.addIceCandidate({ candidate, sdpMLineIndex: 0 }).catch(() => {})
  }
}

/**
 * Chromium counts closed peer connections toward its limit of 500 until they are garbage collected, which may never
 * happen on a quiet page. Allocating a large buffer triggers a collection, and uses almost no memory as long as its
 * pages are untouched.
 */
function requestGarbageCollection(): void {
  crypto.getRandomValues(new Uint8Array(new ArrayBuffer(134_217_728), 0, 1)) // Use it, or a minifier removes it.
}

const configurationOf = (
  { iceTransportPolicy = 'all' }: IceOptions,
  iceServers: readonly RTCIceServer[],
): RTCConfiguration => ({ iceServers: [...iceServers], iceTransportPolicy })

/** Makes the browser start its WebRTC threads and create a certificate early. */
export function preparePeerConnection(ice: IceOptions): PreparedPeerConnection | null {
  const prepared = createPeerConnection(ice)
  prepared?.offer().catch(() => {}) // A dial that uses this offer reports the error.
  return prepared
}

/** Returns null if WebRTC is unavailable or the page has run out of peer connections. Throws on invalid options. */
export function createPeerConnection(ice: IceOptions): PreparedPeerConnection | null {
  if (!isWebRtcAvailable()) return null
  try {
    return new PreparedPeerConnection(ice)
  } catch (error) {
    if ((error as Error).name === 'UnknownError') return null
    throw error
  }
}

export const isWebRtcAvailable = (): boolean => typeof RTCPeerConnection !== 'undefined'
