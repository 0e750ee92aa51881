// Reads the reports of `RTCPeerConnection.getStats()`, which differ between browsers.

import { expect, it } from 'vitest'
import { factsIn } from '../../../../src/services/inspector/link-facts.ts'

const reportOf = (...stats: { id: string; [field: string]: unknown }[]) => new Map(stats.map(one => [one.id, one]))
const pair = { type: 'candidate-pair', localCandidateId: 'local', remoteCandidateId: 'remote' }
const local = { id: 'local', candidateType: 'host', protocol: 'udp' }
const remote = { id: 'remote', candidateType: 'srflx' }

it('reads the pair that the transport names, as Chromium reports it', () => {
  const report = reportOf(
    {
      id: 'transport',
      type: 'transport',
      selectedCandidatePairId: 'used',
      tlsVersion: 'FEFC',
      dtlsCipher: 'TLS_AES_128_GCM_SHA256',
    },
    { ...pair, id: 'unused', bytesSent: 0 },
    { ...pair, id: 'used', currentRoundTripTime: 0.002, bytesSent: 48, bytesReceived: 51 },
    { ...local, address: '192.0.2.1', port: 1 },
    { ...remote, address: '2001:db8::1', port: 2 },
  )
  expect(factsIn(report)).toEqual({
    candidateTypes: ['host', 'srflx'],
    protocol: 'UDP',
    addresses: ['192.0.2.1:1', '[2001:db8::1]:2'],
    encryption: 'DTLS 1.3, AES-128-GCM',
    roundTripMs: 2,
    sentBytes: 48,
    receivedBytes: 51,
  })
})

it('omits what a browser does not report', () => {
  const report = reportOf({ ...pair, id: 'used', selected: true }, local, remote)
  expect(factsIn(report)).toEqual({ candidateTypes: ['host', 'srflx'], protocol: 'UDP' })
  expect(factsIn(reportOf())).toEqual({})
})
