// The class that a page enters without a click: that of its attribute or URL, or the one in which its tab has been.

import { ownerKey, parseOwnerId, shortIdOf } from '../../network/roster/owner-key.ts'
import { classCodeInUrl } from './join-link.ts'
import { remembered } from './tab-storage.ts'

/** With the recovery code if this tab leads that class. */
export function initialClass(code: string): { readonly keyHash: string; readonly recoveryCode: string | null } | null {
  const recoveryCode = remembered('recovery code')
  const attended = recoveryCode === null ? remembered('class code') : null // a lecturer returns to their own class
  const keyHash = parseOwnerId(code || classCodeInUrl() || (attended ?? ''))
  const ownKeyHash = recoveryCode === null ? null : ownerKey(recoveryCode).id
  // Only the code names the room: with another rest of the hash, the lecturer's id would attend it as a student.
  if (ownKeyHash?.startsWith(shortIdOf(keyHash ?? ''))) return { keyHash: ownKeyHash, recoveryCode }
  return keyHash === null ? null : { keyHash, recoveryCode: null }
}
