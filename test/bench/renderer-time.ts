// Measures how much CPU a browser's pages use while nothing is asked of them.

import { setTimeout as delay } from 'node:timers/promises'
import type { Browser } from '@playwright/test'

/** Returns the renderer processes' share of one core, in percent. */
export async function rendererPercent(browser: Browser, durationMs: number): Promise<number> {
  const devtools = await browser.newBrowserCDPSession()
  const seconds = async () => {
    const { processInfo } = await devtools.send('SystemInfo.getProcessInfo')
    return processInfo.filter(({ type }) => type === 'renderer').reduce((sum, { cpuTime }) => sum + cpuTime, 0)
  }
  const before = await seconds()
  await delay(durationMs)
  return ((await seconds()) - before) / (durationMs / 100_000)
}
