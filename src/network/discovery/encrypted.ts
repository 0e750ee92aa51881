// Encrypts the messages of an adapter that passes through a server, which then sees only metadata. Peer IDs contain
// public keys, so two peers can derive a shared key without a handshake. In a room with a key, that is mixed in too.

import type { PrivateKey } from '@libp2p/interface'
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { hkdfSha256 } from '../../algorithms/crypto/hash.ts'
import { utf8Encode } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, variantOf } from '../../engine/core/schema.ts'
import { decodeOrNull, encodeWithSchema } from '../base/encoding/schema-codec.ts'
import { agreementKeyOf, publicAgreementKeyOf } from '../base/identity/x25519.ts'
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
  /** Keeps a server from passing a message off as one in another room of the same two peers. */
  readonly roomId?: string
  readonly presharedKey?: Uint8Array | null
  /** Whether this message needs no protection here, for example because the layer above has encrypted it end to end. */
  readonly isExempt: (bytes: Uint8Array) => boolean
}

interface PairKeys {
  readonly sendKey: Uint8Array
  readonly receiveKey: Uint8Array
}

/** Gets null if the peer has no valid key. */
type KeyUser = (keys: PairKeys | null) => Promise<void> | undefined

export function encryptedAdapter(options: EncryptedAdapterOptions): NetworkAdapter {
  const { adapter, isExempt } = options
  const messageBytesMax = adapter.messageBytesMax - encryptionOverheadBytesMax
  const pairs = new Pairs(options)
  return {
    self: adapter.self,
    messageBytesMax,
    peers: () => adapter.peers(),
    probe: () => adapter.probe?.(),
    send(to, bytes) {
      assertMessageFits(bytes, messageBytesMax)
      // Both cases copy the bytes at once, because the caller may reuse them while the keys are being derived.
      if (isExempt(bytes)) {
        const message = encodeWithSchema(encryptedMessage, { type: 'unchanged', bytes })
        return pairs.inOrder(to, false, () => adapter.send(to, message))
      }
      const plaintext = new Uint8Array(bytes)
      return pairs.inOrder(to, true, keys => (keys === null ? undefined : adapter.send(to, encrypt(keys, plaintext))))
    },
    open(listener) {
      const close = adapter.open({
        receive(from, bytes) {
          const message = decodeOrNull(encryptedMessage, bytes, 'encrypted')
          if (message === null || (message.type === 'unchanged' && !isExempt(message.bytes))) return
          void pairs.inOrder(from, message.type === 'encrypted', keys => {
            const plaintext = message.type === 'unchanged' ? message.bytes : keys && decrypt(keys, message)
            if (plaintext !== null) listener.receive(from, plaintext)
            return undefined
          })
        },
        departed: peer => listener.departed?.(peer),
        peersChanged(peers) {
          pairs.keepOnly(peers)
          listener.peersChanged(peers)
        },
      })
      return () => {
        close()
        pairs.keepOnly([])
      }
    },
  }
}

function encrypt({ sendKey }: PairKeys, plaintext: Uint8Array): Uint8Array {
  const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes))
  const bytes = xchacha20poly1305(sendKey, nonce).encrypt(plaintext)
  return encodeWithSchema(encryptedMessage, { type: 'encrypted', nonce, bytes })
}

function decrypt({ receiveKey }: PairKeys, { nonce, bytes }: { nonce: Uint8Array; bytes: Uint8Array }) {
  try {
    return xchacha20poly1305(receiveKey, nonce).decrypt(bytes)
  } catch {
    return null // Forged or corrupted.
  }
}

/** The keys that we share with listed peers. They are derived on first use, and asynchronously. */
class Pairs {
  readonly #options: EncryptedAdapterOptions
  /** While the keys are being derived, a peer has the list of their users instead. */
  readonly #keys = new Map<PeerId, PairKeys | null | KeyUser[]>()

  constructor(options: EncryptedAdapterOptions) {
    this.#options = options
  }

  /** A message that needs no keys still waits for those that came before it. */
  inOrder(peer: PeerId, needsKeys: boolean, use: KeyUser): Promise<void> | undefined {
    if (needsKeys && !this.#keys.has(peer) && this.#options.adapter.peers().includes(peer)) void this.#add(peer)
    const keys = this.#keys.get(peer) ?? null
    return Array.isArray(keys) ? void keys.push(use) : use(keys)
  }

  keepOnly(peers: readonly PeerId[]): void {
    if (this.#keys.size === 0) return
    const remaining = new Set(peers)
    for (const peer of this.#keys.keys()) if (!remaining.has(peer)) this.#keys.delete(peer)
  }

  async #add(peer: PeerId): Promise<void> {
    const users: KeyUser[] = []
    this.#keys.set(peer, users)
    const keys = await this.#derive(peer).catch(() => null)
    // A user may add others, which then keep their place in the order.
    for (const use of users) if (this.#keys.get(peer) === users) void use(keys)
    if (this.#keys.get(peer) === users) this.#keys.set(peer, keys)
  }

  async #derive(peer: PeerId): Promise<PairKeys> {
    const { adapter, privateKey, roomId = '', presharedKey } = this.#options
    const secret = await (await agreementKeyOf(privateKey)).agree(publicAgreementKeyOf(peer))
    const keyOf = (from: PeerId, to: PeerId) =>
      hkdfSha256({
        secret,
        ...(presharedKey && { salt: presharedKey }),
        purpose: utf8Encode(`tabswarm signaling 1 ${roomId} ${from} ${to}`),
      })
    return { sendKey: keyOf(adapter.self, peer), receiveKey: keyOf(peer, adapter.self) }
  }
}
