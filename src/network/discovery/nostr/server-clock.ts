// Reads the time from the page's web server. Nostr relays reject events with wrong timestamps, and school computers can
// be hours off.

import { baseUrlOfPage } from '../site.ts'
import { toleratedOffsetMs } from './event-clock.ts'

/** If a cache has already refreshed the Date header, adding its age puts us ahead. Relays tolerate this much. */
const addedAgeMsMax = 10 * 60_000
/** Generous, because there is no retry and a whole class may be loading the page over one slow link. */
const clockRequestTimeoutMs = 5000

/** Returns the server's time minus ours, or null if the server does not report it. */
export async function serverClockOffsetMs(): Promise<number | null> {
  if (typeof document === 'undefined') return null
  try {
    const signal = AbortSignal.timeout(clockRequestTimeoutMs)
    const { headers } = await fetch(baseUrlOfPage(), { method: 'HEAD', cache: 'no-store', signal })
    const serverMs = Date.parse(headers.get('date') ?? '')
    if (Number.isNaN(serverMs)) return null
    // Some caches keep a response's original Date (RFC 9111 §4.2.3) and others refresh it. Both kinds send Age.
    const ageMs = 1000 * (Number(headers.get('age')) || 0)
    const earliestMs = serverMs - Date.now()
    const latestMs = earliestMs + ageMs
    if (earliestMs <= toleratedOffsetMs && latestMs >= -toleratedOffsetMs) return 0 // Our clock is plausible.
    return earliestMs + Math.min(ageMs, addedAgeMsMax)
  } catch {
    return null // Offline, or not served over HTTP.
  }
}
