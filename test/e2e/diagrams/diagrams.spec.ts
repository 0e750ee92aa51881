// Tests diagrams in a real browser: text layout at every width, node highlighting and animation.

// @module-tag full

import { expect, type Locator, type Page, test } from '@playwright/test'
import type { Diagram } from '../../../src/diagrams/model/parts.ts'
import type { SwarmDiagram } from '../../../src/diagrams/swarm-diagram.ts'
import { findAccessibilityViolations } from '../elements/accessibility-checks.ts'
import { useSite } from '../elements/site-server.ts'
import { findTextProblem } from './text-room.ts'

const pages = useSite()

const open = async (page: Page, width = 1200) => {
  await page.setViewportSize({ width, height: 900 })
  await page.goto(`${pages.origin}demo/kit.html`)
  await expect(page.locator('#tills swarm-diagram .node').first()).toBeAttached()
}

/** Resolves to how many nodes are on their way to a new place. */
const show = (element: Locator, diagram: Diagram) =>
  element.evaluate(async (element, diagram) => {
    const shown = element as SwarmDiagram
    shown.diagram = diagram
    await shown.updateComplete
    return Array.from(shown.renderRoot.querySelectorAll('.node')).filter(node => node.getAnimations().length > 0).length
  }, diagram)

const diagramIn = (page: Page, story: string) => page.locator(`#${story} swarm-diagram`).first()

for (const [width, scale] of [
  [390, 1],
  [640, 1],
  [1200, 1],
  [1920, 2],
] as const) {
  test(`at ${width} px and scale ${scale}, no text overlaps or is clipped, and nodes stay inside their blocks`, async ({
    page,
  }) => {
    await open(page, width)
    await page.evaluate(scale => document.documentElement.style.setProperty('--swarm-scale', String(scale)), scale)
    await expect(page.locator('#paxos')).toBeVisible()
    expect(await page.evaluate(findTextProblem)).toEqual([])
    const nextBlocks = page.locator('.blockchain .next')
    await expect(nextBlocks).not.toHaveCount(0)
    expect(await nextBlocks.evaluateAll(namesOutside)).toEqual([])
  })
}

const namesOutside = (blocks: readonly Element[]): readonly string[] =>
  blocks.flatMap(block => {
    const { left, right, top, bottom } = block.getBoundingClientRect()
    return [...block.querySelectorAll('.node')].flatMap(node => {
      const box = node.getBoundingClientRect()
      const isInside = box.left > left && box.right < right && box.top > top && box.bottom < bottom
      return isInside ? [] : [node.textContent!.trim()]
    })
  })

test('every part passes axe in light and dark mode', async ({ page }) => {
  await open(page)
  await page.evaluate(keepOneOfEachPart)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await findAccessibilityViolations(page)).toEqual([])
  }
})

/** Axe takes its time with a large page. */
function keepOneOfEachPart(): void {
  const seen = new Set<string>()
  const typesOf = (diagram: Diagram): string[] => [
    diagram.type,
    ...('parts' in diagram ? diagram.parts.flatMap(typesOf) : []),
  ]
  for (const figure of document.querySelectorAll('figure')) {
    const types = typesOf(figure.querySelector<SwarmDiagram>('swarm-diagram')!.diagram!)
    if (types.every(type => seen.has(type))) figure.remove()
    for (const type of types) seen.add(type)
  }
  for (const card of document.querySelectorAll('.thumbnails li:nth-child(n + 3)')) card.remove()
  for (const section of document.querySelectorAll('section'))
    if (!section.querySelector('swarm-diagram')) section.remove()
}

test('a focused node is highlighted in every part, and Enter selects it', async ({ page }) => {
  await open(page)
  const diagram = diagramIn(page, 'votes')
  const selected = await diagram.evaluateHandle(element => {
    const ids: string[] = []
    ;(element as SwarmDiagram).addEventListener('swarm-node', ({ detail }) => ids.push(detail.id))
    return ids
  })
  await diagram.locator('button[data-node=n2]').focus()
  await expect(diagram.locator('.selected')).toHaveCount(2)
  await expect(diagram.locator('button[data-node=n2]')).toHaveAccessibleName('n2, candidate')
  await page.keyboard.press('Enter')
  await expect.poll(() => selected.jsonValue()).toEqual(['n2'])
  await page.keyboard.press('Tab')
  await expect(diagram.locator('.node.selected')).toHaveAttribute('data-node', 'n3')
})

test('a swarm diagram locates its nodes, and shows their names on hover and by keyboard', async ({ page }) => {
  await open(page)
  const diagram = diagramIn(page, 'gossip')
  const slider = diagram.getByRole('slider')
  await slider.focus()
  await page.keyboard.press('End')
  await expect(slider).toHaveAttribute('aria-valuetext', 'n50')
  await expect(diagram.locator('.swarm > b')).toHaveText('n50')
  const canvas = diagram.locator('canvas')
  const { width } = (await canvas.boundingBox())!
  // The first dot is a little to the right of the centre.
  await canvas.hover({ position: { x: width * 0.546, y: width * 0.5 } })
  await expect(diagram.locator('.swarm > b')).toHaveText('n1')
  const dot = (await diagram.locator('.pointed-dot').boundingBox())!
  const place = diagram.evaluate(
    element =>
      new Promise(resolve =>
        (element as SwarmDiagram).addEventListener('swarm-node', ({ detail }) => resolve(detail.place.toJSON())),
      ),
  )
  await canvas.click({ position: { x: width * 0.546, y: width * 0.5 } })
  expect(await place).toMatchObject(dot)
})

