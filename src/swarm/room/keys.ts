// Names and keys of a room, derived from its site, its name and its password.

import { hkdfSha256, sha256Hex } from '../../algorithms/crypto/hash.ts'
import { toHex, utf8Encode } from '../../core/bytes.ts'

export interface RoomKeys {
  /**
   * Where members meet: 64 hexadecimal digits. Relays see it, so it does not depend on the password, only on whether there
   * is one.
   */
  readonly rendezvousId: string
  /** Names the room's data in this browser. Rooms with different passwords have different data. */
  readonly roomId: string
  /** The stretched password; null in a room without one. */
  readonly passwordKey: Uint8Array | null
}

/**
 * OWASP recommends at least N = 2^17. A tab needs a tenth of a second and 32 MB for 2^15, and so does each guess of
 * somebody who reads the names of this browser's data.
 */
const scryptCost = { N: 2 ** 15, r: 8, p: 1, dkLen: 32 } as const

export interface RoomIdentification {
  /** See site.ts. */
  readonly site: string
  readonly room: string
  readonly password?: string | undefined
}

export async function deriveRoomKeys({ site, room, password }: RoomIdentification): Promise<RoomKeys> {
  const access = password === undefined ? 'open' : 'password'
  const name = utf8Encode(`tabswarm room 2 ${JSON.stringify([access, site, room.normalize('NFC')])}`)
  const rendezvousId = sha256Hex(name)
  if (password === undefined) return { rendezvousId, roomId: rendezvousId, passwordKey: null }
  const { scryptAsync } = await import('@noble/hashes/scrypt.js') // only needed for passwords
  const passwordKey = await scryptAsync(utf8Encode(password.normalize('NFKC')), name, scryptCost)
  return {
    rendezvousId,
    roomId: toHex(hkdfSha256({ secret: passwordKey, purpose: utf8Encode('room id') })),
    passwordKey,
  }
}
