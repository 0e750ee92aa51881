// A page in a window of its own. Chromium draws a tab behind another only once a second, and each click and each move of
// the pointer there waits for a frame.

import { randomUUID } from 'node:crypto'
import type { BrowserContext, Page } from '@playwright/test'

export async function openWindow(context: BrowserContext): Promise<Page> {
  const neighbor = context.pages().at(-1) // an earlier one may have crashed
  if (neighbor === undefined) return await context.newPage()
  const devtools = await context.newCDPSession(neighbor)
  const { browserContextId } = (await devtools.send('Target.getTargetInfo')).targetInfo
  const url = `about:blank#${randomUUID()}`
  const [page] = await Promise.all([
    context.waitForEvent('page', opened => opened.url() === url),
    devtools.send('Target.createTarget', { url, newWindow: true, ...(browserContextId && { browserContextId }) }),
  ])
  await devtools.detach()
  return page
}
