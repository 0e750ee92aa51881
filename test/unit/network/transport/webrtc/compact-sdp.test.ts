// Compact session descriptions: conversion from and to SDP, and rejection of injected lines.

import { describe, expect, it } from 'vitest'
import {
  compactSdp,
  expandSdp,
  isValidCandidate,
  isValidSessionDescription,
  type SessionDescription,
} from '../../../../../src/network/transport/webrtc/compact-sdp.ts'

const honest: SessionDescription = {
  usernameFragment: 'aB3+',
  icePassword: 'abcdefghijklmnopqrstuv/+',
  fingerprint: Uint8Array.from({ length: 32 }, (_, index) => index * 7),
  setup: 'actpass',
}

describe('a session description', () => {
  it('is the same after a round trip through SDP', () => {
    expect(compactSdp(expandSdp(honest))).toEqual(honest)
  })
  it('is refused when a field could inject a line into the SDP', () => {
    expect(isValidSessionDescription(honest)).toBe(true)
    for (const user of ['', 'abc', 'abcd\r\na=candidate:1', 'ab cd', 'é'.repeat(4), 'a'.repeat(257)]) {
      expect(isValidSessionDescription({ ...honest, usernameFragment: user }), JSON.stringify(user)).toBe(false)
      expect(isValidSessionDescription({ ...honest, icePassword: user }), JSON.stringify(user)).toBe(false)
    }
    expect(isValidSessionDescription({ ...honest, fingerprint: new Uint8Array(31) })).toBe(false)
  })
  it('has no candidates whose address needs a DNS server', () => {
    const accepted = ['192.0.2.1', '::1', '2001:DB8::7', '0f3d9a7e-1111-4222-8333-444455556666.local', '255.249.10.0']
    const refused = ['evil.example', 'abc.de', 'face', '192.0.2.1.example', `${accepted[3]}.example`, ' evil.example']
    const malformed = ['256.1.1.1', '08.1.1.1', '1.2.3.99999999999', '1.2.3', 'face:80', ':::']
    const isValid = (address: string) => isValidCandidate(`candidate:1 1 udp 1 ${address} 5000 typ host`)
    expect([...accepted, ...refused, ...malformed].filter(isValid)).toEqual(accepted)
  })
  it('may have the longest candidates that Chromium writes', () => {
    const address = Array(8).fill('ffff').join(':')
    const extensions = 'generation 0 ufrag abcd network-id 65535 network-cost 999'
    expect(
      isValidCandidate(
        `candidate:4294967295 1 udp 1686052607 ${address} 65535 typ srflx raddr ${address} rport 65535 ${extensions}`,
      ),
    ).toBe(true)
  })
  it('allows only candidates that are a single printable line', () => {
    const valid = 'candidate:1 1 udp 2113937151 192.0.2.1 54400 typ host'
    expect(isValidCandidate(valid)).toBe(true)
    for (const text of ['', 'candidate:', `${valid}\r\na=x`, `${valid}${'1'.repeat(300)}`, `a=${valid}`]) {
      expect(isValidCandidate(text), JSON.stringify(text)).toBe(false)
    }
  })
})
