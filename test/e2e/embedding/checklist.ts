// One checklist for every kind of host page. A spec describes how its host publishes the widgets, and gets these tests.

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BrowserContext, test as base, expect, type Locator, type Page } from '@playwright/test'
import { PNG } from 'pngjs'
import { findFirefox, launchFirefox } from '../../support/find-firefox.ts'
import { fullUnless } from '../../support/tiers.ts'
import { openSection } from '../elements/lab-sections.ts'
import { openWindow } from '../open-window.ts'
import { type Published, type Takeaways, visitAsAuthor } from './author.ts'
import type { WidgetName } from './embed-dialog.ts'

/** `explanation` is from the guide's section on buttons and questions, and `long` has gossip far below the fold. */
export type PageName = WidgetName | 'explanation' | 'long'

export interface Host {
  /** Builds the host's pages in an empty folder, and serves them. */
  publish(takeaways: Takeaways, folder: string): Promise<Published>
  /** Relative to the published URL. Defaults to `NAME.html`. */
  pathOf?(name: PageName): string
  /** The host also publishes the pages named `explanation` and `long`. */
  readonly hasArticles?: true
  /** A page without elements, and how a reader gets from it to another page without typing an address. */
  readonly start?: { readonly path: string; goTo(page: Page, name: PageName): Promise<unknown> }
  /** Switches the page to its dark or light theme. Omit it if the page is the widget itself. */
  setTheme?(page: Page, theme: 'light' | 'dark'): Promise<unknown>
  /** Goes to a page without elements, in the host's own way. Defaults to loading a blank page. */
  leave?(page: Page): Promise<unknown>
  readonly isFramed?: true
  readonly isDeck?: true
  /** How a reader adds a tab: with our button, by opening the host's page again, or not at all. */
  readonly secondTab: 'button' | 'reopen' | 'none'
  readonly browser?: 'firefox'
}

const viewport = { width: 1280, height: 720 }
/** These are shortcuts in reveal.js, MkDocs Material, Quarto or VitePress. */
const typedText = 'exam on friday / b.s?'

const mainActions: Readonly<Record<string, (card: Locator, page: Page) => Promise<void>>> = {
  async gossip(card, page) {
    await typeInto(card.getByRole('textbox', { name: 'Rumor' }), page)
    await card.getByRole('button', { name: 'Spread' }).click()
    await expect(card).toContainText(`“${typedText}”`)
  },
  async dht(card, page) {
    await card.getByRole('group', { name: 'Operation' }).getByRole('button', { name: 'Store' }).click()
    await typeInto(card.getByRole('textbox', { name: 'Value' }), page)
    await page.keyboard.press('Enter')
    await expect(card.locator('.result')).toContainText('Stored')
  },
  async document(card, page) {
    await expect(card).toContainText('In sync with 3 peers')
    await typeInto(card.getByRole('textbox'), page)
    await card.locator('..').getByRole('group', { name: 'Peers on this page' }).getByRole('button').nth(1).click()
    await expect(card.getByRole('textbox')).toContainText(typedText)
  },
  async 'proof-of-work'(card) {
    await expect(card.getByLabel('Pay to').locator('option')).toHaveCount(3)
    await card.getByRole('button', { name: 'Mine a block' }).click()
    await expect(card).toContainText('50 coins')
    await card.getByRole('button', { name: 'Pay' }).click()
    await expect(card).toContainText(/10 to .*: pending/)
  },
  async 'proof-of-stake'(card) {
    await expect(card.getByLabel('Pay to').locator('option')).toHaveCount(3)
    await card.getByRole('button', { name: 'Pay' }).click()
    await expect(card).toContainText(/10 to .*: (\d+ confirmation|finalized)/)
  },
  async vote(card) {
    await card.getByRole('button', { name: 'Tabs' }).click()
    await expect(card).toContainText('Check code')
  },
}

