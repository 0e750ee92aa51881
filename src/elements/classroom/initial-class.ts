// Determines which class a page joins automatically: the one in its attribute or link, or the one that the tab was last
// in. A link is followed once. It stays in the URL, which belongs to the page, even after the user has changed class.

import { ownerKey, parseOwnerId, shortIdOf } from '../../network/room/roster/owner-key.ts'
import { remember, remembered } from '../../services/classroom/tab-storage.ts'
import { pageLinkFields, pageLinkFor } from '../../services/page/page-link.ts'

/**
 * `isReturning` means that the user has not just opened the page's address, as after a reload. The result includes the
 * recovery code if this tab leads the class. Throws `RoomLinkError` if the page's link is damaged.
 */
export function initialClass(
  code: string,
  isReturning: boolean,
): { readonly keyHash: string; readonly recoveryCode: string | null } | null {
  const recoveryCode = remembered('recovery code')
  const current = remembered('class code')
  const named = code || pageLinkFields().get('owner')
  const isStaying = isReturning && (named === null || named === remembered('followed class'))
  remember('followed class', named)
  const attended = recoveryCode === null ? current : null // an instructor returns to their own class
  const keyHash = parseOwnerId(isStaying ? (current ?? code) : code || pageLinkFor('class')?.owner || (attended ?? ''))
  const ownKeyHash = recoveryCode === null ? null : ownerKey(recoveryCode).id
  // Compare only the code, which is what names the room. A link with a different suffix would otherwise make the
  // instructor's ID join as a student.
  if (ownKeyHash?.startsWith(shortIdOf(keyHash ?? ''))) return { keyHash: ownKeyHash, recoveryCode }
  return keyHash === null ? null : { keyHash, recoveryCode: null }
}
