// Covers sharing, embedding and exporting a run, and the prediction quiz and challenges, in the built site.

import { readFile, writeFile } from 'node:fs/promises'
import { expect, type Locator, type Page, test } from '@playwright/test'
import { embedCode } from '../embedding/embed-dialog.ts'
import { findAccessibilityViolations, languagesAndColorSchemes } from './accessibility-checks.ts'
import { goToEnd, goToStart, openSection, openShareDialog, placeOf } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

async function openLab(page: Page, query: string): Promise<void> {
  await page.goto(`${pages.origin}demo/lab.html?${query}`)
  await openSection(page.locator('swarm-lab'), 'Messages')
  await expect(page.locator('swarm-lab .place')).toBeVisible()
}

const positionOf = async (page: Page) => Number.parseInt((await placeOf(page))!, 10)

/** Clicks, and waits until the place has moved: read at once, it is at times still the one before. */
async function move(page: Page, button: string): Promise<void> {
  const before = await placeOf(page)
  await page.locator('swarm-lab').getByRole('button', { name: button, exact: true }).click()
  await expect.poll(() => placeOf(page)).not.toBe(before)
}

/** Every line of the story up to the reader's place, as everyone reads it. */
async function storyOf(page: Page): Promise<string> {
  const lab = page.locator('swarm-lab')
  await openSection(lab, 'Messages')
  await lab.locator('swarm-event-log').getByRole('checkbox').first().uncheck()
  return lab.locator('swarm-event-log ol').innerText()
}

const linkIn = (page: Page) =>
  page.locator('swarm-lab').getByLabel('Link to this point of the run').first().inputValue()

async function download(
  page: Page,
  button: string,
  group = 'Trace',
): Promise<{ name: string; text: string; bytes: Buffer }> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('group', { name: group, exact: true }).getByRole('button', { name: button }).click(),
  ])
  const bytes = await readFile(await file.path())
  return { name: file.suggestedFilename(), text: bytes.toString(), bytes }
}

async function offer(page: Page, text: string): Promise<void> {
  await openShareDialog(page)
  await page
    .locator('swarm-lab')
    .getByLabel('Open a trace')
    .setInputFiles({ name: 'a.jsonl', mimeType: 'text/plain', buffer: Buffer.from(text) })
}

test('a link opened in a fresh page restores the step of a manually edited run', async ({ page, browser }) => {
  await openLab(page, 'protocol=raft&scenario=split-vote&seed=7')
  const lab = page.locator('swarm-lab')
  await move(page, 'Next key event')
  for (let step = 0; step < 5; step++) await move(page, 'Step back')
  await openSection(lab, 'More faults')
  await move(page, 'Crash node')
  for (let step = 0; step < 20; step++) await move(page, 'Step forward')
  const place = await positionOf(page)
  const story = await storyOf(page)
  await openShareDialog(page)
  const link = await linkIn(page)
  expect(link).toContain('#swarm-lab=1&v=1&protocol=raft')
  await expect(lab.getByRole('img', { name: 'QR code of the link' })).toBeVisible()

  const elsewhere = await (await browser.newContext()).newPage()
  await elsewhere.goto(link)
  await openSection(elsewhere.locator('swarm-lab'), 'Messages')
  expect(await positionOf(elsewhere)).toBe(place)
  expect(await storyOf(elsewhere)).toBe(story)
  await elsewhere.context().close()
})

test('a link targets only its own lab on a page with several, even after the page has loaded', async ({ page }) => {
  await page.goto(`${pages.origin}demo/course/en/consensus.html`)
  const sixth = page.locator('swarm-lab').nth(5)
  await sixth.evaluate(lab => lab.removeAttribute('id')) // it then goes by its number
  await sixth.scrollIntoViewIfNeeded()
  await openSection(sixth, 'Messages')
  const first = page.locator('swarm-lab').first()
  await first.scrollIntoViewIfNeeded()
  const before = await first.locator('.clock').textContent()
  await page.evaluate(() => {
    location.hash = '#swarm-lab=6&v=1&protocol=byzantine-generals&scenario=four-generals&seed=5&step=9'
  })
  await sixth.scrollIntoViewIfNeeded()
  await expect(sixth).toHaveAttribute('seed', '5')
  await expect(sixth.locator('.place .number')).toContainText('9 of')
  await expect(first).not.toHaveAttribute('seed', '5')
  await first.scrollIntoViewIfNeeded()
  await expect(first.locator('.clock')).toHaveText(before!)
})

