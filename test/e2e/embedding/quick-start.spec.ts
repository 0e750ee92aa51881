// Copies the first page of the quick start from the docs, and opens it as the guide says.

// @module-tag full

import { pathToFileURL } from 'node:url'
import { expect, type Page, test } from '@playwright/test'
import { builtSiteFolder } from '../build-pages.ts'
import { useSite } from '../elements/site-server.ts'
import { expectPeers } from '../journeys/swarm.ts'
import { publish, visitAsAuthor, writeFiles } from './author.ts'
import { copyElements } from './publishing-tools.ts'

async function copyFirstPage(page: Page, siteUrl: string): Promise<string> {
  await page.goto(`${siteUrl}demo/docs/pages/quick-start.html`)
  const code = page.locator('.code-block pre').first()
  await expect(code).toContainText(`src="${siteUrl}elements.js"`)
  return await code.innerText()
}

async function pressButtons(page: Page): Promise<void> {
  await expectPeers(page, 5)
  const rumors = await page.evaluateHandle(() => {
    const rumors: string[] = []
    document.addEventListener('swarm-rumor', event => rumors.push((event as CustomEvent).detail.text))
    return rumors
  })
  const spread = page.getByRole('button', { name: 'Spread a rumor' }).first()
  await spread.click()
  await expect.poll(() => rumors.jsonValue()).toEqual(['Hello!'])
  await page.getByRole('button', { name: 'crash a peer' }).click()
  await expect(page.locator('.member.offline')).toHaveCount(1)
  await spread.click()
  await expect.poll(() => rumors.jsonValue()).toEqual(['Hello!', 'Hello!'])
  await expect(page.locator('.author-error')).toHaveCount(0)
}

test('the page works from the disk, with the script from the site of the docs', async ({ page }, { outputDir }) => {
  // `tabswarm relay` and GitHub Pages send this header.
  const site = await publish(builtSiteFolder(), { 'access-control-allow-origin': '*' })
  await writeFiles(outputDir, { 'swarm.html': await copyFirstPage(page, site.url) })
  await page.goto(`${pathToFileURL(outputDir)}/swarm.html`)
  await pressButtons(page)
  await site.close()
})

test.describe('from a site that other pages cannot load scripts from', () => {
  const site = useSite()

  test('the page works with the downloaded folder', async ({ page, browser }, { outputDir }) => {
    test.setTimeout(300_000)
    const html = await copyFirstPage(page, site.origin)
    await writeFiles(outputDir, { 'swarm.html': html.replace(`${site.origin}elements.js`, 'tabswarm/elements.js') })
    await copyElements(await visitAsAuthor(browser), outputDir)
    const host = await publish(outputDir)
    await page.goto(`${host.url}swarm.html`)
    await pressButtons(page)
    await host.close()
  })
})
