// Names and keys of a room, derived from its site, its name and its password or key.

import { hkdfSha256, sha256Hex } from '../../../algorithms/crypto/hash.ts'
import { toHex, utf8Encode } from '../../../engine/core/bytes.ts'
import { fromBase64Url } from '../../base/encoding/base64url.ts'
import { isRoomKey } from '../../room/room-key.ts'

export interface RoomKeys {
  /**
   * Where members meet: 64 hexadecimal digits. Relays see it, so it does not depend on the password, only on whether there
   * is one. It does depend on a key, since nobody can guess that.
   */
  readonly rendezvousId: string
  /** Names the room's data in this browser, and is covered by its members' signatures. It depends on the password or key. */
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
  readonly key?: string | undefined
  /** The short ID of the owner's key. */
  readonly owner?: string | undefined
}

export async function deriveRoomKeys({ site, room, password, key, owner }: RoomIdentification): Promise<RoomKeys> {
  if (key !== undefined && password !== undefined)
    throw new TypeError('joinRoom: expected a key or a password, got both')
  const access = key !== undefined ? 'key' : password !== undefined ? 'password' : 'open'
  const parts = [access, site, room.normalize('NFC'), ...(owner === undefined ? [] : [owner])]
  const name = utf8Encode(`tabswarm room 2 ${JSON.stringify(parts)}`)
  if (key !== undefined) return expandKey(key, name)
  const rendezvousId = sha256Hex(name)
  if (password === undefined) return { rendezvousId, roomId: rendezvousId, passwordKey: null, presharedKey: null }
  const { derivePasswordKeys } = await import('../../discovery/password/password-keys.ts')
  return { rendezvousId, presharedKey: null, ...(await derivePasswordKeys(password, name)) }
}

/** Each value has its own HKDF label, so the IDs that relays and members see reveal nothing about the others. */
function expandKey(key: string, name: Uint8Array): RoomKeys {
  if (!isRoomKey(key))
    throw new TypeError(
      'key: expected the 43 characters that newRoomKey() returns. For any other secret, use `password`.',
    )
  const derive = (label: string) => hkdfSha256({ secret: fromBase64Url(key), salt: name, purpose: utf8Encode(label) })
  return {
    rendezvousId: toHex(derive('rendezvous id')),
    roomId: toHex(derive('room id')),
    passwordKey: null,
    presharedKey: derive('preshared key'),
  }
}
