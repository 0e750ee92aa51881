// The part of Nostr (NIP-01) that signaling needs: one ephemeral event kind, and one tag for the topic.

import { schnorr } from '@noble/curves/secp256k1.js'
import { sha256Hex } from '../../../algorithms/crypto/hash.ts'
import { fromHex, toHex, utf8Encode } from '../../../engine/core/bytes.ts'

/** From the range of ephemeral events. */
export const signalingKind = 25_050
export const topicTag = 'x'
/** Relays refuse longer ones. */
export const contentLengthMax = 8192

export interface NostrEvent {
  readonly id: string
  readonly pubkey: string
  readonly created_at: number
  readonly kind: number
  readonly tags: readonly (readonly string[])[]
  readonly content: string
  readonly sig: string
}

/** Signs one page's events with a throwaway key, so that relays cannot recognize a returning user. */
export class EventAuthor {
  readonly #secretKey = schnorr.utils.randomSecretKey()
  readonly publicKey = toHex(schnorr.getPublicKey(this.#secretKey))

  create({ topic, content, createdAtMs }: { topic: string; content: string; createdAtMs: number }): NostrEvent {
    const { publicKey: pubkey } = this
    const tags = [[topicTag, topic]]
    const signed = { pubkey, created_at: Math.floor(createdAtMs / 1000), kind: signalingKind, tags, content }
    const id = eventIdOf(signed)
    return { ...signed, id, sig: toHex(schnorr.sign(fromHex(id), this.#secretKey)) }
  }
}

/** Without this check, a relay that knows the room's name could forge other pages' events. */
export function isSignedByAuthor(event: NostrEvent): boolean {
  try {
    return schnorr.verify(fromHex(event.sig), fromHex(event.id), fromHex(event.pubkey))
  } catch {
    return false // Malformed hex, or the wrong length.
  }
}

export const eventIdOf = ({ pubkey, created_at, kind, tags, content }: Omit<NostrEvent, 'id' | 'sig'>): string =>
  sha256Hex(utf8Encode(JSON.stringify([0, pubkey, created_at, kind, tags, content])))

/** Also checks the ID, or a modified copy could pass as a duplicate of the real event. */
export function isNostrEvent(value: unknown): value is NostrEvent {
  const event = value as Partial<NostrEvent> | null
  return (
    typeof event === 'object' &&
    typeof event?.id === 'string' &&
    typeof event.pubkey === 'string' &&
    typeof event.sig === 'string' &&
    typeof event.content === 'string' &&
    event.content.length <= contentLengthMax &&
    typeof event.created_at === 'number' &&
    typeof event.kind === 'number' &&
    isListOf(event.tags, tag => isListOf(tag, part => typeof part === 'string')) &&
    event.id === eventIdOf(event as NostrEvent)
  )
}

const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem)
