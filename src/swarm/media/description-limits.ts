// Limits of the session descriptions of media, which the browser parses on the thread of the page.

import { AskError } from '../messaging/request-response.ts'

export const lineLimits = {
  /** Video, audio and the data channel. Measured: 500 block Chromium for three seconds. */
  tracks: { start: 'm=', countMax: 3 },
  /** Measured: one that claims the largest size takes 800 MB. */
  videos: { start: 'm=video', countMax: 1 },
  /** An offer has some for each track. Measured: 1,300 take 0.7 seconds. */
  candidates: { start: 'a=candidate', countMax: 256 },
  /** One for each track. Measured: 64 kB of them take a second. */
  streams: { start: 'a=msid:', countMax: 64 },
} as const

/** The kinds that browsers use. Measured: 500 different ones block Chromium for nine seconds. */
const feedbackLine =
  /^(a=rtcp-fb:(?:[1-9]?\d|1[0-2]\d) (?:nack|nack pli|ccm fir|goog-remb|transport-cc|ack ccfb|rrtr))$/
/** Parameters of a codec. Measured: thousands of them block Chromium for 14 seconds. */
const parametersLine = /^(a=fmtp:(?:[1-9]?\d|1[0-2]\d)) .{0,256}$/

/** Throws if it has too many lines of one type. Leaves out the lines about codecs that no browser writes, and repeated ones. */
export function limitDescription(description: string): string {
  const lines = description.split(/\r?\n/)
  for (const [name, { start, countMax }] of Object.entries(lineLimits))
    if (lines.filter(line => line.startsWith(start)).length > countMax)
      throw new AskError('refused', `too many ${name}`)
  const keysOfTrack = new Set<string>()
  const usualLines = lines.filter(line => {
    if (line.startsWith('m=')) keysOfTrack.clear()
    if (!line.startsWith('a=rtcp-fb') && !line.startsWith('a=fmtp')) return true
    const key = (feedbackLine.exec(line) ?? parametersLine.exec(line))?.[1]
    if (key === undefined || keysOfTrack.has(key)) return false
    keysOfTrack.add(key)
    return true
  })
  return usualLines.join('\r\n')
}
