// The course, in the built pages: its languages, questions and exercises, and the elements that need no lab.

// @module-tag full

import { expect, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { switchLanguage } from '../journeys/visitor.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { goToEnd } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

test('a stale read is forbidden until it overlaps the write or returns the written value', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/consistency.html`)
  // The lab above the editor must not change its height during the drag.
  await page.locator('#chat').scrollIntoViewIfNeeded()
  await expect(page.locator('#chat swarm-diagram .cells')).toBeVisible()
  const element = page.locator('swarm-consistency')
  await element.scrollIntoViewIfNeeded()
  const linearizable = element.getByRole('listitem').filter({ hasText: 'behaves like a single copy' })
  const read = element.getByRole('button', { name: 'read x' })
  await expect(linearizable.getByRole('img')).toHaveAccessibleName('forbids this')

  const { x, y, width, height } = (await read.boundingBox())!
  await page.mouse.move(x + width / 2, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x - width, y + height / 2, { steps: 4 })
  await page.mouse.up()
  await expect(linearizable.getByRole('img')).toHaveAccessibleName('allows this')
  await expect(read).toHaveText('read x: 0') // a drag is no click

  for (let step = 0; step < 8; step++) await read.press('ArrowRight')
  await expect(linearizable.getByRole('img')).toHaveAccessibleName('forbids this')
  await read.press('Enter')
  await expect(read).toHaveText('read x: 1')
  await expect(element.getByRole('status')).toHaveText('8 of 8 models allow this.')

  await element.getByRole('button', { name: 'What it forbids: Writes follow reads' }).press('Enter')
  await expect(element.getByRole('status')).toHaveText('4 of 8 models allow this.')

  await element.getByLabel('Second model').selectOption('Read your writes')
  await element.getByRole('button', { name: 'Show the smallest difference' }).press('Enter')
  await expect(element).toContainText('“Read your writes” allows this, and “Sequential” forbids it.')
  await expect(element.getByRole('group').getByRole('button')).toHaveText(['write x = 1', 'read x: 1', 'read x: 0'])
  await expectAccessible(page, { part: 'swarm-consistency' })
})

test('a partially observed transaction is linearizable only while it overlaps the reader', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/consistency.html`)
  const transactions = page.locator('swarm-transactions')
  await transactions.scrollIntoViewIfNeeded()
  await expect(transactions.getByRole('button', { pressed: true })).toHaveText('only linearizable')
  const halfSeen = transactions.getByRole('button', { name: 'read x: 1, y: 0' })
  for (let presses = 0; presses < 6; presses++) await halfSeen.press('ArrowRight')
  await expect(transactions.getByRole('status')).toHaveText('neither')
  await expect(transactions).toContainText('Ana had ended when Ben began.')
  await transactions.getByRole('button', { name: 'only serializable' }).click()
  await expect(transactions).toContainText('Ben → Ana')
  await expectAccessible(page, { part: 'swarm-transactions' })
})

test('replicating the least available component saves days of downtime a year', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/failures.html`)
  const element = page.locator('swarm-availability')
  await element.scrollIntoViewIfNeeded()
  await expect(element.getByRole('status')).toContainText('or 74.8 hours of downtime a year')
  await element.getByRole('group', { name: 'Payments' }).getByLabel('Machines').press('ArrowRight')
  await expect(element.getByRole('status')).toContainText('or 2.98 hours of downtime a year')
  await expect(element.locator('swarm-diagram')).toContainText('Database: 1.79 hours')
  await expectAccessible(page, { part: 'swarm-availability' })
})

test('orders that are sharded by product are spread evenly only without a bestseller', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/sharding.html`)
  const element = page.locator('swarm-shard-keys')
  await element.scrollIntoViewIfNeeded()
  const writes = element.locator('.writes')
  await expect(writes).toHaveText([/evenly/, /hot spot: 100/, /hot spot: 6\d/])
  await element.getByRole('slider').press('Home')
  await expect(writes).toHaveText([/evenly/, /hot spot: 100/, /evenly/])
  await expectAccessible(page, { part: 'swarm-shard-keys' })
})

