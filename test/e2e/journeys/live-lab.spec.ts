// A student takes the Raft lab live over three tabs and closes the leader's tab.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { enterName, participantsOn, runOn } from '../elements/lab-sections.ts'
import { test } from './visitor.ts'

/** The node that the diagram shows as the only leader. */
async function leaderOn(page: Page): Promise<string | null> {
  const leaders = await page
    .locator('swarm-diagram .node.leader')
    .evaluateAll(nodes => [...new Set(nodes.map(node => node.getAttribute('data-node')))])
  return leaders.length === 1 ? leaders[0]! : null
}

test('run Raft in three tabs, close the leader’s tab and see a new leader', async ({ newTab, context }) => {
  const first = await newTab('Labs')
  await first.locator('.card[data-lab="raft"]').getByRole('link').click()
  await expect(first).toHaveURL(/lab\.html/)
  await expect(first.locator('[part=backend]')).toHaveText('Simulation')
  await runOn(first, 'Browser tabs')
  await enterName(first, 'Ann')
  await expect(first.locator('[part=backend]')).toHaveText('Live in browser tabs')
  await expect(first.getByRole('combobox', { name: 'Scenario' })).toHaveCount(0)

  const tabs = new Map([['Ann', first]])
  for (const name of ['Bob', 'Cleo']) {
    await first.bringToFront()
    const opening = context.waitForEvent('page')
    await first.getByRole('button', { name: 'Open a tab' }).click()
    const tab = await opening
    await enterName(tab, name)
    await expect(participantsOn(tab).first()).toContainText(new RegExp(`This tab\\s*${name}\\s*n\\d`))
    tabs.set(name, tab)
  }
  const last = tabs.get('Cleo')!
  await expect(participantsOn(last).filter({ hasText: /(Ann|Bob|Cleo).*n\d/s })).toHaveCount(3)
  await expect(last.locator('swarm-diagram .owner[data-own]').first()).toHaveText('Cleo')

  // The network view decodes Raft's messages, and its faults are the lab's.
  const inspector = last.locator('swarm-inspector')
  await expect(inspector).toHaveCount(0)
  await last.getByRole('button', { name: 'Network', exact: true }).click()
  await inspector.getByRole('button', { name: 'Messages' }).click()
  await expect(inspector.getByText('AppendEntries').first()).toBeVisible()
  await inspector.getByRole('button', { name: 'Cleo, This tab' }).press('Enter')
  await inspector.getByRole('button', { name: 'Take Cleo offline' }).click()
  await expect(last.locator('swarm-diagram .partition').first()).toBeAttached()
  await inspector.getByRole('button', { name: 'Reconnect Cleo' }).click()
  await last.getByRole('button', { name: 'Close the panel' }).click()

  let leader: string | null = null
  await expect.poll(async () => (leader = await leaderOn(last))).not.toBeNull()
  const host = await participantsOn(last).filter({ hasText: leader! }).locator('.peer').innerText()
  const survivor = host === 'Cleo' ? first : last
  const hostedNodes = (await participantsOn(survivor).filter({ hasText: host }).innerText()).match(/n\d/g)!
  await tabs.get(host)!.close({ runBeforeUnload: true })

  await survivor.bringToFront()
  await expect(survivor.locator('swarm-diagram').getByText(`${host}’s tab left`).first()).toBeVisible()
  await expect.poll(async () => [null, ...hostedNodes].includes(await leaderOn(survivor))).toBe(false)
  await expect(survivor.locator('.verdict.violated')).toHaveCount(0)
})
