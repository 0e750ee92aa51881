// The default Nostr relays, and how a room chooses among them.

import { sha256Hex } from '../../../algorithms/crypto/hash.ts'
import { utf8Encode } from '../../../engine/core/bytes.ts'

/** These accept ephemeral events from anyone. A few disappear every year, and a room needs only four. */
export const publicNostrRelays: readonly string[] = [
  'wss://bucket.coracle.social',
  'wss://chorus.pjv.me',
  'wss://nos.lol',
  'wss://nostr-01.yakihonne.com',
  'wss://nostr-relay.corb.net',
  'wss://nostr.data.haus',
  'wss://nostr.islandarea.net',
  'wss://nostr.mom',
  'wss://nostr.sathoarder.com',
  'wss://nostr.tegila.com.br',
  'wss://nostr.vulpem.com',
  'wss://offchain.pub',
  'wss://purplerelay.com',
  'wss://relay.agorist.space',
  'wss://relay.artio.inf.unibe.ch',
  'wss://relay.damus.io',
  'wss://relay.mostr.pub',
  'wss://relay.mostro.network',
  'wss://relay.sigit.io',
  'wss://strfry.shock.network',
]

/** Rendezvous hashing: pages whose lists differ still agree on most of the first relays. */
export function rankRelays(urls: readonly string[], topic: string): string[] {
  const rank = new Map(urls.map(url => [url, sha256Hex(utf8Encode(`${url} ${topic}`))]))
  return [...rank.keys()].sort((left, right) => (rank.get(left)! < rank.get(right)! ? -1 : 1))
}
