// Checks <swarm-question> on an author’s page.

import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { builtSiteFolder } from '../build-pages.ts'
import { expectAccessible } from './accessibility-checks.ts'

const origin = 'https://school.example'
const script = '<script type="module" src="elements.js"></script>'

const replicas = `<swarm-question name="replicas">
  How many crashes does it take to <em>lose</em> a value?
  <swarm-choice>One</swarm-choice>
  <swarm-choice correct>Two</swarm-choice>
  <p slot="explanation">Each value has two replicas.</p>
</swarm-question>`

/** Resolves to a list that collects the details of the page's `swarm-answer` and `swarm-progress` events. */
async function openPage(page: Page, body: string, head = script): Promise<unknown[]> {
  const details: unknown[] = []
  await page.exposeFunction('record', (detail: unknown) => details.push(detail))
  await page.addInitScript(`for (const type of ['swarm-answer', 'swarm-progress'])
    addEventListener(type, event => record(event.detail))`)
  await page.route(`${origin}/**`, route => {
    const { pathname } = new URL(route.request().url())
    if (pathname !== '/') return route.fulfill({ path: join(builtSiteFolder(), pathname) })
    const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title>${head}<main>${body}</main>`
    return route.fulfill({ contentType: 'text/html', body: html })
  })
  await page.goto(origin)
  return details
}

test('checks a choice only on request, allows another try, and remembers it', async ({ page }) => {
  const details = await openPage(page, replicas)
  const status = page.getByRole('status')
  await expect(page.getByRole('radio', { name: 'One' })).toBeEnabled()
  await page.keyboard.press('Tab')
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('radio', { name: 'Two' })).toBeChecked()
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('radio', { name: 'One' })).toBeChecked()
  await expect(page.getByText('two replicas')).toBeHidden()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(status).toHaveText('Not quite.')
  await expect(page.getByText('two replicas')).toBeVisible()

  await page.getByText('Two', { exact: true }).click()
  await expect(status).toHaveText('')
  await page.getByRole('button', { name: 'Check' }).click()
  await expect(status).toHaveText('Correct.')
  await expectAccessible(page, { part: 'swarm-question' })
  await page.reload()
  await expect(status).toHaveText('Correct.')
  await expect(page.getByRole('radio', { name: 'Two' })).toBeChecked()
  const title = 'How many crashes does it take to lose a value?'
  expect(details).toEqual([
    { name: 'replicas', answer: '1', isRight: false },
    { type: 'answered', title, isRight: false },
    { name: 'replicas', answer: '2', isRight: true },
    { type: 'answered', title, isRight: true },
  ])
})

test('keeps the answers of a hash router’s pages apart', { tag: '@full' }, async ({ page }) => {
  await openPage(page, replicas)
  const visit = async (route: string) => {
    await page.goto(`${origin}/#/${route}`)
    await page.reload()
  }
  await visit('dht')
  await page.getByRole('radio', { name: 'Two' }).check()
  await page.getByRole('button', { name: 'Check' }).click()
  await visit('gossip')
  await page.getByRole('radio', { name: 'One' }).check()
  await page.getByRole('button', { name: 'Check' }).click()
  await visit('dht?id=replicas')
  await expect(page.getByRole('status')).toHaveText('Correct.')
})

test('hides and reports an explanation that a paragraph has cut off', { tag: '@full' }, async ({ page }) => {
  await openPage(page, `<p>${replicas}</p>`)
  await expect(page.getByRole('alert')).toContainText('This question is inside a paragraph')
  await expect(page.getByText('two replicas')).toBeHidden()
})

test('says when a command has not led to the predicted result', { tag: '@full' }, async ({ page }) => {
  await openPage(
    page,
    `<swarm-gossip id="rumors" peers="2" compact></swarm-gossip>
    <swarm-question name="reach" for="rumors" event="rumor" field="reached" command="--heal">How many?</swarm-question>
    <button commandfor="rumors" command="--spread">Spread</button>`,
  )
  await page.getByLabel('Your answer').fill('2')
  await page.getByRole('button', { name: 'Predict' }).click()
  await expect(page.getByRole('status')).toContainText('has not led to this result yet')
  await page.getByRole('button', { name: 'Spread' }).click()
  await expect(page.getByRole('status')).toHaveText('Correct. Result: 2.')
  // The replay has ended by the time of the verdict.
  expect(await page.locator('[part=caption]').textContent()).toMatch(/^After one hop/)
})

