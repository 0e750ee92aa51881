// A compact session description for media connections. As with data connections, the remote SDP is rebuilt from a few
// validated fields, so untrusted SDP never reaches the browser's parser.

import {
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  record,
  type Schema,
  textOf,
} from '../../engine/core/schema.ts'
import { decodeOrNull } from '../../network/base/encoding/schema-codec.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import {
  compactSdp,
  expandSdp,
  isValidCandidate,
  isValidSessionDescription,
  SessionDescriptionError,
  sessionDescription,
} from '../../network/transport/webrtc/compact-sdp.ts'
import { negotiatedCandidatesMax } from '../../network/transport/webrtc/negotiation.ts'

/** The codecs that every browser must have (RFC 7742 §5, RFC 7874 §3). */
const codecs = { audio: 'opus/48000/2', video: 'VP8/90000' } as const
/** The header extension for transport-wide congestion control. All browsers use it for video. */
const transportCcExtension = 'http://www.ietf.org/id/draft-holmer-rmcat-transport-wide-cc-extensions-01'

/** The numbers that the sender's browser has chosen for a track. */
const track = record({
  kind: enumOf('audio', 'video'),
  payloadType: intBetween(35, 127),
  ssrc: intBetween(1, 2 ** 32 - 1),
  transportCcExtensionId: nullable(intBetween(1, 14)),
})
type TrackDescription = Infer<typeof track>

const transportFields = { session: sessionDescription, candidates: list(textOf(260), negotiatedCandidatesMax) }
/** An answer accepts the tracks as they were offered. */
export const mediaAnswer = record(transportFields)
export const mediaOffer = record({ ...transportFields, tracks: list(track, 2) })
export type MediaAnswer = Infer<typeof mediaAnswer>
export type MediaOffer = Infer<typeof mediaOffer>

/** Takes local SDP after ICE gathering. All tracks are bundled on the first section's candidates (RFC 9143). */
export function compactAnswer(sdp: string): MediaAnswer {
  const candidates = [...sectionsOf(sdp)[0]!.matchAll(/^a=(candidate:\S+ 1 .*)/gm)] // component 2 is for RTCP alone
    .map(([, candidate]) => candidate!)
    .filter(isValidCandidate)
    .sort((left, right) => Number(isHostCandidate(left)) - Number(isHostCandidate(right))) // many addresses must not crowd out those of TURN servers
  return { session: compactSdp(sdp), candidates: candidates.slice(0, negotiatedCandidatesMax) }
}

export function compactOffer(sdp: string): MediaOffer {
  const tracks = sectionsOf(sdp).filter(section => !section.startsWith('m=application'))
  return { ...compactAnswer(sdp), tracks: tracks.map(compactTrack) }
}

/** Throws `RequestError`. */
export const decodeResponse = (bytes: Uint8Array): MediaAnswer => decodeDescription(mediaAnswer, bytes)

/** Throws `RequestError`. */
export function decodeOffer(bytes: Uint8Array): MediaOffer {
  const offer = decodeDescription(mediaOffer, bytes)
  if (!hasDistinctKinds(offer.tracks)) throw new RequestError('refused', 'tracks: expected at most one of each kind')
  return offer
}

export const hasDistinctKinds = (tracks: readonly { readonly kind: string }[]): boolean =>
  new Set(tracks.map(({ kind }) => kind)).size === tracks.length

export function expandOffer({ session, tracks }: MediaOffer): string {
  const stream = randomId()
  const sent = ({ kind, ssrc }: TrackDescription) => [
    'a=sendonly',
    `a=msid:${stream} ${stream}-${kind}`, // Safari requires the id of the track
    `a=ssrc:${ssrc} cname:${stream}`,
  ]
  return expandSdp(
    session,
    tracks.map(track => [...expandTrack(track), ...sent(track)]),
  )
}

export const expandAnswer = ({ session }: MediaAnswer, { tracks }: MediaOffer): string =>
  expandSdp(
    session,
    tracks.map(track => [...expandTrack(track), 'a=recvonly']),
  )

const sectionsOf = (sdp: string): string[] => sdp.split(/^(?=m=)/m).slice(1)

const isHostCandidate = (candidate: string): boolean => candidate.includes(' typ host')

function compactTrack(section: string): TrackDescription {
  const kind = section.startsWith('m=audio') ? 'audio' : 'video'
  const numberIn = (line: string) => Number(new RegExp(`^a=${line}`, 'im').exec(section)?.[1]) || null
  const [payloadType, ssrc] = [numberIn(`rtpmap:(\\d+) ${codecs[kind]}`), numberIn('ssrc:(\\d+)')]
  if (payloadType === null || ssrc === null) throw new SessionDescriptionError(`${kind}: not sent as ${codecs[kind]}`)
  const transportCcExtensionId = kind === 'video' ? numberIn(`extmap:(\\d+)\\S* ${transportCcExtension}`) : null
  return { kind, payloadType, ssrc, transportCcExtensionId }
}

function decodeDescription<Description extends MediaAnswer>(schema: Schema<Description>, bytes: Uint8Array) {
  const description = decodeOrNull(schema, bytes, 'description')
  if (description !== null && isValidSessionDescription(description.session))
    return { ...description, candidates: description.candidates.filter(isValidCandidate) }
  throw new RequestError('refused', 'description: malformed')
}

function expandTrack({ kind, payloadType, transportCcExtensionId }: TrackDescription): string[] {
  const feedback = kind === 'video' ? ['nack', 'nack pli', 'ccm fir', 'goog-remb', 'transport-cc'] : []
  return [
    `m=${kind} 9 UDP/TLS/RTP/SAVPF ${payloadType}`,
    'a=rtcp-mux',
    'a=rtcp-rsize',
    `a=rtpmap:${payloadType} ${codecs[kind]}`,
    ...feedback.map(type => `a=rtcp-fb:${payloadType} ${type}`),
    ...(kind === 'audio' ? [`a=fmtp:${payloadType} useinbandfec=1`] : []),
    ...(transportCcExtensionId === null ? [] : [`a=extmap:${transportCcExtensionId} ${transportCcExtension}`]),
  ]
}
