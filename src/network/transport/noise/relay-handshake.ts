// Secures a connection to a relay with Noise XX, since neither side knows the other's key in advance. The first message is only
// a random public key, so it travels in the URL, and the relay answers it as soon as the connection opens.

import { publicKeyFromRaw } from '@libp2p/crypto/keys'
import type { PeerId as Libp2pPeerId, PrivateKey } from '@libp2p/interface'
import { peerIdFromPublicKey } from '@libp2p/peer-id'
import { equalBytes } from '@noble/ciphers/utils.js'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { utf8Encode } from '../../../engine/core/bytes.ts'
import { peerId } from '../../../engine/core/ids.ts'
import type { HandshakeSignal } from '../../base/async/handshake-deadline.ts'
import { fromBase64Url, toBase64Url } from '../../base/encoding/base64url.ts'
import { agreementKey, agreementKeyBytes, agreementKeyOf, publicAgreementKeyOf } from '../../base/identity/x25519.ts'
import { firstMessageParameter, type Port } from '../message-ports/message-port.ts'
import { Handshake } from './handshake.ts'
import { securePort } from './noise-port.ts'

export interface AuthenticatedPort {
  readonly port: Port
  readonly remotePeer: Libp2pPeerId
}

export async function connectToRelay(
  relayUrl: string,
  privateKey: PrivateKey,
  openPort: (url: string) => Promise<Port>,
  signal: HandshakeSignal,
): Promise<AuthenticatedPort> {
  const handshake = await startHandshake(privateKey, true)
  const url = new URL(relayUrl)
  url.searchParams.set(firstMessageParameter, toBase64Url(await handshake.writeMessage()))
  signal.throwIfAborted()
  return await securePort(await openPort(url.href), signal, async channel => {
    const remotePeer = identityIn(await handshake.readMessage(await channel.receive()), handshake)
    channel.send(await handshake.writeMessage(privateKey.publicKey.raw))
    return { remotePeer, ciphers: handshake.split() }
  })
}

/** `url` is that of the client's request. If the first message is not in it, it is expected on the port. */
export function acceptRelayClient(
  url: string,
  privateKey: PrivateKey,
  port: Port,
  signal: HandshakeSignal,
): Promise<AuthenticatedPort> {
  return securePort(port, signal, async channel => {
    const encoded = new URLSearchParams(url.split('?')[1]).get(firstMessageParameter)
    const firstMessage = encoded === null ? await channel.receive() : fromBase64Url(encoded)
    const handshake = await startHandshake(privateKey, false)
    await handshake.readMessage(firstMessage)
    channel.send(await handshake.writeMessage(privateKey.publicKey.raw))
    const remotePeer = identityIn(await handshake.readMessage(await channel.receive()), handshake)
    return { remotePeer, ciphers: handshake.split() }
  })
}

async function startHandshake(privateKey: PrivateKey, isInitiator: boolean): Promise<Handshake> {
  const [staticKey, ephemeralKey] = await Promise.all([agreementKeyOf(privateKey), agreementKey()])
  return new Handshake({ isInitiator, prologue: utf8Encode('tabswarm relay'), staticKey, ephemeralKey })
}

/** The payload is the sender's Ed25519 key. Its static key must be the equivalent one, which the handshake has authenticated. */
function identityIn(payload: Uint8Array, { remoteStaticKey = new Uint8Array(0) }: Handshake): Libp2pPeerId {
  // Libp2p would take other lengths for other types of keys.
  if (payload.length !== agreementKeyBytes) throw new MalformedError('identity: expected an Ed25519 key')
  const identity = peerIdFromPublicKey(publicKeyFromRaw(payload))
  if (!equalBytes(publicAgreementKeyOf(peerId(identity.toString())), remoteStaticKey))
    throw new MalformedError('identity: it does not match the static key')
  return identity
}
