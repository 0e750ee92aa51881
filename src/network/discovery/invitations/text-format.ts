// The text form of invitations and answers: a signed WebRTC description that is short enough for a QR code or a chat
// message. An invitation never contains the room's key or password.

import { publicKeyFromRaw } from '@libp2p/crypto/keys'
import type { PrivateKey } from '@libp2p/interface'
import { peerIdFromPublicKey } from '@libp2p/peer-id'
import { ByteReader, MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import {
  bool,
  bytesOf,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  textOf,
  uint,
  variantOf,
} from '../../../engine/core/schema.ts'
import { fromBase64Url, toBase64Url } from '../../base/encoding/base64url.ts'
import { encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { isSignedBy, peerIdOfKey } from '../../base/identity/ed25519-key-pair.ts'
import { signedFormat } from '../../base/identity/signed-format.ts'
import { wireVersion } from '../../base/versions/greeting.ts'
import { isValidSessionDescription, sessionDescription } from '../../transport/webrtc/compact-sdp.ts'
import { InvitationError } from './invitation-error.ts'

/** Identifies an invitation within other text. It serves as the greeting, so its form must never change. */
const invitationPrefix = `swarm${wireVersion}.`
/** Fits the longest room name, all six candidates, and a URL around the text. */
export const invitationTextLengthMax = 8192
const roomNameBytesMax = 1024
/** A computer with VPNs has more, so only the most promising are kept. */
export const invitationCandidatesMax = 6
/** Offline computers often have inaccurate clocks. */
export const clockSkewSMax = 120

/** `name` is the mDNS name of a browser that hides its address: the 16 bytes of its UUID. */
const iceCandidate = record({
  kind: enumOf('v4', 'v6', 'name'),
  address: bytesOf(16),
  port: intBetween(1, 65_535),
  isServerReflexive: bool,
})
export type CompactIceCandidate = Infer<typeof iceCandidate>

const endpointFields = { description: sessionDescription, candidates: list(iceCandidate, invitationCandidatesMax) }
const connectionEndpoint = record(endpointFields)
/** Session description and ICE candidates of one side. */
export type ConnectionEndpoint = Infer<typeof connectionEndpoint>

const room = textOf(roomNameBytesMax)
const invitationOrAnswer = variantOf({
  invitation: { key: bytesOf(32), session: uint, room, expiresAtS: uint, ...endpointFields, signature: bytesOf(64) },
  answer: { key: bytesOf(32), session: uint, ...endpointFields, signature: bytesOf(64) },
})

/** The signed content. An answer is bound to one invitation and its sender. */
const encodeStatement = signedFormat(
  'invitation',
  record({ from: peer, to: nullable(peer), session: uint, room, expiresAtS: uint, endpoint: connectionEndpoint }),
)

/** What both sides of an invitation know. */
export interface InvitationTerms {
  readonly session: number
  readonly room: string
  /** In seconds, by the inviter's clock. */
  readonly expiresAtS: number
}

export interface Invitation {
  readonly from: PeerId
  readonly terms: InvitationTerms
  readonly endpoint: ConnectionEndpoint
}

export interface InvitationAnswer {
  readonly from: PeerId
  readonly session: number
  readonly endpoint: ConnectionEndpoint
  /** Whether the answer was signed for this invitation of `self`. */
  isSignedFor(self: PeerId, terms: InvitationTerms): Promise<boolean>
}

export async function encodeInvitation(
  privateKey: PrivateKey,
  terms: InvitationTerms,
  endpoint: ConnectionEndpoint,
): Promise<string> {
  const signature = await privateKey.sign(
    encodeStatement({ from: peerIdOfKey(privateKey), to: null, ...terms, endpoint }),
  )
  return toInvitationText({ type: 'invitation', key: privateKey.publicKey.raw, ...terms, ...endpoint, signature })
}

export async function encodeInvitationAnswer(
  privateKey: PrivateKey,
  to: Invitation,
  endpoint: ConnectionEndpoint,
): Promise<string> {
  const from = peerIdOfKey(privateKey)
  const signature = await privateKey.sign(encodeStatement({ from, to: to.from, ...to.terms, endpoint }))
  const { session } = to.terms
  return toInvitationText({ type: 'answer', key: privateKey.publicKey.raw, session, ...endpoint, signature })
}

/**
 * Decodes pasted text: the invitation itself, or a URL or message that contains it. The signature of an invitation is
 * verified.
 */
export async function decodeInvitationOrAnswer(text: string): Promise<Invitation | InvitationAnswer> {
  const message = parseInvitationText(text)
  const { key, session, signature } = message
  const endpoint: ConnectionEndpoint = { description: message.description, candidates: message.candidates }
  if (
    key.length !== 32 ||
    !isValidSessionDescription(endpoint.description) ||
    !endpoint.candidates.every(isAddressComplete)
  )
    throw new InvitationError('invalid', `${message.type}: malformed key, description or candidate`)
  const from = peerId(peerIdFromPublicKey(publicKeyFromRaw(key)).toString())
  const isSignedFor = (to: PeerId | null, terms: InvitationTerms) =>
    isSignedBy(from, encodeStatement({ from, to, ...terms, endpoint }), signature)
  if (message.type === 'answer') return { from, session, endpoint, isSignedFor }
  const terms = { session, room: message.room, expiresAtS: message.expiresAtS }
  if (!(await isSignedFor(null, terms))) throw new InvitationError('forged', `invitation: it is not signed by ${from}`)
  return { from, terms, endpoint }
}

/** The name of the room that an invitation is for. */
export function roomNameInInvitation(text: string): string {
  const message = parseInvitationText(text)
  if (message.type === 'invitation') return message.room
  throw new InvitationError('not-asked', 'invitation: expected an invitation, got an answer')
}

function parseInvitationText(text: string): Infer<typeof invitationOrAnswer> {
  const fragmentStart = Math.max(0, text.indexOf('#invitation=')) // Skip the query string, which someone else may control.
  const compact = text.slice(fragmentStart).slice(0, invitationTextLengthMax).replace(/\s/g, '')
  const [, base64] = new RegExp(`swarm${wireVersion}\\.([\\w-]+)`).exec(compact) ?? []
  if (base64 === undefined) throw unreadableTextError(compact)
  // Text after the invitation may be part of the match, but is never decoded. A single leftover character is invalid
  // base64.
  const bytes = fromBase64Url(base64.length % 4 === 1 ? base64.slice(0, -1) : base64)
  try {
    return invitationOrAnswer.read(new ByteReader(bytes, 'invitation'))
  } catch (error) {
    throw error instanceof MalformedError ? new InvitationError('invalid', 'invitation: malformed text') : error
  }
}

/** The length rules out a host name such as `swarm2.example`. */
function unreadableTextError(text: string): InvitationError {
  const [, version] = /swarm(\d{1,10})\.[\w-]{64}/.exec(text) ?? []
  if (version === undefined)
    return new InvitationError('invalid', `invitation: expected text with ${invitationPrefix}..., got other text`)
  const [code, older] =
    Number(version) > wireVersion
      ? (['newer-version', 'this page'] as const)
      : (['older-version', 'its sender'] as const)
  return new InvitationError(
    code,
    `invitation: expected wire version ${wireVersion}, got ${version}; ${older} must update`,
  )
}

const isAddressComplete = ({ kind, address }: CompactIceCandidate): boolean =>
  address.length === (kind === 'v4' ? 4 : 16)

const toInvitationText = (message: Infer<typeof invitationOrAnswer>): string =>
  invitationPrefix + toBase64Url(encodeWithSchema(invitationOrAnswer, message))
