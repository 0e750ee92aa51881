// The iframe page's messages. They are here because a downloaded file has the elements' translations, but not the site's.

import { msg, type Text } from '../../engine/core/text.ts'

export const commandInRoomText = msg('A frame whose address names a room takes no commands.')

export const missingCommandText = msg('The message needs a “command”, such as “{example}”.', { example: '--reset' })

export const forbiddenParameterText = (name: string): Text =>
  msg('The address of a frame cannot set “{name}”. Use the script tag instead.', { name })
