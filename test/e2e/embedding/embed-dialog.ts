// Operates the Embed dialog as an author does.

import { readFile } from 'node:fs/promises'
import { expect, type Page } from '@playwright/test'
import { activityOn, openActivity } from '../journeys/swarm.ts'

const activityTitles = {
  gossip: 'Gossip',
  dht: 'DHT lookup',
  document: 'Shared document',
  'proof-of-work': 'Proof of work',
  'proof-of-stake': 'Proof of stake',
  vote: 'Byzantine vote',
} as const

/** The six activities, the Raft lab and the mining calculator. */
export type WidgetName = keyof typeof activityTitles | 'raft' | 'mining'
export const widgetNames = [...Object.keys(activityTitles), 'raft', 'mining'] as readonly WidgetName[]

/** Finds the widget on the site, and opens its dialog. */
export async function openEmbedDialog(page: Page, siteUrl: string, widget: WidgetName): Promise<void> {
  if (widget === 'raft') {
    await page.goto(`${siteUrl}demo/lab.html?protocol=raft`)
    await page.getByRole('button', { name: 'Share or embed' }).click()
  } else if (widget === 'mining') {
    await page.goto(`${siteUrl}demo/docs/pages/swarm-mining.html`)
    await page.locator('swarm-mining').getByRole('button', { name: 'Embed' }).click()
  } else {
    if (await page.locator('.embed-dialog').isVisible()) await page.keyboard.press('Escape')
    if (page.url().split('#')[0] !== siteUrl) await page.goto(siteUrl)
    await openActivity(page, activityTitles[widget])
    await activityOn(page).getByRole('button', { name: 'Embed' }).click()
  }
  await expect(page.getByRole('tab', { name: 'One file' })).toBeVisible()
}

export async function embedCode(page: Page, tab: 'iframe' | 'Web page' | 'Slides' | 'npm'): Promise<string> {
  await page.getByRole('tab', { name: tab }).click()
  return await page.getByLabel('Code to paste').inputValue()
}

async function download(page: Page): Promise<Buffer> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /^Download / }).click(),
  ])
  return await readFile(await file.path())
}

export async function downloadSingleFile(page: Page): Promise<string> {
  await page.getByRole('tab', { name: 'One file' }).click()
  return `${await download(page)}`
}

export async function downloadFolder(page: Page): Promise<Buffer> {
  await page.getByRole('tab', { name: 'Web page' }).click()
  await page.getByLabel('Host the elements on my own site').check()
  return await download(page)
}
