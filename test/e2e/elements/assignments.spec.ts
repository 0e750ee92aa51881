// Solves, breaks and saves an assignment in both languages, on a static host with a strict Content Security Policy.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import assignment from '../../../src/assignments/exactly-once-rpc/assignment.ts'
import raft from '../../../src/assignments/raft/assignment.ts'
import { english } from '../../../src/locales/translator.ts'
import { type Extension, edited, grade, referenceOf, starterOf } from '../../unit/assignments/grading.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { useSite } from './site-server.ts'

const site = useSite()

/** Starting TypeScript or Python takes a few seconds of CPU time, which is much longer on a busy machine. */
const grading = { timeout: 120_000 }
test.slow()

const firstStage = assignment.stages[0]!
const urlIn = (language: string) => `${site.origin}demo/assignments/${language}/${assignment.name}.html`
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const statusOf = (page: Page) => page.locator('swarm-assignment .toolbar').getByRole('status')
const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Source code' })
const stageOf = (page: Page, name = firstStage.name) => page.locator(`[data-stage="${name}"]`)
const debugPaneOf = (page: Page) => page.getByRole('region', { name: 'Debug' })
const detailsOf = (page: Page) => page.getByRole('region', { name: 'Details' })
const outputOf = (page: Page) => page.getByRole('region', { name: 'Output' }).getByRole('listitem')
const runFirstStage = (page: Page) => stageOf(page).getByRole('button', { name: /^Run/ }).click()

async function replaceCode(page: Page, code: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(code)
}

async function importFile(page: Page, name: string, code: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Import').click()])
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(code) })
}

function recordTraffic(page: Page): { readonly requests: string[]; readonly errors: string[] } {
  const [requests, errors]: string[][] = [[], []]
  page.on('request', request => requests!.push(request.url()))
  page.on('pageerror', ({ message }) => errors!.push(message))
  return { requests: requests!, errors: errors! }
}

/** Runs all stages, and compares each verdict and explanation with what the grader finds in Node. */
async function expectSameVerdictsAsNode(page: Page, source: string, extension: Extension): Promise<void> {
  await button(page, 'Run tests').click()
  const { stages, score, maxScore } = await grade(assignment, source, extension, { minimizes: true })
  const passed = stages.filter(({ violation }) => violation === null)
  await expect(statusOf(page)).toHaveText(`Stages passed: ${passed.length} of ${stages.length}`, grading)
  await expect(page.locator('.score')).toHaveText(`${score} of ${maxScore} points`)
  for (const { stage, violation } of stages) {
    const shown = stageOf(page, stage.name)
    await expect(shown.locator('.verdict')).toHaveText(violation === null ? '✓ Passed' : '✕ Failed')
    await expect(shown.locator('.explanation')).toHaveText(violation === null ? [] : [english(violation.explanation)])
  }
}

test('a student finds a counterexample, solves the assignment in TypeScript and keeps their progress', async ({
  page,
}) => {
  await page.goto(site.origin)
  await page.getByRole('contentinfo').getByRole('link', { name: 'Assignments' }).click()
  await expect(page.locator('.contents > li')).toHaveCount(6)
  const { requests, errors } = recordTraffic(page)
  await page.getByRole('link', { name: assignment.title }).click()
  await expect(page.getByRole('region', { name: 'Handout' })).toBeVisible()
  await button(page, 'Node API').click()
  await expect(page.getByRole('heading', { name: 'Handlers', exact: true })).toBeVisible()

  await expectSameVerdictsAsNode(page, starterOf(assignment, 'ts'), 'ts')
  await page.emulateMedia({ colorScheme: 'dark' })
  expect(await findAccessibilityViolations(page)).toEqual([])
  await stageOf(page).getByRole('button', { name: 'Open the counterexample' }).click()
  await expect(debugPaneOf(page).locator('.event.highlighted').first()).toBeVisible()
  await expect(detailsOf(page)).toContainText('balance')
  expect(await findAccessibilityViolations(page)).toEqual([])
  await button(page, 'Tests').click()

  await importFile(page, 'mine.ts', referenceOf(assignment, 'ts'))
  await expect(stageOf(page).locator('.verdict')).toContainText('in an earlier run')
  await expectSameVerdictsAsNode(page, referenceOf(assignment, 'ts'), 'ts')
  await expect(page.locator('.score')).toHaveText('100 of 100 points')
  expect(requests.filter(url => /\/pyodide\/|join-room/.test(url))).toEqual([])
  expect(errors).toEqual([])

  await page.getByRole('link', { name: 'All assignments' }).click()
  await expect(page.locator('.card .done')).toHaveText(['100/100 · TypeScript'])
  expect(await findAccessibilityViolations(page)).toEqual([])
})

