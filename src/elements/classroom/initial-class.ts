// Determines which class a page joins automatically: the one in its attribute or link, or the one that the tab was last
// in.

import { ownerKey, parseOwnerId, shortIdOf } from '../../network/roster/owner-key.ts'
import { remembered } from '../../services/classroom/tab-storage.ts'
import { pageLinkFor } from '../../services/page/page-link.ts'

/** Includes the recovery code if this tab leads the class. Throws `RoomLinkError` if the page's link is damaged. */
export function initialClass(code: string): { readonly keyHash: string; readonly recoveryCode: string | null } | null {
  const recoveryCode = remembered('recovery code')
  const attended = recoveryCode === null ? remembered('class code') : null // an instructor returns to their own class
  const keyHash = parseOwnerId(code || pageLinkFor('class')?.owner || (attended ?? ''))
  const ownKeyHash = recoveryCode === null ? null : ownerKey(recoveryCode).id
  // Compare only the code, which is what names the room. A link with a different suffix would otherwise make the
  // instructor's ID join as a student.
  if (ownKeyHash?.startsWith(shortIdOf(keyHash ?? ''))) return { keyHash: ownKeyHash, recoveryCode }
  return keyHash === null ? null : { keyHash, recoveryCode: null }
}
