// The content of our Nostr events. It is encrypted with a key derived from the room's name, so a relay that has not
// guessed the name sees no peer IDs. The plaintext starts with a greeting. Every version must be able to read that, so
// the topic, the key and the cipher must never change.

import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { hkdfSha256, sha256Hex } from '../../../algorithms/crypto/hash.ts'
import { concatBytes, fromHex, utf8Encode } from '../../../engine/core/bytes.ts'
import { bool, bytesOf, type Infer, list, peer, textOf, uint, variantOf } from '../../../engine/core/schema.ts'
import { fromBase64Url, toBase64Url } from '../../base/encoding/base64url.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { decodeGreeting, encodeGreeting, type Greeting, wireVersion } from '../../base/versions/greeting.ts'
import type { NostrEvent } from './events.ts'
import { signatureBytes } from './page-signature.ts'

/** A signed offer has 300 bytes, and a candidate 100. */
export const signalingMessageBytesMax = 2048
export const messagesPerEventMax = 32
const nonceBytes = 24

/**
 * `page` is the recipient's Nostr key, which changes on every reload. `signature` proves that the sender's Nostr key
 * belongs to `from`.
 */
const envelope = variantOf({
  announcement: { from: peer, signature: bytesOf(signatureBytes), isResponse: bool },
  messages: {
    from: peer,
    signature: bytesOf(signatureBytes),
    page: textOf(64),
    number: uint,
    messages: list(bytesOf(signalingMessageBytesMax), messagesPerEventMax),
  },
  leaving: { from: peer },
})
export type Envelope = Infer<typeof envelope>

export class EnvelopeCodec {
  /** The public tag under which the room's events are published. */
  readonly topic: string
  readonly #key: Uint8Array
  readonly #version: number

  constructor(rendezvousId: string, version = wireVersion) {
    this.#version = version
    this.topic = sha256Hex(utf8Encode(`tabswarm nostr topic 1 ${rendezvousId}`))
    this.#key = hkdfSha256({ secret: fromHex(rendezvousId), purpose: utf8Encode('tabswarm nostr content 1') })
  }

  /** Binds the content to its author's key, so that nobody else can republish it. */
  encode(content: Envelope, pubkey: string): string {
    const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes))
    const greeting = encodeGreeting({ type: greetingTypeOf(content), version: this.#version, from: content.from })
    const encrypted = xchacha20poly1305(this.#key, nonce, utf8Encode(pubkey)).encrypt(
      concatBytes(greeting, encodeWithSchema(envelope, content)),
    )
    return toBase64Url(concatBytes(nonce, encrypted))
  }

  /** Returns null for events that were not encrypted for this room, and only the greeting for those of other versions. */
  decode({ content, pubkey }: Pick<NostrEvent, 'content' | 'pubkey'>): Envelope | Greeting | null {
    const bytes = fromBase64Url(content)
    if (bytes.length <= nonceBytes) return null
    try {
      const cipher = xchacha20poly1305(this.#key, bytes.subarray(0, nonceBytes), utf8Encode(pubkey))
      const greeting = decodeGreeting(cipher.decrypt(bytes.subarray(nonceBytes)))
      return greeting?.version === this.#version ? decodeOrNull(envelope, greeting.rest, 'nostr') : greeting
    } catch {
      return null
    }
  }
}

function greetingTypeOf(content: Envelope): Greeting['type'] {
  if (content.type === 'leaving') return 'bye'
  return content.type === 'announcement' && !content.isResponse ? 'hello' : 'here'
}
