// Schema of log entries. The UTF-8 of `core` is made for short texts: for 16 MB it takes four seconds and 500 MB.

import { type Schema, textOf } from '../../core/schema.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** The same encoding as `textOf`, for texts of megabytes. */
export const longTextOf = (bytesMax: number): Schema<string> => ({
  ...textOf(bytesMax),
  write: (value, to) => to.bytes(encoder.encode(value)),
  read(from) {
    const bytes = from.bytes(bytesMax)
    try {
      return decoder.decode(bytes)
    } catch {
      return from.fail('malformed UTF-8')
    }
  },
})
