// Raft across real tabs of one browser: election, commits, loss of the leader's tab, and linearizability under faults.

import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import type { Fault } from '../../../src/engine/faults/fault.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

interface Tab {
  readonly page: Page
  readonly id: PeerId
}

async function take(context: BrowserContext, room: string): Promise<Tab> {
  return await takeIn(await context.newPage(), room)
}

async function takeIn(page: Page, room: string): Promise<Tab> {
  await page.goto(`${pages.origin}/cluster.html`)
  await page.waitForFunction(() => window.take !== undefined)
  return { page, id: await page.evaluate(room => window.take({ room }), room) }
}

const homesOf = ({ page }: Tab) => page.evaluate(() => window.homes())
const leaderOf = ({ page }: Tab) => page.evaluate(() => window.leader())
const judgedBy = ({ page }: Tab) => page.evaluate(() => window.judge())
const answeredIn = ({ page }: Tab) => page.evaluate(() => window.answered())
const networkFaultsIn = ({ page }: Tab) => page.evaluate(() => window.cluster.networkFaults.map(({ type }) => type))

/** With lost messages, or on a busy machine, an election can be under way at any time. */
async function electedLeaderOf({ page }: Tab) {
  const leader = await page.waitForFunction(() => window.leader(), null, { polling: 50 })
  return (await leader.jsonValue())!
}

/** Number of nodes of each page, in ascending order. */
const sharesIn = (participants: Record<string, PeerId>): number[] => {
  const all = Object.values(participants)
  return [...new Set(all)].map(page => all.filter(participant => participant === page).length).sort()
}

async function openThree(context: BrowserContext, room: string): Promise<[Tab, Tab, Tab]> {
  const tabs: [Tab, Tab, Tab] = [await take(context, room), await take(context, room), await take(context, room)]
  const ids = tabs.map(tab => tab.id)
  await Promise.all(tabs.map(({ page }) => page.evaluate(ids => window.openCluster(ids), ids)))
  for (const tab of tabs) {
    await expect.poll(async () => sharesIn(await homesOf(tab))).toEqual([1, 2, 2])
    await expect.poll(() => leaderOf(tab)).not.toBe(null)
  }
  return tabs
}

test('elects a leader, commits, survives the loss of the leader’s tab, and stays linearizable under faults', async ({
  context,
}) => {
  const tabs = await openThree(context, 'raft')
  for (const { page } of tabs) await page.evaluate(() => window.startClients(2))
  await expect.poll(() => answeredIn(tabs[0])).toBeGreaterThan(20)

  // Waits for every tab, because the last writer wins if two tabs change the network concurrently.
  const inject = async ({ page }: Tab, fault: Fault, expected: readonly Fault['type'][]) => {
    await page.evaluate<void, unknown>(fault => window.cluster.injectFault(fault as Fault), fault)
    for (const tab of tabs) await expect.poll(() => networkFaultsIn(tab)).toEqual(expected)
  }
  await inject(tabs[1], { type: 'loss', perMille: 100, from: null, to: null }, ['loss'])
  const leader = await electedLeaderOf(tabs[0])
  const others = ['n1', 'n2', 'n3', 'n4', 'n5'].filter(node => node !== leader.node).map(peerId)
  await inject(tabs[0], { type: 'partition', groups: [[leader.node], others] }, ['loss', 'partition'])
  await expect.poll(async () => (await leaderOf(tabs[2]))?.node).not.toBe(leader.node)
  await inject(tabs[2], { type: 'heal' }, [])
  const before = await answeredIn(tabs[0])
  await expect.poll(() => answeredIn(tabs[0])).toBeGreaterThan(before + 20)

  const next = await electedLeaderOf(tabs[0])
  const gone = tabs.find(({ id }) => id === next.home)!
  const left = tabs.filter(tab => tab !== gone)
  await gone.page.close({ runBeforeUnload: true })
  for (const tab of left) {
    await expect.poll(async () => (await leaderOf(tab))?.home, { timeout: 15_000 }).not.toBe(gone.id)
    const answered = await answeredIn(tab)
    await expect.poll(() => answeredIn(tab)).toBeGreaterThan(answered + 20)
  }
  for (const { divergence, violated, lost, clients } of await Promise.all(left.map(judgedBy))) {
    expect({ divergence, violated }).toEqual({ divergence: null, violated: [] })
    expect(lost).toBeGreaterThan(0)
    expect(clients).toBe(6)
  }
  for (const { page } of left) expect(await page.evaluate(() => window.clusterWarnings)).toEqual([])
})

test('a reloaded tab hosts its nodes again, with the content of their disks', async ({ context }) => {
  const [first, second, third] = await openThree(context, 'reload')
  await first.page.evaluate(() => window.startClients(2))
  await expect.poll(() => answeredIn(first)).toBeGreaterThan(10)
  const participants = await homesOf(first)
  const again = await takeIn(second.page, 'reload')
  expect(again.id).toBe(second.id)
  await again.page.evaluate(() => window.openCluster([]))
  await expect.poll(() => homesOf(again)).toEqual(participants)
  await expect.poll(() => homesOf(third)).toEqual(participants)
  const answered = await answeredIn(third)
  await expect.poll(() => answeredIn(third)).toBeGreaterThan(answered + 10)
  // A reload discards the tab's log, so a recording may have a gap. That leaves properties undecided, never violated.
  for (const { divergence, violated, undecided } of await Promise.all([first, again, third].map(judgedBy))) {
    expect({ divergence, violated }).toEqual({ divergence: null, violated: undecided })
  }
})
