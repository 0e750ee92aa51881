// Tests a lab in the built site, under a strict Content Security Policy and a path prefix: rendering, keyboard control,
// malicious attributes and iframe messages.

import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, type Page, test } from '@playwright/test'
import { findAccessibilityViolations, languagesAndColorSchemes, runAxe } from './accessibility-checks.ts'
import { goToStart, openSection, openShareDialog, placeOf, sectionButton } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

async function openLab(page: Page, query: string): Promise<void> {
  await page.goto(`${pages.origin}demo/lab.html?${query}`)
  await expect(page.locator('swarm-lab .player')).toBeVisible()
  await openSection(page.locator('swarm-lab'), 'Messages')
  await expect(page.locator('swarm-lab .place')).toBeVisible()
}

/** What can be read off the run, with nothing but what the element shows to everyone. */

test('a page that only simulates loads no network code', async ({ page }) => {
  const asked: string[] = []
  page.on('request', request => asked.push(request.url()))
  await openLab(page, 'protocol=raft')
  expect(asked.filter(url => /\/(join-room|room|crypto)-|libp2p/.test(url))).toEqual([])
})

test('a node is selected by its number, its menu opens with Enter, and Escape closes it', async ({ page }) => {
  await openLab(page, 'protocol=raft')
  const signOf = (node: string) => page.locator(`swarm-lab swarm-diagram [data-node="${node}"]`).first()
  const sign = signOf('n4')
  await signOf('n1').focus()
  await page.keyboard.press('4')
  await expect(sign).toBeFocused()
  await page.keyboard.press('Enter')
  const action = (name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true })
  await expect(action('Crash node')).toBeFocused()
  await page.keyboard.press('ArrowDown')
  await expect(action('Pause node')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(sign).toBeFocused()
})

test('on a phone, the first screen has the next action, in the simulator and in a live run', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 700 })
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft`)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await expect(button('Increase Servers')).toBeVisible()
  for (const name of ['Next', 'Play']) await expect(button(name)).toBeInViewport({ ratio: 0.99 })
  await button('Browser tabs').click()
  for (const name of ['Sell a seat', 'Open a tab']) await expect(button(name)).toBeInViewport({ ratio: 0.99 })
})

test('on a phone, Next scrolls to the caption, and a live run scrolls its nodes clear of the buttons', async ({
  page,
}) => {
  await page.setViewportSize({ width: 375, height: 700 })
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft`)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const expectAbove = (content: string, bar: string) =>
    expect(async () => {
      const { y, height } = (await page.locator(content).boundingBox())!
      expect(y + height).toBeLessThanOrEqual((await page.locator(bar).boundingBox())!.y + 1)
    }).toPass({ timeout: 10_000 })
  await expect(button('Increase Servers')).toBeVisible()
  const before = (await button('Next').boundingBox())!
  await page.mouse.click(before.x + 10, before.y + 10) // A locator's click might scroll by itself.
  await expectAbove('.stage > .caption', '.controls')
  expect(Math.abs((await button('Next').boundingBox())!.y - before.y)).toBeLessThan(2)
  await button('Browser tabs').click()
  await expect(button('Sell a seat')).toBeVisible()
  await expectAbove('swarm-diagram .network', '.try-it')
})

test('on a phone, More faults scrolls to its panel, and a fault scrolls back to the diagram', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 })
  await page.goto(`${pages.origin}demo/lab.html?protocol=proof-of-work`)
  const lab = page.locator('swarm-lab')
  await openSection(lab, 'More faults')
  await expect(lab.getByRole('group', { name: 'More faults' })).toBeInViewport()
  await lab.getByRole('button', { name: 'Slow down processing' }).click()
  await expect(lab.locator('swarm-diagram[part=diagram]')).toBeInViewport({ ratio: 1 })
})

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 1366, height: 768 },
])
  test(`the whole stage is visible at ${viewport.width} × ${viewport.height}, whichever panel is open`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await page.goto(`${pages.origin}demo/lab.html?protocol=raft`)
    await expect(page.locator('.player [aria-current=step]')).toHaveText('Setup')
    for (const section of ['State', 'Messages', 'Timeline', 'More faults'] as const) {
      await openSection(page, section)
      for (const part of ['swarm-diagram', '.sentences', '.player', '#section-faults', 'swarm-properties h3'])
        await expect(page.locator(part).first(), `${part} with ${section}`).toBeInViewport({ ratio: 0.99 })
    }
    await page.getByRole('button', { name: 'Close the panel' }).click()
    await expect(page.locator('.opened')).toHaveCount(0)
    await expect(sectionButton(page, 'More faults')).toBeFocused()
  })

