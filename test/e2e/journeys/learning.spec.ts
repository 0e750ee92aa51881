// Journeys of a student working alone: labs, the course and the playground.

import { expect, type Page } from '@playwright/test'
import assignment from '../../../src/assignments/exactly-once-rpc/assignment.ts'
import { referenceOf } from '../../unit/assignments/grading.ts'
import { findAccessibilityViolations } from '../elements/accessibility-checks.ts'
import { openSection, openShareDialog } from '../elements/lab-sections.ts'
import { switchLanguage, test } from './visitor.ts'

/** The lab on the home page is below the swarm, and loads when it scrolls into view. */
async function showHomeLab(page: Page): Promise<Page> {
  await page.locator('swarm-lab').scrollIntoViewIfNeeded()
  await expect(page.locator('swarm-lab .player')).toBeVisible()
  return page
}

async function openFromCatalog(page: Page, protocol: string): Promise<void> {
  await page.getByRole('banner').locator('[data-page="labs"]').click()
  await page.locator(`.card[data-lab="${protocol}"]`).getByRole('link').click()
  await expect(page.locator('swarm-lab')).toHaveAttribute('protocol', protocol)
}

const captionOn = (page: Page) => page.locator('swarm-lab .sentences > p').first()

test('play the lab on the home page, pause it and rewind @ci', async ({ newTab }) => {
  const page = await showHomeLab(await newTab())
  const position = async () => Number(await page.locator('.player').getByRole('slider').inputValue())
  const start = await position()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect.poll(position).toBeGreaterThan(start)
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  await page.locator('.player').getByRole('slider').press('Home')
  await expect(page.locator('swarm-lab .clock').first()).toHaveText(/^0(\.0+)?\s/)
})

test('pick a lab from the catalog and watch a mutant violate a property @ci', async ({ newTab }) => {
  const page = await newTab()
  await openFromCatalog(page, 'ping')
  await openSection(page, 'More faults')
  await page.getByRole('combobox', { name: 'Mutant' }).selectOption('takesOldAnswers')
  await expect(captionOn(page)).toContainText('A node starts trusting a peer only after')
})

test('step from the setup to a stale read, and fix it @ci', async ({ newTab }) => {
  const page = await newTab()
  await openFromCatalog(page, 'quorum-store')
  const step = page.locator('.player [aria-current=step]')
  await expect(step).toHaveText('Setup')
  const next = page.getByRole('button', { name: 'Next', exact: true })
  await next.click()
  await expect(step).not.toHaveText('Setup')
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(step).toHaveText('Setup')

  await page.locator('.player-track li button').last().click()
  const freshness = page.locator('[data-property="no-stale-reads"]')
  await expect(freshness).toContainText(/\(safety\): violated at \d/)
  await freshness.getByRole('button', { name: 'Fix it' }).click()
  await expect(freshness).toContainText('(safety): holds')
  await expect(captionOn(page)).toContainText('“Read freshness” was violated in the original run, but not in this one')
  await expect(page.locator('swarm-diagram').first()).toContainText('reads 9')
  const readQuorum = page.getByRole('group', { name: 'R', exact: true })
  await expect(readQuorum).toContainText('2')

  await readQuorum.getByRole('button', { name: 'Decrease' }).click()
  await page.getByRole('button', { name: 'Decrease W' }).click()
  await expect(freshness).toContainText('violated')
  await expect(page.locator('swarm-lab')).not.toHaveAttribute('options')
})

test('add a PBFT replica and step through the changed story to its outcome @ci', async ({ newTab }) => {
  const page = await newTab()
  await openFromCatalog(page, 'pbft')
  await page.getByRole('button', { name: 'Increase Nodes' }).click()
  await expect(captionOn(page)).toContainText('different settings')
  const step = page.locator('.player [aria-current=step]')
  for (const title of ['Pre-prepare', 'Prepare', 'Commit', 'View change', 'New view', 'Agreement', 'Outcome']) {
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    await expect(step).toHaveText(title)
    if (title === 'Prepare') await expect(captionOn(page)).toContainText('With 5 replicas, f is 1 and a quorum is 4')
  }
  await expect(captionOn(page)).toContainText('You set Nodes = 5. As in the original run, no property is violated.')
})

test('crash a node and send the run to a friend @ci', async ({ newTab, newDevice }) => {
  const page = await showHomeLab(await newTab())
  const nodeOn = (page: Page) => page.locator('swarm-lab .node[data-node="n4"]').first()
  await expect(page.getByRole('button', { name: 'More faults' })).toBeVisible() // The controls load after the diagram.
  await nodeOn(page).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Crash node', exact: true }).click()
  await expect(nodeOn(page)).toHaveAccessibleName(/down|crashed/)
  await openShareDialog(page)
  const link = await page.getByRole('textbox', { name: 'Link to this point of the run' }).inputValue()

  const friend = await showHomeLab(await newDevice())
  await expect(nodeOn(friend)).not.toHaveAccessibleName(/down|crashed/)
  await friend.goto(link)
  await expect(nodeOn(friend)).toHaveAccessibleName(/down|crashed/)
})

