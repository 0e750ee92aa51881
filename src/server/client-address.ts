// A client's IP address, and the network that the fair queue groups it under.

import type { IncomingMessage } from 'node:http'
import { isIP } from 'node:net'

/** Behind a proxy, only the last X-Forwarded-For entry is trusted, because the client can forge the others. */
export function clientAddress({ headers, socket }: IncomingMessage, isBehindProxy: boolean): string {
  const forwarded = isBehindProxy ? headers['x-forwarded-for']?.toString().split(',').at(-1)?.trim() : undefined
  if (!forwarded) return withoutIpv6Mapping(socket.remoteAddress ?? 'unknown')
  return isIP(forwarded) === 0 ? 'unknown' : withoutIpv6Mapping(forwarded)
}

/** A server that listens on `::` sees IPv4 clients as `::ffff:a.b.c.d`. */
const withoutIpv6Mapping = (address: string): string => address.replace(/^::ffff:(?=\d+\.)/i, '')

/** The addresses that one subscriber typically controls: a single IPv4 address, or an IPv6 /48. */
export function networkOf(address: string): string {
  if (!address.includes(':')) return address
  const [head = '', tail] = address.split('::')
  const groups = head.split(':')
  const missing = tail === undefined ? 0 : 8 - groups.length - tail.split(':').length
  return [...groups, ...Array(Math.max(0, missing)).fill('0'), ...(tail?.split(':') ?? [])]
    .slice(0, 3)
    .map(group => group.replace(/^0+(?=.)/, '') || '0')
    .join(':')
}
