// Helpers for journeys through the home page's swarm. Its first tab runs Elk (the visitor) and the stand-ins Fox, Owl
// and Yak. The next three tabs take those, and later peers are named Bee, Lynx, Wolf and so on.

import { expect, type Locator, type Page } from '@playwright/test'

/** Returns the activity that is showing. The others stay in the page, hidden. */
export const activityOn = (page: Page): Locator => page.locator('[part="frame"]:visible').first()
export const overviewOn = (page: Page): Locator => activityOn(page).locator('[part="overview"]')
export const captionOn = (page: Page): Locator => activityOn(page).locator('[part="caption"]')
export const cardOn = (page: Page): Locator => activityOn(page).locator('[part="card"]')
export const nextButtonOn = (page: Page): Locator => activityOn(page).locator('[part="next"]')

export async function openActivity(page: Page, title: string): Promise<void> {
  const tab = page.getByRole('tab', { name: title })
  const select = page.getByRole('combobox', { name: 'Live demos' }) // It replaces the tabs on a narrow screen.
  await expect(tab.or(select)).toBeVisible()
  await ((await tab.isVisible()) ? tab.click() : select.selectOption({ label: title }))
  await expect(activityOn(page).getByRole('heading', { name: title, level: 2 })).toBeVisible()
}

/** Makes the card operate a peer on this page, such as "Elk" or "Fox". */
export async function selectPeer(page: Page, name: string): Promise<Locator> {
  const chips = activityOn(page).getByRole('group', { name: 'Peers on this page' })
  // On a phone, the home page has only the windows.
  const windows = page.getByRole('list', { name: 'Where the peers run' })
  await chips
    .or(windows)
    .getByRole('button', { name: new RegExp(`^${name}( ?, offline)?$`) })
    .last()
    .click()
  return cardOn(page)
}

export async function setOnline(page: Page, name: string, isOnline: boolean): Promise<void> {
  await selectPeer(page, name)
  await activityOn(page)
    .getByRole('button', { name: isOnline ? 'Reconnect' : 'Go offline', exact: true })
    .and(page.locator('.presence button'))
    .click()
}

/** Waits until the button next to the caption offers this experiment, and presses it. */
export async function runExperiment(page: Page, label: string | RegExp): Promise<void> {
  await (await expectExperiment(page, label)).click()
}

/** Waits until the tour offers this experiment, and skips any step that would open or close a tab first. */
export async function expectExperiment(page: Page, label: string | RegExp): Promise<Locator> {
  // While the tour is busy it already shows the label, which such a step can still replace.
  const button = nextButtonOn(page).filter({ hasText: label }).and(page.locator('[aria-disabled="false"]'))
  const skip = activityOn(page).getByRole('button', { name: 'Skip', exact: true })
  for (;;) {
    await button.or(skip).first().waitFor()
    if (await button.isVisible()) return button
    // The step can be withdrawn before the click lands, for example when another tab injects a fault.
    await skip.evaluateAll(buttons => buttons.map(one => (one as HTMLElement).click()))
  }
}

/** Presses "Open a tab" in the page's windows, and returns the new tab. */
export async function openTab(page: Page): Promise<Page> {
  const opening = page.context().waitForEvent('page')
  await page.locator('swarm-invite').getByRole('button', { name: 'Open a tab', exact: true }).click()
  return await opening
}

/** Waits until the windows show exactly this, such as `['This tab Elk Owl Yak', 'Tab 2 Fox']`. */
export async function expectWindows(page: Page, windows: readonly string[]): Promise<void> {
  const items = page.getByRole('list', { name: 'Where the peers run' }).getByRole('listitem')
  await expect(items).toHaveText([...windows], { useInnerText: true, timeout: 30_000 })
}

export async function openMenu(page: Page): Promise<Locator> {
  await activityOn(page).getByRole('button', { name: 'More', exact: true }).click()
  return activityOn(page).locator('[part="menu"]')
}

export async function inviteDevice(page: Page): Promise<void> {
  // The home page shows the windows itself. Elsewhere they are in the activity, whose narrow layout has Invite in its menu.
  if ((await page.locator('.hero').count()) === 0) {
    const invite = activityOn(page).getByRole('button', { name: 'Invite', exact: true })
    await invite.or(activityOn(page).locator('select.views')).first().waitFor()
    if (!(await invite.isVisible())) await openMenu(page)
    await invite.click()
  }
  await page.getByRole('button', { name: 'Invite a device' }).click()
}

/** Waits until the status counts this many connected peers. */
export async function expectPeers(page: Page, count: number): Promise<void> {
  const status = activityOn(page).locator('[part="status"]')
  await expect(status).toHaveText(new RegExp(`^\\s*${count} peer`), { timeout: 30_000 })
}

/** Waits until the Network view shows this many peers, and a link between every two of them. */
export async function expectFullMesh(page: Page, count: number): Promise<void> {
  await activityOn(page).locator('[part="status"]').click()
  const map = activityOn(page).locator('swarm-inspector')
  await expect(map.locator('.member')).toHaveCount(count, { timeout: 30_000 })
  await expect(map.locator('.link')).toHaveCount((count * (count - 1)) / 2, { timeout: 30_000 })
  // A narrow frame has a menu in place of the buttons.
  const views = activityOn(page).locator('.views:visible')
  if (await views.evaluate(element => element.localName === 'select')) await views.selectOption('diagram')
  else await views.getByRole('button').first().click()
}

/** Fails if the frame would need scrolling, or if a label of the overview is cut off or covers another. */
export async function expectToFit(page: Page): Promise<void> {
  const findProblems = (frame: Element): string[] => {
    const scrolling = [frame.querySelector('.top')!, frame.querySelector('.caption')!, frame.querySelector('.details')!]
      .filter(part => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1)
      .map(part => `overflows: ${part.textContent.trim()}`)
    const bounds = frame.querySelector('.overview')!.getBoundingClientRect()
    const labels = [...frame.querySelectorAll('.overview text')]
      .filter(label => label.checkVisibility({ opacityProperty: true })) // Messages that have arrived are transparent.
      .map(label => ({ text: label.textContent.trim(), box: label.getBoundingClientRect() }))
      .filter(({ text, box }) => text !== '' && box.width > 0)
    const overlap = (a: DOMRect, b: DOMRect) => ({
      x: Math.min(a.right, b.right) - Math.max(a.left, b.left),
      y: Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top),
    })
    const cutOff = labels.filter(
      ({ box }) => overlap(box, bounds).x < box.width - 2 || overlap(box, bounds).y < box.height - 3,
    )
    const covered = labels.flatMap((label, index) =>
      labels
        .slice(index + 1)
        .filter(({ box }) => overlap(box, label.box).x > 4 && overlap(box, label.box).y > 7)
        .map(({ text }) => `“${text}” covers “${label.text}”`),
    )
    return [...scrolling, ...cutOff.map(({ text }) => `cut off: ${text}`), ...covered]
  }
  await expect.poll(() => activityOn(page).evaluate(findProblems)).toEqual([])
}
