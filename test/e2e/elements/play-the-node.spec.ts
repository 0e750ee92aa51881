// Students play nodes by hand: alone by keyboard on a phone-sized screen, and together in two browser tabs.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { openWindow } from '../open-window.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { enterName, runOn } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const site = useSite()
test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a wrong answer plays out until a property fails, and can be taken back', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 })
  await page.goto(`${site.origin}demo/lab.html?protocol=two-phase-commit`)
  await page.getByRole('button', { name: 'Play the node' }).press('Enter')
  const panel = page.getByRole('region', { name: 'Play the node' })
  const button = (name: string) => panel.getByRole('button', { name })
  await button('Vote yes').press('Enter')
  await button('Continue').press('Enter')
  const question = panel.getByRole('group', { name: 'What do you do?' })
  await expect(question).toBeFocused()
  await expect(button('Keep waiting')).toBeInViewport()
  expect(await findAccessibilityViolations(page)).toEqual([])

  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await expect(panel).toContainText('Incorrect: Abort the transaction. The protocol’s choice: Keep waiting.')
  await expect(button('Continue')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(panel).toContainText('Agreement violated')

  await button('Go back to my mistake').press('Enter')
  for (const count of [2, 3, 4]) {
    await button('Keep waiting').press('Enter')
    await expect(panel).toContainText(`${count} of ${count} correct`)
    await button('Continue').press('Enter')
  }
  await expect(panel).toContainText('You followed the protocol, and every property held.')

  await button('Stop playing').press('Enter')
  await expect(panel).toBeHidden()
  await expect(page.getByRole('button', { name: 'Play the node' })).toBeFocused()
})

test('two tabs play their own live nodes, with timers paced for people', async ({ context }) => {
  test.slow()
  const join = async (name: string) => {
    const page = await openWindow(context)
    await page.goto(`${site.origin}demo/lab.html?protocol=paxos`)
    await runOn(page, 'Browser tabs')
    await enterName(page, name)
    return page
  }
  const panelOf = (page: Page) => page.getByRole('region', { name: 'Play the node' })
  const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
  // The first participants get the first nodes, which are acceptors.
  const [ann, bob] = [await join('Ann'), await join('Bob')]
  await expect(ann.locator('.restart-notice')).toContainText('Bob’s tab joined')
  await click(ann, 'Play the node')
  await expect(ann.locator('.confirmation')).toContainText('the run has to restart with longer timeouts')
  await click(ann, 'Restart for all 2 participants')
  for (const page of [ann, bob]) await expect(page.locator('.parameters')).toContainText('10,000')
  await click(bob, 'Play the node')
  await expect(panelOf(bob)).toContainText('nothing to decide')

  // The third acceptor is a bot, so the proposer has no majority until one of the players promises.
  await click(ann, 'Propose a value')
  await expect(panelOf(bob)).toContainText('Promise or reject?')
  await click(ann, 'Send Promise')
  await click(ann, 'Accept the value')
  await expect(panelOf(ann)).toContainText('2 of 2 correct')
  await click(bob, 'Send Reject')
  await expect(panelOf(bob)).toContainText('Incorrect: Send Reject. The protocol’s choice: Send Promise.')
  await expect(panelOf(bob)).toContainText('0 of 1 correct')
  // Both pages replay both nodes, and would report a step that they could not reproduce.
  for (const page of [ann, bob]) await expect(page.locator('swarm-live-cluster .error')).toHaveCount(0)

  await click(bob, 'Stop playing')
  await expect(panelOf(bob)).toBeHidden()
})
