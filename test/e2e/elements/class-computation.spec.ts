// Three tabs count words, draw a fractal and learn digits together, and go on when one of them is closed.

// @module-tag full

import { type BrowserContext, expect, type Locator, type Page, test } from '@playwright/test'
import { openWindow } from '../open-window.ts'
import { enterName, openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

test.describe.configure({ timeout: 180_000 })
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const site = useSite()

test('counts words correctly even if a tab closes midway', async ({ context }) => {
  const [ann, bob, cleo] = await joinAll('map-reduce', context)
  await formOf(bob).getByRole('textbox').fill('To be, or not to be: that is it. To sleep! '.repeat(12))
  await send(bob)
  await expect(diagramOf(ann).getByRole('columnheader')).toHaveText(['to', 'be', 'sleep', 'that', 'not'])
  await cleo.close()
  for (const page of [ann, bob]) {
    const sums = diagramOf(page).getByRole('table').first().getByRole('row').last().getByRole('cell')
    await expect(sums).toHaveText([36, 24, 12, 12, 12].map(count => new RegExp(`^\\s*${count}\\b`)))
    await expect(page.getByText('No property is violated so far')).toBeVisible()
  }
})

test('all tabs render fractal tiles, and the next fractal completes after a tab closes', async ({ context }) => {
  const [ann, bob, cleo] = await joinAll('master-worker', context)
  await send(bob)
  await expect(diagramOf(bob)).toContainText(/48\s*of 48 tasks done/)
  await expect(diagramOf(bob).getByRole('button', { name: /, [1-9]\d* done/ })).toHaveCount(3)
  await cleo.close()
  await formOf(bob).getByRole('combobox', { name: 'region' }).selectOption('top bulb')
  await send(bob)
  for (const page of [ann, bob]) {
    await expect(diagramOf(page).getByRole('button', { name: 'n4, crashed' })).toBeVisible()
    // n4 drew part of the first picture, so only the second one can add up to 48 without it.
    await expect.poll(() => tilesOfRunningWorkers(page)).toBe(48)
    await expect(diagramOf(page)).toContainText(/48\s*of 48 tasks done/)
    await expect(page.getByText('No property is violated so far')).toBeVisible()
  }
})

test('a tab recognizes digits drawn by others, and training continues after a tab closes', async ({ context }) => {
  const [ann, bob, cleo] = await joinAll('all-reduce', context)
  const one = ['  #  ', '  #  ', '  #  ', '  #  ', '  #  ']
  const seven = ['#####', '    #', '    #', '    #', '    #']
  const four = ['#    ', '#  # ', '#### ', '   # ', '     ']
  await teach(ann, one, 1)
  await teach(cleo, seven, 7)
  await expect(diagramOf(bob).getByRole('button', { name: /2 correct/ })).toHaveCount(3)
  await cleo.close()
  await diagramOf(ann).getByRole('button', { name: /^n3/ }).click()
  await ann.getByRole('button', { name: 'Remove from cluster' }).click()
  await teach(bob, four, 4)
  await expect(diagramOf(ann)).toContainText('Accuracy: 2/2.')
  await expect(diagramOf(ann).getByRole('button', { name: /2 correct/ })).toHaveCount(2)
  await formOf(ann).getByRole('combobox', { name: 'Request' }).selectOption('classify an image')
  await draw(ann, four)
  await send(ann)
  await expect(diagramOf(ann).getByRole('button', { name: /^n1.*predicts 4/ })).toBeVisible()
})

async function joinAll(protocol: string, context: BrowserContext): Promise<readonly [Page, Page, Page]> {
  const join = async (name: string): Promise<Page> => {
    const page = await openWindow(context)
    await page.goto(`${site.origin}demo/lab.html?protocol=${protocol}&room=class`)
    await enterName(page, name)
    await expect(page.locator('swarm-live-cluster .window.here')).toContainText(/n\d/)
    await openSection(page, 'More faults')
    await page.getByText('Client request', { exact: true }).click()
    return page
  }
  return [await join('Ann'), await join('Bob'), await join('Cleo')]
}

const diagramOf = (page: Page): Locator => page.locator('swarm-diagram')
const formOf = (page: Page): Locator => page.locator('form.request')
const send = (page: Page): Promise<void> => formOf(page).getByRole('button', { name: 'Send to' }).click()

async function tilesOfRunningWorkers(page: Page): Promise<number> {
  const counts = (await diagramOf(page).ariaSnapshot()).matchAll(/button "n[23], (\d+) done/g)
  return [...counts].reduce((sum, [, count]) => sum + Number(count), 0)
}

async function teach(page: Page, rows: readonly string[], digit: number): Promise<void> {
  await draw(page, rows)
  await formOf(page).getByRole('spinbutton').fill(`${digit}`)
  await send(page)
}

async function draw(page: Page, rows: readonly string[]): Promise<void> {
  const checkboxes = formOf(page).locator('input[type=checkbox]')
  const drawn = await checkboxes.evaluateAll(all => all.map(checkbox => (checkbox as HTMLInputElement).checked))
  for (const [index, pixel] of [...rows.join('')].entries())
    if (drawn[index] !== (pixel === '#')) await checkboxes.nth(index).click()
}