test('filter the catalog, open a lab and look up a term @ci', async ({ newTab }) => {
  const page = await newTab('Labs')
  await page.getByRole('searchbox', { name: 'Filter' }).fill('no such lab')
  await expect(page.getByRole('status')).toHaveText('Nothing matches.')
  await page.getByRole('searchbox', { name: 'Filter' }).fill('cassandra quorum')
  await expect(page.locator('.card[data-lab="raft"]')).toBeHidden()
  await page.getByRole('link', { name: 'Quorum replication' }).click()
  await expect(page.getByRole('button', { name: 'More faults' })).toBeVisible() // The lab now handles Escape too.
  await page.locator('swarm-term dfn').first().focus()
  await expect(page.getByRole('tooltip')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('tooltip')).toBeHidden()
})

test('switch to Spanish and stay in it from page to page @ci', async ({ newTab }) => {
  const page = await newTab()
  await switchLanguage(page, 'Español')
  await expect(page.locator('html')).toHaveAttribute('lang', 'es')
  await openFromCatalog(page, 'ping')
  await expect(page.getByRole('button', { name: 'Compartir' })).toBeVisible()
  await page.getByRole('banner').getByRole('link', { name: 'Curso' }).click()
  await expect(page.getByRole('link', { name: 'Consenso' })).toBeVisible()
})

test('read a chapter of the course, answer a question, and find the progress saved', async ({ newTab }) => {
  const page = await newTab('Course')
  await page.getByRole('link', { name: 'Consensus' }).click()
  const question = page.locator('swarm-question[name=two-decisions]')
  await page.getByRole('navigation', { name: 'On this page' }).getByRole('link', { name: 'Summary' }).click()
  await expect(page.getByRole('heading', { name: 'Summary' })).toBeInViewport()
  const answer = question.getByRole('radio').first()
  await answer.press('Space')
  await question.getByRole('button', { name: 'Check' }).click()
  await expect(question.locator('[slot=explanation]')).toBeVisible()
  await expect(page.locator('#trip .caption')).toContainText('are now chosen, which violates agreement.')

  await switchLanguage(page, 'Español')
  await page.waitForURL(/es\/consensus/)
  await expect(answer).toBeChecked()
  await page.getByRole('link', { name: 'Todos los capítulos' }).click()
  await expect(page.locator('.card .done')).toHaveText('Ejercicios: 1 de 6')
  page.once('dialog', dialog => dialog.accept())
  await page.getByRole('button', { name: 'Restablecer el progreso' }).click()
  await expect(page.locator('.card .done')).toHaveCount(0)
  await expect(page.getByRole('link', { name: 'Empezar el curso' })).toBeVisible()
})

test('read a chapter and pass a stage, and continue from the progress on the cards @full', async ({ newTab }) => {
  test.slow()
  const page = await newTab('Course')
  const link = (name: string) => page.getByRole('main').getByRole('link', { name, exact: true })
  const firstCard = page.locator('.contents .card').first()
  await expect(page.getByRole('progressbar', { name: 'Chapters read: 0 of 15' })).toBeVisible()
  await expect(firstCard.locator('.picture swarm-diagram')).toBeVisible()
  await link('Start the course').click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Failures')
  await page.getByRole('radio').first().check()
  await link('All chapters').click()
  await expect(firstCard).toContainText('In progress')

  await link('Continue: Failures').click()
  await link('Further reading').click()
  await page.locator('[rel=next]').click()
  await link('All chapters').click()
  await expect(firstCard).toContainText('Read to the end')
  await expect(page.getByRole('progressbar', { name: 'Chapters read: 1 of 15' })).toBeVisible()
  await expect(link('Continue: RPC and messaging')).toBeVisible()
  expect(await findAccessibilityViolations(page)).toEqual([])

  await link('Assignments').click()
  await link('Start the first assignment').click()
  await page.getByRole('textbox', { name: 'Source code' }).press('ControlOrMeta+a')
  await page.keyboard.insertText(referenceOf(assignment, 'ts'))
  const { name, points } = assignment.stages[0]!
  const stage = page.locator(`[data-stage="${name}"]`)
  await page.getByRole('button', { name: 'Tests', exact: true }).click()
  await stage.getByRole('button', { name: /^Run/ }).click()
  await expect(stage.locator('.verdict')).toHaveText('✓ Passed', { timeout: 120_000 })
  await link('All assignments').click()
  await expect(firstCard.getByRole('progressbar', { name: `${points}/100 · TypeScript` })).toBeVisible()
  await expect(link('Continue: Exactly-once RPC')).toBeVisible()
  await link('Back to the course').click()
  await expect(page.getByText('Assignment stages passed: 1')).toBeVisible()
})

test('introduce a bug in the playground and have the checker find it @ci', async ({ newTab }) => {
  const page = await newTab('Developers')
  await page.getByRole('article').getByRole('link', { name: 'Playground' }).click()
  await expect(page.getByRole('status')).toContainText('The protocol is running')
  await page.locator('.cm-scroller').hover()
  await page.mouse.wheel(0, 800) // The editor only renders the lines in view.
  await page.getByText('if (round !== node.round) return').click()
  for (const key of ['Home', 'Shift+End', 'Delete']) await page.keyboard.press(key)
  await page.getByRole('button', { name: 'Find a counterexample' }).click()
  await expect(page.getByRole('status')).toContainText('Property violated: Fresh responses')
})