test('under high load, choosing the shorter of two queues greatly reduces latency', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/sharding.html`)
  const element = page.locator('swarm-queues')
  await element.scrollIntoViewIfNeeded()
  await expect(element.getByRole('status')).toHaveText(
    /^At 95% utilization, .* from (19|2\d) to 3\.\d times the service time\.$/,
  )
  await expectAccessible(page, { part: 'swarm-queues' })
})

test("the course opens in the reader's language, and a chapter links to its translations", async ({ page }) => {
  await page.goto(`${pages.origin}demo/course.html?lang=es`)
  await expect(page).toHaveURL(/\/demo\/course\/es\/index\.html$/)
  await page.getByRole('link', { name: 'Consenso' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Consenso')
  await switchLanguage(page, 'Português')
  await expect(page).toHaveURL(/\/pt\/consensus\.html$/)
  await expectAccessible(page)
})

test.describe('opened by a course platform', () => {
  test.use({ bypassCSP: true }) // the policy of these pages allows no other servers

  test('answers and solved exercises get feedback, and are reported to the course platform', async ({ page }) => {
    const statements: object[] = []
    await page.route('https://platform.example/xapi/statements', async route => {
      expect(await route.request().headerValue('authorization')).toBe('Basic YW5u')
      statements.push(route.request().postDataJSON())
      await route.fulfill({ json: [], headers: { 'Access-Control-Allow-Origin': '*' } })
    })
    const launch = new URLSearchParams({
      endpoint: 'https://platform.example/xapi',
      auth: 'Basic YW5u',
      actor: JSON.stringify({ mbox: 'mailto:ann@school.example' }),
      activity_id: 'https://school.example/consensus',
    })
    await page.goto(`${pages.origin}demo/course/en/consensus.html?${launch}`)
    const question = page.locator('swarm-question[name=two-decisions]')
    await question.scrollIntoViewIfNeeded()
    await expect(question.locator('[slot=explanation]')).toBeHidden()
    const notice = 'Your answers and solved exercises are sent to: platform.example'
    await expect(page.locator('main > :first-child')).toHaveText(notice)
    await expect(question.locator('+ p')).toHaveText(notice)
    await question.getByRole('radio').first().check()
    await question.getByRole('button', { name: 'Check' }).click()
    await expect(question.locator('[slot=explanation]')).toBeVisible()
    await expect(page.locator('#trip .caption')).toContainText('are now chosen, which violates agreement.')
    await expect(question.getByRole('status')).toBeInViewport()
    await question.getByRole('link', { name: 'See it in the lab' }).click()
    await expect(page.locator('#trip .caption')).toBeInViewport()

    await page.locator('#workshop').scrollIntoViewIfNeeded()
    await expect(page.locator('#workshop .player')).toBeVisible()
    const exercise = page.locator('.exercise', { hasText: 'Depose a leader' })
    await expect(exercise.getByRole('status')).toHaveText('')
    await expect(exercise.locator('+ p')).toHaveText(notice)

    // The solution's run reaches the goal, but does not count.
    const workshop = page.locator('#workshop')
    const playToEnd = () => workshop.evaluate(lab => void (lab as SwarmLab).session!.playToEnd(() => false))
    await exercise.getByText('Solution', { exact: true }).click()
    await exercise.getByRole('link').click()
    await expect(workshop).toHaveAttribute('scenario', 'disruptive-rejoin')
    await playToEnd()
    await expect(exercise.getByRole('status')).toContainText('Watching a scenario does not solve the exercise.')
    await workshop.evaluate(lab => lab.setAttribute('scenario', 'two-leaders'))
    await expect(workshop.locator('.node')).toHaveCount(5)
    await expect(exercise.getByRole('status')).toHaveText('')
    await playToEnd()
    await expect(exercise.getByRole('status')).toContainText('Watching a scenario does not solve the exercise.')

    // A leader that the reader has cut off from its followers steps down.
    await workshop.getByRole('combobox', { name: 'Scenario' }).selectOption('calm')
    await expect.poll(() => workshop.evaluate(lab => (lab as SwarmLab).session?.run.header.scenario)).toBe('calm')
    await workshop.evaluate(lab => {
      const session = (lab as SwarmLab).session!
      session.playToEnd(() => false)
      session.goToTime(session.atMs / 2)
      session.perform({ type: 'fault', fault: { type: 'partition', groups: session.members.map(node => [node]) } })
    })
    await playToEnd()
    await expect(exercise.getByRole('status')).toHaveText('✓ Solved')

    const shared = {
      actor: { mbox: 'mailto:ann@school.example' },
      context: { contextActivities: { parent: [{ id: 'https://school.example/consensus' }] } },
    }
    await expect
      .poll(() => statements)
      .toMatchObject([
        { ...shared, verb: { id: 'http://adlnet.gov/expapi/verbs/answered' }, result: { success: false } },
        { ...shared, verb: { id: 'http://adlnet.gov/expapi/verbs/completed' }, result: { success: true } },
      ])
    const neighbor = page.locator('a[rel=next]')
    await expect(neighbor).toHaveAttribute('href', /actor=/)
    // Links to a run repeat the address, and must not pass on the credentials.
    expect(new URL(page.url()).search).toBe('')
    await page.reload()
    await expect(neighbor).toHaveAttribute('href', /actor=/)
  })
})

test('an irrelevant change to a scenario that reaches the goal does not solve an exercise', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/consensus.html`)
  const workshop = page.locator('#workshop')
  await workshop.scrollIntoViewIfNeeded()
  await workshop.getByRole('combobox', { name: 'Scenario' }).selectOption('two-leaders')
  await expect(workshop.locator('.node')).toHaveCount(5)
  await goToEnd(workshop)
  const status = page.locator('.exercise', { hasText: 'Depose a leader' }).getByRole('status')
  await expect(status).toContainText('Watching a scenario')
  await workshop.getByRole('button', { name: 'Sell a seat' }).click()
  await expect(status).toContainText('this run reaches the goal even without your changes')
})

