// Secures a tunnel between two peers. Their IDs contain their public keys, so Noise KK needs just one round trip, and no
// signatures. In a room with a key, KKpsk0 also proves that both have it.

import type { PrivateKey } from '@libp2p/interface'
import { utf8Encode } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { HandshakeSignal } from '../../base/async/handshake-deadline.ts'
import { agreementKey, agreementKeyOf, publicAgreementKeyOf } from '../../base/identity/x25519.ts'
import type { Port } from '../message-ports/message-port.ts'
import { Handshake } from './handshake.ts'
import { securePort } from './noise-port.ts'

export interface TunnelEnd {
  readonly self: PeerId
  readonly privateKey: PrivateKey
  readonly roomId: string
  readonly presharedKey: Uint8Array | null
  readonly peer: PeerId
  readonly isInitiator: boolean
}

/**
 * A relay can replay the first message, so the responder knows that the initiator is really there only once data arrives. Only the
 * initiator can read what the responder sends until then.
 */
export async function secureTunnel(port: Port, end: TunnelEnd, signal: HandshakeSignal): Promise<Port> {
  const { self, privateKey, roomId, presharedKey, peer, isInitiator } = end
  const secured = await securePort(port, signal, async channel => {
    const [staticKey, ephemeralKey] = await Promise.all([agreementKeyOf(privateKey), agreementKey()])
    const handshake = new Handshake({
      isInitiator,
      // A peer may have one identity in several rooms, and a relay must not splice a tunnel from one into another. The IDs are
      // here because several Ed25519 keys give the same shared secrets.
      prologue: utf8Encode(`tabswarm tunnel ${roomId} ${isInitiator ? `${self} ${peer}` : `${peer} ${self}`}`),
      staticKey,
      ephemeralKey,
      known: { remoteStaticKey: publicAgreementKeyOf(peer), presharedKey },
    })
    if (isInitiator) channel.send(await handshake.writeMessage())
    await handshake.readMessage(await channel.receive())
    if (!isInitiator) channel.send(await handshake.writeMessage())
    return { ciphers: handshake.split() }
  })
  return secured.port
}