const two = (progress: number, x: number): Diagram => ({
  type: 'network',
  nodes: [
    { id: 'a', x: 10, y: 50 },
    { id: 'b', x, y: 50 },
  ],
  messages: [{ from: 'a', to: 'b', text: 'hello', progress }],
})

const tipOf = (diagram: Locator) =>
  diagram.locator('.message-layer .tip').evaluate(tip => Number(tip.getAttribute('transform')!.match(/[\d.]+/)![0]))

test('messages and nodes animate from their previous positions', async ({ page }) => {
  await open(page)
  const diagram = diagramIn(page, 'network')
  await page.clock.install()
  await page.clock.pauseAt(Date.now() + 3_600_000)
  await show(diagram, two(0.2, 90))
  await page.clock.runFor(500)
  const start = await tipOf(diagram)
  await show(diagram, two(0.9, 90))
  expect(await tipOf(diagram)).toBeCloseTo(start, 0)
  await page.clock.runFor(200)
  const halfway = await tipOf(diagram)
  await page.clock.runFor(300)
  const end = await tipOf(diagram)
  expect(halfway).toBeGreaterThan(start + 20)
  expect(halfway).toBeLessThan(end - 20)
  expect(await show(diagram, two(0.9, 60))).toBe(1)
})

test('the focus stays on a node that moves to another row', async ({ page }) => {
  await open(page)
  const diagram = diagramIn(page, 'network')
  const rows = (ids: readonly string[]): Diagram => ({
    type: 'cells',
    rows: ids.flatMap(id => [{ partition: null }, { header: { id }, cells: [] }]).slice(1),
  })
  await show(diagram, rows(['a', 'b', 'c']))
  await diagram.locator('[data-node=b]').focus()
  for (const ids of [['a', 'c', 'b'], ['b'], ['c', 'b', 'a']]) {
    await show(diagram, rows(ids))
    await expect(diagram.locator('[data-node=b]')).toBeFocused()
  }
})

test('a table keeps its height when partitions or second values are added', async ({ page }) => {
  await open(page)
  const diagram = diagramIn(page, 'network')
  const heightWith = async (lines: readonly (string | null)[], values: number) => {
    const cells = [{ text: 'bread' }]
    const rows = ['a', 'b', 'c'].flatMap((id, index) => [
      ...(index < lines.length ? [{ partition: lines[index]! }] : []),
      ...Array.from({ length: values }, (_, value) => ({ header: value === 0 ? { id } : null, cells })),
    ])
    await show(diagram, { type: 'cells', rows })
    return (await diagram.boundingBox())!.height
  }
  const height = await heightWith([null], 1)
  for (const lines of [['cut'], ['cut', 'cut'], ['cut', 'cut', 'cut']])
    for (const values of [1, 2]) expect(await heightWith(lines, values)).toBeCloseTo(height, 0)
})

test('a blockchain keeps its height when a fork begins', async ({ page }) => {
  await open(page)
  const diagram = diagramIn(page, 'network')
  const heightWith = async (...ids: readonly string[]) => {
    await show(diagram, { type: 'blockchain', blocks: [{ id: 'first' }, ...ids.map(id => ({ id, parent: 'first' }))] })
    return (await diagram.boundingBox())!.height
  }
  const height = await heightWith('a')
  expect(await heightWith('a', 'b')).toBe(height)
  expect(await heightWith('a', 'b', 'c', 'd')).toBeGreaterThan(height) // more forks are rare
})

test('reduced motion moves everything into place without animation', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await open(page)
  const diagram = diagramIn(page, 'network')
  await show(diagram, two(0.2, 90))
  await expect.poll(() => tipOf(diagram)).toBeGreaterThan(0)
  const start = await tipOf(diagram)
  await show(diagram, two(0.9, 90))
  expect(await tipOf(diagram)).toBeGreaterThan(start + 100)
  expect(await show(diagram, two(0.9, 60))).toBe(0)
})

test('text from a peer is never rendered as markup, however long it is', async ({ page }) => {
  await open(page)
  const diagram = diagramIn(page, 'network')
  const text = `<img src=x onerror=alert(1)>${'W'.repeat(5000)}`
  const node = { id: text, caption: text, detail: text }
  const cells = Array(3000).fill({ text, detail: text, mark: text, previous: text }) // one object, which is sent to the page once
  await show(diagram, {
    type: 'column',
    title: text,
    parts: [
      { type: 'network', nodes: [node, { ...node, id: 'b' }], messages: [{ from: text, to: 'b', text }] },
      { type: 'cells', rows: [{ header: node, cells }] },
    ],
  })
  await expect(diagram.locator('td.cell')).toHaveCount(9)
  await expect(diagram.locator('img')).toHaveCount(0)
  const widths = await diagram.evaluate(({ scrollWidth, clientWidth }) => [scrollWidth, clientWidth])
  expect(widths[0]).toBeLessThanOrEqual(widths[1]!)
})

test('5,000 nodes are drawn in less than a frame while a rumor spreads', async ({ page }) => {
  await open(page)
  const fastest = await diagramIn(page, 'gossip').evaluate(async element => {
    const shown = element as SwarmDiagram
    const times: number[] = []
    for (let round = 0; round < 60; round++) {
      const nodes = Array.from({ length: 5000 }, (_, index) => {
        const at = (index * 7919) % 60
        return { id: `n${index}`, ...(at < round ? { hue: 'blue' as const, isChanged: at === round - 1 } : {}) }
      })
      const start = performance.now()
      shown.diagram = { type: 'swarm', nodes }
      await shown.updateComplete
      times.push(performance.now() - start)
      await new Promise(requestAnimationFrame)
    }
    return times.toSorted((a, b) => a - b)[15]!
  })
  expect(fastest).toBeLessThan(16)
})