test('an invalid link is reported as plain text, and the page keeps its own run', async ({ page }) => {
  for (const [link, problem] of [
    ['v=2&step=1', 'link.v: expected 1'],
    ['v=1&protocol=ping&step=lots', 'link.step: expected a whole number'],
    ['v=1&protocol=byzantine-generals&step=99999', 'link.step: expected at most'],
    ['v=1&protocol=%3Cimg%20src%3Dx%20onerror%3D%22window.hit%3D1%22%3E&step=1', 'protocol: expected one of'],
    ['v=1&protocol=ping&step=1&edits=%5B%7B%22after%22%3A1%7D%5D', 'link.edits.0'],
  ] as const) {
    await page.goto('about:blank')
    await page.goto(`${pages.origin}demo/lab.html?protocol=ping#swarm-lab=1&${link}`)
    const lab = page.locator('swarm-lab')
    await expect(lab.locator('.error')).toContainText(problem)
    await expect(lab.locator('.player')).toBeVisible()
    expect(await lab.locator('img').count()).toBe(0)
    expect(await page.evaluate(() => 'hit' in window)).toBe(false)
  }
})

test('a trace can be saved, reopened as a recording, and rerun in the simulator', async ({ page }) => {
  await openLab(page, 'protocol=ping&scenario=closed-lid&seed=3')
  const lab = page.locator('swarm-lab')
  await goToEnd(lab)
  await expect(lab.locator('.clock')).toHaveText('8.00 s')
  const length = await positionOf(page)
  await openShareDialog(page)
  const trace = await download(page, 'Save the trace')
  expect(trace.name).toBe('ping-closed-lid-3.jsonl')
  expect((await download(page, 'Save for ShiViz')).text).toMatch(/^n1 \{"n1":1\}\n/m)
  expect(trace.text.trim().split('\n')).toHaveLength(length + 1)

  await openLab(page, 'protocol=gossip')
  await offer(page, trace.text)
  await expect(lab.locator('h2')).toHaveText('Ping and timeouts')
  await expect(lab.getByText('Recording', { exact: true })).toBeVisible()
  await expect(lab.locator('.place .number')).toHaveText(`0 of ${length} events`)
  await openShareDialog(page)
  await lab.getByRole('button', { name: 'Run again in the simulator' }).click()
  await expect(lab.getByText('Recording', { exact: true })).toHaveCount(0)
  await expect(lab).toHaveAttribute('seed', '3')
})

test('an invalid trace is rejected with its line and field, and the current run is kept', async ({ page }) => {
  await openLab(page, 'protocol=ping')
  const lab = page.locator('swarm-lab')
  await move(page, 'Step forward')
  const place = await placeOf(page)
  await openShareDialog(page)
  const { text } = await download(page, 'Save the trace')
  await page.keyboard.press('Escape')
  for (const [bad, problem] of [
    ['<script>window.hit=1</script>', 'line 1: line: expected JSON'],
    [text.replace('"protocol":"ping"', '"protocol":"<img src=x onerror=hit>"'), 'line 1: protocol: no such lab'],
    [text.replace('"type":"step"', '"type":"<img src=x>"'), 'line 2: type'],
    [text.replace(/"delayMs":\d+/, '"delayMs":7'), 'line 2: effects'],
  ] as const) {
    await offer(page, bad)
    await expect(lab.locator('.error')).toContainText(problem)
    expect(await lab.locator('img, script').count()).toBe(0)
    expect(await placeOf(page)).toBe(place)
  }
})

