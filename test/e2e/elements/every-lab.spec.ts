// The one browser sweep over the labs. It checks each lab's first screen, follows its keyboard walkthrough and runs it live
// on three tabs. The steps share a browser context, so the lab's code is compiled only once.

import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { labTitleOf } from '../../../src/lab/catalog.ts'
import { labNames } from '../../../src/tooling/lab-names.ts'
import { fullUnless } from '../../support/tiers.ts'
import { openWindow } from '../open-window.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { followWalkthrough, labsWithWalkthrough } from './keyboard-walkthroughs.ts'
import { runOn, sectionButton } from './lab-sections.ts'
import { useSite } from './site-server.ts'

/** Work can be sent only until the computation terminates, so it has to outlast a slow machine. */
const optionsByLab: Readonly<Record<string, string>> = { termination: '{"taskMs":10000}' }

/** Other CI tests run Kademlia and proof of work on real tabs. */
const sample = ['byzantine-generals', 'crdt', 'raft']

const often = { intervals: [100, 100, 200, 500], timeout: 60_000 }

const site = useSite()
test.use({ viewport: { width: 1280, height: 800 }, contextOptions: { reducedMotion: 'reduce' } })
test.describe.configure({ mode: 'parallel', timeout: 300_000 })

for (const lab of labNames())
  test(
    `${lab} works on a laptop, by keyboard and on three tabs`,
    fullUnless(sample.includes(lab)),
    async ({ context, page }) => {
      const errors: Error[] = []
      context.on('weberror', error => errors.push(error.error()))
      await test.step('opens at its setup, passes axe and fits the screen', () => checkFirstScreen(page, lab))
      await test.step('reaches its main insight by keyboard', () => followWalkthrough(page, site.origin, lab))
      await page.close()
      await test.step('shows one tab’s main action in another', () => checkLiveAction(context, lab))
      expect(errors).toEqual([])
    },
  )

test('every lab has a keyboard walkthrough', () => {
  expect(labsWithWalkthrough.toSorted()).toEqual(labNames().toSorted())
})

test('a lab lists a property only for the variants that promise it', async ({ page }) => {
  await page.goto(`${site.origin}demo/lab.html?protocol=clocks`)
  const strongCondition = page.locator('[data-property="strong-clock-condition"]')
  await expect(page.locator('[data-property="clock-condition"]')).toBeVisible()
  await expect(strongCondition).toHaveCount(0)
  await page.locator('.parameters').getByRole('combobox', { name: 'Clock' }).selectOption({ label: 'vector' })
  await expect(strongCondition).toBeVisible()
})

