// A lab on real peers: each tab is a node, every page sees the whole run and its faults, and the recording can be run
// again in the simulator.

import { type Browser, type BrowserContext, chromium, expect, type Page, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { openWindow } from '../open-window.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { enterName, hostsOf, openSection, openShareDialog, runOn } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

async function openLab(context: BrowserContext, query: string, origin = pages.origin): Promise<Page> {
  const page = await openWindow(context)
  await page.goto(`${origin}demo/lab.html?${query}`)
  return page
}

/** Follows a link to a Raft run in this browser's tabs. */
async function joinAs(name: string, context: BrowserContext, more = ''): Promise<Page> {
  const page = await openLab(context, `protocol=raft${more}#room=test&meet=tabs`)
  await enterName(page, name)
  return page
}

const noticeOf = (page: Page) => page.locator('swarm-live-cluster .notice')
const restartNoticeOf = (page: Page) => page.locator('.restart-notice span')

const statusOf = (page: Page, node: string) =>
  page
    .locator('swarm-lab')
    .evaluate(
      ({ session }: SwarmLab, node) => session!.history.nodeAt(node as PeerId, session!.history.length).status,
      node,
    )

test('tabs become nodes, share injected faults, and continue their recording in the simulator', async ({ context }) => {
  const errors: string[] = []
  const [ann, bob] = [await openLab(context, 'protocol=raft'), await openLab(context, 'protocol=raft')]
  for (const page of [ann, bob]) {
    page.on('console', message => message.type() === 'error' && errors.push(message.text()))
    page.on('pageerror', error => errors.push(error.message))
  }
  await expect(ann.locator('.badge[part=backend]')).toHaveText('Simulation')
  await runOn(ann, 'Browser tabs')
  await enterName(ann, 'Ann')
  await expect.poll(() => hostsOf(ann)).toEqual(['Ann n1 n2* n3* n4* n5*'])
  await runOn(bob, 'Browser tabs')
  await enterName(bob, 'Bob')
  await expect.poll(() => hostsOf(ann)).toEqual(['Ann n1 n3* n5*', 'Bob n2 n4*'])
  await expect.poll(() => hostsOf(bob)).toEqual(['Bob n2 n4*', 'Ann n1 n3* n5*'])
  for (const page of [ann, bob]) await expect(page.locator('.badge[part=backend]')).toHaveText('Live in browser tabs')
  await expect(restartNoticeOf(ann)).toContainText('Bob’s tab joined, so the lab restarted.')
  await expect(restartNoticeOf(bob)).toContainText('this tab joined, so the lab restarted in every tab.')

  // Messages of real peers cannot be delivered manually.
  await openSection(ann, 'Messages')
  await expect(ann.locator('swarm-event-log')).toBeVisible()
  await expect(ann.locator('swarm-manual-delivery')).toHaveCount(0)
  await openSection(ann, 'More faults')
  await expect(ann.locator('swarm-faults')).toContainText('messages cannot be intercepted')

  // Bob ends a node that lives on Ann's page, from the list of what can be done.
  await bob.bringToFront()
  await bob.evaluate(() => {
    const lab = document.querySelector('swarm-lab') as unknown as {
      session: { perform(action: unknown): boolean }
    }
    lab.session.perform({ type: 'fault', fault: { type: 'crash', node: 'n1', disk: 'synced' } })
  })
  for (const page of [bob, ann]) {
    await page.bringToFront()
    await expect.poll(() => statusOf(page, 'n1')).toBe('down')
  }

  await openShareDialog(ann)
  await ann.locator('button', { hasText: 'Run again in the simulator' }).click()
  await expect(ann.locator('.badge[part=backend]')).toHaveText('Simulation')
  await ann.locator('swarm-live-cluster button', { hasText: 'Show the live run' }).click()
  await expect(ann.locator('.badge[part=backend]')).toHaveText('Live in browser tabs')

  await expect(ann).toHaveURL(/#room=\w{16}&room-key=[\w-]{43}&meet=tabs&lab=raft$/)
  await runOn(ann, 'Simulator')
  await expect(ann.locator('.badge[part=backend]')).toHaveText('Simulation')
  await expect(ann).not.toHaveURL(/room=/)
  await expect.poll(() => hostsOf(bob)).toEqual(['Bob n2 n4*', 'Ann’s tab left n1 n3* n5*'])
  await expect(noticeOf(bob)).toContainText('3 of the 5 nodes are unreachable.')
  await bob.getByRole('button', { name: 'Restart with those who are here' }).press('Enter')
  await expect.poll(() => hostsOf(bob)).toEqual(['Bob n1 n2* n3* n4* n5*'])
  await expect(noticeOf(bob)).toHaveCount(0)
  expect(errors).toEqual([])
})

test('closing a tab crashes its node', async ({ context }) => {
  const [ann, bob] = [await joinAs('Ann', context, '&nodes=3'), await joinAs('Bob', context, '&nodes=3')]
  await expect.poll(() => hostsOf(ann)).toEqual(['Ann n1 n3*', 'Bob n2'])
  const hasStarted = ({ session }: SwarmLab) =>
    session!.history.nodeAt(session!.members[1]!, session!.history.length).node !== undefined
  await expect.poll(() => ann.locator('swarm-lab').evaluate(hasStarted)).toBe(true)
  await bob.close({ runBeforeUnload: true })
  await expect.poll(() => hostsOf(ann)).toEqual(['Ann n1 n3*', 'Bob’s tab left n2'])
  await expect.poll(() => statusOf(ann, 'n2')).toBe('down')
  await expect(noticeOf(ann)).toHaveText(/1 of the 3 nodes is unreachable\.\s*Restart with those who are here/)
  await joinAs('Bob', context, '&nodes=3')
  await expect.poll(() => statusOf(ann, 'n2')).toBe('up')
  await expect(noticeOf(ann)).toHaveCount(0)
})

test('loyal Byzantine generals in two tabs report no violation, even if messages miss their round @full', async ({
  context,
}) => {
  const open = async (name: string) => {
    const page = await openWindow(context)
    await page.goto(`${pages.origin}demo/lab.html?protocol=byzantine-generals&scenario=loyal&room=generals`)
    await enterName(page, name)
    return page
  }
  const decidedCountOf = (page: Page) =>
    page.locator('swarm-lab').evaluate(({ session }: SwarmLab) => {
      const { history, members } = session!
      return members.filter(node => history.nodeAt(node, history.length).node?.obeyed != null).length
    })
  const [ann, bob] = [await open('Ann'), await open('Bob')]
  await expect(restartNoticeOf(ann)).toContainText('Bob’s tab joined')
  for (const page of [ann, bob]) {
    await expect.poll(() => decidedCountOf(page), { timeout: 15_000 }).toBe(4)
    await expect(page.locator('.verdict.violated')).toHaveCount(0)
  }

  // Delays every message of the next run from its first moment.
  await ann.locator('swarm-lab').evaluate((lab: SwarmLab) => {
    const fault = { type: 'delay', lowMs: 2_500, highMs: 2_500, from: null, to: null } as const
    lab.addEventListener('swarm-run', ({ detail }) => detail.session.perform({ type: 'fault', fault }), { once: true })
  })
  await ann.getByRole('button', { name: 'Restart for everyone…' }).press('Enter')
  await ann.getByRole('button', { name: 'Restart for all 2 participants' }).press('Enter')
  await expect(ann.locator('p.verdict')).toHaveText('The run broke an assumption of the protocol', { timeout: 15_000 })
  await expect(ann.locator('swarm-properties')).toContainText('synchronous rounds of 1000 ms, but a message from n1')
})

test('a restart with new settings applies to everyone, and each page keeps the previous recording @full', async ({
  context,
}) => {
  const [ann, bob] = [await joinAs('Ann', context), await joinAs('Bob', context)]
  await expect.poll(() => hostsOf(bob)).toEqual(['Bob n2 n4*', 'Ann n1 n3* n5*'])
  await openSection(bob, 'More faults')
  const nodes = bob.locator('.setup label', { hasText: 'Nodes' }).locator('input')
  await nodes.fill('4')
  await nodes.blur()
  await expect(bob.locator('swarm-live-cluster .confirmation')).toBeFocused()
  await expect(bob.locator('swarm-lab')).not.toHaveAttribute('nodes')
  await bob.getByRole('button', { name: 'Cancel' }).click()
  await expect(nodes).toHaveValue('5')

  await nodes.fill('3')
  await nodes.dispatchEvent('change')
  await expect(bob.locator('swarm-live-cluster .confirmation')).toBeFocused()
  expect(await hostsOf(bob)).toEqual(['Bob n2 n4*', 'Ann n1 n3* n5*'])
  await bob.getByRole('button', { name: 'Restart for all 2 participants' }).click()
  await expect.poll(async () => (await hostsOf(ann)).join(' ').match(/n\d/g)?.sort()).toEqual(['n1', 'n2', 'n3'])
  await expect.poll(async () => (await hostsOf(bob)).join(' ').match(/n\d/g)?.sort()).toEqual(['n1', 'n2', 'n3'])
  for (const page of [ann, bob]) {
    await expect(page.locator('swarm-lab')).toHaveAttribute('nodes', '3')
    await expect(page.locator('swarm-lab')).not.toHaveAttribute('scenario')
  }

  await ann.bringToFront()
  await ann.getByRole('button', { name: 'Show the previous run' }).click()
  await expect(ann.locator('.badge[part=backend]')).toHaveText('Recording')
  await ann.getByRole('button', { name: 'Restart for everyone…' }).click()
  await ann.getByRole('button', { name: 'Restart for all 2 participants' }).click()
  await expect(ann.locator('.badge[part=backend]')).toHaveText('Live in browser tabs')
})

test('a violated property is shown, but becomes undecided after a gap in the recording', async ({ page }) => {
  const verdictAfterRestartOfNode = () =>
    page.locator('swarm-lab').evaluate((lab: SwarmLab) => {
      lab.session!.perform({ type: 'fault', fault: { type: 'crash', node: lab.session!.members[0]!, disk: 'synced' } })
      lab.session!.perform({ type: 'fault', fault: { type: 'restart', node: lab.session!.members[0]! } })
      return lab.shadowRoot!.querySelector('swarm-properties')?.shadowRoot?.querySelector('.verdict')?.textContent
    })
  await page.goto(`${pages.origin}demo/lab.html?protocol=ping&mutant=forgetsItsRound&room=gap`)
  await enterName(page, 'Ann')
  await expect.poll(verdictAfterRestartOfNode).toBe('1 property is violated')
  await page.reload() // its nodes continue from their disks, without the earlier events
  await expect(page.getByLabel('Your name')).toHaveValue('Ann')
  await expect.poll(verdictAfterRestartOfNode).toBe('Undecided: the recording has a gap')
  await expect(
    page.locator('swarm-properties li').filter({ hasText: 'A node never reuses a round number' }),
  ).toContainText('earlier steps are missing')
})

test('confirming applies every changed option except canceled ones @full', async ({ context }) => {
  await joinAs('Ann', context)
  const bob = await joinAs('Bob', context)
  await openSection(bob, 'More faults')
  const toggleOption = async (index: number) => {
    await bob.locator('form.setup details').evaluate(details => details.setAttribute('open', ''))
    const checkbox = bob.locator('form.setup details input[type=checkbox]').nth(index)
    await checkbox.click()
    return await checkbox.getAttribute('name')
  }
  const confirmation = bob.getByRole('button', { name: 'Restart for all 2 participants' })
  const options = async () => (await bob.locator('swarm-lab').getAttribute('options')) ?? ''
  const first = await toggleOption(0)
  await bob.getByRole('button', { name: 'Cancel' }).click()
  const second = await toggleOption(1)
  await confirmation.click()
  await expect.poll(options).toContain(second)
  expect(await options()).not.toContain(first)
  await toggleOption(1)
  await toggleOption(0)
  await confirmation.click()
  await expect.poll(options).toContain(first)
  expect(await options()).not.toContain(second)
})

test('a cluster error is shown as a translated message without technical details', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=ping&room=problem&lang=es`)
  await enterName(page, 'Ann')
  await page.locator('swarm-lab').evaluate((lab: SwarmLab) => {
    IDBDatabase.prototype.transaction = () => {
      throw new Error('the disk has failed')
    }
    lab.session!.perform({ type: 'fault', fault: { type: 'crash', node: lab.session!.members[0]!, disk: 'synced' } })
    lab.session!.perform({ type: 'fault', fault: { type: 'restart', node: lab.session!.members[0]! } })
  })
  await expect(page.locator('swarm-live-cluster .error')).toHaveText(
    /^Se produjo un error\. Una parte de la ejecución[^:]*$/,
  )
})

test.describe('on laptops', () => {
  let relay: Relay
  let browsers: Browser[]
  test.beforeAll(async () => {
    relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: pages.folder })
    browsers = [await chromium.launch(), await chromium.launch()]
  })
  test.afterAll(async () => {
    await Promise.all(browsers.map(browser => browser.close()))
    await relay.stop()
  })

  test('a latecomer on another device is a client until the next run, and a reload restarts its nodes @full', async () => {
    const origin = `http://127.0.0.1:${relay.port}/`
    const ann = await openLab(await browsers[0]!.newContext(), 'protocol=raft', origin)
    await runOn(ann, 'Other devices')
    await enterName(ann, 'Ann')
    await expect(ann.getByRole('img', { name: 'QR code' })).toBeVisible()
    const bob = await browsers[1]!.newPage()
    await bob.goto(await ann.getByLabel('Invitation link').inputValue())
    await enterName(bob, 'Bob')
    await expect.poll(() => hostsOf(ann)).toEqual(['Ann n1 n2* n3* n4* n5*', 'Bob client'])
    await bob.getByRole('button', { name: 'Start the next run with everyone' }).press('Enter')
    await expect(restartNoticeOf(ann)).toHaveText('The lab switched to a run that Bob started.')
    await expect.poll(() => hostsOf(ann)).toEqual(['Ann n1 n3* n5*', 'Bob n2 n4*'])
    await expect.poll(() => hostsOf(bob)).toEqual(['Bob n2 n4*', 'Ann n1 n3* n5*'])
    for (const page of [ann, bob])
      await expect(page.locator('.badge[part=backend]')).toHaveText('Live on several devices')
    await bob.reload()
    await expect.poll(() => hostsOf(bob), { timeout: 15_000 }).toEqual(['Bob n2 n4*', 'Ann n1 n3* n5*'])
    await expect.poll(() => hostsOf(ann), { timeout: 15_000 }).toEqual(['Ann n1 n3* n5*', 'Bob n2 n4*'])
    await expect.poll(() => statusOf(ann, 'n2')).toBe('up')
  })

  test('"Browser tabs" does not contact the relay that serves the page', async ({ page }) => {
    const sockets: string[] = []
    page.on('websocket', socket => sockets.push(socket.url()))
    await page.goto(`http://127.0.0.1:${relay.port}/demo/lab.html?protocol=ping`)
    await runOn(page, 'Browser tabs')
    await enterName(page, 'Ann')
    expect(sockets).toEqual([])
  })
})

test('a live lab is accessible in every language and color scheme, and fits every width', async ({ context }) => {
  const page = await openLab(context, 'protocol=raft&room=axe')
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await enterName(page, '<img src=x onerror=x>')
  await expect(page.locator('swarm-live-cluster .peer')).toContainText('<img src=x')
  const title = { en: 'Participants', es: 'Participantes', pt: 'Participantes' }
  await expectAccessible(page, {
    async inEachLanguage(language) {
      await expect(page.getByRole('heading', { name: title[language] })).toBeVisible()
      for (const width of [360, 700, 1400]) {
        await page.setViewportSize({ width, height: 900 })
        const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
        expect(overflow).toBeLessThanOrEqual(0)
      }
    },
  })
})
