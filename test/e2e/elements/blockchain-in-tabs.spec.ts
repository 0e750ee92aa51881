// Tabs mine a blockchain with real workers. They fork during a partition, converge again, pay each other, and lose
// nothing when they close.

// @module-tag full

import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import type { SwarmMiners } from '../../../src/elements/lab/live-cluster/swarm-miners.ts'
import { openWindow } from '../open-window.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { enterName, runOn } from './lab-sections.ts'
import { useSite } from './site-server.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } }) // or the pages draw sixty times a second while blocks come

const site = useSite()

/** A slow computer finds a block in less than a second, and however fast another one is, blocks get no harder. */
const options = JSON.stringify({ initialWork: 2 ** 18, blockIntervalMs: 1_000, adjustmentBlocks: 2_016 })
const names = ['Ann', 'Bob', 'Cleo'] as const

async function joinAs(name: string, context: BrowserContext): Promise<Page> {
  const page = await openWindow(context)
  // On a battery, miners leave most of the processor to the pages.
  await page.addInitScript(() => Object.assign(navigator, { getBattery: async () => ({ charging: false }) }))
  const parameters = new URLSearchParams({ protocol: 'proof-of-work', options })
  await page.goto(`${site.origin}demo/lab.html?${parameters}`)
  // The room is named, so that it outlasts the browser. It is joined by a click, because a link never starts mining.
  await page.locator('swarm-lab').evaluate(lab => lab.setAttribute('room', 'miners'))
  await runOn(page, 'Other devices')
  await enterName(page, name)
  await expect(page.locator('swarm-miners table')).toBeVisible({ timeout: 60_000 })
  return page
}

async function joinAll(context: BrowserContext): Promise<readonly Page[]> {
  const pages: Page[] = []
  for (const name of names) {
    const page = await joinAs(name, context)
    await clickAll([page], 'Stop mining') // the others load faster so
    pages.push(page)
  }
  for (const page of pages) await expect(page.locator('swarm-miners tbody tr')).toHaveCount(names.length)
  return pages
}

interface MinerOfPage {
  readonly node: string
  /** The latest first. */
  readonly chain: readonly string[]
}

const minerOf = (page: Page): Promise<MinerOfPage> =>
  page.locator('swarm-miners').evaluate(element => {
    const cluster = (element as SwarmMiners).cluster!
    const node = cluster.ownNode!
    const { blocks, tip } = cluster.node(node).blockchain
    const chain: string[] = []
    for (let hash = tip; blocks.has(hash); hash = blocks.get(hash).block.header.previousHash) chain.push(hash)
    return { node, chain }
  })
const heightOf = async (page: Page): Promise<number> => (await minerOf(page)).chain.length - 1
const tipsOf = async (pages: readonly Page[]): Promise<number> =>
  new Set(await Promise.all(pages.map(async page => (await minerOf(page)).chain[0]))).size

const clickAll = (pages: readonly Page[], button: string) =>
  Promise.all(pages.map(page => page.locator('swarm-miners').getByRole('button', { name: button }).click()))

const highestOf = async (pages: readonly Page[]): Promise<number> =>
  Math.max(...(await Promise.all(pages.map(heightOf))))

/** Polls often, because miners work until they are stopped. Finding a block takes a random time, and much longer beside other tests. */
const soon = { timeout: 180_000, intervals: [100] }

/** Until all of them have so many more blocks and agree. One mines longer, as nothing else decides between equal branches. */
async function mineTogether(pages: readonly Page[], blocks: number): Promise<void> {
  const height = await highestOf(pages)
  await clickAll(pages, 'Start mining')
  for (const page of pages) await expect.poll(() => heightOf(page), soon).toBeGreaterThanOrEqual(height + blocks)
  await clickAll(pages.slice(1), 'Stop mining')
  const reached = await highestOf(pages)
  await expect.poll(() => heightOf(pages[0]!), soon).toBeGreaterThan(reached + 1)
  await clickAll(pages.slice(0, 1), 'Stop mining')
  await expect.poll(() => tipsOf(pages), soon).toBe(1)
}

const injectFault = (page: Page, fault: object) =>
  page.locator('swarm-miners').evaluate((element, fault) => {
    const cluster = (element as SwarmMiners).cluster!
    cluster.injectFault(fault as Parameters<typeof cluster.injectFault>[0])
  }, fault)

test('three miners fork during a partition, converge afterward, and lose nothing when all tabs close', async ({
  context,
}) => {
  test.setTimeout(900_000)
  const pages = await joinAll(context)
  await mineTogether(pages, 1)

  const nodes = (await Promise.all(pages.map(minerOf))).map(({ node }) => node)
  const [left, right] = [pages.slice(0, 1), pages.slice(1)]
  await injectFault(pages[0]!, { type: 'partition', groups: [nodes.slice(0, 1), nodes.slice(1)] })
  await mineTogether(left, 1)
  await mineTogether(right, (await highestOf(left)) - (await highestOf(right)))
  expect(await tipsOf(pages)).toBe(2)
  const [undone, kept] = [(await minerOf(left[0]!)).chain[0]!, (await minerOf(right[0]!)).chain[0]!]
  await injectFault(pages[0]!, { type: 'heal' })
  await mineTogether(pages, 1)
  const { chain } = await minerOf(pages[0]!)
  expect([chain.includes(kept), chain.includes(undone)]).toEqual([true, false])

  const coins = await Promise.all(right.map(page => page.locator('swarm-miners .self td').last().textContent()))
  const payer = right[coins.findIndex(text => text !== '0')]!.locator('swarm-miners')
  await payer.getByLabel('Pay to').selectOption({ index: 0 })
  await payer.getByRole('button', { name: 'Pay' }).click()
  await expect(payer.locator('.payment')).toContainText('10 to Ann · n1: pending')
  await mineTogether(pages, 1)
  await expect(payer.locator('.payment')).toContainText(/10 to Ann · n1: \d+ confirmations/)

  const before = await Promise.all(pages.map(minerOf))
  await Promise.all(pages.map(page => page.close()))
  const again = await joinAll(context)
  for (const [index, page] of again.entries()) {
    const { node, chain } = await minerOf(page)
    expect(node).toBe(before[index]!.node)
    expect(chain).toContain(before[index]!.chain[0])
  }
})

test('the payee stays selected as other nodes come and go, and is cleared when it leaves', async ({ context }) => {
  const page = (await joinAll(context))[0]!
  const payee = page.locator('swarm-miners').getByLabel('Pay to')
  const change = async (type: 'join' | 'leave', node: string) => {
    await injectFault(page, { type, node })
    await expect(payee.locator(`[value=${node}]`)).toHaveCount(type === 'join' ? 1 : 0)
  }
  await payee.selectOption('n3')
  await change('leave', 'n2')
  await expect(payee).toHaveValue('n3')
  await change('join', 'n2')
  await expect(payee).toHaveValue('n3')
  await change('leave', 'n3')
  await expect(payee.and(page.locator(':invalid'))).toHaveValue('')
})

test('the wallet is accessible, including in translation', async ({ context }) => {
  const page = await joinAs('Ann', context)
  const title = { en: 'Miner and wallet', es: 'Minero y cartera', pt: 'Minerador e carteira' }
  await expectAccessible(page, {
    part: { fromShadowDom: ['swarm-lab', 'swarm-live-cluster', 'swarm-miners'] },
    async inEachLanguage(language) {
      await expect(page.getByRole('heading', { name: title[language] })).toBeVisible()
    },
  })
})
