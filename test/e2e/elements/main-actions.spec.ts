// Takes every lab live over three tabs, performs its first main action in one tab, and looks for the effect in another.
// Nothing here depends on a lab's wording. The unit tests compare each diagram with a run that lacks the action.

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { openWindow } from '../open-window.ts'
import { runOn } from './lab-sections.ts'
import { type ServedSite, serveSite } from './site-server.ts'

const labNames = readdirSync(join(import.meta.dirname, '../../../src/protocols'), { withFileTypes: true })
  .filter(entry => entry.isDirectory() && entry.name !== 'shared')
  .map(({ name }) => name)

const often = { intervals: [100, 100, 200, 500], timeout: 60_000 }

let site: ServedSite
test.beforeAll(async () => {
  site = await serveSite()
})
test.afterAll(() => site.close())
test.use({ contextOptions: { reducedMotion: 'reduce' } })
test.describe.configure({ timeout: 300_000 })

for (const protocol of labNames)
  test(`${protocol}: the main action in one tab shows in another`, async ({ context }) => {
    const errors: Error[] = []
    context.on('weberror', error => errors.push(error.error()))
    const ann = await startRun(context, protocol)
    for (const workload of await ann.getByRole('checkbox', { name: 'Background requests' }).all())
      await workload.uncheck()
    const tabs = [ann, await joinRun(ann), await joinRun(ann)]
    for (const tab of tabs)
      await expect.poll(async () => (await runOf(tab)).hosts, often).toEqual(Array(3).fill('present'))

    // An attempt may fail through no fault of the lab: an election is under way, or only another tab has mined coins.
    let attemptCount = 0
    await expect(async () => {
      const [actor, observer] = [tabs[(attemptCount + 2) % 3]!, tabs[attemptCount % 3]!]
      const buttons = actor.locator('.main-actions button')
      // On a slow machine, a one-shot protocol may have finished already. Its last button starts it again.
      if (++attemptCount % 20 === 0 && (await runOf(actor)).isOneShot) await buttons.last().click()
      const [diagram, { interventionCount }] = [await diagramOf(observer), await runOf(observer)]
      await buttons.first().click()
      expect(await actor.locator('.action-outcome[data-unavailable]').count(), 'no node can perform the action').toBe(0)
      const report = observer.locator('.actions-of-others p', { hasText: (await runOf(actor)).name }).first()
      await expect(report).toHaveAttribute('data-outcome', /answered|injected/, { timeout: 60_000 })
      await expect.poll(async () => (await runOf(observer)).interventionCount, often).toBeGreaterThan(interventionCount)
      await expect.poll(() => diagramOf(observer), often).not.toBe(diagram)
    }).toPass({ intervals: [250], timeout: 120_000 })

    for (const tab of tabs) {
      expect((await runOf(tab)).falseViolations).toEqual([])
      await expect(tab.getByRole('alert')).toHaveCount(0)
    }
    expect(errors).toEqual([])
  })

test('the workload runs by itself, and any tab can turn it off', async ({ context }) => {
  const ann = await startRun(context, 'raft')
  const bob = await joinRun(ann)
  await expect(bob.locator('swarm-diagram .cell', { hasText: /term \d+ · [A-Z]/ }).first()).toBeVisible({
    timeout: 60_000,
  })
  await bob.getByRole('checkbox', { name: 'Background requests' }).uncheck()
  await expect(ann.getByRole('checkbox', { name: 'Background requests' })).not.toBeChecked()
})

async function startRun(context: BrowserContext, protocol: string): Promise<Page> {
  const page = await openWindow(context)
  await page.goto(`${site.origin}demo/lab.html?protocol=${protocol}`)
  await runOn(page, 'Browser tabs')
  return await withNode(page)
}

async function joinRun(other: Page): Promise<Page> {
  const page = await openWindow(other.context())
  await page.goto(other.url())
  return await withNode(page)
}

async function withNode(page: Page): Promise<Page> {
  await page.waitForFunction(() => document.querySelector<SwarmLab>('swarm-lab')?.session?.ownNode(), null, {
    polling: 100,
  })
  await page.locator('swarm-live-cluster').getByRole('button', { name: 'Open another tab' }).waitFor()
  return page
}

/** What this tab knows about the live run. */
const runOf = (page: Page) =>
  page.locator('swarm-lab').evaluate((element: SwarmLab) => {
    const { lab, run, history, hostOf, ownNode } = element.session!
    const intended = lab.scenarios.find(({ name }) => name === run.header.scenario)?.breaks ?? []
    return {
      name: hostOf(ownNode()!)?.name ?? '',
      isOneShot: lab.isOneShot,
      hosts: history
        .membersAt(history.length)
        .map(hostOf)
        .flatMap(host => (host?.isBot === false ? [host.presence] : [])),
      interventionCount: history.events.filter(event =>
        event.type === 'fault' ? event.fault.type !== 'join' : event.type === 'step' && event.input.type === 'request',
      ).length,
      falseViolations: run.propertyVerdicts
        .reportsAt(history.length)
        .filter(
          ({ id, type, verdict }) => type !== 'reachability' && verdict.type === 'violated' && !intended.includes(id),
        ),
    }
  })

/** The diagram's text, classes and colors. Positions are left out, since they move with time alone. */
const diagramOf = (page: Page): Promise<string> =>
  page
    .locator('swarm-diagram')
    .first()
    .evaluate(({ shadowRoot }) =>
      [...shadowRoot!.querySelectorAll('*')]
        .map(
          part =>
            `${part.getAttribute('class')} ${part.getAttribute('data-hue')} ${part.childElementCount === 0 ? part.textContent : ''}`,
        )
        .join('\n'),
    )
