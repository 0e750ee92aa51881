// A lab's "Run on" switch: what shows while a tab joins, how tabs move together, and the switch in an embedded lab.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { openWindow } from '../open-window.ts'
import { enterName, runOn } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const site = useSite()
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const switchOn = (page: Page) => page.getByRole('group', { name: 'Run on' })
const ownersOn = (page: Page) => page.locator('swarm-diagram .owner')
const ownLabelOn = (page: Page) => page.locator('swarm-diagram .owner[data-own]')

test('the simulation is hidden until the tab has joined the live run', async ({ page }) => {
  // This link holds the page just before it joins, at the password prompt.
  await page.goto(`${site.origin}demo/lab.html?protocol=ping#room=held&protected=1`)
  await page.getByLabel('Password').fill('secret')
  await expect(page.locator('swarm-diagram')).toBeAttached()
  await expect(page.locator('swarm-diagram')).toBeHidden()
  await page.getByRole('button', { name: 'Join', exact: true }).click()
  await expect(ownLabelOn(page).first()).toBeVisible()
})

test('a restart is announced above the diagram, and all tabs follow a switch to other devices', async ({ context }) => {
  const join = async (name: string) => {
    const page = await openWindow(context)
    await page.goto(`${site.origin}demo/lab.html?protocol=gossip`)
    await runOn(page, 'Browser tabs')
    await enterName(page, name)
    return page
  }
  const [ann, bob] = [await join('Ann'), await join('Bob')]
  await expect(ann.locator('.restart-notice')).toContainText('Bob’s tab joined, so the lab restarted.')
  await ann.getByRole('button', { name: 'Dismiss' }).press('Enter')
  await expect(ann.locator('.restart-notice')).toBeEmpty()

  await runOn(ann, 'Other devices')
  await expect(switchOn(bob).getByRole('button', { pressed: true })).toHaveText('Other devices')
  await expect(ann).toHaveURL(/#room=\w{16}&room-key=[\w-]{43}&lab=gossip$/)
  await expect(bob).toHaveURL(ann.url())
  await expect(ann.getByText('Invite a device')).toBeVisible()
  await expect(ownersOn(ann).filter({ hasText: 'Bob' })).toBeVisible()
  await expect(ownersOn(bob).filter({ hasText: 'Ann' })).toBeVisible()

  await ann.close({ runBeforeUnload: true })
  await expect(ownersOn(bob).filter({ hasText: 'Ann’s tab left' })).toHaveCount(1)
  await bob.getByRole('button', { name: 'Restart a node' }).click()
  await expect(bob.locator('.action-outcome')).toContainText(/Ann’s tab left\. To restart n\d, reload that tab/)
})

test('the embedding page takes run-on from its URL', async ({ page }) => {
  await page.goto(`${site.origin}demo/embed.html?lab=gossip&run-on=tabs`)
  await expect(ownLabelOn(page)).toBeVisible()
  await page.goto(`${site.origin}demo/embed.html?lab=gossip&run-on=devices&room=cs101`)
  await expect(ownLabelOn(page)).toBeVisible()
  await expect(page).toHaveURL(/embed.html\?lab=gossip#room=cs101&lab=gossip$/)
  await page.goto(`${site.origin}demo/embed.html?lab=gossip&run-on=off`)
  await expect(page.locator('swarm-diagram')).toBeVisible()
  await expect(switchOn(page)).toHaveCount(0)
})
