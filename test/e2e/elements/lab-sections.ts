// Helpers that operate a lab's side panel, its share dialog and its "Run on" switch.

import { expect, type Locator, type Page } from '@playwright/test'
import type { LabSession } from '../../../src/lab/interactive/session.ts'

/** The ids are the same in every language. */
const ids = {
  Code: 'code',
  State: 'state',
  Messages: 'messages',
  Timeline: 'timeline',
  'More faults': 'faults',
} as const
type Section = keyof typeof ids

export const sectionButton = (lab: Locator | Page, name: Section): Locator =>
  lab.locator(`#section-${ids[name]}`).first()

/** Replaces the section that is open, and waits until the new one has loaded. The player then steps through events. */
export async function openSection(lab: Locator | Page, name: Section): Promise<void> {
  const button = sectionButton(lab, name)
  if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click()
  await expect(button).toHaveAttribute('aria-expanded', 'true')
  await expect(lab.locator('.opened[aria-busy=true]')).toHaveCount(0)
}

const track = (lab: Locator | Page): Locator => lab.locator('.player-track input').first()

export const goToStart = (lab: Locator | Page): Promise<void> => track(lab).press('Home')

export const goToEnd = (lab: Locator | Page): Promise<void> => track(lab).press('End')

export async function openShareDialog(lab: Locator | Page): Promise<void> {
  await lab.locator('#section-share').click()
  await expect(lab.locator('dialog.share')).toBeVisible()
}

export async function openLabAtEnd(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await openSection(page, 'Messages')
  await goToEnd(page)
  const isWhole = () =>
    page.evaluate(() => {
      const { session } = document.querySelector('swarm-lab') as unknown as { session: LabSession }
      return session.atMs >= session.run.endMs!
    })
  await expect.poll(isWhole, { timeout: 60_000 }).toBe(true) // until then it is another run with each frame
  // Views draw only when they are visible. In a narrow window, the panel is as tall as its content.
  await page.setViewportSize({ width: 1000, height: 5_000 })
}

export const runOn = (page: Page, place: 'Simulator' | 'Browser tabs' | 'Other devices'): Promise<void> =>
  page.getByRole('group', { name: 'Run on' }).getByRole('button', { name: place }).click()

/** Waits until the page has joined a live run, and replaces its generated name. */
export async function enterName(page: Page, name: string): Promise<void> {
  const field = page.locator('swarm-live-cluster input[name=name]')
  await field.fill(name)
  await field.press('Enter')
}

/** Each participant and its nodes, with bots abbreviated: `Ann n1 n3*`. The page's own participant comes first. */
export const hostsOf = (page: Page): Promise<string[]> =>
  page
    .locator('swarm-live-cluster :is(.window:not(.closed) .member, .window.closed)')
    .evaluateAll(hosts => hosts.map(host => host.textContent.replace(/\s+/g, ' ').replaceAll(' (bot)', '*').trim()))

/** Where the participants of a live run are, such as `Tab 2 Fox n2`. */
export const participantsOn = (page: Page): Locator => page.locator('swarm-live-cluster').getByRole('listitem')

/** The player's position, as it is displayed. */
export const placeOf = (page: Page) => page.locator('swarm-lab .place .number').textContent()