test('Raft lists the properties of Figure 3 first, Next stays in place, and one click introduces a bug', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft`)
  const shown = page.locator('swarm-properties li:visible')
  await expect(shown).toHaveCount(5)
  await expect(shown.last()).toContainText('State Machine Safety')
  const next = page.getByRole('button', { name: 'Next', exact: true })
  const { y } = (await next.boundingBox())!
  for (const step of ['Election', 'Commit', 'Partition', 'Two leaders']) {
    await next.click()
    await expect(page.locator('.player [aria-current=step]')).toHaveText(step)
    expect((await next.boundingBox())!.y).toBeCloseTo(y, 0)
  }
  await page.getByRole('button', { name: 'Introduce a bug' }).click()
  await expect(page.locator('swarm-code .diff')).toBeVisible()
  await expect(page.locator('swarm-properties li.violated').first()).toBeVisible()
})

test('the footer leads to the next lab in the same language', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft&lang=es`)
  await expect(page.locator('.breadcrumb')).toContainText('Consenso')
  await page.locator('swarm-lab footer').getByRole('link', { name: 'Paxos' }).click()
  await expect(page).toHaveURL(`${pages.origin}demo/lab.html?protocol=paxos&lang=es`)
})

test('a keyboard user can step to the split vote, rewind and branch the run', async ({ page }) => {
  await openLab(page, 'protocol=raft&scenario=split-vote&seed=7')
  const lab = page.locator('swarm-lab')
  const caption = lab.locator('swarm-event-log .now p').first()
  await lab.locator('.lab').focus()
  await page.keyboard.press('Home')
  await lab.getByRole('button', { name: 'Next key event' }).press('Enter')
  await expect(caption).toContainText('becomes the leader for term')
  const [decided, sentence] = [await placeOf(page), await caption.textContent()]
  await page.keyboard.press('ArrowLeft')
  await expect(lab.locator('.place .number')).not.toHaveText(decided!)
  await page.keyboard.press('ArrowRight')
  await expect(caption).toHaveText(sentence!)
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('.')
  await expect(sectionButton(lab, 'More faults')).toBeFocused()
  await lab.getByRole('button', { name: 'Crash node', exact: true }).focus()
  await page.keyboard.press('Enter')
  await expect(lab.locator('.branches button')).toHaveCount(2)
  await lab.locator('.lab').focus()
  await page.keyboard.press('?')
  await expect(lab.getByRole('dialog')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(lab.getByRole('dialog')).toBeHidden()
})

test('the arrow keys continue from the moment clicked on the track', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=lost-writes`)
  const lab = page.locator('swarm-lab')
  const [clock, current] = [lab.locator('.clock'), lab.locator('[aria-current=step]')]
  await expect(lab.locator('swarm-properties .verdict')).toBeVisible()
  const track = lab.getByRole('slider', { name: 'Position' })
  const { width, height } = (await track.boundingBox())!
  await track.click({ position: { x: 10 + ((width - 20) * 4) / 9, y: height / 2 } })
  await expect(clock).toHaveText('1.50 s')
  await page.keyboard.press('ArrowLeft')
  await expect(clock).not.toHaveText('1.50 s')
  await page.keyboard.press('Shift+ArrowRight')
  await expect(current).toContainText('Concurrent writes')
  await page.keyboard.press('Shift+ArrowRight')
  await expect(current).toContainText('Lost write')
})

test('the page or the reader can turn keyboard shortcuts off and on', async ({ page }) => {
  await openLab(page, 'protocol=raft')
  const lab = page.locator('swarm-lab')
  const place = lab.locator('.place .number')
  await openSection(lab, 'More faults')
  await lab.getByRole('button', { name: 'Keyboard shortcuts' }).click()
  await lab.getByRole('checkbox', { name: 'Use shortcuts' }).uncheck()
  await lab.getByRole('button', { name: 'Close', exact: true }).click()
  await lab.locator('.lab').focus()
  const before = await place.textContent()
  for (const key of ['ArrowRight', 'v', '.', ' ', '?', '1']) await page.keyboard.press(key)
  await expect(place).toHaveText(before!)
  await expect(lab.getByRole('dialog')).toBeHidden()
  await lab.evaluate(element => Object.assign(element, { keys: null }))
  await page.keyboard.press('ArrowRight')
  await expect(place).not.toHaveText(before!)
  await lab.evaluate(element => element.setAttribute('keys', 'off'))
  const after = await place.textContent()
  await page.keyboard.press('ArrowRight')
  await expect(place).toHaveText(after!)
})

test('the footer stays in place while panels load and open @full', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  const session = await page.context().newCDPSession(page)
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  await page.addInitScript(() => {
    const heights = new Set<number>()
    const look = () => {
      const below = document.querySelector('swarm-lab')?.shadowRoot?.querySelector('footer')
      if (below != null) heights.add(below.getBoundingClientRect().top + scrollY)
      requestAnimationFrame(look)
    }
    look()
    Object.assign(window, { heights })
  })
  await openLab(page, 'protocol=raft')
  const lab = page.locator('swarm-lab')
  await lab.locator('swarm-network').scrollIntoViewIfNeeded()
  await expect(lab.locator('swarm-network .legend li').first()).toBeVisible()
  await openSection(lab, 'Timeline')
  await expect(lab.locator('swarm-timeline .legend li').first()).toBeVisible()
  await openSection(lab, 'More faults')
  await expect(lab.getByText('Challenges')).toBeVisible()
  const heights = await page.evaluate(() => [...(window as unknown as { heights: Set<number> }).heights])
  expect(Math.max(...heights) - Math.min(...heights)).toBeLessThan(1) // browsers place elements at parts of a pixel
})

test('a thousand all-to-all nodes leave the page usable, and it reports its recording and drawing limits @full', async ({
  page,
}) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=ping&nodes=1000`)
  const lab = page.locator('swarm-lab')
  await expect(lab.locator('.full')).toContainText('the recording reached its limit', { timeout: 60_000 })
  await openSection(lab, 'Messages')
  await lab.locator('swarm-network').scrollIntoViewIfNeeded()
  await expect(lab.locator('swarm-network canvas')).toBeVisible()
  await expect(lab.locator('swarm-network .legend')).toContainText('more messages are in flight and not drawn')
  await lab.getByRole('button', { name: 'Step back' }).click()
  await expect(lab.locator('swarm-event-log .now')).toBeVisible()
})

