// Runs a solution on the tabs of one browser, on a static host with a strict Content Security Policy.

import { expect as baseExpect, type Page, test } from '@playwright/test'
import gossip from '../../../src/assignments/gossip-broadcast/assignment.ts'
import { edited, referenceOf } from '../../unit/assignments/grading.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { useSite } from './site-server.ts'

const site = useSite()

const expect = baseExpect.configure({ timeout: 90_000 })
test.describe.configure({ timeout: 300_000 })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const livePaneOf = (page: Page) => page.getByRole('region', { name: 'Live', exact: true })

async function runOnTabs(page: Page, name: string, source: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Import').click()])
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(source) })
  await expect(page.getByText(/^The file was imported/)).toBeVisible()
  const notice = page.getByText(/^The nodes are running different code/)
  if (await livePaneOf(page).isVisible()) await expect(notice).toBeVisible()
  await button(page, 'Run on my tabs').click()
  await expect(notice).toBeHidden()
}

test('two tabs run one solution, follow a change of language, and show the line of an endless loop @full', async ({
  page,
  context,
}) => {
  const errors: string[] = []
  context.on('weberror', event => errors.push(`${event.error().stack}`))
  await page.goto(`${site.origin}demo/assignments/en/${gossip.name}.html`)
  const learn = 'this.seen.add(value)'
  const typeScript = referenceOf(gossip, 'ts')
  await runOnTabs(page, 'gossip.ts', edited(typeScript, learn, `${learn}; console.log('TypeScript has', value)`))
  await expect(livePaneOf(page)).toContainText('5 of 5 nodes have the latest value')

  const [tab] = await Promise.all([context.waitForEvent('page'), button(page, 'Add a tab').click()])
  await expect(livePaneOf(tab)).toContainText('2 participants')
  await expect(livePaneOf(tab).locator('.output')).toContainText('n2 TypeScript has')
  await expect(livePaneOf(tab)).toContainText('All properties hold')
  for (const panel of ['State', 'Messages', 'Timeline'])
    await livePaneOf(tab).getByRole('button', { name: panel, exact: true }).click()
  const timeline = livePaneOf(tab).locator('swarm-timeline')
  await timeline.scrollIntoViewIfNeeded()
  await expect(timeline.locator('.arrow').first()).toBeAttached()
  expect(await findAccessibilityViolations(tab)).toEqual([])

  const python = edited(
    referenceOf(gossip, 'py'),
    'self.respond(id)',
    'self.respond(id); print("Python got a request")',
  )
  await runOnTabs(page, 'gossip.py', python)
  await expect(livePaneOf(tab).locator('.output')).toContainText('Python got a request')

  const looping = edited(typeScript, learn, "while (this.id === 'n2') {}\nthis.seen.add(value)")
  const line = looping.split('\n').findIndex(text => text.includes('while')) + 1
  await runOnTabs(page, 'gossip.ts', looping)
  await expect(livePaneOf(tab).locator('.failure')).toContainText(`Your code crashed n2. Line ${line}:`)
  await expect(livePaneOf(page)).toContainText('4 of 5 nodes have the latest value')

  await button(tab, 'Leave the run').click()
  await expect(livePaneOf(tab)).toHaveCount(0)
  expect(new URL(tab.url()).hash).toBe('')
  await expect(livePaneOf(page)).toContainText('You are the only participant')
  expect(errors).toEqual([])
})

test('the compatibility stage runs on request, and earns no points', async ({ page }) => {
  await page.goto(`${site.origin}demo/assignments/en/${gossip.name}.html`)
  await button(page, 'Tests').click()
  const stage = page.locator('[data-stage=compatibility]')
  await expect(stage).toContainText('Not graded')
  await stage.getByRole('button', { name: /^Run/ }).click()
  await expect(stage.locator('.explanation')).toContainText('did not deliver it')
  await stage.getByRole('button', { name: 'Open the counterexample' }).click()
  await expect(page.getByRole('region', { name: 'Debug' }).locator('swarm-timeline')).toBeVisible()
})
