// Diagram labels must not overlap or be clipped at any width. These tests compare bounding boxes rather than pixels, so
// they work with any fonts.

// @module-tag full

import { expect, type Locator, type Page, test } from '@playwright/test'
import { openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

interface Box {
  readonly words: string
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

const boxesOf = (words: Locator): Promise<Box[]> =>
  words.evaluateAll(all =>
    all.map(one => {
      const { left, right, top, bottom } = one.getBoundingClientRect()
      return { words: one.textContent!.trim(), left, right, top, bottom }
    }),
  )

const overlap = (one: Box, other: Box): boolean =>
  one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom

const overlaps = (boxes: readonly Box[]): readonly string[] =>
  boxes.flatMap((one, place) =>
    boxes.slice(place + 1).flatMap(other => (overlap(one, other) ? [`${one.words} and ${other.words}`] : [])),
  )

async function beyond(frame: Locator, boxes: readonly Box[]): Promise<readonly string[]> {
  const [around] = await boxesOf(frame)
  return boxes
    .filter(({ left, right }) => left < around!.left - 1 || right > around!.right + 1)
    .map(({ words }) => words)
}

async function openLab(page: Page, width: number, query: string): Promise<void> {
  await page.setViewportSize({ width, height: 2_800 })
  await page.goto(`${pages.origin}demo/lab.html?${query}`)
  await openSection(page, 'Messages')
  await page.locator('swarm-network').scrollIntoViewIfNeeded()
  await expect(page.locator('swarm-network .node').first()).toBeVisible()
}

for (const width of [360, 700, 1400])
  test(`at ${width} pixels, node labels do not overlap and event labels are not clipped`, async ({ page }) => {
    await openLab(page, width, 'protocol=raft&scenario=split-vote&seed=7')
    const emitted = page.locator('swarm-timeline .said')
    await page.getByRole('button', { name: 'Next key event' }).click()
    await expect(page.locator('swarm-event-log .now')).toContainText(/term/)
    const names = await boxesOf(page.locator('swarm-network .node .name, swarm-network .node .fact'))
    expect(names.length).toBeGreaterThan(7)
    const bodies = await boxesOf(page.locator('swarm-network .node .body'))
    expect(overlaps([...names, ...bodies])).toEqual([])
    expect(await beyond(page.locator('swarm-network svg').first(), names)).toEqual([])
    await openSection(page, 'Timeline')
    await expect(emitted).not.toHaveCount(0)
    expect(await beyond(page.locator('swarm-timeline .sheet'), await boxesOf(emitted))).toEqual([])
  })

test('on a phone, the captions of Raft’s nodes stay clear of the vote counts', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 700 })
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft&scenario=split-vote`)
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await expect(page.locator('swarm-diagram .quorum')).toBeVisible()
  await expect
    .poll(async () => overlaps(await boxesOf(page.locator('swarm-diagram :is(.caption, .quorum)'))))
    .toEqual([])
})

test('twelve nodes still form a labeled ring on a phone', async ({ page }) => {
  await openLab(page, 360, 'protocol=raft&scenario=calm&nodes=12')
  const name = page.locator('swarm-network .node .name')
  await expect(name).toHaveCount(12)
  await expect(page.locator('swarm-diagram .node')).toHaveCount(12)
  // Both diagrams are laid out again once they know their width.
  await expect(async () => {
    const names = await boxesOf(name)
    const bodies = await boxesOf(page.locator('swarm-network .node .body'))
    expect(overlaps([...names, ...bodies])).toEqual([])
    expect(await beyond(page.locator('swarm-network svg').first(), names)).toEqual([])
    expect(overlaps(await boxesOf(page.locator('swarm-diagram .node')))).toEqual([])
  }).toPass({ timeout: 20_000 })
})

test('every card in the catalog shows the whole diagram, as large as its frame allows', async ({ page }) => {
  const errors: string[] = []
  page.on('console', message => message.type() === 'error' && errors.push(message.text()))
  await page.goto(`${pages.origin}demo/labs.html`)
  await expect(page.locator('.card h3')).not.toHaveCount(0)
  for (const card of await page.locator('.card[data-lab]').all()) {
    await card.scrollIntoViewIfNeeded()
    await expect(card.locator('swarm-diagram .part').first()).toBeVisible()
    await expect(card.locator('swarm-diagram .part:not(:has(*))')).toHaveCount(0) // the code of lazy parts arrives later
    await expect(async () => {
      const [frame, diagram] = await card.evaluate(element => {
        const miniature = element.querySelector('.miniature')!
        const part = miniature.querySelector('swarm-diagram')!.shadowRoot!.querySelector('.part')!
        return [miniature.getBoundingClientRect().toJSON(), part.getBoundingClientRect().toJSON()] as DOMRect[]
      })
      expect(diagram!.top).toBeGreaterThanOrEqual(frame!.top)
      expect(diagram!.bottom).toBeLessThanOrEqual(frame!.bottom)
      expect(diagram!.left).toBeGreaterThanOrEqual(frame!.left)
      expect(diagram!.right).toBeLessThanOrEqual(frame!.right)
      expect(Math.max(diagram!.width / frame!.width, diagram!.height / frame!.height)).toBeGreaterThan(0.85)
    }).toPass({ timeout: 20_000 })
  }
  expect(errors).toEqual([])
})
