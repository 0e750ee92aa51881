// Converts ICE candidates between SDP and the compact form used in invitations.

import { fromHex, toHex } from '../../../engine/core/bytes.ts'
import { type CompactIceCandidate, invitationCandidatesMax } from './text-format.ts'

/** Local addresses first, then public ones behind a NAT, then IPv6. */
const candidateRank = (candidate: CompactIceCandidate): number =>
  candidate.isServerReflexive ? 1 : candidate.kind === 'v6' ? 2 : 0

export const parseCandidates = (sdp: string): CompactIceCandidate[] =>
  [...sdp.matchAll(/^a=candidate:\S+ 1 udp \d+ (\S+) (\d+) typ (host|srflx)/gim)]
    .flatMap(([, address, port, type]) => {
      const parsed = parseAddress(address!)
      return parsed === null ? [] : [{ ...parsed, port: Number(port), isServerReflexive: type === 'srflx' }]
    })
    .filter(({ port }) => port > 0)
    .sort((left, right) => candidateRank(left) - candidateRank(right))
    .slice(0, invitationCandidatesMax)

export function formatCandidate(candidate: CompactIceCandidate): string {
  const { kind, address, port, isServerReflexive } = candidate
  const text = kind === 'v4' ? [...address].join('.') : kind === 'v6' ? ipv6Groups(toHex(address)) : mdnsName(address)
  const type = isServerReflexive ? 'srflx raddr 0.0.0.0 rport 0' : 'host'
  // RFC 8445 §5.1.2: 2^24 x type preference (126 for host, 100 for server reflexive) and so on.
  const priority = (isServerReflexive ? 100 : 126) * 2 ** 24 + 65_535 * 2 ** 8 + 255
  return `candidate:${candidateRank(candidate) + 1} 1 udp ${priority} ${text} ${port} typ ${type}`
}

/** Parses an IPv4 address, an IPv6 address or an mDNS name; null for anything else. */
function parseAddress(text: string): Pick<CompactIceCandidate, 'kind' | 'address'> | null {
  if (/^\d+\.\d+\.\d+\.\d+$/.test(text)) return { kind: 'v4', address: Uint8Array.from(text.split('.'), Number) }
  const mdnsMatch = /^([0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})\.local$/i.exec(text)
  if (mdnsMatch !== null) return { kind: 'name', address: fromHex(mdnsMatch[1]!.replaceAll('-', '')) }
  const [head = '', tail, ...more] = text.split('::')
  const groupsOf = (part: string) => (part === '' ? [] : part.split(':'))
  const given = [groupsOf(head), groupsOf(tail ?? '')] as const
  const missing = 8 - given[0].length - given[1].length
  if (!/^[0-9a-f:]+$/i.test(text) || more.length > 0 || (tail === undefined ? missing !== 0 : missing < 1)) return null
  const all = [...given[0], ...Array.from({ length: missing }, () => '0'), ...given[1]]
  return { kind: 'v6', address: fromHex(all.map(group => group.padStart(4, '0')).join('')) }
}

const ipv6Groups = (hex: string): string => (hex.match(/.{4}/g) ?? []).join(':')

const mdnsName = (address: Uint8Array): string =>
  `${toHex(address).replace(/(.{8})(.{4})(.{4})(.{4})(.{12})/, '$1-$2-$3-$4-$5')}.local`
