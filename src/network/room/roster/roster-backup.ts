// The audience never receives the roster, so an owner that moves to a new device would have nobody to get it back from.
// A few members of the audience therefore keep an encrypted copy, which only the owner's key opens.

import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { utf8Encode } from '../../../engine/core/bytes.ts'
import { bytesOf, type Infer, record, uint } from '../../../engine/core/schema.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { recordBytesMax, type SignedRecord, signedRecord } from '../records/store.ts'

/** A fixed number, because sending every version to the whole audience would cost quadratic traffic. */
export const backupHoldersMax = 8
const nonceBytes = 24

export const rosterBackup = record({ version: uint, nonce: bytesOf(nonceBytes), ciphertext: bytesOf(recordBytesMax) })
export type RosterBackup = Infer<typeof rosterBackup>

export class BackupCipher {
  readonly #key: Uint8Array

  constructor(recoveryCode: string) {
    this.#key = sha256(utf8Encode(`tabswarm roster backup 1 ${recoveryCode}`))
  }

  encrypt(roster: SignedRecord): RosterBackup {
    const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes))
    const ciphertext = xchacha20poly1305(this.#key, nonce).encrypt(encodeWithSchema(signedRecord, roster))
    return { version: roster.version, nonce, ciphertext }
  }

  /** Returns null for a backup that was forged or altered. */
  decrypt({ nonce, ciphertext }: RosterBackup): SignedRecord | null {
    try {
      return decodeOrNull(signedRecord, xchacha20poly1305(this.#key, nonce).decrypt(ciphertext), 'roster')
    } catch {
      return null
    }
  }
}
