// Explains, in the user's language, why an element could not join its room.

import { msg } from '../../engine/core/text.ts'
import { toError } from '../../engine/core/to-error.ts'
import type { Translator } from '../../locales/translator.ts'
import { english } from '../../locales/translator.ts'
import { RoomLinkError } from '../../network/room/link.ts'
import { StorageError } from '../../storage/storage.ts'

/** An invalid attribute or option. Elements in different languages can share a room, so each translates the error itself. */
export class RoomSettingError extends Error {
  override readonly name = 'RoomSettingError'
  readonly translate: (t: Translator) => string

  constructor(translate: (t: Translator) => string, message = translate(english)) {
    super(message)
    this.translate = translate
  }
}

const storageErrorMessages = {
  full: msg('this browser has no storage space left. Free some space and reload the page.'),
  missing: msg('this browser cannot store data for this page. Allow site data and reload the page.'),
  blocked: msg('another tab is blocking this site’s storage. Close the site’s other tabs and reload the page.'),
  damaged: msg(
    'the data that this browser has saved for this site is damaged. Try a private window or another browser.',
  ),
  newer: msg('a newer version of this site has saved data in this browser. Reload the page.'),
  failed: msg('this browser’s storage failed. Reload the page. If it keeps failing, try another browser.'),
}

/** The reason to show the user. Elements log the technical details to the console. */
export function joinErrorText(error: unknown, t: Translator): string {
  if (error instanceof RoomSettingError) return error.translate(t)
  if (error instanceof RoomLinkError)
    return error.code === 'needs-password'
      ? t('this link is for a room with a password, which this page cannot ask for.')
      : t('this invitation link is damaged. Ask for a new one.')
  if (error instanceof StorageError) return t(storageErrorMessages[error.code])
  // Matched by name, because the class loads with the room.
  if (toError(error).name === 'TabIdentityError')
    return t('this room is open in too many tabs. Close some of them and reload the page.')
  return t('check your connection and reload the page. If it keeps failing, try another browser.')
}
