// Encrypts the messages of an adapter that passes through a server, which then sees only metadata. Peer IDs contain
// public keys, so two peers can derive a shared key without a handshake.

import type { PrivateKey } from '@libp2p/interface'
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { hkdfSha256 } from '../../algorithms/crypto/hash.ts'
import { utf8Encode } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Infer, variantOf } from '../../engine/core/schema.ts'
import { decodeOrNull, encodeWithSchema } from '../base/encoding/schema-codec.ts'
import { sharedSecretWith } from '../base/identity/shared-secret.ts'
import { adapterMessageBytesMax, assertMessageFits, type NetworkAdapter } from '../transport/network-adapter.ts'

const nonceBytes = 24
/** Message type, length, nonce, and the Poly1305 tag. */
const encryptionOverheadBytesMax = 48

/** `unchanged` carries a message that is exempt from encryption. */
const encryptedMessage = variantOf({
  encrypted: { nonce: bytesOf(nonceBytes), bytes: bytesOf(adapterMessageBytesMax) },
  unchanged: { bytes: bytesOf(adapterMessageBytesMax) },
})

export interface EncryptedAdapterOptions {
  readonly adapter: NetworkAdapter
  /** The key of `adapter.self`. */
  readonly privateKey: PrivateKey
  /** Whether this message needs no protection here, for example because the layer above has encrypted it end to end. */
  readonly isExempt: (bytes: Uint8Array) => boolean
}

export function encryptedAdapter({ adapter, privateKey, isExempt }: EncryptedAdapterOptions): NetworkAdapter {
  const { self } = adapter
  const messageBytesMax = adapter.messageBytesMax - encryptionOverheadBytesMax
  /** Key agreement is slow, so results are cached for listed peers, including failures. */
  const sharedSecrets = new Map<PeerId, Uint8Array | null>()
  const keyOf = (from: PeerId, to: PeerId): Uint8Array | null => {
    const peer = from === self ? to : from
    if (!sharedSecrets.has(peer) && adapter.peers().includes(peer))
      sharedSecrets.set(peer, sharedSecretWith(peer, privateKey))
    const secret = sharedSecrets.get(peer)
    if (!secret) return null
    return hkdfSha256({ secret, purpose: utf8Encode(`tabswarm signaling 1 ${from} ${to}`) })
  }
  const encrypt = (to: PeerId, bytes: Uint8Array): Infer<typeof encryptedMessage> | null => {
    const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes))
    const key = keyOf(self, to)
    return key && { type: 'encrypted', nonce, bytes: xchacha20poly1305(key, nonce).encrypt(bytes) }
  }
  const decrypt = (from: PeerId, bytes: Uint8Array): Uint8Array | null => {
    const message = decodeOrNull(encryptedMessage, bytes, 'encrypted')
    if (message?.type !== 'encrypted') return message !== null && isExempt(message.bytes) ? message.bytes : null
    const key = keyOf(from, self)
    try {
      return key && xchacha20poly1305(key, message.nonce).decrypt(message.bytes)
    } catch {
      return null // Forged or corrupted.
    }
  }
  return {
    self,
    messageBytesMax,
    peers: () => adapter.peers(),
    probe: () => adapter.probe?.(),
    send(to, bytes) {
      assertMessageFits(bytes, messageBytesMax)
      if (!adapter.peers().includes(to)) return
      if (isExempt(bytes)) return adapter.send(to, encodeWithSchema(encryptedMessage, { type: 'unchanged', bytes }))
      const message = encrypt(to, bytes)
      return message === null ? undefined : adapter.send(to, encodeWithSchema(encryptedMessage, message))
    },
    open: listener =>
      adapter.open({
        receive(from, bytes) {
          const decrypted = decrypt(from, bytes)
          if (decrypted !== null) listener.receive(from, decrypted)
        },
        departed: peer => listener.departed?.(peer),
        peersChanged(peers) {
          const remaining = new Set(peers)
          for (const peer of sharedSecrets.keys()) if (!remaining.has(peer)) sharedSecrets.delete(peer)
          listener.peersChanged(peers)
        },
      }),
  }
}
