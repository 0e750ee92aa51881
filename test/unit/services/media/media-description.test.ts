// Tests compact media descriptions: what is extracted from one browser's SDP, and what is passed to the other browser.

import { expect, it } from 'vitest'
import { compactOffer, expandOffer } from '../../../../src/services/media/media-description.ts'

const hostCandidates = Array.from({ length: 40 }, (_, number) => `a=candidate:1 1 udp 1 192.0.2.${number} 9 typ host`)
const turnCandidate = 'candidate:2 1 udp 1 198.51.100.1 9 typ relay'
const sdp = [
  'v=0',
  'm=video 9 UDP/TLS/RTP/SAVPF 98 120',
  ...hostCandidates,
  `a=${turnCandidate}`,
  'a=ice-ufrag:abcd',
  'a=ice-pwd:abcdefghijklmnopqrstuv',
  `a=fingerprint:sha-256 ${Array(32).fill('AB').join(':')}`,
  'a=setup:actpass',
  'a=rtpmap:98 VP9/90000',
  'a=rtpmap:120 VP8/90000',
  'a=ssrc:7 cname:a',
  'm=application 9 UDP/DTLS/SCTP webrtc-datachannel',
].join('\r\n')

it('a track is the same after a round trip through SDP', () => {
  const { tracks } = compactOffer(expandOffer(compactOffer(sdp)))
  expect(tracks).toEqual([{ kind: 'video', payloadType: 120, ssrc: 7, transportCcExtensionId: null }])
})

it('the candidate of a TURN server is kept on a computer with many addresses', () => {
  expect(compactOffer(sdp).candidates).toContain(turnCandidate)
})

it('an offer names stream and track, as Safari requires', () => {
  expect(expandOffer(compactOffer(sdp))).toMatch(/^a=msid:\S+ \S+\r$/m)
})
