// Why an element could not join its room, in the language of the reader.

import { en } from '../../locales/room/en.ts'
import type { RoomTexts } from '../../locales/room/texts.ts'

/** An invalid attribute or option. Elements in different languages can share a room, so each translates the error itself. */
export class RoomSettingError extends Error {
  override readonly name = 'RoomSettingError'
  readonly translate: (texts: RoomTexts) => string

  constructor(translate: (texts: RoomTexts) => string, message = translate(en)) {
    super(message)
    this.translate = translate
  }
}

/** The reason for the reader. The details are for developers: elements write them to the console. */
export const joinErrorText = (error: unknown, texts: RoomTexts): string =>
  error instanceof RoomSettingError ? error.translate(texts) : texts.joinAdvice