test('an exercise and its status stay in view while the reader uses the lab on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 800 })
  await page.goto(`${pages.origin}demo/course/en/replication.html`)
  const workshop = page.locator('#workshop')
  await workshop.scrollIntoViewIfNeeded()
  await workshop.getByRole('combobox', { name: 'Replication' }).selectOption({ label: 'asynchronous' })
  await expect(workshop.getByRole('button', { name: 'Outcome' })).toBeVisible()
  await workshop.locator('.forward').click()
  await workshop.locator('.forward').click()
  await expect(workshop.locator('[aria-current=step]')).toHaveText('Durability violated')
  const exercise = page.locator('.exercise', { hasText: 'Lose an acknowledged write' })
  await expect(exercise.getByRole('status')).toHaveText('✓ Solved')
  await expect(exercise).toBeInViewport({ ratio: 0.99 })
})

test('the parameters that a solution has set do not count as the reader’s', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/failures.html`)
  const workshop = page.locator('#workshop')
  const exercise = page.locator('.exercise', { hasText: 'Break the timing assumption' })
  await exercise.getByText('Solution', { exact: true }).click()
  await exercise.getByRole('link').click()
  await expect(exercise.getByRole('status')).toContainText('Watching a scenario')
  await workshop.evaluate(lab => lab.setAttribute('nodes', '4'))
  await expect.poll(() => workshop.evaluate(lab => (lab as SwarmLab).session!.members.length)).toBe(4)
  await goToEnd(workshop)
  await expect(exercise.getByRole('status')).toContainText('this run reaches the goal even without your changes')
})

test('a course platform that names no learner gets an error', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/index.html?endpoint=https://platform.example&actor=ann`)
  await expect(page.getByRole('alert')).toContainText(/actor: expected a JSON object\W*$/)
  await page.goto(`${pages.origin}demo/course/en/index.html?endpoint=Sign in again at evil.example`)
  await expect(page.getByRole('alert')).toContainText(/endpoint: expected an https address\W*$/)
})

test('a chapter is printed with all of its diagrams and answers', async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => void document.body.classList.add('printed')
  })
  await page.goto(`${pages.origin}demo/course/en/failures.html`)
  await page.getByRole('button', { name: 'Print with all diagrams' }).click()
  await expect(page.locator('body.printed')).toBeVisible()
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('swarm-lab')).toHaveCount(5)
  for (const lab of await page.locator('swarm-lab').all()) await expect(lab.locator('swarm-diagram')).toBeVisible()
  await expect(page.getByText('Availability is 99.147%')).toBeVisible()
  await expect(page.locator('swarm-question [slot=explanation]').last()).toBeVisible()
})