test('the tag and the iframe open the same step of a changed run', async ({ page }) => {
  await openLab(page, 'protocol=raft&scenario=split-vote&seed=7')
  await openShareDialog(page)
  expect(await embedCode(page, 'Web page')).toContain(
    `<script type="module" src="${pages.origin}elements.js"></script>\n<swarm-lab protocol="raft" scenario="split-vote" seed="7" lang="en"></swarm-lab>`,
  )
  await page.keyboard.press('Escape')
  await move(page, 'Next key event')
  await openSection(page, 'More faults')
  await move(page, 'Crash node')
  const caption = await page.locator('.sentences > p').first().innerText()
  await openShareDialog(page)
  const code = (await embedCode(page, 'Web page')) + (await embedCode(page, 'iframe'))

  await page.route('**/lesson', route => route.fulfill({ contentType: 'text/html', body: `<!doctype html>${code}` }))
  await page.goto(`${pages.origin}lesson`)
  await expect(page.locator('.sentences > p').first()).toHaveText(caption)
  await page.locator('iframe').scrollIntoViewIfNeeded()
  await expect(page.frameLocator('iframe').locator('.sentences > p').first()).toHaveText(caption)
})

/** The share of a PNG's pixels that differ from its background. */
const inkOf = (page: Page, png: Buffer): Promise<number> =>
  page.evaluate(async base64 => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), byte => byte.charCodeAt(0))]))
    const pen = new OffscreenCanvas(image.width, image.height).getContext('2d')!
    pen.drawImage(image, 0, 0)
    const pixels = new Uint32Array(pen.getImageData(0, 0, image.width, image.height).data.buffer)
    return pixels.filter(pixel => pixel !== pixels[0]).length / pixels.length
  }, png.toString('base64'))

