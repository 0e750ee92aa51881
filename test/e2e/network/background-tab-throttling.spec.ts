// Timers of hidden tabs: Chromium throttles them to one a minute after five minutes; here a flag makes that begin at once.
// The tabs are connected over a BroadcastChannel, because an open data channel would exempt them from throttling.

// @module-tag full

import { expect, test } from '@playwright/test'
import { type DevTools, type DevToolsTab, openDevTools } from './chromium-devtools.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
let browser: DevTools
test.beforeAll(async () => {
  pages = await serveTestPages()
  browser = await openDevTools(['--enable-features=IntensiveWakeUpThrottling:grace_period_seconds/0'])
})
test.afterAll(async () => {
  await browser.close()
  await pages.close()
})

async function openTab(room: string): Promise<DevToolsTab> {
  const tab = await browser.openTab(`${pages.origin}/room.html`)
  await expect.poll(() => tab.evaluate('typeof window.join')).toBe('function')
  await tab.evaluate('delete window.RTCPeerConnection')
  await tab.evaluate(`window.join({ room: '${room}', storage: 'memory' })`)
  return tab
}

test('a hidden tab stays reachable while its timers are throttled', async () => {
  const [back, front] = [await openTab('hidden'), await openTab('hidden')]
  const routesOf = (tab: DevToolsTab) =>
    tab.evaluate('[...window.room.peers.values()].map(({ route }) => route).join()')
  await expect.poll(() => routesOf(back)).toBe('tabs')
  expect(await Promise.all([back, front].map(tab => tab.evaluate('document.visibilityState')))).toEqual([
    'hidden',
    'visible',
  ])
  const beats = await back.evaluate<{ page: number; room: number }>('window.beatsIn(12_000)') // long enough to notice a silent peer
  console.log(
    `in 12 s of a hidden tab, timers of 100 ms rang: the page's ${beats.page} times, the room's ${beats.room}`,
  )
  expect(beats.page).toBeLessThan(9) // once a second, as in any hidden tab, it would be twelve
  expect(beats.room).toBeGreaterThan(90)
  for (const tab of [back, front]) {
    expect(await routesOf(tab)).toBe('tabs')
    expect(await tab.evaluate('window.told.filter(line => /^(left|unreachable) /.test(line)).join()')).toBe('')
  }
})

test('a failure detector trusts a hidden tab, and suspects one that sleeps', async () => {
  const tabs = [await openTab('detectors'), await openTab('detectors')] as const
  const [back, front] = tabs
  for (const tab of tabs) await tab.evaluate(`window.detectFailures(${tab === back})`)
  await expect.poll(() => front.evaluate('window.detectorPages()')).toBe(2)
  const verdicts = () => front.evaluate('window.told.filter(line => /suspected|trusted/.test(line)).at(-1) ?? "none"')
  await expect.poll(verdicts).not.toMatch('suspected') // a page that just loads may be silent for a moment
  await front.evaluate('window.told.length = 0')
  await back.evaluate('window.beatsIn(5_000)')
  expect(await back.evaluate('document.visibilityState')).toBe('hidden')
  expect(await verdicts()).toBe('none')
  await back.freeze()
  await expect.poll(verdicts).toMatch('suspected')
})