test('plays and pauses only on request', async ({ page }) => {
  await openLab(page, 'protocol=ping&scenario=calm')
  const lab = page.locator('swarm-lab')
  await goToStart(lab)
  const clock = lab.locator('.clock')
  const before = await clock.textContent()
  await page.waitForTimeout(300) // nothing must move by itself: there is no event to wait for
  expect(await clock.textContent()).toBe(before)
  await lab.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(clock).not.toHaveText(before!)
  await lab.getByRole('button', { name: 'Pause', exact: true }).click()
  await expect(lab.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  const paused = await clock.textContent()
  await page.waitForTimeout(300)
  expect(await clock.textContent()).toBe(paused)
})

test('selecting a mutant jumps to its violation, notifies the page, and offers a way back', async ({ page }) => {
  await openLab(page, 'protocol=ping')
  const lab = page.locator('swarm-lab')
  const caption = lab.locator('.sentences > p').first()
  const before = await caption.textContent()
  const violatedProperty = lab.evaluate(
    element =>
      new Promise(resolve =>
        element.addEventListener('swarm-property', event => resolve((event as CustomEvent<{ id: string }>).detail.id)),
      ),
  )
  await openSection(lab, 'More faults')
  await lab.getByRole('combobox', { name: 'Mutant' }).selectOption('takesOldAnswers')
  await expect(caption).toContainText('A property is violated: “A node starts trusting a peer only after')
  await expect(lab.locator('.about')).toContainText(
    'Switched to “Slow network (RTT > timeout)” with 3 nodes, which exposes this bug.',
  )
  expect(await violatedProperty).toBe('fresh-responses')
  await lab.getByRole('button', { name: 'Step back' }).click()
  await expect(lab.locator('.verdict')).toHaveText('No property is violated so far')
  await lab.getByRole('button', { name: 'Step forward' }).click()
  await lab.getByRole('button', { name: 'Step forward' }).click()
  await lab.getByRole('button', { name: '1 property is violated' }).click()
  await expect(caption).toContainText('A property is violated')
  await lab.getByRole('button', { name: 'Undo' }).press('Enter')
  await expect(caption).toHaveText(before!)
  await expect(lab.locator('.play')).toBeFocused()
})

test('a server is added from the diagram, and the player can be used while faults are open', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await openLab(page, 'protocol=sharding')
  const lab = page.locator('swarm-lab')
  await lab.locator('.player-track li button').last().click()
  await lab.getByRole('button', { name: 'Add a server' }).click()
  await expect(lab.locator('.player')).toContainText('You added n5')
  await openSection(lab, 'More faults')
  await lab.getByRole('button', { name: 'Keyboard shortcuts' }).scrollIntoViewIfNeeded()
  await expect(lab.locator('.play')).toBeInViewport({ ratio: 1 })
  const isOnTop = (button: Element) => {
    const { x, y, width, height } = button.getBoundingClientRect()
    return button.contains((button.getRootNode() as ShadowRoot).elementFromPoint(x + width / 2, y + height / 2))
  }
  expect(await lab.locator('.play').evaluate(isOnTop)).toBe(true)
})

