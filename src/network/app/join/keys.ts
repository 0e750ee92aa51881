// Names and keys of a room, derived from its site, its name and its password.

import { sha256 } from '@noble/hashes/sha2.js'
import { toHex, utf8Encode } from '../../../engine/core/bytes.ts'

export interface RoomKeys {
  /**
   * Where members meet: 64 hexadecimal digits. Relays see it, so it does not depend on the password, only on whether there
   * is one.
   */
  readonly rendezvousId: string
  /** Names the room's data in this browser, and is covered by its members' signatures. It depends on the password. */
  readonly roomId: string
  /** The stretched password; null in a room without one. */
  readonly passwordKey: Uint8Array | null
  /** Mixed into every handshake between members; null in a room without a key. */
  readonly presharedKey: Uint8Array | null
}

export interface RoomIdentification {
  /** See site.ts. */
  readonly site: string
  readonly room: string
  readonly password?: string | undefined
  /** The short ID of the owner's key. */
  readonly owner?: string | undefined
}

export async function deriveRoomKeys({ site, room, password, owner }: RoomIdentification): Promise<RoomKeys> {
  const access = password === undefined ? 'open' : 'password'
  const parts = [access, site, room.normalize('NFC'), ...(owner === undefined ? [] : [owner])]
  const name = utf8Encode(`tabswarm room 2 ${JSON.stringify(parts)}`)
  const rendezvousId = toHex(sha256(name)) // the module of `sha256Hex` would add HKDF to the first load
  if (password === undefined) return { rendezvousId, roomId: rendezvousId, passwordKey: null, presharedKey: null }
  const { derivePasswordKeys } = await import('../../discovery/password/password-keys.ts')
  return { rendezvousId, presharedKey: null, ...(await derivePasswordKeys(password, name)) }
}