/** These follow the markup in the guide's section on buttons and questions. */
const explanationChecks: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  async 'an activity takes its settings and its caption from the page'(page) {
    const table = page.locator('swarm-dht')
    await table.scrollIntoViewIfNeeded()
    await expect(table.locator('.member')).toHaveCount(6, { timeout: 30_000 })
    await expect(table.locator('[part=card]')).toBeHidden()
    const caption = table.getByText('Each hop gets closer to the key.')
    await expect(caption).toBeVisible()
    expect(await caption.evaluate(({ assignedSlot }) => assignedSlot?.name)).toBe('caption')
    await expect(page.locator('.author-error')).toHaveCount(0)
  },
  async 'a button in the text performs its command'(page) {
    const values = await page.evaluateHandle(() => {
      const values: unknown[] = []
      document.addEventListener('swarm-lookup', event => values.push((event as CustomEvent).detail.value))
      return values
    })
    await page.getByRole('button', { name: 'look up the exam' }).click()
    await expect.poll(() => values.jsonValue(), { timeout: 30_000 }).toEqual(['June 12'])
  },
  async 'a question is answered with the keyboard'(page) {
    const question = page.locator('swarm-question')
    await question.getByRole('radio', { name: 'One' }).click()
    await page.keyboard.press('ArrowDown')
    await expect(question.getByRole('radio', { name: 'Two' })).toBeChecked()
    await expect(question.getByText('until both replicas are gone')).toBeHidden()
    await page.keyboard.press('Enter')
    await expect(question.getByRole('status')).toContainText('Correct.')
    await expect(question.getByText('until both replicas are gone')).toBeVisible()
  },
}

async function typeInto(field: Locator, page: Page): Promise<void> {
  await field.click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type(typedText) // Unlike `fill`, this sends the key events that a host listens for.
}