test('each violated property is named, and links to the violation', async ({ page }) => {
  await openLab(page, 'protocol=raft&mutant=commitsOnAppend')
  const lab = page.locator('swarm-lab')
  await lab.locator('.lab').focus()
  await page.keyboard.press('End')
  await expect(lab.locator('.sentences > p').first()).toContainText(
    'The scenario is over, and 2 properties are violated.',
  )
  const violated = lab.locator('swarm-properties li.violated')
  await expect(violated).toHaveCount(2)
  await violated
    .filter({ hasText: 'No two servers apply different entries' })
    .getByRole('button', { name: 'Go to the violation' })
    .click()
  await expect(lab.locator('.sentences > p').first()).toContainText(
    'A property is violated: “No two servers apply different entries',
  )
})

test('a link in the text seeks to its moment on every click, and an invalid one is reported', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/failures.html`)
  const lab = page.locator('#ping')
  const link = page.locator('a[href="#ping?moment=silence"]')
  const current = lab.locator('[aria-current=step]')
  await lab.scrollIntoViewIfNeeded()
  for (let click = 0; click < 2; click++) {
    await lab.getByRole('button', { name: 'Both reply' }).click()
    await expect(current).toContainText('Both reply')
    await link.click()
    await expect(current).toContainText('Timeout')
  }
  await page.evaluate(() => void (location.hash = '#ping?moment=<img src=x>'))
  await expect(lab.locator('.error')).toContainText('moment: expected one of')
  await expect(current).toContainText('Timeout')
})

test('a diagram that grows in an article’s column pushes the caption down', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 1000 })
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft&scenario=split-vote`)
  const lab = page.locator('swarm-lab')
  await lab.evaluate(element => void (element.style.inlineSize = '754px'))
  await expect(lab.locator('swarm-diagram')).toHaveAttribute('style', /min-block-size/)
  await lab.getByRole('button', { name: 'Next' }).click()
  await expect(lab.locator('.tally')).toHaveCount(4)
  const tallies = (await lab.locator('.quorum').boundingBox())!
  const caption = (await lab.locator('.stage > .caption').boundingBox())!
  expect(caption.y).toBeGreaterThanOrEqual(tallies.y + tallies.height)
})

test('side-by-side runs share one clock and one player', async ({ page }) => {
  await openLab(page, 'protocol=lost-writes&scenario=last-writer-wins&beside=siblings+observed-remove-set')
  const lab = page.locator('swarm-lab')
  await expect(lab.locator('.compared-title')).toHaveText(['Last writer wins', 'Siblings', 'Observed-remove set'])
  await expect(lab.locator('.play:visible')).toHaveCount(1)
  await lab.locator('.player-track li button').last().click()
  await expect(lab.locator('.compared-verdicts .violated')).toHaveCount(2)
  await lab.getByRole('button', { name: 'Concurrent writes' }).first().click()
  await expect(lab.locator('.clock')).toHaveText(['1.50 s', '1.50 s', '1.50 s'])
  await expect(lab.locator('.compared-verdicts .holds')).toHaveCount(3)
})

