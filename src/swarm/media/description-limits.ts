// Limits of the session descriptions of media, which the browser parses on the thread of the page.

import { AskError } from '../messaging/request-response.ts'

export const lineLimits = {
  /** One for each track, and one for the data channel. Measured: 500 block Chromium for three seconds. */
  tracks: { start: 'm=', countMax: 16 },
  /** An offer has some for each track. Measured: 1,300 take 0.7 seconds. */
  candidates: { start: 'a=candidate', countMax: 256 },
  /** One for each track. Measured: 64 kB of them take a second. */
  streams: { start: 'a=msid:', countMax: 64 },
} as const

/** The kinds that browsers use. Measured: 500 different ones block Chromium for nine seconds. */
const knownFeedback = /^a=rtcp-fb:\d+ (nack|nack pli|ccm fir|goog-remb|transport-cc|ack ccfb|rrtr)$/

/** Leaves out unknown kinds of RTCP feedback; throws if it has too many lines of one type. */
export function limitDescription(description: string): string {
  const lines = description.split(/\r?\n/).filter(line => !line.startsWith('a=rtcp-fb') || knownFeedback.test(line))
  for (const [name, { start, countMax }] of Object.entries(lineLimits))
    if (lines.filter(line => line.startsWith(start)).length > countMax)
      throw new AskError('refused', `too many ${name}`)
  return lines.join('\r\n')
}
