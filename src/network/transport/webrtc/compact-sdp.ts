// A session description reduced to the four fields in which data-only sessions differ, about 100 bytes. Remote
// descriptions are validated and rebuilt from these fields, so untrusted SDP never reaches the browser's parser.

import { fromHex, toHex } from '../../../engine/core/bytes.ts'
import { bytesOf, enumOf, type Infer, record, textOf } from '../../../engine/core/schema.ts'

export const sessionDescription = record({
  usernameFragment: textOf(256),
  icePassword: textOf(256),
  fingerprint: bytesOf(32),
  setup: enumOf('actpass', 'active', 'passive'),
})
export type SessionDescription = Infer<typeof sessionDescription>

/** The characters that RFC 8839 §5.4 allows. Others could inject a line into the SDP. */
const iceCredentialPattern = /^[A-Za-z0-9+/]{4,256}$/
/**
 * Only UDP candidates, which still covers TURN over TCP. Through a TCP candidate, a peer could flood the browser's
 * network process from outside any of our limits.
 */
const candidatePattern = /^candidate:[\x21-\x7e]{1,32} \d udp \d{1,10} (\S{1,45}) [\x20-\x7e]{1,150}$/i
/** Strict, because Chromium treats `999.1.1.1` and `08.1.1.1` as host names. */
const octet = '(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])'
/** IPv4, IPv6 or an mDNS name. Any other name would make the browser send DNS queries of the peer's choosing. */
const addressPattern = new RegExp(`^(${octet}([.]${octet}){3}|[0-9a-f]*:[0-9a-f:]+|[0-9a-f-]{36}[.]local)$`, 'i')

export const isValidSessionDescription = ({
  usernameFragment,
  icePassword,
  fingerprint,
}: SessionDescription): boolean =>
  iceCredentialPattern.test(usernameFragment) && iceCredentialPattern.test(icePassword) && fingerprint.length === 32

export function isValidCandidate(candidate: string): boolean {
  const address = candidatePattern.exec(candidate)?.[1] ?? ''
  return addressPattern.test(address) && (!address.includes(':') || URL.canParse(`http://[${address}]`))
}

export class SessionDescriptionError extends Error {
  override readonly name = 'SessionDescriptionError'
}

/** Extracts the four fields from a local SDP. */
export function compactSdp(sdp: string): SessionDescription {
  const line = (name: string): string => {
    const found = new RegExp(`^a=${name}:(.*?)\\s*$`, 'm').exec(sdp)
    if (found === null) throw new SessionDescriptionError(`description.${name}: not in the browser's own`)
    return found[1]!
  }
  const setup = line('setup')
  if (setup !== 'actpass' && setup !== 'active' && setup !== 'passive') {
    throw new SessionDescriptionError(`description.setup: expected a DTLS role, got ${setup}`)
  }
  const fingerprint = fromHex(
    line('fingerprint')
      .replace(/^sha-256 /i, '')
      .replaceAll(':', ''),
  )
  return { usernameFragment: line('ice-ufrag'), icePassword: line('ice-pwd'), fingerprint, setup }
}

/** Each of `tracks` is a media section that starts with its `m=` line. All sections share one transport. */
export function expandSdp(
  { usernameFragment, icePassword, fingerprint, setup }: SessionDescription,
  tracks: readonly (readonly string[])[] = [],
): string {
  const fingerprintText = (toHex(fingerprint).toUpperCase().match(/../g) ?? []).join(':')
  const sections = [
    ...tracks,
    ['m=application 9 UDP/DTLS/SCTP webrtc-datachannel', 'a=sctp-port:5000', 'a=max-message-size:262144'],
  ]
  return [
    'v=0',
    'o=- 1 1 IN IP4 127.0.0.1',
    's=-',
    't=0 0',
    `a=group:BUNDLE ${[...sections.keys()].join(' ')}`,
    ...sections.flatMap(([media, ...attributes], id) => [
      media,
      'c=IN IP4 0.0.0.0',
      `a=mid:${id}`,
      'a=ice-options:trickle',
      `a=ice-ufrag:${usernameFragment}`,
      `a=ice-pwd:${icePassword}`,
      `a=fingerprint:sha-256 ${fingerprintText}`,
      `a=setup:${setup}`,
      ...attributes,
    ]),
    '',
  ].join('\r\n')
}