test('a name that a reader types is stored on the nodes closest to it', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=kademlia`)
  const lab = page.locator('swarm-lab')
  await lab.locator('.player-track li button').last().click()
  await openSection(page, 'More faults')
  await lab.getByText('Client request', { exact: true }).click()
  await lab.getByLabel('key', { exact: true }).fill('Zoe')
  await lab.getByLabel('value', { exact: true }).fill('555 0101')
  await lab.getByRole('button', { name: /^Send to/ }).click()
  await expect(lab.locator('swarm-diagram .metric').first()).toHaveText(/0\s*replicas/)
  await lab.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(lab.locator('swarm-diagram .metric').first()).toHaveText(/2\s*replicas/)
})

test('the request form targets the leader, and shows a pending sale and a taken seat, as does the diagram', async ({
  page,
}) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft&moment=two-leaders`)
  const lab = page.locator('swarm-lab')
  await openSection(page, 'More faults')
  await lab.getByText('Client request', { exact: true }).click()
  const send = lab.getByRole('button', { name: 'Send to n4' }) // the leader of the majority
  const outcomes = lab.locator('.outcomes[role=status]')
  await expect(lab.locator('input[name=seat]')).toHaveValue('C')
  await send.click()
  await expect(lab.getByText('Fill in “buyer”.')).toBeVisible()
  await lab.locator('input[name=buyer]').fill('Pia')
  await send.click()
  await expect(outcomes).toContainText('Waiting for n4 to respond')
  await lab.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(outcomes).toContainText('No, seat C is already taken.')
  await expect(lab.locator('swarm-diagram .cell.lost').first()).toContainText(/Pia\s*Emil has seat C/)
})

test('compares the lab with an alternative protocol in a shared scenario', async ({ page }) => {
  await openLab(page, 'protocol=chord')
  const lab = page.locator('swarm-lab')
  await lab.getByRole('button', { name: 'More faults' }).click()
  await lab.getByLabel('Compare with').selectOption('Kademlia DHT')
  await expect(lab.locator('.compared-title')).toHaveText(['Chord DHT', 'Kademlia DHT'])
  await expect(lab.getByLabel('Scenario', { exact: true })).toHaveValue('phone-book')
  const [left, right] = await lab
    .locator('swarm-diagram')
    .evaluateAll(diagrams => diagrams.map(one => one.getBoundingClientRect().top))
  expect(left).toBe(right)
})

test('the same attributes give the same run on two pages, and switching language does not change it', async ({
  context,
}) => {
  const query = 'protocol=raft&scenario=busy&seed=11'
  const stories: (string | null)[] = []
  for (const language of ['en', 'en', 'pt']) {
    const page = await context.newPage()
    await openLab(page, `${query}&lang=${language}`)
    const lab = page.locator('swarm-lab')
    await lab.locator('.lab').focus()
    const eventsIn = async () => Number.parseInt((await placeOf(page))!, 10)
    const first = await eventsIn()
    for (let step = 0; step < 12; step++) await page.keyboard.press('ArrowRight')
    await expect.poll(eventsIn).toBe(first + 12)
    await lab.locator('swarm-event-log').getByRole('checkbox').uncheck()
    if (language === 'en') stories.push(await lab.locator('swarm-event-log ol').innerText())
    await page.evaluate(() => void (document.documentElement.lang = 'es'))
    await expect(lab.getByRole('button', { name: 'Mensajes', exact: true })).toBeVisible()
    expect(await eventsIn()).toBe(first + 12)
  }
  expect(stories[0]).toContain('n1 receives')
  expect(stories[1]).toBe(stories[0])
})

test.describe('untrusted link parameters', () => {
  const markup = '<img src=x onerror="window.hit=1">'

  for (const attribute of ['protocol', 'scenario', 'seed', 'nodes', 'mutant', 'options']) {
    test(`${attribute}: an invalid value is reported, and never rendered as markup`, async ({ page }) => {
      const query = new URLSearchParams({ protocol: 'ping', [attribute]: markup })
      await page.goto(`${pages.origin}demo/lab.html?${query}`)
      const error = page.locator('swarm-lab .error')
      await expect(error).toContainText(`${attribute}: expected`)
      expect(await page.locator('swarm-lab img').count()).toBe(0)
      expect(await page.evaluate(() => 'hit' in window)).toBe(false)
    })
  }

  test('an invalid attribute leaves the current run unchanged', async ({ page }) => {
    await openLab(page, 'protocol=ping')
    const lab = page.locator('swarm-lab')
    const before = await placeOf(page)
    await lab.getByRole('button', { name: 'Step forward' }).click()
    await expect.poll(() => placeOf(page)).not.toBe(before)
    const place = await placeOf(page)
    await lab.evaluate(element => element.setAttribute('nodes', 'many'))
    await expect(lab.locator('.error')).toContainText('nodes: expected a whole number')
    expect(await placeOf(page)).toBe(place)
  })
})

