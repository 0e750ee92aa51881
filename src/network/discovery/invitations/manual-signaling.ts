// A WebRTC connection with manual signaling. The offer and the answer each contain all ICE candidates, and people pass
// them on by hand, which can take minutes.

import type { Port } from '../../transport/message-ports/message-port.ts'
import { closePeerConnection } from '../../transport/webrtc/close-peer-connection.ts'
import { compactSdp, expandSdp } from '../../transport/webrtc/compact-sdp.ts'
import { DataChannelPort } from '../../transport/webrtc/data-channel-port.ts'
import { iceGatheringCompleted } from '../../transport/webrtc/ice-gathering.ts'
import {
  type IceOptions,
  isWebRtcAvailable,
  PreparedPeerConnection,
} from '../../transport/webrtc/prepared-peer-connection.ts'
import { formatCandidate, parseCandidates } from './ice-candidate-format.ts'
import { InvitationError } from './invitation-error.ts'
import type { ConnectionEndpoint } from './text-format.ts'

export interface ManualConnection {
  /** Resolves when the data channel opens, which may never happen: the caller sets the time limit. */
  readonly port: Promise<Port>
  createOffer(): Promise<ConnectionEndpoint>
  acceptOffer(offer: ConnectionEndpoint): Promise<ConnectionEndpoint>
  acceptAnswer(answer: ConnectionEndpoint): Promise<void>
  close(): void
}

export function createManualConnection(ice: IceOptions): ManualConnection {
  if (!isWebRtcAvailable()) throw new InvitationError('unreachable', 'invitation: this browser has no WebRTC')
  const prepared = new PreparedPeerConnection(ice)
  const { connection, channel } = prepared
  // Ignore ICE failures, which are expected until the answer has been applied.
  const port = new Promise<Port>(resolve => {
    channel.onopen = () => resolve(new DataChannelPort(connection, channel))
  })
  const describe = async (own: RTCSessionDescriptionInit): Promise<ConnectionEndpoint> => {
    await prepared.setLocalDescription(own)
    await iceGatheringCompleted(connection)
    const sdp = connection.localDescription!.sdp
    const candidates = parseCandidates(sdp)
    if (candidates.length > 0) return { description: compactSdp(sdp), candidates }
    throw new InvitationError('unreachable', 'invitation: this browser found no ICE candidates')
  }
  const applyRemoteDescription = async (type: 'offer' | 'answer', endpoint: ConnectionEndpoint): Promise<void> => {
    const sdp =
      expandSdp(endpoint.description) +
      endpoint.candidates.map(candidate => `a=${formatCandidate(candidate)}\r\n`).join('')
    await connection.setRemoteDescription({ type, sdp })
  }
  return {
    port,
    createOffer: async () => describe(await prepared.offer()),
    async acceptOffer(offer) {
      // Make the inviter the DTLS client. As the server, it would latch on to the first ClientHello, even one from
      // someone else who scanned the code.
      await applyRemoteDescription('offer', { ...offer, description: { ...offer.description, setup: 'active' } })
      return await describe(await connection.createAnswer())
    },
    acceptAnswer: answer => applyRemoteDescription('answer', answer),
    close: () => closePeerConnection(connection, channel),
  }
}
