// The signature on a session description, which authenticates a WebRTC connection.

import type { PeerId } from '../../engine/core/ids.ts'
import { enumOf, peer, record, textOf, uint } from '../../engine/core/schema.ts'
import { encodeWithSchema } from '../encoding/schema-codec.ts'
import { isSignedBy } from '../identity/ed25519-key-pair.ts'
import { type SessionDescription, sessionDescription } from './compact-sdp.ts'

/**
 * DTLS proves that the remote side holds the certificate with this fingerprint, and the signature binds the certificate
 * to both peers and the session. A signaling server therefore cannot intercept the connection, and a replayed offer is
 * useless without the certificate's private key.
 */
const signedStatement = record({
  purpose: textOf(32),
  role: enumOf('offer', 'answer'),
  from: peer,
  to: peer,
  session: uint,
  description: sessionDescription,
})

export interface SignedStatement {
  readonly role: 'offer' | 'answer'
  readonly from: PeerId
  readonly to: PeerId
  readonly session: number
  readonly description: SessionDescription
}

export const encodeSignedStatement = (statement: SignedStatement): Uint8Array =>
  encodeWithSchema(signedStatement, { purpose: 'tabswarm direct connection 1', ...statement })

export const isSignatureValid = (statement: SignedStatement, signature: Uint8Array): Promise<boolean> =>
  isSignedBy(statement.from, encodeSignedStatement(statement), signature)
