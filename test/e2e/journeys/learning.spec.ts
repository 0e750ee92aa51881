// Journeys of a student working alone: labs, the course and the playground.

import { expect, type Page } from '@playwright/test'
import { openSection } from '../elements/lab-sections.ts'
import { test } from './visitor.ts'

/** The lab on the home page is below the swarm, and loads when it scrolls into view. */
async function showHomeLab(page: Page): Promise<Page> {
  await page.locator('swarm-lab').scrollIntoViewIfNeeded()
  await expect(page.locator('swarm-lab .player')).toBeVisible()
  return page
}

async function openFromGallery(page: Page, protocol: string): Promise<void> {
  await showHomeLab(page) // The gallery moves down when this lab loads.
  await page.locator('#topics button').last().click() // "All topics", in any language.
  const card = page.locator(`.card[data-lab="${protocol}"]`)
  await card.scrollIntoViewIfNeeded()
  await card.getByRole('link').click()
  await expect(page.locator('swarm-lab')).toHaveAttribute('protocol', protocol)
}

const captionOn = (page: Page) => page.locator('swarm-lab .sentences > p').first()

test('play the lab on the home page, pause it and rewind', async ({ newTab }) => {
  const page = await showHomeLab(await newTab())
  const position = async () => Number(await page.locator('.player').getByRole('slider').inputValue())
  const start = await position()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect.poll(position).toBeGreaterThan(start)
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  await page.locator('.player').getByRole('slider').press('Home')
  await expect(page.locator('swarm-lab .clock').first()).toHaveText(/^0(\.0+)?\s/)
})

test('pick a lab from the gallery and watch a mutant violate a property', async ({ newTab }) => {
  const page = await newTab()
  await openFromGallery(page, 'ping')
  await openSection(page, 'Break something')
  await page.getByRole('combobox', { name: 'Mutant' }).selectOption('takesOldAnswers')
  await expect(captionOn(page)).toContainText('A peer is reported alive only after')
})

test('crash a node and send the run to a friend', async ({ newTab, newDevice }) => {
  const page = await showHomeLab(await newTab())
  const nodeOn = (page: Page) => page.locator('swarm-lab .node[data-node="n4"]').first()
  await expect(page.getByRole('button', { name: 'Share' })).toBeVisible() // The controls load after the diagram.
  await nodeOn(page).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Crash it', exact: true }).click()
  await expect(nodeOn(page)).toHaveAccessibleName(/down|crashed/)
  await openSection(page, 'Share')
  const link = await page.getByRole('textbox', { name: 'Link to this point of the run' }).inputValue()

  const friend = await showHomeLab(await newDevice())
  await expect(nodeOn(friend)).not.toHaveAccessibleName(/down|crashed/)
  await friend.goto(link)
  await expect(nodeOn(friend)).toHaveAccessibleName(/down|crashed/)
})

test('the Labs link leads to the gallery from another page', async ({ newTab }) => {
  const page = await newTab('Course')
  await page.getByRole('banner').getByRole('link', { name: 'Labs' }).click()
  await expect(page.locator('.card[data-lab="raft"]').getByRole('link')).toBeInViewport()
})

test('switch to Spanish and stay in it from page to page', async ({ newTab }) => {
  const page = await newTab('Español')
  await expect(page.locator('html')).toHaveAttribute('lang', 'es')
  await openFromGallery(page, 'ping')
  await expect(page.getByRole('button', { name: 'Compartir' })).toBeVisible()
  await page.getByRole('banner').getByRole('link', { name: 'Curso' }).click()
  await expect(page.getByRole('link', { name: 'Consenso' })).toBeVisible()
})

test('read a chapter of the course and answer a question', async ({ newTab }) => {
  const page = await newTab('Course')
  await page.getByRole('link', { name: 'Consensus' }).click()
  const question = page.getByRole('group', { name: 'What if n5 insisted on the museum?' })
  await question.getByLabel('The acceptors would refuse').press('Space')
  await expect(question.getByText('No acceptor can refuse')).toBeVisible()
  await expect(page.locator('#trip .caption')).toContainText('Half of the class takes the wrong bus.')
})

test('introduce a bug in the playground and have the checker find it', async ({ newTab }) => {
  const page = await newTab('Playground')
  await expect(page.getByRole('status')).toContainText('It runs')
  await page.locator('.cm-scroller').hover()
  await page.mouse.wheel(0, 800) // The editor only renders the lines in view.
  await page.getByText('if (round !== node.round) return').click()
  for (const key of ['Home', 'Shift+End', 'Delete']) await page.keyboard.press(key)
  await page.getByRole('button', { name: 'Try to break it' }).click()
  await expect(page.getByRole('status')).toContainText('proves that a node is there')
})
