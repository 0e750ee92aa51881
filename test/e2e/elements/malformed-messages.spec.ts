// A lab's views must handle malformed messages, which a simulated Byzantine node sends here.

import { expect, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

test('diagrams and charts are drawn after a message of an unknown type', async ({ page }) => {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  await page.setViewportSize({ width: 1000, height: 3000 })
  await page.goto(`${pages.origin}demo/lab.html?protocol=ping&scenario=calm`)
  await openSection(page, 'More faults')
  await page.locator('swarm-lab').evaluate(lab => {
    const session = (lab as SwarmLab).session!
    const actions = [{ type: 'insert', message: null, to: null, name: 'invented', fields: {} }] as const
    session.perform({ type: 'fault', fault: { type: 'byzantine', node: session.members[0]!, actions } })
    while (session.currentEvent?.type !== 'lost') session.step()
  })
  await openSection(page, 'Messages')
  await expect.soft(page.locator('swarm-network .legend')).toBeVisible()
  await openSection(page, 'Timeline')
  await expect.soft(page.locator('swarm-timeline .legend')).toBeVisible()
  await openSection(page, 'State')
  await expect.soft(page.locator('swarm-charts figure')).not.toHaveCount(0)
  expect(errors).toEqual([])
})
