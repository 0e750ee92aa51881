// Names and types of files, which other members choose: what is safe to show, to save and to open.

import { truncateText } from '../messaging/messages.ts'

export const fileNameBytesMax = 200
export const fileTypeBytesMax = 100

/** A page that opens a blob of another type, such as HTML or SVG, could run scripts of the sender. */
export const safeFileType = (type: string): string =>
  type.match(
    /^((image|audio|video|font)\/[\w.-]+|text\/(plain|csv|markdown)|application\/(pdf|json|zip))(?=;|$)/,
  )?.[0] ?? ''

/** Removes folders, invisible and bidirectional control characters; never returns an empty name. */
export function sanitizeFileName(name: string): string {
  const plain = truncateText(name, fileNameBytesMax)
    .trim()
    .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\u115f\u1160\u2800\u3164\uffa0\ufffd\\/:*?"<>|]/gu, '_')
    .replace(/(?:\s[\p{M}\p{DI}]*){2,}/gu, ' ') // or a list of downloads would not show the extension
    .replace(/^\.+|[. ]+$/g, '_')
  return plain === '' ? 'file' : plain
}