test('checks a prediction against the next event of its own widget', async ({ page }) => {
  await openPage(
    page,
    `<div id="table"></div><div id="other"></div>
    <swarm-question name="hops" for="table" event="lookup" field="hops">How many hops?
      <swarm-choice value="1">One</swarm-choice><swarm-choice value="null">It fails</swarm-choice>
    </swarm-question>`,
  )
  const lookUp = (id: string, hops: number | null) =>
    page.locator(id).evaluate((widget, hops) => {
      widget.dispatchEvent(new CustomEvent('swarm-lookup', { detail: { hops }, bubbles: true }))
    }, hops)
  await page.getByRole('radio', { name: 'It fails' }).check()
  await lookUp('#table', 1)
  await page.getByRole('button', { name: 'Predict' }).click()
  await lookUp('#other', 1)
  await expect(page.getByRole('status')).toContainText('Your prediction is locked in.')
  await expect(page.getByRole('radio', { name: 'One' })).toBeDisabled()
  await lookUp('#table', null)
  await lookUp('#table', 1)
  await expect(page.getByRole('status')).toHaveText('Correct. Result: It fails.')
  await page.reload()
  await expect(page.getByRole('status')).toHaveText('Correct. Result: It fails.')
})

test('a prediction performs its command, and mistakes about a widget are reported at once @full', async ({ page }) => {
  const question = (name: string, attributes: string) =>
    `<swarm-question name="${name}" ${attributes}>How many hops?</swarm-question>`
  await openPage(
    page,
    `<swarm-dht id="table" peers="4" entries='{"exam": "June 12"}' compact></swarm-dht>
    ${question('hops', 'for="table" event="lookup" field="hops" tolerance="9" command="--look-up" value="exam"')}
    ${question('event', 'for="lab" event="steps" field="id"')}
    ${question('field', 'for="table" event="lookup" field="hop"')}
    ${question('command', 'for="table" event="lookup" field="hops" command="--lookup"')}
    ${question('command', 'for="table" event="lookup" field="hops"')}
    <swarm-lab id="lab" protocol="raft" compact></swarm-lab>`,
  )
  await expect(page.locator('swarm-question').getByRole('alert')).toContainText([
    'no event named “steps”',
    'no field named “hop”',
    'Did you mean “--look-up”?',
    'already named “command”',
  ])
  const hops = page.locator('swarm-question[name=hops]')
  await hops.getByRole('textbox').fill('1')
  await hops.getByRole('button', { name: 'Predict' }).click()
  await expect(hops.getByRole('status')).toHaveText(/Correct\.\s+Result: \d\./)
})

test('checks a number with a decimal comma, even without storage @full', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['indexedDB', 'localStorage'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Access is denied.', 'SecurityError')
        },
      })
  })
  await openPage(page, '<swarm-question name="hops" answer="3" tolerance="0.5">How many hops?</swarm-question>')
  const verdicts = { three: 'Enter a number, such as 2.5.', '2,4': 'Not quite.', '2,5': 'Correct.' }
  for (const [text, verdict] of Object.entries(verdicts)) {
    await page.getByRole('textbox').fill(text)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('status')).toHaveText(verdict)
  }
})

test('works inside the paragraph that MDX adds, and leaves that markup alone @full', async ({ page }) => {
  await openPage(page, '')
  const markup = await page.locator('main').evaluate((main, replicas) => {
    const template = Object.assign(document.createElement('template'), { innerHTML: replicas })
    const question = template.content.firstElementChild!
    const paragraph = document.createElement('p')
    paragraph.append(...question.childNodes)
    question.append(paragraph)
    main.append(question)
    return main.innerHTML
  }, replicas)
  await page.getByRole('radio', { name: 'Two' }).check()
  await expect(page.getByText('two replicas')).toBeHidden()
  await page.getByRole('button', { name: 'Check' }).click()
  await expect(page.getByRole('status')).toHaveText('Correct.')
  await expect(page.getByText('two replicas')).toBeVisible()
  expect(await page.locator('main').innerHTML()).toBe(markup)
})

test('hides the solution and holds its place until it has loaded @full', async ({ page }) => {
  await openPage(page, replicas, '<link rel="stylesheet" href="elements.css">')
  const height = async () => (await page.locator('swarm-question').boundingBox())!.height
  await expect(page.getByText('two replicas')).toBeHidden()
  const reserved = await height()
  await page.addScriptTag({ type: 'module', url: 'elements.js' })
  await expect(page.getByRole('radio', { name: 'One' })).toBeEnabled()
  expect(await height()).toBeCloseTo(reserved, 0)
})
