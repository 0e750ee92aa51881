// A Noise handshake with 25519, ChaChaPoly and SHA256. Names and steps follow §5 of the specification, revision 34
// (https://noiseprotocol.org/noise.html). Unlike @libp2p/noise, it has more patterns than XX, and can use Web Crypto.

import { hashBytes, hkdfSha256, sha256 } from '../../../algorithms/crypto/hash.ts'
import { assert } from '../../../engine/core/assert.ts'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { concatBytes, utf8Encode } from '../../../engine/core/bytes.ts'
import { type AgreementKey, agreementKeyBytes } from '../../base/identity/x25519.ts'
import { CipherState, tagBytes } from './cipher-state.ts'

type Agreement = 'ee' | 'es' | 'se' | 'ss'
type Token = 'e' | 's' | 'psk' | Agreement

/** The tokens of each message (§7.5 and §9.4). The initiator sends first, and the sides take turns. */
const patterns = {
  XX: [['e'], ['e', 'ee', 's', 'es'], ['s', 'se']],
  KK: [
    ['e', 'es', 'ss'],
    ['e', 'ee', 'se'],
  ],
  KKpsk0: [
    ['psk', 'e', 'es', 'ss'],
    ['e', 'ee', 'se'],
  ],
} as const satisfies Record<string, readonly (readonly Token[])[]>

export interface HandshakeOptions {
  readonly isInitiator: boolean
  /** The handshake fails unless both sides have the same. */
  readonly prologue: Uint8Array
  readonly staticKey: AgreementKey
  /** It must never be used again. */
  readonly ephemeralKey: AgreementKey
  /** Selects KK, in which the sides know each other's static keys, or KKpsk0 if they also share a key. The default is XX. */
  readonly known?: { readonly remoteStaticKey: Uint8Array; readonly presharedKey: Uint8Array | null }
}

export interface TransportCiphers {
  readonly sending: CipherState
  readonly receiving: CipherState
}

export class Handshake {
  readonly protocolName: string
  readonly #options: HandshakeOptions
  readonly #messages: (readonly Token[])[]
  readonly #remoteKeys: { e?: Uint8Array; s?: Uint8Array } = {}
  #chainingKey: Uint8Array
  #hash: Uint8Array
  #cipher: CipherState | null = null

  constructor(options: HandshakeOptions) {
    this.#options = options
    const { isInitiator, prologue, staticKey, known } = options
    const pattern = known === undefined ? 'XX' : known.presharedKey === null ? 'KK' : 'KKpsk0'
    this.#messages = [...patterns[pattern]]
    this.protocolName = `Noise_${pattern}_25519_ChaChaPoly_SHA256`
    const name = utf8Encode(this.protocolName)
    this.#hash = name.length > hashBytes ? sha256(name) : concatBytes(name, new Uint8Array(hashBytes - name.length))
    this.#chainingKey = this.#hash
    this.#mixHash(prologue)
    if (known === undefined) return
    this.#remoteKeys.s = known.remoteStaticKey
    const preMessages = [staticKey.publicKey, known.remoteStaticKey]
    for (const key of isInitiator ? preMessages : preMessages.reverse()) this.#mixHash(key)
  }

  get remoteStaticKey(): Uint8Array | undefined {
    return this.#remoteKeys.s
  }

