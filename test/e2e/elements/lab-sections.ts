// Opens what a lab shows on demand, below its player.

import { expect, type Locator, type Page } from '@playwright/test'
import type { LabSession } from '../../../src/lab/interactive/session.ts'

/** The ids are the same in every language. */
const ids = {
  'Break something': 'break',
  'Look inside': 'inside',
  'Every message': 'messages',
  Share: 'share',
} as const
type Section = keyof typeof ids

export const sectionButton = (lab: Locator | Page, name: Section): Locator =>
  lab.locator(`#section-${ids[name]}`).first()

/** Leaves an open section open. Waits until it is loaded: the page then scrolls to it, and a click at that moment would miss. */
export async function openSection(lab: Locator | Page, ...names: readonly Section[]): Promise<void> {
  for (const name of names) {
    const button = sectionButton(lab, name)
    if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click()
    await expect(button).toHaveAttribute('aria-expanded', 'true')
    await expect(lab.locator('.opened[aria-busy=true]')).toHaveCount(0)
  }
}

/** Then enlarges the viewport, because a diagram is drawn only there; during playback that would take long. */
export async function openLabAtEnd(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await openSection(page, 'Every message')
  await page.getByRole('button', { name: 'Go to the end of the scenario' }).click()
  const isWhole = () =>
    page.evaluate(() => {
      const { session } = document.querySelector('swarm-lab') as unknown as { session: LabSession }
      return session.atMs >= session.run.endMs!
    })
  await expect.poll(isWhole, { timeout: 60_000 }).toBe(true) // until then it is another run with each frame
  await page.setViewportSize({ width: 1280, height: 4_000 })
}

export const runOn = (page: Page, place: 'Simulator' | 'Browser tabs' | 'Other devices'): Promise<void> =>
  page.getByRole('group', { name: 'Run on' }).getByRole('button', { name: place }).click()

/** Waits until the page has joined a live run, and replaces its generated name. */
export async function enterName(page: Page, name: string): Promise<void> {
  const field = page.locator('swarm-live-cluster input[name=name]')
  await field.fill(name)
  await field.press('Enter')
}
