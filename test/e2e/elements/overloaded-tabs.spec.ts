// Runs Raft on tabs whose main threads keep stalling. This saturates the machine, so no other test runs at the same time.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { openWindow } from '../open-window.ts'
import { enterName, hostsOf, runOn } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

/** Halves the speed of a page, and blocks its main thread again and again. Returns a function that ends both. */
async function overload(page: Page, blockMs: number): Promise<() => Promise<void>> {
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 2 })
  const timer = await page.evaluate(
    ms =>
      window.setInterval(() => {
        for (const endMs = performance.now() + ms; performance.now() < endMs; );
      }, 3 * ms),
    blockMs,
  )
  return async () => {
    await devTools.send('Emulation.setCPUThrottlingRate', { rate: 1 })
    await page.evaluate(id => clearInterval(id), timer)
  }
}

const raftRecordingOf = (page: Page) =>
  page.locator('swarm-lab').evaluate(({ session }: SwarmLab) => {
    const { history, run, members } = session!
    const reports = run.propertyVerdicts.reportsAt(history.length)
    return {
      violatedProperties: reports.filter(({ verdict }) => verdict.type === 'violated').map(({ id }) => id),
      nodes: members.map(member => {
        const { status, node } = history.nodeAt(member, history.length)
        const { term = 0, commitIndex = 0 } = (node ?? {}) as { term?: number; commitIndex?: number }
        return { status, term, commitIndex }
      }),
    }
  })

test('five overloaded tabs show no violation of correct Raft, and none of its nodes freezes', async ({ context }) => {
  test.setTimeout(480_000)
  const blocksMs = [200, 700, 1500, 3500, 4500] // some exceed the timeouts of elections and of the merged log
  const [loadMs, patiently] = [45_000, { timeout: 90_000 }]
  const errors: string[] = []
  const warnings: string[] = []
  context.on('weberror', error => errors.push(error.error().message))
  context.on('console', message => void (message.type() === 'warning' && warnings.push(message.text())))
  const tabs: Page[] = []
  for (const _ of blocksMs) tabs.push(await openWindow(context))
  for (const tab of tabs) await tab.goto(`${pages.origin}demo/lab.html?protocol=raft&scenario=handover`) // It has clients.
  const stopFunctions: (() => Promise<void>)[] = []
  for (const [index, tab] of tabs.entries()) {
    await runOn(tab, 'Browser tabs') // restarts the run with tabs that are already overloaded
    await enterName(tab, `Tab ${index}`)
    stopFunctions.push(await overload(tab, blocksMs[index]!))
  }
  await tabs[0]!.waitForTimeout(loadMs)
  await Promise.all(stopFunctions.map(stop => stop()))

  // A tab that stalled while a run was starting was left out of it. The next run includes it, and resets the term and the log.
  // A tab restarts the run automatically at most three times. After that, it shows a button instead.
  await expect(async () => {
    for (const tab of tabs) {
      const offer = tab.getByRole('button', { name: 'Start the next run with everyone' })
      if (await offer.isVisible()) await offer.click({ timeout: 5000 })
    }
    for (const tab of tabs)
      await expect.poll(() => hostsOf(tab)).toEqual(tabs.map(() => expect.stringMatching(/[\d)] n\d$/)))
  }).toPass(patiently)

  const { nodes } = await raftRecordingOf(tabs[0]!)
  const [term, commitIndex] = [
    Math.max(...nodes.map(node => node.term)),
    Math.max(...nodes.map(node => node.commitIndex)),
  ]
  for (const tab of tabs) {
    const advancedNodes = async () =>
      (await raftRecordingOf(tab)).nodes.filter(
        node => node.status === 'up' && node.term >= term && node.commitIndex > commitIndex,
      )
    await expect.poll(advancedNodes, patiently).toHaveLength(5)
    expect((await raftRecordingOf(tab)).violatedProperties).toEqual([])
    expect(await tab.locator('.error').allTextContents(), warnings.join('\n')).toEqual([])
  }
  expect(errors).toEqual([])
})