test('an action that is pressed as a new tab restarts the run takes effect in the new run', async ({ context }) => {
  const ann = await startRun(context, 'election')
  // The page presses the button itself, to hit the moment at which the new run has no leader. Keeping the button from before
  // the restart also checks that it is not replaced, which would swallow a click in progress.
  await ann
    .locator('.main-actions button')
    .first()
    .evaluate((button: HTMLElement) => {
      const lab = document.querySelector<SwarmLab>('swarm-lab')!
      const press = () => void lab.updateComplete.then(() => button.isConnected && button.click())
      lab.addEventListener('swarm-run', press, { once: true })
    })
  await expectSuccessReport(await joinRun(ann), ann)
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

async function checkFirstScreen(page: Page, lab: string): Promise<void> {
  await page.goto(`${site.origin}demo/lab.html?protocol=${lab}`)
  await expect(page.locator('swarm-lab h2')).toHaveText(labTitleOf(lab).message)
  await expect(page.locator('.player [aria-current=step]')).toHaveText('Setup')
  await expect(page.locator('.main-actions button').first()).toBeVisible()
  expect(await findAccessibilityViolations(page)).toEqual([])

  await expectEveryStepToFit(page)

  // The Code panel is the widest, so it leaves the least room for the stage.
  await sectionButton(page, 'Code').dispatchEvent('click')
  await expect(page.locator('swarm-code')).toBeInViewport()
  await expectEveryStepToFit(page)
}

async function expectEveryStepToFit(page: Page): Promise<void> {
  for (const step of await page.locator('.player-track li button').all()) {
    await step.dispatchEvent('click') // A real click would scroll.
    await expect(sectionButton(page, 'More faults')).toBeInViewport({ ratio: 0.99 })
  }
  await expect(page.locator('select.scenario')).toBeInViewport({ ratio: 0.99 })
}

async function checkLiveAction(context: BrowserContext, protocol: string): Promise<void> {
  const ann = await startRun(context, protocol)
  for (const workload of await ann.getByRole('checkbox', { name: 'Background requests' }).all())
    await workload.uncheck()
  const tabs = [ann, await joinRun(ann), await joinRun(ann)]
  for (const tab of tabs)
    await expect.poll(async () => (await runOf(tab)).hosts, often).toEqual(Array(3).fill('present'))

  const actor = await chooseActor(tabs)
  const observer = tabs.find(tab => tab !== actor)!
  const [diagram, { interventions: before }] = [await diagramOf(observer), await runOf(observer)]
  await actor.locator('.main-actions button').first().click()
  await expectSuccessReport(observer, actor)
  // Counting would not do: choosing a traitor starts a new run, in which it replaces the scenario's.
  const hasNewIntervention = async () =>
    (await runOf(observer)).interventions.some((one, index) => one !== before[index])
  await expect.poll(hasNewIntervention, often).toBe(true)
  await expect.poll(() => diagramOf(observer), often).not.toBe(diagram)

  for (const tab of tabs) {
    expect((await runOf(tab)).falseViolations).toEqual([])
    await expect(tab.getByRole('alert')).toHaveCount(0)
  }
}

async function expectSuccessReport(observer: Page, actor: Page): Promise<void> {
  const report = observer.locator('.actions-of-others p', { hasText: (await runOf(actor)).name })
  await expect(report).toHaveAttribute('data-outcome', /answered|injected/, { timeout: 60_000 })
}

/** The newest tab that can act. A payment needs coins, and any tab may be the first to mine some. */
async function chooseActor(tabs: readonly Page[]): Promise<Page> {
  const canAct = (tab: Page) =>
    tab.locator('swarm-lab').evaluate((element: SwarmLab) => {
      const { lab, history, members, ownNode } = element.session!
      const payment = lab.mainActions!.find(action => 'isPersonal' in action)
      if (payment === undefined) return true
      const { node } = history.nodeAt(ownNode()!, history.length)
      return node !== undefined && payment.target!(node, ownNode()!, { members, nodes: new Map() }) !== false
    })
  let index = -1
  const findActor = async () => (index = (await Promise.all(tabs.map(canAct))).lastIndexOf(true))
  await expect.poll(findActor, { ...often, timeout: 120_000 }).not.toBe(-1)
  return tabs[index]!
}

async function startRun(context: BrowserContext, protocol: string): Promise<Page> {
  const page = await openWindow(context)
  const options = optionsByLab[protocol]
  await page.goto(`${site.origin}demo/lab.html?${new URLSearchParams({ protocol, ...(options && { options }) })}`)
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
  await page.locator('swarm-live-cluster').getByRole('button', { name: 'Open a tab' }).waitFor()
  return page
}

/** What this tab knows about the live run. */
const runOf = (page: Page) =>
  page.locator('swarm-lab').evaluate((element: SwarmLab) => {
    const { lab, run, history, hostOf, ownNode } = element.session!
    const intended = lab.scenarios.find(({ name }) => name === run.header.scenario)?.breaks ?? []
    return {
      name: hostOf(ownNode()!)?.name ?? '',
      hosts: history
        .membersAt(history.length)
        .map(hostOf)
        .flatMap(host => (host?.isBot === false ? [host.presence] : [])),
      interventions: history.events.flatMap(event => {
        if (event.type === 'fault')
          return event.fault.type === 'join' ? [] : `${event.fault.type} ${'node' in event.fault && event.fault.node}`
        return event.type === 'step' && event.input.type === 'request' ? `request ${event.node}` : []
      }),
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
