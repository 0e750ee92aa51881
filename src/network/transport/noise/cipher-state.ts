// ChaCha20-Poly1305 with a counter as the nonce: the CipherState of the Noise specification (§5.1 and §12.3).

import { chacha20poly1305 } from '@noble/ciphers/chacha.js'
import { concatBytes } from '../../../engine/core/bytes.ts'
import { nodeCrypto } from '../../base/identity/platform-crypto.ts'

export const tagBytes = 16

const noBytes = new Uint8Array(0)

export class CipherState {
  readonly #key: Uint8Array
  readonly #nonce = new Uint8Array(12)
  readonly #nonceView = new DataView(this.#nonce.buffer)
  #count = 0n

  constructor(key: Uint8Array) {
    this.#key = key
  }

  encrypt(plaintext: Uint8Array, associatedData: Uint8Array = noBytes): Uint8Array {
    return aead(this.#key, this.#nextNonce(), associatedData).encrypt(plaintext)
  }

  /** Throws if the message was altered, dropped, repeated or reordered. The cipher is of no use afterward. */
  decrypt(ciphertext: Uint8Array, associatedData: Uint8Array = noBytes): Uint8Array {
    return aead(this.#key, this.#nextNonce(), associatedData).decrypt(ciphertext)
  }

  #nextNonce(): Uint8Array {
    this.#nonceView.setBigUint64(4, this.#count++, true)
    return this.#nonce
  }
}

/**
 * Browsers get the JavaScript cipher. Web Crypto has no ChaCha20, and its AES is asynchronous, so a closing page could not send
 * its last messages.
 */
function aead(key: Uint8Array, nonce: Uint8Array, associatedData: Uint8Array) {
  const node = nodeCrypto
  if (node === null) return chacha20poly1305(key, nonce, associatedData)
  const options = { authTagLength: tagBytes }
  return {
    encrypt(plaintext: Uint8Array): Uint8Array {
      const cipher = node.createCipheriv('chacha20-poly1305', key, nonce, options)
      cipher.setAAD(associatedData, { plaintextLength: plaintext.length })
      return concatBytes(cipher.update(plaintext), cipher.final(), cipher.getAuthTag())
    },
    decrypt(ciphertext: Uint8Array): Uint8Array {
      const body = ciphertext.subarray(0, -tagBytes)
      const decipher = node.createDecipheriv('chacha20-poly1305', key, nonce, options)
      decipher.setAAD(associatedData, { plaintextLength: body.length })
      decipher.setAuthTag(ciphertext.subarray(-tagBytes))
      const { buffer, byteOffset, length } = decipher.update(body)
      decipher.final()
      return new Uint8Array(buffer, byteOffset, length) // A `Buffer` would not copy in `slice`.
    },
  }
}