  async writeMessage(payload: Uint8Array = new Uint8Array(0)): Promise<Uint8Array> {
    const { ephemeralKey, staticKey } = this.#options
    const parts: Uint8Array[] = []
    for (const token of this.#nextTokens()) {
      if (token === 'e') parts.push(this.#mixEphemeralKey(ephemeralKey.publicKey))
      else if (token === 's') parts.push(this.#encryptAndHash(staticKey.publicKey))
      else await this.#mixSecret(token)
    }
    return concatBytes(...parts, this.#encryptAndHash(payload))
  }

  /** Returns the payload. Rejects if the message is not authentic, and the handshake is of no use afterward. */
  async readMessage(message: Uint8Array): Promise<Uint8Array> {
    let rest = message
    const take = (length: number) => {
      if (rest.length < length) throw new MalformedError('handshake: the message is too short')
      const taken = rest.subarray(0, length)
      rest = rest.subarray(length)
      return taken
    }
    for (const token of this.#nextTokens()) {
      if (token === 'e') this.#remoteKeys.e = this.#mixEphemeralKey(take(agreementKeyBytes))
      // In these patterns, a static key is always encrypted.
      else if (token === 's') this.#remoteKeys.s = this.#decryptAndHash(take(agreementKeyBytes + tagBytes))
      else await this.#mixSecret(token)
    }
    return this.#decryptAndHash(rest)
  }

  split(): TransportCiphers {
    assert(this.#messages.length === 0, 'the handshake is complete')
    const [first, second] = this.#deriveKeys(new Uint8Array(0))
    const { isInitiator } = this.#options
    return {
      sending: new CipherState(isInitiator ? first : second),
      receiving: new CipherState(isInitiator ? second : first),
    }
  }

  #nextTokens(): readonly Token[] {
    const tokens = this.#messages.shift()
    assert(tokens !== undefined, 'the handshake has another message')
    return tokens
  }

  #mixEphemeralKey(publicKey: Uint8Array): Uint8Array {
    this.#mixHash(publicKey)
    if (this.#options.known?.presharedKey) this.#mixKey(publicKey) // §9.2
    return publicKey
  }

  async #mixSecret(token: Agreement | 'psk'): Promise<void> {
    const { isInitiator, ephemeralKey, staticKey, known } = this.#options
    if (token === 'psk') {
      assert(known !== undefined && known.presharedKey !== null, 'a pre-shared key selected this pattern')
      const [chainingKey, hashInput, key] = this.#deriveKeys(known.presharedKey)
      this.#chainingKey = chainingKey
      this.#mixHash(hashInput)
      this.#cipher = new CipherState(key)
      return
    }
    // The first letter names the initiator's key, and the second the responder's.
    const ownKey = token[isInitiator ? 0 : 1] === 'e' ? ephemeralKey : staticKey
    const remoteKey = token[isInitiator ? 1 : 0] === 'e' ? this.#remoteKeys.e : this.#remoteKeys.s
    assert(remoteKey !== undefined, 'a pattern sends a key before it uses it')
    this.#mixKey(await ownKey.agree(remoteKey))
  }

  #mixKey(secret: Uint8Array): void {
    const [chainingKey, key] = this.#deriveKeys(secret)
    this.#chainingKey = chainingKey
    this.#cipher = new CipherState(key)
  }

  #mixHash(bytes: Uint8Array): void {
    this.#hash = sha256(concatBytes(this.#hash, bytes))
  }

  /** Noise's HKDF is that of RFC 5869, with the chaining key as the salt and an empty purpose (§4.3). */
  #deriveKeys(secret: Uint8Array): readonly [Uint8Array, Uint8Array, Uint8Array] {
    const keys = hkdfSha256({ secret, salt: this.#chainingKey, purpose: new Uint8Array(0), lengthBytes: 3 * hashBytes })
    return [keys.subarray(0, hashBytes), keys.subarray(hashBytes, 2 * hashBytes), keys.subarray(2 * hashBytes)]
  }

  #encryptAndHash(plaintext: Uint8Array): Uint8Array {
    const ciphertext = this.#cipher?.encrypt(plaintext, this.#hash) ?? plaintext
    this.#mixHash(ciphertext)
    return ciphertext
  }

  #decryptAndHash(ciphertext: Uint8Array): Uint8Array {
    const plaintext = this.#cipher?.decrypt(ciphertext, this.#hash) ?? ciphertext
    this.#mixHash(ciphertext)
    return plaintext
  }
}
