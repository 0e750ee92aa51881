// The signature on a session description, which authenticates a WebRTC connection.

import { enumOf, type Infer, peer, record, uint } from '../../../engine/core/schema.ts'
import { isSignedBy } from '../../base/identity/ed25519-key-pair.ts'
import { signedFormat } from '../../base/identity/signed-format.ts'
import { sessionDescription } from './compact-sdp.ts'

/**
 * DTLS proves that the remote side holds the certificate with this fingerprint, and the signature binds the certificate
 * to both peers and the session. A signaling server therefore cannot intercept the connection, and a replayed offer is
 * useless without the certificate's private key.
 */
const signedStatement = record({
  role: enumOf('offer', 'answer'),
  from: peer,
  to: peer,
  session: uint,
  description: sessionDescription,
})
export type SignedStatement = Infer<typeof signedStatement>

export const encodeSignedStatement = signedFormat('direct connection', signedStatement)

export const isSignatureValid = (statement: SignedStatement, signature: Uint8Array): Promise<boolean> =>
  isSignedBy(statement.from, encodeSignedStatement(statement), signature)
