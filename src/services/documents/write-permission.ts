// Write access for documents with an owner. The owner signs a writer's public key, and that key signs the writer's peer ID. The room
// authenticates every sender, so the updates themselves need no signatures.

import {
  publicKeyBytes,
  publicKeyOf,
  secretKeyBytes,
  sign,
  signatureBytes,
  verifySignature,
} from '../../algorithms/crypto/ed25519.ts'
import { sha256 } from '../../algorithms/crypto/hash.ts'
import { concatBytes, fromHex, toHex, utf8Encode } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, peer, record } from '../../engine/core/schema.ts'
import { signedFormat } from '../../network/base/identity/signed-format.ts'
import { documentIdBytes, type WriterProof } from './network/messages.ts'

const peerProofMessage = signedFormat('writer proof', record({ document: bytesOf(documentIdBytes), peer }))

/** A writer's secret key and its grant, in hexadecimal. An owner needs no grant. */
export interface WritePermit {
  readonly secretKey: string
  readonly grant?: string
}

/** The key pair of an owner or a writer, in hexadecimal. */
export interface DocumentKeys {
  readonly secretKey: string
  readonly publicKey: string
}

/** Documents with the same name and different owners are different documents. */
export interface DocumentIdentity {
  readonly name: string
  /** The owner's public key. Without one, everyone may write. */
  readonly owner?: string | undefined
}

/** Thrown when a document key is malformed or a permit is not valid for the document. */
export class PermissionError extends Error {
  override readonly name = 'PermissionError'
}

/** Creates a key pair for a document's owner or for a writer. Your app is responsible for storing it. */
export function newDocumentKeys(): DocumentKeys {
  const secret = crypto.getRandomValues(new Uint8Array(secretKeyBytes))
  return { secretKey: toHex(secret), publicKey: toHex(publicKeyOf(secret)) }
}

/** Uses the owner's `secretKey` to sign a grant that lets `writerKey` edit the named document in any room. It cannot be revoked. */
export function grantWriting({
  name,
  secretKey,
  writerKey,
}: {
  name: string
  secretKey: string
  writerKey: string
}): string {
  const ownerSecret = bytesFromHex('secretKey', secretKey, secretKeyBytes)
  const owner = toHex(publicKeyOf(ownerSecret))
  const message = grantMessage(documentIdOf({ name, owner }), bytesFromHex('writerKey', writerKey, publicKeyBytes))
  return toHex(sign({ secretKey: ownerSecret, message }))
}

/** A hash that identifies the document without revealing its name. */
export function documentIdOf({ name, owner }: DocumentIdentity): Uint8Array {
  const ownerKey = owner === undefined ? new Uint8Array() : bytesFromHex('owner', owner, publicKeyBytes)
  return sha256(concatBytes(utf8Encode('tabswarm document 1 '), sha256(ownerKey), utf8Encode(name))).slice(
    0,
    documentIdBytes,
  )
}

/** Creates the proof that is sent to peers. Throws `PermissionError` if the permit is not valid for this document. */
export function createWriterProof(
  identity: DocumentIdentity,
  peer: PeerId,
  { secretKey: secret, grant }: WritePermit,
): WriterProof {
  const document = documentIdOf(identity)
  const secretKey = bytesFromHex('permit.secretKey', secret, secretKeyBytes)
  const writer = publicKeyOf(secretKey)
  const writerProof: WriterProof = {
    writer,
    // An owner signs a grant for its own key, so that peers verify all proofs alike.
    grant:
      grant === undefined
        ? sign({ secretKey, message: grantMessage(document, writer) })
        : bytesFromHex('permit.grant', grant, signatureBytes),
    proof: sign({ secretKey, message: peerProofMessage({ document, peer }) }),
  }
  if (mayWrite(identity, peer, writerProof)) return writerProof
  throw new PermissionError('permit.grant: expected one that the owner signed for this key and this document')
}

/** Verifies a peer's proof. Without an owner, everyone may write. */
export function mayWrite({ name, owner }: DocumentIdentity, peer: PeerId, writerProof: WriterProof | null): boolean {
  if (owner === undefined) return true
  if (writerProof === null) return false
  const document = documentIdOf({ name, owner })
  const { writer, grant, proof } = writerProof
  return (
    verifySignature({ publicKey: fromHex(owner), message: grantMessage(document, writer), signature: grant }) &&
    verifySignature({ publicKey: writer, message: peerProofMessage({ document, peer }), signature: proof })
  )
}

/** Users save their grants, so these bytes cannot change. */
const grantMessage = (document: Uint8Array, writer: Uint8Array): Uint8Array =>
  concatBytes(utf8Encode('tabswarm writer 1 '), document, writer)

function bytesFromHex(field: string, hex: string, bytes: number): Uint8Array {
  if (hex.length === 2 * bytes && /^[0-9a-f]*$/.test(hex)) return fromHex(hex)
  throw new PermissionError(`${field}: expected ${2 * bytes} hexadecimal digits, got ${hex.length} characters`)
}
