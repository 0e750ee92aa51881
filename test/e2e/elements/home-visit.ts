// Measures a visit to the home page up to the moment that its peers are connected. A test and the benchmark share this.

import type { Page, Request } from '@playwright/test'

export interface Visit {
  /** Since the navigation started. */
  readonly connectedMs: number
  /** What the page had requested by then, in order. A file from the cache has no bytes. */
  readonly requests: readonly { readonly path: string; readonly startMs: number; readonly bytes: number }[]
}

/** Resolves with the wall-clock time at which the status reports this many peers over WebRTC, in any language. */
export async function whenConnected(page: Page, peerCount: number): Promise<number> {
  const timeIfConnected = (count: number) => {
    const status = document.querySelector('swarm-gossip')?.shadowRoot?.querySelector('[part="status"]')
    return new RegExp(`^${count} \\S+ (over|por|via) WebRTC`).test(status?.textContent.trim() ?? '') && Date.now()
  }
  const time = await page.waitForFunction(timeIfConnected, peerCount, { polling: 20, timeout: 120_000 })
  return (await time.jsonValue()) as number
}

export const visitHome = (page: Page, url: string): Promise<Visit> =>
  recordVisit(page, url, () => whenConnected(page, 4))

/** `whenReady` resolves with the wall-clock time at which the visit counts as connected. */
export async function recordVisit(page: Page, url: string, whenReady: () => Promise<number>): Promise<Visit> {
  const requests: Request[] = []
  page.on('request', request => requests.push(request))
  await page.goto(url, { waitUntil: 'commit' })
  const connectedAt = await whenReady()
  const startedAt = await page.evaluate(() => performance.timeOrigin)
  const measured = await Promise.all(
    requests.map(async request => {
      const { responseBodySize } = await request.sizes()
      const startMs = request.timing().startTime - startedAt
      return { path: new URL(request.url()).pathname, startMs, bytes: Math.max(0, responseBodySize) }
    }),
  )
  const connectedMs = connectedAt - startedAt
  return { connectedMs, requests: measured.filter(({ startMs }) => startMs <= connectedMs) }
}

export const bytesOf = ({ requests }: Visit): number => requests.reduce((sum, { bytes }) => sum + bytes, 0)
