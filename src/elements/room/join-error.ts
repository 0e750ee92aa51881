// Explains, in the user's language, why an element could not join its room.

import type { Translator } from '../../locales/translator.ts'
import { english } from '../../locales/translator.ts'
import { RoomLinkError } from '../../network/room/link.ts'

/** An invalid attribute or option. Elements in different languages can share a room, so each translates the error itself. */
export class RoomSettingError extends Error {
  override readonly name = 'RoomSettingError'
  readonly translate: (t: Translator) => string

  constructor(translate: (t: Translator) => string, message = translate(english)) {
    super(message)
    this.translate = translate
  }
}

/** The reason to show the user. Elements log the technical details to the console. */
export function joinErrorText(error: unknown, t: Translator): string {
  if (error instanceof RoomSettingError) return error.translate(t)
  if (error instanceof RoomLinkError)
    return error.code === 'needs-password'
      ? t('this link is for a room with a password, which this page cannot ask for.')
      : t('this invitation link is damaged. Ask for a new one.')
  return t('check your connection and reload the page. If it keeps failing, try another browser.')
}