test('Python loads from the site when it is chosen, and gives the same verdicts as in Node @full', async ({ page }) => {
  const { requests, errors } = recordTraffic(page)
  const { promise: isReleased, resolve: release } = withResolver()
  await page.route('**/pyodide.asm.wasm', route => isReleased.then(() => route.continue()))
  await page.goto(urlIn('en'))
  await button(page, 'Python').click()
  await expect(statusOf(page).getByRole('progressbar', { name: 'Downloading Python…' })).toBeVisible()
  await expect(editorOf(page)).toContainText('from tabswarm import Node')
  release()

  // This passes the first stages, but forgets its state in a crash.
  const forgetful = referenceOf(assignment, 'py').replace(/self\.save\(.*/, 'print("not saved")')
  await importFile(page, 'mine.py', forgetful)
  await expect(page.getByText('The file was imported.')).toBeVisible()
  await expectSameVerdictsAsNode(page, forgetful, 'py')
  await expect(stageOf(page).locator('.verdict')).toHaveText('✓ Passed')
  await button(page, 'Open the counterexample').first().click()
  await expect(outputOf(page).first()).toContainText('n1 not saved')
  await button(page, 'Tests').click()
  await stageOf(page).getByRole('button', { name: 'Open a run' }).click()
  await expect(debugPaneOf(page).getByRole('heading', { name: firstStage.title })).toBeVisible(grading)
  await expect(outputOf(page).first()).toContainText('n1 not saved')
  await button(page, 'Tests').click()

  await replaceCode(page, 'from tabswarm import Node\nclass Violated(Node)\n')
  await runFirstStage(page)
  await expect(statusOf(page)).toContainText('Line 2: Syntax error', grading)
  await expect(page.locator('.cm-lintRange-error')).toHaveText('class Violated(Node)')
  expect(requests.filter(url => !url.startsWith(site.origin) && !url.startsWith('blob:'))).toEqual([])
  expect(errors).toEqual([])
})

function withResolver() {
  let resolve!: () => void
  const promise = new Promise<void>(done => void (resolve = done))
  return { promise, resolve }
}

/** The statement is on line 5. */
const solutionWith = (statement: string) => `import { Node } from 'tabswarm/assignment'
export default class extends Node {
  onRequest() {
    console.log('asked', this.id)
${statement}
  }
}`

test('the editor checks types, and errors are reported and marked at their line', async ({ page }) => {
  const marked = page.locator('.cm-lintRange-error')
  await page.goto(urlIn('en'))
  await replaceCode(page, solutionWith('this.sned()'))
  await expect(marked).toHaveText('sned', grading)
  await page.getByText('sned').dblclick()
  await page.keyboard.type('cancelT')
  await expect(page.getByRole('option', { name: /cancelTimer/ })).toBeVisible()

  await replaceCode(page, solutionWith('const = 1'))
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(statusOf(page)).toContainText('Line 5: Syntax error', grading)

  for (const [statement, explanation] of [
    ["throw new Error('<b>oops</b>')", 'The code threw an exception: Error: <b>oops</b>'],
    ['while (true) {}', 'A handler did not return.'],
    // The sandbox has no origin, so it has no storage either.
    ["eval('indexedDB').open('tabswarm')", 'The code threw an exception: SecurityError'],
  ] as const) {
    await replaceCode(page, solutionWith(statement))
    await runFirstStage(page)
    await expect(stageOf(page)).toContainText(`Line 5: ${explanation}`, grading)
    await expect.poll(async () => (await marked.allTextContents()).join('')).toBe(statement)
  }
  await button(page, 'Go to line 5').click()
  await expect(editorOf(page)).toBeFocused()
  await expect(page.locator('.cm-activeLine')).toContainText('indexedDB')
  await page.keyboard.press('ControlOrMeta+Home')
  await button(page, 'Open the counterexample').click()
  await expect(outputOf(page)).toHaveText([/asked n\d/])
  await expect(detailsOf(page).locator('p').first()).toHaveText(
    /^n\d receives the request .* It reports SecurityError.*[^.]\.$/,
  )
  await expect(page.locator('.cm-activeLine')).toContainText('indexedDB')
})

test('a counterexample shows the lost reply behind a double deposit, next to the code', async ({ page }) => {
  const source = edited(
    referenceOf(assignment, 'ts'),
    'if (!(key in this.account.results)) ',
    "console.log('executing', key)\n",
  )
  await page.goto(urlIn('en'))
  await importFile(page, 'mine.ts', source)
  await button(page, 'Tests').click()
  await stageOf(page, 'lost-messages').getByRole('button', { name: /^Run/ }).click()
  await button(page, 'Open the counterexample').click(grading)
  const arrows = debugPaneOf(page).locator('.arrow')
  await expect(debugPaneOf(page)).toBeFocused()
  await expect(arrows.locator('text')).toHaveText(['call', 'reply', 'call'])
  await expect(debugPaneOf(page)).toContainText(/\d+ events are hidden/)
  await expect(detailsOf(page).locator('p').first()).toHaveText(/^n1 receives call.*balance is now/)

  const lost = arrows.filter({ has: page.locator('.lost') }).locator('text')
  await expect(lost).toBeInViewport()
  await lost.click()
  await expect(detailsOf(page)).toContainText(/reply from n1 to n\d.*balance\s*\d+.*The network lost it/s)

  // Another client's deposit has nothing to do with the violation, so its event is hidden until now.
  await outputOf(page).locator('button:not(.highlighted)').first().click()
  await expect(button(page, 'Show only highlighted events')).toBeVisible()
  await expect(debugPaneOf(page).locator('.event.itself:not(.highlighted)')).toBeInViewport()
  const [, balance] = /balance is now (\d+)/.exec(await detailsOf(page).innerText())!
  await expect(detailsOf(page).locator('.tree')).toContainText(new RegExp(`balance:?\\s*${balance}(?!\\d)`))

  await editorOf(page).press('Enter')
  await expect(debugPaneOf(page)).toContainText('You have edited the code since this run.')
})

test('the first failed stage comes into view, while the page and the focus stay put @full', async ({ page }) => {
  await page.goto(urlIn('en'))
  await importFile(page, 'mine.ts', edited(referenceOf(assignment, 'ts'), 'this.save(', 'void ('))
  await button(page, 'Run tests').click()
  await expect(statusOf(page)).toContainText('Stages passed', grading)
  await expect(button(page, 'Open the counterexample').first()).toBeInViewport({ ratio: 1 })
  await expect(stageOf(page).getByRole('heading')).not.toBeInViewport()
  await expect(button(page, 'Run tests')).toBeFocused()
  expect(await page.evaluate(() => scrollY)).toBe(0)
})

test('no label covers the name of a partition in the Figure 8 counterexample @full', async ({ page }) => {
  await page.goto(`${site.origin}demo/assignments/en/${raft.name}.html`)
  await importFile(page, 'mine.ts', edited(referenceOf(raft, 'ts'), ' && this.termAt(index) === this.term', ''))
  await button(page, 'Tests').click()
  await stageOf(page, 'figure-8').getByRole('button', { name: /^Run/ }).click()
  await button(page, 'Open the counterexample').click(grading)
  await expect(page.locator('.band-name').last()).toBeInViewport()
  const boxesOf = (selector: string) =>
    page.locator(selector).evaluateAll(texts => texts.map(text => text.getBoundingClientRect().toJSON() as DOMRect))
  const labels = await boxesOf('.said')
  // A text's box includes its halo and its line spacing, so boxes can touch although the letters are apart.
  const letterHeight = 11
  for (const name of await boxesOf('.band-name'))
    expect(
      labels.filter(
        ({ left, right, y }) => left < name.right && name.left < right && Math.abs(y - name.y) < letterHeight,
      ),
    ).toEqual([])
})

test('each passing run can be opened, and shows the code that passed it @full', async ({ page }) => {
  const source = edited(referenceOf(assignment, 'ts'), 'this.save(', "console.log('saving', key)\nthis.save(")
  await page.goto(urlIn('en'))
  await importFile(page, 'mine.ts', source)
  await button(page, 'Tests').click()
  await runFirstStage(page)
  await expect(statusOf(page)).toHaveText('Stages passed: 1 of 1', grading)
  await button(page, 'Reset').click()
  await button(page, 'Open a run').click()
  await expect(outputOf(page).first()).toContainText('n1 saving', grading)
  const firstLine = (await outputOf(page).first().textContent())!

  await page.getByRole('combobox', { name: 'Run to show' }).selectOption('Run 2: passed')
  await expect(outputOf(page).first()).not.toHaveText(firstLine, grading)
  await expect(outputOf(page).first()).toContainText('n1 saving')
  await expect(statusOf(page)).toHaveText('Stages passed: 1 of 1')
})

test('stuck code can be canceled, or else times out', async ({ page }) => {
  const stuck = solutionWith("void /(a+)+$/.test('a'.repeat(99) + '!')")
  await page.clock.install()
  await page.goto(urlIn('en'))
  await replaceCode(page, stuck)
  await button(page, 'Run tests').click()
  await expect(statusOf(page)).toContainText(`Testing “${firstStage.title}”`, grading)
  await button(page, 'Cancel').click()
  await expect(statusOf(page)).toHaveText('Canceled.')

  await button(page, 'Run tests').click()
  await expect(statusOf(page)).toContainText(`Testing “${firstStage.title}”`, grading)
  await expect(async () => {
    await page.clock.fastForward(30_000) // A late heartbeat restarts the timeout.
    await expect(statusOf(page)).toContainText('Your code was stopped', { timeout: 1_000 })
  }).toPass()

  await replaceCode(page, referenceOf(assignment, 'ts'))
  await runFirstStage(page)
  await expect(statusOf(page)).toHaveText('Stages passed: 1 of 1', grading)
})

test('work survives a language switch, a reload, a second tab and a reset, and can be exported', async ({
  page,
  context,
}) => {
  await context.route('**/pyodide/*', route => route.fulfill({ status: 404 }))
  await page.goto(urlIn('en'))
  await replaceCode(page, '// my TypeScript')
  await button(page, 'Python').click()
  await expect(statusOf(page)).toContainText('This site cannot run Python')
  await replaceCode(page, '# my Python')
  await page.reload()
  await expect(editorOf(page)).toHaveText('# my Python')

  const other = await context.newPage()
  await other.goto(urlIn('en'))
  await replaceCode(other, '# from the other tab')
  await expect(editorOf(page)).toHaveText('# from the other tab')
  await other.close()

  await button(page, 'Reset').click()
  await expect(editorOf(page)).toContainText('from tabswarm import Node')
  await button(page, 'Undo').click()
  await expect(editorOf(page)).toHaveText('# from the other tab')
  await button(page, 'Reset').click()
  await page.reload()
  await page.getByRole('combobox', { name: 'Earlier versions' }).selectOption({ index: 1 })
  await expect(editorOf(page)).toHaveText('# from the other tab')

  await importFile(page, 'notes.pdf', 'not code')
  await expect(page.getByText('Choose a .ts or .py file')).toBeVisible()
  await button(page, 'TypeScript').click()
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export').click()])
  expect(download.suggestedFilename()).toBe(`${assignment.name}.ts`)
  expect(readFileSync(await download.path(), 'utf8')).toBe('// my TypeScript')
})

test('on a phone, in Spanish, a chapter leads to its assignment @full', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 })
  await page.goto(`${site.origin}demo/course/es/calls-and-queues.html`)
  await page.locator('#assignment + p a').press('Enter') // Labs that load while the page scrolls would move the link.
  await page.waitForURL(urlIn('es'))
  for (const pane of ['Enunciado', 'Código', 'Pruebas']) {
    await button(page, pane).click()
    await expect(page.getByRole('region', { name: pane })).toBeVisible()
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
    expect(await findAccessibilityViolations(page)).toEqual([])
  }
  await stageOf(page).getByRole('button').click()
  await button(page, 'Abrir el contraejemplo').click(grading)
  await expect(page.locator('swarm-timeline')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Código' })).toBeVisible()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
  expect(await findAccessibilityViolations(page)).toEqual([])
})

test('the site contains the starters, but no solution', () => {
  const filesIn = (folder: string) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(name => join(folder, name))
  const contents = filesIn(site.folder)
    .filter(file => /\.(js|html|map|ts|py|md)$/.test(file))
    .map(file => readFileSync(file))
  /** Bundling keeps a text file's comments, but escapes its quotes and line breaks. */
  const isInSite = (source: string) => {
    const comments = source.match(/^\s*(\/\/|#) .+/gm)!.flatMap(line => line.match(/[\w ,.]+/g)!)
    const longest = comments.reduce((left, right) => (right.length > left.length ? right : left))
    return contents.some(content => content.includes(longest))
  }
  expect(isInSite(starterOf(assignment, 'py'))).toBe(true)
  const solutions = filesIn(join(import.meta.dirname, '../../unit/assignments/solutions')).filter(file =>
    /reference\.\w+$/.test(file),
  )
  expect(solutions).toHaveLength(12)
  expect(solutions.filter(file => isInSite(readFileSync(file, 'utf8')))).toEqual([])
})