for (const [diagram, name] of [
  ['Main diagram', 'raft-split-vote-7'],
  ['Space-time diagram', 'raft-split-vote-7-space-time'],
] as const)
  test(`${diagram}: exports self-contained SVG and PNG files`, async ({ page }, testInfo) => {
    await openLab(page, 'protocol=raft&scenario=split-vote&seed=7')
    await move(page, 'Next key event')
    await openShareDialog(page)
    const svg = await download(page, 'SVG', diagram)
    expect(svg.name).toBe(`${name}.svg`)
    expect(svg.text).not.toMatch(/<script|<foreignObject|<style|oklab|var\(/) // Vector editors support none of these.
    expect(await inkOf(page, (await download(page, 'PNG', diagram)).bytes)).toBeGreaterThan(0.01)
    const path = testInfo.outputPath('diagram.svg')
    await writeFile(path, svg.text)
    await page.goto(`file://${path}`)
    expect(await page.evaluate(() => document.documentElement.nodeName)).toBe('svg')
    expect(await page.evaluate(() => document.documentElement.textContent)).toMatch(/n1.*n2/s)
  })

test('the quiz asks for a prediction before a key event, and then reveals the outcome', async ({ page }) => {
  await openLab(page, 'protocol=raft&scenario=split-vote&seed=7')
  const lab = page.locator('swarm-lab')
  await lab.getByRole('button', { name: 'Predict the next event' }).click()
  await expect(lab.locator('.guess')).toContainText(
    'Which node will it be? “… wins the election and becomes the leader for term ….”',
  )
  await expect(lab.locator('swarm-event-log .now')).not.toContainText('becomes the leader for term')
  await lab.locator('.candidates').getByRole('button', { name: 'n1', exact: true }).focus()
  await page.keyboard.press('Enter')
  await expect(lab.locator('swarm-event-log .now')).toContainText('becomes the leader for term')
  const leader = (await lab.locator('swarm-event-log .now').textContent())!.match(/(n\d) wins the election/)![1]!
  await expect(lab.locator('.guess')).toContainText(
    leader === 'n1' ? 'Correct: it is n1' : `You chose n1, but it is ${leader}.`,
  )
  await expect(lab.locator('.guess')).toContainText(`${leader === 'n1' ? 1 : 0} of 1`)
})

test('a challenge fails when time runs out, and is in progress again after rewinding', async ({ page }) => {
  await openLab(page, 'protocol=raft&scenario=busy')
  const lab = page.locator('swarm-lab')
  await openSection(lab, 'More faults')
  await lab.getByText('Challenges').click()
  await lab.locator('.challenges li', { hasText: 'step down' }).getByRole('button').click()
  await expect(lab).toHaveAttribute('scenario', 'calm')
  await expect(lab.locator('.lab')).toBeFocused()
  const challenge = lab.locator('.challenge')
  await expect(challenge).toContainText('in progress')
  await goToEnd(lab)
  await expect(challenge).toContainText('failed')
  await expect(challenge).toContainText('0 of 2 actions used, 0 ms left')
  await goToStart(lab)
  await expect(challenge).toContainText('in progress')
})

async function beginChallengeOfThrift(page: Page): Promise<Locator> {
  await openLab(page, 'protocol=raft')
  const lab = page.locator('swarm-lab')
  await openSection(lab, 'More faults')
  await lab.getByText('Challenges').click()
  await lab.locator('.challenges li', { hasText: '600 operations' }).getByRole('button').click()
  await expect(lab.locator('.challenge')).toContainText('Operations answered: 0 / 600. Messages per operation: – / 9.')
  await lab.getByText('Protocol options').click()
  return lab
}

test('a challenge rejects an invalid option by name, and restarts with the valid ones', async ({ page }) => {
  const lab = await beginChallengeOfThrift(page)
  await lab.getByLabel('Read mode').selectOption('lease')
  const interval = lab.getByLabel('Heartbeat interval')
  await interval.fill('0')
  await page.keyboard.press('Enter')
  const validationMessage = () => interval.evaluate(input => (input as HTMLInputElement).validationMessage)
  expect(await validationMessage()).toBe('heartbeat interval (ms): a whole number from 1 to 60,000 is needed.')
  await expect(interval).toHaveValue('0')
  await interval.fill('100')
  await page.keyboard.press('Enter')
  await expect(lab).toHaveAttribute('options', '{"readMode":"lease","heartbeatIntervalMs":100}')
  await expect(lab.locator('.challenge')).toContainText('in progress')
})

test('two option changes both apply if they are made before the next run loads', async ({ page }) => {
  const lab = await beginChallengeOfThrift(page)
  const interval = await lab.getByLabel('Heartbeat interval').elementHandle()
  await lab.getByLabel('Read mode').evaluate((select: HTMLSelectElement, input) => {
    select.selectedIndex = [...select.options].findIndex(({ text }) => text === 'lease')
    Object.assign(input!, { value: '100' })
    for (const control of [select, input!]) control.dispatchEvent(new Event('change', { bubbles: true }))
  }, interval)
  await expect(lab).toHaveAttribute('options', '{"readMode":"lease","heartbeatIntervalMs":100}')
})

test('a message budget challenge fails by default, and passes with tuned options @full', async ({ page }) => {
  test.setTimeout(150_000) // ten simulated seconds, twice, which take long on a busy machine
  const lab = await beginChallengeOfThrift(page)
  const challenge = lab.locator('.challenge')
  await goToEnd(lab)
  await expect(challenge).toContainText('failed', { timeout: 60_000 })
  await expect(challenge).toContainText(/Messages per operation: 1\d\.\d \/ 9\./)
  await lab.getByLabel('Read mode').selectOption('lease')
  await lab.getByLabel('Heartbeat interval').fill('100')
  await page.keyboard.press('Enter')
  await expect(lab).toHaveAttribute('options', '{"readMode":"lease","heartbeatIntervalMs":100}')
  await expect(challenge).toContainText('in progress')
  await goToEnd(lab)
  await expect(challenge).toContainText('completed', { timeout: 60_000 })
})

for (const [language, colorScheme] of languagesAndColorSchemes) {
  test(`everything fits on a phone and passes axe: ${language}, ${colorScheme} @full`, async ({ page }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' }) // a section that scrolls into view moves the next button
    await page.setViewportSize({ width: 360, height: 740 })
    await page.goto(`${pages.origin}demo/lab.html?protocol=raft&lang=${language}`)
    const lab = page.locator('swarm-lab')
    const expectToFit = async () => {
      expect(await findAccessibilityViolations(page)).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
      const tooWide = await lab.evaluate(element =>
        [...element.shadowRoot!.querySelectorAll('button, input, select, textarea, svg')]
          .filter(part => part.getBoundingClientRect().right > element.getBoundingClientRect().right)
          .map(part => part.outerHTML),
      )
      expect(tooWide).toEqual([])
    }
    for (const section of ['State', 'Timeline', 'More faults', 'Messages'] as const) {
      await openSection(lab, section)
      if (section === 'Messages') {
        await lab.locator('.guess button').first().click()
        await expect(lab.locator('.candidates')).toBeVisible()
      }
      await expectToFit()
    }
    await openShareDialog(lab)
    await expect(lab.locator('.share [part=qr]')).toBeVisible()
    await expectToFit()
  })
}
