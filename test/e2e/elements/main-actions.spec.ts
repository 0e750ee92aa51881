// Takes every lab that declares main actions live over three tabs, and performs its first action.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import { openWindow } from '../open-window.ts'
import { enterName, runOn } from './lab-sections.ts'
import { type ServedSite, serveSite } from './site-server.ts'

/** What Ann's diagram shows once Cleo has performed the first action, and not before. */
const effects: Readonly<Record<string, RegExp>> = {
  'byzantine-generals': /traitor.*(attacks|retreats)|(attacks|retreats).*traitor/s,
  gossip: /(?<!\d)([3-9]|10)\s*of \d+ know/,
  raft: /Cleo\s*seat \d/,
}

let site: ServedSite
test.beforeAll(async () => {
  site = await serveSite()
})
test.afterAll(() => site.close())
test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function joinAs(name: string, context: BrowserContext, protocol: string): Promise<Page> {
  const page = await openWindow(context)
  await page.goto(`${site.origin}demo/lab.html?protocol=${protocol}`)
  await runOn(page, 'Browser tabs')
  await enterName(page, name)
  await expect(page.locator('.hosts li').first()).toContainText(/\(you\)\s*n\d/)
  return page
}

test('every lab with main actions is listed here', () => {
  const folder = join(import.meta.dirname, '../../../src/protocols')
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(file => /^[\w-]+.lab\.ts$/.test(file))
  const declaring = files.filter(file => readFileSync(join(folder, file), 'utf8').includes('mainActions'))
  expect(declaring.map(file => file.slice(0, -'/lab.ts'.length)).sort()).toEqual(Object.keys(effects).sort())
})

for (const [protocol, effect] of Object.entries(effects))
  test(`${protocol}: the main action in one tab shows in another`, async ({ context }) => {
    const errors: Error[] = []
    context.on('weberror', error => errors.push(error.error()))
    const tabs: Page[] = []
    for (const name of ['Ann', 'Bob', 'Cleo']) tabs.push(await joinAs(name, context, protocol))
    const [diagram, cleo] = [tabs[0]!.locator('swarm-diagram .part').first(), tabs[2]!]
    await expect(diagram.locator('.owner', { hasText: 'Cleo' }).first()).toBeVisible()
    await expect(diagram).not.toContainText(effect)
    // An action may find no node to act on, for example during an election.
    await expect(async () => {
      await cleo.locator('.main-actions button').first().click()
      await expect(diagram).toContainText(effect, { timeout: 15_000 })
    }).toPass()
    for (const tab of tabs) {
      await expect(tab.locator('.verdict.broken')).toHaveCount(0)
      await expect(tab.getByRole('alert')).toHaveCount(0)
    }
    expect(errors).toEqual([])
  })

test('the workload runs by itself, and any tab can turn it off', async ({ context }) => {
  const [ann, bob] = [await joinAs('Ann', context, 'raft'), await joinAs('Bob', context, 'raft')]
  await expect(bob.locator('swarm-diagram .cell', { hasText: /seat [A-Z]/ }).first()).toBeVisible({ timeout: 60_000 })
  await bob.getByRole('checkbox', { name: 'Background requests' }).uncheck()
  await expect(ann.getByRole('checkbox', { name: 'Background requests' })).not.toBeChecked()
})
