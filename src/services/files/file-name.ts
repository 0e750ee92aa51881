// Sanitizes the file names and MIME types that other members choose.

import { truncateText } from '../../network/messaging/messages.ts'

export const fileNameBytesMax = 200
export const fileTypeBytesMax = 100

/** Opening a blob of any other type, such as HTML or SVG, could run the sender's scripts. */
const safeTypes = [
  /^(image|audio|video|font)\/[\w.-]+$/,
  /^text\/(plain|csv|markdown)$/,
  /^application\/(pdf|json|zip|gzip)$/,
  /^application\/vnd\.(oasis\.opendocument|openxmlformats-officedocument)\.[a-z.]+$/,
]

/** Strips the type's parameters. Returns an empty string for an unsafe type. */
export function safeFileType(type: string): string {
  const essence = type.split(';')[0]!
  return safeTypes.some(pattern => pattern.test(essence)) ? essence : ''
}

/** Removes folders, invisible and bidirectional control characters; never returns an empty name. */
export function sanitizeFileName(name: string): string {
  const plain = truncateText(name, fileNameBytesMax)
    .trim()
    .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\u115f\u1160\u2800\u3164\uffa0\ufffc\ufffd\u{1d159}\\/:*?"<>|]/gu, '_')
    .replace(/(?:\s[\p{M}\p{DI}]*){2,}/gu, ' ') // padding could push the extension out of view
    .replace(/^\.+|[. ]+$/g, '_')
  return plain === '' ? 'file' : plain
}
