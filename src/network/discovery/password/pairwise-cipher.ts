// ChaCha20-Poly1305 between two peers, with one key per direction and the message number as the nonce.

import { chacha20poly1305 } from '@noble/ciphers/chacha.js'

export interface PairwiseKeys {
  readonly sendKey: Uint8Array
  readonly receiveKey: Uint8Array
}

export interface EncryptedMessage {
  readonly number: number
  readonly bytes: Uint8Array
}

export class PairwiseCipher {
  readonly #keys: PairwiseKeys
  #nextSent = 0
  #nextReceived = 0

  constructor(keys: PairwiseKeys) {
    this.#keys = keys
  }

  encrypt(bytes: Uint8Array): EncryptedMessage {
    const number = this.#nextSent++
    return { number, bytes: chacha20poly1305(this.#keys.sendKey, nonceOf(number)).encrypt(bytes) }
  }

  /** Returns null for a forged, replayed or reordered message. Gaps are allowed. */
  decrypt({ number, bytes }: EncryptedMessage): Uint8Array | null {
    if (number < this.#nextReceived) return null
    try {
      const decrypted = chacha20poly1305(this.#keys.receiveKey, nonceOf(number)).decrypt(bytes)
      this.#nextReceived = number + 1
      return decrypted
    } catch {
      return null
    }
  }
}

function nonceOf(number: number): Uint8Array {
  const nonce = new Uint8Array(12)
  new DataView(nonce.buffer).setBigUint64(4, BigInt(number))
  return nonce
}