export function runChecklist(host: Host): void {
  let published: Published
  let folder: string
  const test = base.extend<{ tabs: BrowserContext }>({
    async tabs({ context }, use) {
      const program = host.browser && findFirefox()
      const firefox = program ? await launchFirefox(program) : null
      base.skip(host.browser !== undefined && firefox === null, 'needs a recent Firefox: apt-get install firefox-esr')
      const tabs = (await firefox?.newContext({ permissions: [], viewport })) ?? context
      const errors: string[] = []
      tabs.on('weberror', error => errors.push(`${error.error().stack}`))
      await use(tabs)
      await firefox?.close()
      expect(errors, 'uncaught errors').toEqual([])
    },
  })
  // Firefox takes long to start for each test, and a payment takes long to be confirmed.
  const isChromium = host.browser === undefined
  const ciActivities = isChromium ? ['gossip', 'dht', 'document', 'proof-of-work', 'vote'] : ['document']
  test.use({ viewport })
  test.beforeAll(async ({ browser }) => {
    test.setTimeout(15 * 60_000) // A tool may have to be installed first.
    folder = await mkdtemp(join(tmpdir(), 'tabswarm-host-'))
    published = await host.publish(await visitAsAuthor(browser), folder)
  })
  test.afterAll(async () => {
    await published?.close()
    await rm(folder, { recursive: true, force: true })
  })

  const urlOf = (name: PageName) => published.url + (host.pathOf?.(name) ?? `${name}.html`)
  const elementIn = (page: Page, widget: WidgetName) =>
    (host.isFramed ? page.frameLocator('iframe') : page).locator(`swarm-${widget === 'raft' ? 'lab' : widget}`)
  const expectPeers = (element: Locator, count: number) =>
    expect(element.locator('[part=status]')).toHaveText(new RegExp(`^\\s*${count} peers`), { timeout: 30_000 })

  async function open(tabs: BrowserContext, widget: WidgetName, page?: Page) {
    page ??= host.browser ? await tabs.newPage() : await openWindow(tabs)
    await page.goto(urlOf(widget))
    return { page, element: elementIn(page, widget) }
  }

  /** A host's router may show another address for a page than its server redirects to. */
  async function navigateTo(tabs: BrowserContext, widget: WidgetName) {
    if (host.start === undefined) return await open(tabs, widget)
    const page = await openWindow(tabs)
    await page.goto(published.url + host.start.path)
    await host.start.goTo(page, widget)
    return { page, element: elementIn(page, widget) }
  }

  /** Nothing scrolls sideways, and nothing on a slide or in a frame of a fixed height is cut off. */
  async function expectToFit(element: Locator): Promise<void> {
    const overflow = (element: HTMLElement, isFixed: boolean) => {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      const frame = element.shadowRoot!.querySelector('.frame, .lab')!
      const vertical = isFixed ? [-top, bottom - innerHeight, frame.scrollHeight - frame.clientHeight] : []
      return Math.max(-left, right - innerWidth, frame.scrollWidth - frame.clientWidth, ...vertical)
    }
    const isActivity = (await element.locator('[part=frame]').count()) > 0
    const isFixed = host.isDeck ?? (isActivity && host.isFramed) ?? false
    await expect.poll(() => element.evaluate(overflow, isFixed)).toBeLessThanOrEqual(1)
    expect((await element.boundingBox())!.width).toBeGreaterThan(600)
  }

  for (const [name, perform] of Object.entries(mainActions))
    test(
      `${name} fits, and its main action works without driving the host`,
      fullUnless(ciActivities.includes(name)),
      async ({ tabs }) => {
        const { page, element } = await open(tabs, name as WidgetName)
        await expectPeers(element, 4)
        const url = page.url()
        await perform(element.locator('[part=card]'), page)
        expect(page.url()).toBe(url)
        await expectToFit(element)
      },
    )

  test('a lab fits, steps, and opens a menu next to its node', fullUnless(isChromium), async ({ tabs }) => {
    const { element } = await open(tabs, 'raft')
    const caption = element.locator('.sentences > p').first()
    await expect(element.getByText('Try it')).toBeVisible()
    const setup = await caption.innerText()
    await element.getByRole('button', { name: 'Next', exact: true }).click()
    await expect(caption).not.toHaveText(setup)
    await expectToFit(element)

    const node = element.locator('swarm-diagram .node[data-node=n2]').first()
    await node.click()
    const menu = element.locator('[part=menu]')
    await expect(menu).toBeVisible()
    const [from, to] = [(await node.boundingBox())!, (await menu.boundingBox())!]
    expect(Math.abs(to.x - from.x - from.width)).toBeLessThan(80)
    await menu.getByRole('button', { name: /^Crash/ }).click()
    await expect(node).toHaveAccessibleName(/down|crashed/)
  })

  test('a lab’s Code panel shows its source', fullUnless(false), async ({ tabs }) => {
    const { element } = await open(tabs, 'raft')
    if (host.isDeck) await element.getByRole('button', { name: 'All controls' }).click()
    await openSection(element, 'Code')
    await element.getByRole('button', { name: 'Step forward' }).click()
    await expect(element.locator('swarm-code figcaption').first()).toContainText(/raft\/.*\.ts/)
  })

  if (host.hasArticles) {
    test('an activity far below the fold starts when the reader gets there', fullUnless(false), async ({ tabs }) => {
      const page = await openWindow(tabs)
      const scripts: Promise<string>[] = []
      page.on('response', response => response.request().resourceType() === 'script' && scripts.push(response.text()))
      const hasLoadedNetwork = async () => (await Promise.all(scripts)).some(script => script.includes('/libp2p/'))
      await page.goto(urlOf('long'), { waitUntil: 'networkidle' })
      const element = page.locator('swarm-gossip:defined')
      await element.waitFor()
      await expect(element).not.toBeInViewport()
      expect(await hasLoadedNetwork()).toBe(false)
      await element.scrollIntoViewIfNeeded()
      await expectPeers(element, 4)
      expect(await hasLoadedNetwork()).toBe(true)
    })

    async function openExplanation(tabs: BrowserContext): Promise<Page> {
      const page = await openWindow(tabs)
      await page.goto(urlOf('explanation'))
      return page
    }

    for (const [title, check] of Object.entries(explanationChecks))
      test(title, fullUnless(false), async ({ tabs }) => await check(await openExplanation(tabs)))

    // The elements are defined by then, so React sets their properties instead of their attributes.
    if (host.start !== undefined)
      test('an explanation also works when the reader comes back to it', fullUnless(false), async ({ tabs }) => {
        const page = await openExplanation(tabs)
        await page.locator('swarm-dht:defined, swarm-choice:defined').nth(2).waitFor()
        await host.leave?.(page)
        await expect(page.locator('swarm-dht')).toHaveCount(0)
        await host.start?.goTo(page, 'explanation')
        for (const check of Object.values(explanationChecks)) await check(page)
      })
  }

  test('mining runs in a worker', async ({ tabs }) => {
    const { element } = await open(tabs, 'mining')
    // Without one, the page would mine on its own thread and look the same.
    const replies = await element.evaluateHandle(() => {
      const replies = { count: 0 }
      globalThis.Worker = class extends Worker {
        constructor(...options: ConstructorParameters<typeof Worker>) {
          super(...options)
          this.addEventListener('message', () => replies.count++)
        }
      }
      return replies
    })
    await element.getByRole('listitem').last().getByRole('button', { name: 'Mine' }).click()
    await expect(element.getByRole('status')).toContainText('Block 4 found')
    expect(await replies.evaluate(({ count }) => count)).toBeGreaterThan(0)
  })

  test('text is readable with each theme of the page and of the system', fullUnless(isChromium), async ({ tabs }) => {
    const texts = { mining: 'h3', gossip: 'h2', raft: '.sentences > p >> nth=0' } as const
    for (const [widget, text] of Object.entries(texts)) {
      const { page, element } = await open(tabs, widget as WidgetName)
      await expect(element.locator(text)).toBeVisible()
      for (const theme of host.setTheme ? (['dark', 'light'] as const) : [null]) {
        if (theme !== null) await host.setTheme!(page, theme)
        for (const colorScheme of ['dark', 'light'] as const) {
          await page.emulateMedia({ colorScheme })
          const message = `${widget} on a ${theme} page and a ${colorScheme} system`
          await expect.poll(() => contrastOf(element.locator(text)), { message }).toBeGreaterThan(4.5)
        }
      }
      await page.close()
    }
  })

  const tabTitle = 'a second tab takes a stand-in, which is gone once it navigates away'
  test(host.secondTab === 'none' ? 'says that other tabs cannot join' : tabTitle, async ({ tabs }) => {
    const { element } = await navigateTo(tabs, 'gossip')
    await expectPeers(element, 4)
    await element.getByRole('button', { name: 'Invite', exact: true }).click()
    const button = element.getByRole('button', { name: 'Open a tab' })
    if (host.secondTab !== 'button') {
      await expect(element).toContainText(
        host.secondTab === 'none' ? 'cannot connect to your other tabs' : 'open this page again',
      )
      await expect(button).toHaveCount(0)
    }
    if (host.secondTab === 'none') return

    const second =
      host.secondTab === 'button'
        ? (await Promise.all([tabs.waitForEvent('page'), button.click()]))[0]
        : (await open(tabs, 'gossip')).page
    await expectPeers(elementIn(second, 'gossip'), 4)
    await expect(elementIn(second, 'gossip').locator('[part=card]')).toBeVisible()
    await expect(element.getByRole('img', { name: /, Tab 2/ })).toBeVisible()
    await (host.leave?.(second) ?? second.goto('about:blank'))
    await expectPeers(element, 3)
  })
}

/** The WCAG contrast between the background of a screenshot and the pixel that differs most from it. */
async function contrastOf(text: Locator): Promise<number> {
  const { data } = PNG.sync.read(await text.screenshot())
  const linear = (value: number) => (value <= 10 ? value / 3294.6 : ((value / 255 + 0.055) / 1.055) ** 2.4)
  const luminances = Array.from(
    { length: data.length / 4 },
    (_, pixel) =>
      0.05 +
      0.2126 * linear(data[4 * pixel]!) +
      0.7152 * linear(data[4 * pixel + 1]!) +
      0.0722 * linear(data[4 * pixel + 2]!),
  ).sort((a, b) => a - b)
  const background = luminances[luminances.length >> 1]!
  return Math.max(background / luminances[0]!, luminances.at(-1)! / background)
}