test('an iframe reports its height to the parent page', async ({ page }) => {
  const frame = `${pages.origin}demo/embed.html?lab=raft&nodes=5&scenario=split-vote`
  const host = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html')
    response.end(`<iframe src="${frame}" width="700" height="300"></iframe>`)
  })
  await new Promise<void>(resolve => host.listen(0, '127.0.0.1', resolve))
  await page.addInitScript(() => {
    const heard: unknown[] = []
    Object.assign(window, { heard })
    window.addEventListener('message', ({ data }) => heard.push(data))
  })
  await page.goto(`http://127.0.0.1:${(host.address() as AddressInfo).port}/`)
  const lab = page.frameLocator('iframe').locator('swarm-lab')
  await expect(lab.locator('.player')).toBeVisible()
  // Its panels come a moment later, and it grows once more.
  const heightOfLab = () => lab.evaluate(element => Math.ceil(element.closest('main')!.getBoundingClientRect().height))
  const latestOf = (name: string) =>
    page.evaluate(
      name => (window as unknown as { heard: Record<string, unknown>[] }).heard.findLast(said => name in said),
      name,
    )
  await expect(async () => {
    const height = await heightOfLab()
    expect(height).toBeGreaterThan(100)
    expect(await latestOf('subject')).toEqual({ subject: 'lti.frameResize', height })
    expect(await latestOf('type')).toEqual({ type: 'tabswarm-height', height })
  }).toPass({ timeout: 20_000 })
  host.closeAllConnections()
  await new Promise(resolve => host.close(resolve))
})

test.describe('accessibility', () => {
  for (const [language, colorScheme] of languagesAndColorSchemes) {
    test(`every page passes axe: ${language}, ${colorScheme}`, async ({ page }) => {
      test.setTimeout(90_000)
      await page.emulateMedia({ colorScheme })
      for (const path of ['', 'demo/lab.html', 'demo/docs/pages/swarm-lab.html', 'demo/embed.html']) {
        await page.goto(`${pages.origin}${path}?lang=${language}`)
        await page.locator('swarm-lab').first().scrollIntoViewIfNeeded()
        await expect(page.locator('swarm-lab .tabs').first()).toBeVisible()
        expect(await findAccessibilityViolations(page), path).toEqual([])
      }
    })
  }

  for (const colorScheme of ['light', 'dark'] as const)
    test(`button labels stay readable on hover: ${colorScheme}`, async ({ page }) => {
      await page.emulateMedia({ colorScheme })
      await openLab(page, 'protocol=ping')
      for (const [section, name] of [
        ['Messages', 'Hold all messages'],
        ['More faults', 'Keyboard shortcuts'],
      ] as const) {
        await openSection(page, section)
        await page.getByRole('button', { name }).hover()
        const { violations, passes } = await runAxe(page, { runOnly: ['color-contrast'] })
        expect(violations.flatMap(({ nodes }) => nodes.map(({ html }) => html))).toEqual([])
        expect(passes.flatMap(({ nodes }) => nodes).some(({ html }) => html.includes(name))).toBe(true)
      }
    })

  test('every section of a lab passes axe @full', async ({ page }) => {
    await openLab(page, 'protocol=raft&scenario=busy')
    const lab = page.locator('swarm-lab')
    for (const section of ['Messages', 'State', 'Timeline', 'More faults'] as const) {
      await openSection(lab, section)
      expect(await findAccessibilityViolations(page), section).toEqual([])
    }
    await openShareDialog(lab)
    expect(await findAccessibilityViolations(page)).toEqual([])
  })
})

test('a link chooses the room of a lab, but not its relays', async ({ page }) => {
  const sockets: string[] = []
  page.on('websocket', socket => sockets.push(socket.url()))
  await openLab(page, 'protocol=ping&relays=wss://eve.example#room=cs101&site=s&relay=wss://eve.example')
  await expect(page.locator('swarm-live-cluster .windows')).toBeVisible()
  await expect(page).toHaveURL(/#room=cs101&site=s&lab=ping$/)
  expect(sockets).toEqual([])
  await expect(page.locator('swarm-lab')).not.toHaveAttribute('relays')
})
