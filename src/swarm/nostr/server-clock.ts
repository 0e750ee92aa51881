// Clock of the server that served the page. Nostr relays refuse events with wrong times, and school computers can be hours
// off.

/** It is asked once, perhaps while a whole class loads the page over one slow link. */
export const clockRequestTimeoutMs = 5000

/** The difference to this computer's clock; null where the page's server does not tell the time. */
export async function serverClockOffsetMs(): Promise<number | null> {
  if (typeof document === 'undefined') return null
  try {
    const signal = AbortSignal.timeout(clockRequestTimeoutMs)
    const { headers } = await fetch(document.baseURI, { method: 'HEAD', cache: 'no-store', signal })
    const serverMs = Date.parse(headers.get('date') ?? '')
    return Number.isNaN(serverMs) ? null : serverMs - Date.now()
  } catch {
    return null // no longer served, or not by http
  }
}
