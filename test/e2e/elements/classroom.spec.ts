// A live class in real tabs: students follow the instructor's lab, predict, and run it together; it goes on without the instructor.

import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type BrowserContext, type FrameLocator, expect as impatientExpect, type Page, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { parseTraceHeader } from '../../../src/engine/trace/json-lines.ts'
import { fromBase64Url, toBase64Url } from '../../../src/network/base/encoding/base64url.ts'
import { recordsFormat } from '../../../src/services/classroom/class-records.ts'
import { fullUnless } from '../../support/tiers.ts'
import {
  askClass,
  attendanceOn,
  connectionOf,
  endClass,
  joinByCode,
  leaveClass,
  next,
  openMenuSection,
  openNodeTable,
  openPanel,
  ownNodeOn,
  predict,
  press,
  runOnDevices,
  showLab,
  startClass,
  submit,
  teach,
} from '../lesson/class-steps.ts'
import { openWindow } from '../open-window.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { useSite } from './site-server.ts'

/** Tabs that run a cluster keep a busy machine busy. */
const expect = impatientExpect.configure({ timeout: 60_000 })
test.describe.configure({ timeout: 600_000 })

const pages = useSite()

async function open(context: BrowserContext, query = ''): Promise<Page> {
  const page = await openWindow(context)
  await page.goto(`${pages.origin}demo/classroom.html${query}`)
  return page
}

/** Starts a class with one student. If the query names a lab, the class moves on to it. */
async function meet(context: BrowserContext, query = ''): Promise<{ instructor: Page; student: Page }> {
  const [instructor, hasLab] = [await open(context, query), query.startsWith('?protocol')]
  const { hash } = new URL(await (hasLab ? teach : startClass)(instructor))
  const student = await open(context, hash)
  await expect(attendanceOn(instructor)).toHaveText('1 student')
  if (hasLab) await next(instructor)
  return { instructor, student }
}

const shownBy = (page: Page) =>
  page.locator('swarm-lab').evaluate((lab: SwarmLab) => ({
    scenario: lab.session?.run.header.scenario,
    position: lab.session?.position,
    backend: lab.session?.run.backend,
  }))

test("students follow the instructor, make predictions and host a run that outlives the instructor's page", async ({
  context,
}) => {
  const instructor = await openWindow(context)
  await instructor.goto(`${pages.origin}demo/lab.html?protocol=raft&beside=split-vote`)
  await instructor.getByRole('banner').getByRole('link', { name: 'Classroom' }).press('Enter')
  await expect(instructor.locator('.lesson.featured h3')).toHaveText(/^Raft/)
  const { hash } = new URL(await teach(instructor))
  const code = (await instructor.locator('.class-code').textContent())!
  await openMenuSection(instructor, 'Recovery code')
  const recoveryCode = (await instructor.locator('.recovery code').textContent())!
  expect(hash).toMatch(new RegExp(`^#room=class&owner=${code.replace('-', '')}\\w{24}$`))
  const [ann, ben] = [await open(context, hash), await open(context)]
  await joinByCode(ben, 'AAAA-AAAA')
  await expect(connectionOf(ben)).toContainText('Looking for the class AAAA-AAAA')
  await expect(ben.getByText('You are in')).toHaveCount(0)
  await leaveClass(ben)
  await joinByCode(ben, code.toLowerCase())
  await submit(ann, 'Your name', 'Ann')
  await openPanel(instructor, 'seats')
  await expect(instructor.locator('.seat', { hasText: 'Ann' })).toContainText('direct')
  await expect(connectionOf(ann)).toHaveText('Connected to the instructor: direct.')

  await next(instructor)
  await expect(instructor.locator('swarm-lab .player')).toBeVisible()
  await instructor.locator('swarm-lab').evaluate((lab: SwarmLab) => void lab.session!.goTo(20))
  const shown = await shownBy(instructor)
  for (const page of [ann, ben]) await expect.poll(() => shownBy(page)).toEqual(shown)
  await expect(ann.locator('.compared h3')).toHaveText('Split vote')

  await askClass(instructor, 'Yes, or no?')
  for (const page of [ann, ben]) await predict(page, 'No')
  await expect(instructor.getByText('2 of 2 have predicted.')).toBeVisible()
  await press(instructor, /^Next: Show the predictions/)
  await instructor.getByLabel('Correct answer').selectOption('No')
  await expect(ann.locator('.counts dt', { hasText: 'No' })).toContainText('Correct answer')
  await openMenuSection(instructor, 'Save')
  const download = instructor.waitForEvent('download')
  await instructor.getByRole('button', { name: 'Predictions (CSV)' }).press('Enter')
  expect(await readFile(await (await download).path(), 'utf8')).toContain('"Yes, or no?",No,2,yes')
  const recording = instructor.waitForEvent('download')
  await instructor.getByRole('button', { name: 'Recording' }).press('Enter')
  expect((await recording).suggestedFilename()).toMatch(/^class-\w+-raft\.jsonl$/)

  await press(instructor, /^Next: Close the question/)
  await runOnDevices(instructor)
  for (const page of [ann, ben]) await expect(ownNodeOn(page)).toBeVisible()
  await expect(await openNodeTable(ben)).toContainText('Ann')
  await expect(ben.getByText('No property is violated')).toBeVisible()
  await expect(ben.locator('swarm-lab')).toHaveCount(0)
  await openPanel(instructor, 'seats')
  await expect(instructor.locator('.seat', { hasText: '(leader)' })).toHaveCount(1)
  await instructor.getByRole('button', { name: 'Partition left and right' }).press('Enter')
  await expect(instructor.locator('.seat', { hasText: 'side A' })).toHaveCount(1)
  await expect(instructor.locator('.seat', { hasText: 'side B' })).toHaveCount(1)
  await expect(ann.getByText('You are on side')).toBeVisible()
  await expect(ann.getByText('The network is partitioned:')).toBeVisible()
  await openPanel(instructor, 'step')
  await instructor.getByLabel('Show all lab controls').check()
  await instructor.getByLabel('Students may use the lab themselves').check()
  await expect.poll(async () => (await shownBy(ann)).backend).toBe('tabs')
  await ann.getByRole('button', { name: 'More faults' }).press('Enter')
  await expect(ann.locator('form.request')).toBeVisible()
  await expect(
    instructor.locator('swarm-diagram').getByRole('button', { name: 'Heal the network' }).first(),
  ).toBeVisible()
  await expect(ann.getByRole('button', { name: /Crash node|Heal the network|Restart/ })).toHaveCount(0)
  // Chromium skips `pagehide` in a busy tab that closes, and the students would then wait for it to reconnect.
  await instructor.goto('about:blank')
  await instructor.close()
  await expect(connectionOf(ann)).toContainText('The instructor is away')
  await ann.locator('swarm-lab').scrollIntoViewIfNeeded() // It plays only while it is in view.
  const { position = 0 } = await shownBy(ann)
  await expect.poll(async () => (await shownBy(ann)).position).toBeGreaterThan(position)

  // Without the saved class, the next tab stands for another device.
  await ann.evaluate(forgetSavedClass)
  const other = await open(context, '?protocol=ping')
  await other.locator('summary').click()
  await other.getByLabel('Recovery code').fill(recoveryCode)
  await other.getByLabel('Recovery code').press('Enter')
  await openPanel(other, 'seats')
  await expect(other.locator('.seat', { hasText: 'side A' })).toHaveCount(1)
  await other.locator('.cut-buttons').getByRole('button', { name: 'Heal the network' }).press('Enter')
  await expect(other.locator('.seat', { hasText: 'side' })).toHaveCount(0)

  await other.getByRole('button', { name: /^Show “.*” to the class/ }).press('Enter')
  await expect(ann.locator('swarm-lab')).toHaveAttribute('protocol', 'ping')

  await openPanel(other, 'step')
  const nodes = other.locator('#run').getByLabel('Nodes')
  await nodes.fill('7')
  await other.locator('swarm-lab').evaluate(lab => lab.setAttribute('nodes', '4'))
  await expect(nodes).toHaveAttribute('value', '4') // another proposal, as when students join
  await expect(nodes).toHaveValue('7')

  await other.emulateMedia({ reducedMotion: 'reduce' })
  await press(other, /^Class code/)
  await openPanel(other, 'seats')
  const seats = { en: 'Seats', es: 'Asientos', pt: 'Lugares' }
  await expectAccessible(other, {
    inEachLanguage: async language => {
      await expect(other.getByRole('heading', { name: seats[language] })).toBeVisible()
      for (const width of [390, 1000, 1920]) {
        await other.setViewportSize({ width, height: 900 })
        expect(await other.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
      }
    },
  })
})

test('a removed student stays out, and the instructor decides about newcomers', async ({ context }) => {
  const { instructor, student: eve } = await meet(context)
  const { hash } = new URL(eve.url())
  await submit(eve, 'Your name', 'Eve')
  await openPanel(instructor, 'seats')
  await instructor.locator('.seat', { hasText: 'Eve' }).press('Enter')
  await instructor.getByRole('button', { name: 'Remove from the class' }).press('Enter')
  await expect(eve.getByRole('alert')).toHaveText('The instructor has removed you from this class.')
  await expect(instructor.getByLabel('New students')).toHaveValue('ask')
  await Promise.all([eve.reload(), instructor.reload()])
  await expect(eve.getByRole('alert')).toHaveText('The instructor has removed you from this class.')

  const ann = await open(context, hash)
  await expect(ann.getByRole('alert')).toContainText('Waiting for the instructor to admit you.')
  await submit(ann, 'Your name', 'Ann')
  await openPanel(instructor, 'seats')
  const admit = instructor.getByRole('group', { name: 'Ann' }).getByRole('button', { name: 'Admit' })
  await admit.press('Enter')
  await expect(connectionOf(ann)).toHaveText('Connected to the instructor: direct.')

  await instructor.getByLabel('New students').selectOption('Lock the class')
  await expect((await open(context, hash)).getByRole('alert')).toContainText('This class is locked.')
  await ann.reload()
  await expect(connectionOf(ann)).toHaveText('Connected to the instructor: direct.')

  await instructor.getByLabel('New students').selectOption('Ask me first')
  await expect(instructor.getByRole('button', { name: 'Deny' })).toBeVisible()
  await expectAccessible(instructor)
})

test('the audience follows the instructor to a second tab and back @full', async ({ context }) => {
  const { instructor: first, student } = await meet(context)
  await openPanel(first, 'seats')
  await first.getByLabel('New students').selectOption('Lock the class')
  await openMenuSection(first, 'Recovery code')
  const second = await open(context)
  await second.locator('summary').click()
  await second.getByLabel('Recovery code').fill((await first.locator('.recovery code').textContent())!)
  await second.getByLabel('Recovery code').press('Enter')
  await expect(attendanceOn(second)).toHaveText('1 student')
  await first.getByRole('button', { name: 'Lead from this tab' }).press('Enter')
  await expect(second.getByText('Another tab or device is leading')).toBeVisible()
  await askClass(first, 'Still there?')
  await predict(student, 'Yes')
  await expect(first.getByText('1 of 1 have predicted.')).toBeVisible()
})

test('a share link from a class opens its run for someone outside the class @full', async ({ context }) => {
  const instructor = await open(context, '?protocol=ping')
  await teach(instructor)
  await next(instructor)
  await instructor.getByLabel('Show all lab controls').check()
  const share = instructor.getByRole('button', { name: 'Share' })
  await expect(share).toBeEnabled() // It is disabled while the lab loads, and `press` does not wait for that.
  await share.press('Enter')
  const link = await instructor.getByLabel('Link to this point of the run').first().inputValue()
  const reader = await openWindow(context)
  await reader.goto(link)
  await expect(reader.locator('swarm-lab .player')).toBeVisible()
  expect(await shownBy(reader)).toEqual(await shownBy(instructor))
})

const codeOn = (view: Page | FrameLocator) =>
  view.locator('swarm-class-student header b, swarm-class-console .top .code b')

for (const { host, path, isFramed } of [
  { host: 'the Classroom page', path: 'demo/classroom.html', isFramed: false },
  { host: 'another page', path: 'host/classroom.html', isFramed: false },
  { host: 'a frame', path: 'host/classroom.html', isFramed: true },
])
  test(
    `a reload keeps a student in the class that they joined after the linked one, in ${host}`,
    fullUnless(isFramed),
    async ({ context }) => {
      const [instructor, page] = [await openWindow(context), await openWindow(context)]
      await instructor.goto(pages.origin + path)
      const link = await startClass(instructor)
      const platform = `${pages.origin}platform.html`
      await page.route(platform, route =>
        route.fulfill({ contentType: 'text/html', body: `<iframe src="${link}"></iframe>` }),
      )
      await page.goto(isFramed ? platform : link)
      const student = isFramed ? page.frameLocator('iframe') : page
      await expect(attendanceOn(instructor)).toHaveText('1 student')
      await endClass(instructor)
      await startClass(instructor)
      const code = await codeOn(instructor).innerText()
      await joinByCode(student, code)
      await expect(attendanceOn(instructor)).toHaveText('1 student')

      await page.reload()
      expect(await codeOn(student).innerText()).toBe(code)
      await askClass(instructor, 'Still here?')
      await expect(student.getByText('Still here?')).toBeVisible()
      expect(page.url()).toBe(isFramed ? platform : link)
    },
  )

test('a reload stays where the user is after every other way of changing class', async ({ context }) => {
  const user = await openWindow(context)
  const linkTo = (code: string) => `${pages.origin}host/classroom.html#room=class&owner=${code}`
  const expectAcrossReload = async (code: string | null) => {
    const shown = code === null ? user.getByLabel('Class code') : codeOn(user).getByText(code)
    await expect(shown).toBeVisible()
    await user.reload()
    await expect(shown).toBeVisible()
  }
  await user.goto(linkTo('AAAAAAAA'))
  await expectAcrossReload('AAAA')
  await leaveClass(user)
  await expectAcrossReload(null)
  await startClass(user)
  await expectAcrossReload(await codeOn(user).innerText())
  await user.goto(linkTo('BBBBBBBB'))
  await expectAcrossReload('BBBB')
  await leaveClass(user)
  await joinByCode(user, 'CCCCCCCC') // The tab still has a class of its own.
  await expectAcrossReload('CCCC')

  await user.goto(`${pages.origin}host/documents.html`)
  await user.goBack()
  await expect(codeOn(user)).toContainText('CCCC')
  await user.goto('about:blank')
  await user.goto(linkTo('BBBBBBBB')) // Opening the link again is not a reload.
  await expect(codeOn(user)).toContainText('BBBB')
})

test('reports a class that a newer release has saved, and leaves it untouched', async ({ context }) => {
  const { instructor } = await meet(context)
  const newer = toBase64Url(Uint8Array.of(recordsFormat.version + 1))
  // The page saves its class as it closes, so the records are replaced just before the next page starts.
  await instructor.addInitScript(saved => sessionStorage.setItem('tabswarm records', saved), newer)
  await instructor.reload()
  await expect(instructor.getByRole('alert')).toContainText('Your saved class could not be loaded')
  expect(await instructor.evaluate(() => sessionStorage.getItem('tabswarm records'))).toBe(newer)
  await startClass(instructor)
  await expect(instructor.locator('.class-code')).toBeVisible()
})

test("an instructor's tab keeps its class and records after visiting another class @full", async ({ context }) => {
  const { instructor, student } = await meet(context)
  const url = instructor.url()
  const code = (await instructor.locator('.class-code').textContent())!
  const stored = async () => {
    const saved = await instructor.evaluate(() => sessionStorage.getItem('tabswarm records'))
    return saved && JSON.stringify(recordsFormat.decode(fromBase64Url(saved)))
  }
  const options = instructor.getByLabel('Options')
  await instructor.getByLabel('Question').fill('Who leads next?')
  for (const [typed, error] of [
    ['1,2,3,4,5,6,7,8,9', 'A question can have 8 options at most.'],
    [`${'👍'.repeat(26)}, No`, `Shorten this option: “${'👍'.repeat(26)}”`],
  ] as const) {
    await options.fill(typed)
    await options.press('Enter')
    await expect(options).toHaveJSProperty('validationMessage', error)
  }
  await options.fill(`${'👍'.repeat(25)}, No`)
  await options.press('Enter')
  await expect(student.locator('.choices').getByRole('button')).toHaveText(['👍'.repeat(25), 'No'])
  await predict(student, 'No')
  await expect(instructor.getByText('1 of 1 have predicted.')).toBeVisible()
  await student.close() // or it could repeat its prediction

  for (const other of ['AAAAAAAA', 'B'.repeat(32)]) {
    await instructor.goto(`${url}#room=class&owner=${other}`)
    await expect(connectionOf(instructor)).toContainText('Looking for the class')
    expect(await stored()).toContain('"option":1')
    if (other !== 'AAAAAAAA') await leaveClass(instructor)
    await instructor.goto(url)
    await expect(instructor.locator('.top .code b')).toHaveText(code)
  }
  await instructor.goto(`${url}#room=class&owner=${code}${'A'.repeat(24)}`) // The same class code, with a different key.
  await expect(instructor.locator('.top .code b')).toHaveText(code)
  expect(await stored()).toContain('"option":1')

  await instructor.goto(url)
  await openMenuSection(instructor, 'End class')
  await instructor.getByRole('button', { name: 'Leave without ending' }).press('Enter')
  await instructor.reload()
  await expect(instructor.getByRole('button', { name: 'Start without a lesson' })).toBeVisible()
  expect(await stored()).toBeNull()
})

test('a restart needs confirmation, and the previous recording can still be saved', async ({ context }) => {
  const { instructor, student } = await meet(context, '?protocol=ping')
  const nodes = instructor.locator('#run').getByLabel('Nodes')
  await expect(instructor.locator('swarm-lab .player')).toBeVisible()
  await nodes.fill('2')
  await nodes.press('Enter')
  await expect(ownNodeOn(student)).toBeVisible()
  await openMenuSection(instructor, 'Save')
  await expect(instructor.getByRole('button', { name: /recording/i })).toHaveText(['Recording'])

  await openPanel(instructor, 'step')
  await instructor.getByText('Restart the run').press('Enter')
  await expect(instructor.getByText('Every node restarts')).toBeVisible()
  await nodes.fill('4')
  await instructor.getByRole('button', { name: 'Restart for the whole class' }).press('Enter')
  await expect(student.locator('.run-summary tbody tr')).toHaveCount(4)
  await expect(instructor.getByText('Restart the run')).toBeFocused()
  await expect(nodes).toBeHidden()
  await openMenuSection(instructor, 'Save')
  for (const [name, count] of Object.entries({ 'Previous recording': 2, Recording: 4 })) {
    const download = instructor.waitForEvent('download')
    await instructor.getByRole('button', { name, exact: true }).press('Enter')
    const trace = await readFile(await (await download).path(), 'utf8')
    expect(parseTraceHeader(trace).nodes).toHaveLength(count)
  }
})

test('a latecomer gets a node in the next run, and a run without a quorum offers a restart @full', async ({
  context,
}) => {
  const { instructor, student } = await meet(context, '?protocol=raft&nodes=3')
  const nodesOf = (page: Page) => page.locator('.run-summary .own .who')
  const ownNodeAndBots = [/\(you\)$/, /^n2 \(bot\)/, /^n3 \(bot\)/]
  await runOnDevices(instructor)
  await expect(nodesOf(student)).toHaveText(ownNodeAndBots)

  const latecomer = await open(context, new URL(student.url()).hash)
  await expect(latecomer.getByText('This device has no node in the current run.')).toBeVisible()
  await expect((await openNodeTable(latecomer)).getByRole('cell', { name: 'leader' }).first()).toBeVisible()
  await expect(latecomer.locator('swarm-diagram .node').first()).toBeVisible()
  await expect(instructor.getByText('1 student has no node in this run.')).toBeVisible()
  await instructor.getByRole('button', { name: 'Start the next run with everyone' }).press('Enter')
  await expect(nodesOf(latecomer)).toHaveText([/\(you\)$/])
  await expect(ownNodeOn(latecomer)).toBeVisible()

  await student.close({ runBeforeUnload: true })
  for (const page of [instructor, latecomer]) await expect(page.getByText('The run has lost its quorum')).toBeVisible()
  await instructor.getByRole('button', { name: 'Restart with those who are here' }).press('Enter')
  await expect(nodesOf(latecomer)).toHaveText(ownNodeAndBots)
})

test('a link in the URL changes the lesson only after the instructor confirms @full', async ({ context }) => {
  const hash = '#swarm-lab=1&v=1&protocol=byzantine-generals&scenario=four-generals&seed=5&step=9'
  const { instructor, student } = await meet(context, hash)
  const offer = instructor.getByRole('button', { name: /^Show “.*Byzantine.*” to the class/ })
  const acceptOffer = async () => {
    await offer.press('Enter')
    await expect(student.locator('swarm-lab')).toHaveAttribute('scenario', 'four-generals')
    await expect(student.locator('swarm-lab')).toHaveAttribute('seed', '5')
    await expect(offer).toHaveCount(0)
  }
  await acceptOffer() // before the class has a lab
  await showLab(instructor, 'ping')
  await expect(student.locator('swarm-lab')).toHaveAttribute('protocol', 'ping')
  await runOnDevices(instructor)
  await expect(ownNodeOn(student)).toBeVisible()
  await student.getByText('Inside your node').press('Enter')
  const messageCounts = () => ownNodeOn(student).locator('.counts').textContent()

  // The site that has opened a tab can do both.
  const otherLink = new URL(hash.replace('step=9', 'step=8'), instructor.url()).href
  for (const navigate of [() => instructor.goto(otherLink), () => instructor.reload()]) {
    await navigate()
    await expect(offer).toBeVisible()
    await expect.poll(async () => (await shownBy(instructor)).backend).toBe('tabs')
    const before = await messageCounts()
    await expect.poll(messageCounts).not.toBe(before)
    expect((await shownBy(instructor)).backend).toBe('tabs')
  }
  await acceptOffer()
})

test('the recovery code is in the page only while the instructor has opened it', async ({ context }) => {
  const instructor = await open(context)
  await startClass(instructor)
  await openPanel(instructor, 'menu')
  const [summary, code] = [instructor.locator('.recovery summary'), instructor.locator('.recovery code')]
  for (const toggle of [() => summary.click(), () => summary.press('Enter'), () => summary.press('Space')]) {
    // As the browser does for a link with a text fragment.
    await instructor.locator('.recovery').evaluate(details => details.setAttribute('open', ''))
    expect(await code.count()).toBe(0)
    await toggle()
    await toggle()
    await expect(code).toBeVisible()
    await toggle()
  }
})

test('a frame resumes only a class that was started under the same embedding origin', async ({ context }) => {
  const instructor = await open(context)
  await startClass(instructor)
  const frame = instructor.frameLocator('iframe')
  const html = `<!doctype html><iframe src="${instructor.url()}"></iframe>`
  for (let count = 0; count < 2; count++) {
    // Another port is another origin of the same site.
    const platform = createServer((_, response) => response.end(html)).unref()
    await once(platform.listen(0, '127.0.0.1'), 'listening')
    await instructor.goto(`http://127.0.0.1:${(platform.address() as AddressInfo).port}`)
    await frame.locator('.landing, .console').waitFor()
    expect(await frame.locator('.console').count()).toBe(0)
    await startClass(frame)
    const code = (await frame.locator('.class-code').textContent())!
    await instructor.reload()
    await expect(frame.locator('.top .code b')).toHaveText(code)
    platform.close()
  }
})

test('an instructor who reloads after everyone has left can save predictions, and does not wait for a run @full', async ({
  context,
}) => {
  const { instructor, student } = await meet(context, '?protocol=ping')
  await askClass(instructor, 'Yes, or no?')
  await predict(student, 'No')
  await expect(instructor.getByText('1 of 1 have predicted.')).toBeVisible()
  await runOnDevices(instructor)
  await expect(ownNodeOn(student)).toBeVisible()
  await student.close()
  await instructor.reload()
  await openMenuSection(instructor, 'Save')
  const download = instructor.waitForEvent('download')
  await instructor.getByRole('button', { name: 'Predictions (CSV)' }).press('Enter')
  expect(await readFile(await (await download).path(), 'utf8')).toContain('"Yes, or no?",No,1')
  expect(await instructor.locator('swarm-lab').count()).toBe(0)
  await expect(instructor.getByText('The live run will resume when its students reconnect.')).toBeVisible()
  await showLab(instructor, 'raft')
  await expect(instructor.getByRole('button', { name: 'Run on student devices' })).toBeEnabled()
  await expect(instructor.locator('swarm-lab')).toHaveAttribute('protocol', 'raft')
})

test("an element that is detached and moved keeps the instructor's records, and joins only once @full", async ({
  context,
}) => {
  const { instructor, student } = await meet(context)
  const moveTwice = (page: Page) =>
    page.locator('swarm-classroom').evaluate(element => {
      for (const _ of [1, 2]) element.parentNode!.append(element)
    })
  await openPanel(instructor, 'seats')
  await moveTwice(student)
  await leaveClass(student)
  await expect(instructor.locator('.seat.here')).toHaveCount(0)
  const seats = instructor.locator('.seat.left')
  const seatCount = await seats.count()
  await moveTwice(instructor)
  await expect(instructor.getByLabel('Question')).toBeVisible()
  await openPanel(instructor, 'seats')
  expect(seatCount).toBeGreaterThan(0)
  await expect(seats).toHaveCount(seatCount)
})

test('a page that joined by a class link mines only after a click @full', async ({ context }) => {
  const { instructor, student } = await meet(context, '?protocol=proof-of-work')
  const miningWorkers = () => student.workers().filter(worker => worker.url().includes('mining-worker'))
  await runOnDevices(instructor)
  // Seen from the instructor, as a query of Playwright counts as a gesture of the user.
  await expect(instructor.locator('swarm-miners tbody tr', { hasNotText: /Instructor|away/ })).toHaveCount(1)
  await expect(student.getByText('Mining is stopped.')).toBeVisible()
  expect(miningWorkers()).toEqual([])
  await student.getByRole('button', { name: 'Start mining' }).press('Enter')
  await expect.poll(miningWorkers).not.toEqual([])
})

test('a lab with one node per student hides the node count field', async ({ context }) => {
  const instructor = await open(context, '?protocol=ping')
  await teach(instructor)
  await next(instructor)
  const nodes = instructor.locator('#run').getByLabel('Nodes')
  await expect(nodes).toBeVisible()
  await showLab(instructor, 'proof-of-work')
  await expect(instructor.getByRole('group', { name: /^Lab: Proof of work/ })).toBeVisible()
  await expect(instructor.getByRole('button', { name: 'Run on student devices' })).toBeVisible()
  await expect(nodes).toHaveCount(0)
})

/** Runs in a page. The closed tab may have left its last save in localStorage. */
async function forgetSavedClass(): Promise<void> {
  for (const key of Object.keys(localStorage))
    if (key.startsWith('tabswarm unsaved classes')) localStorage.removeItem(key)
  const opening = indexedDB.open('tabswarm storage')
  await new Promise(resolve => (opening.onsuccess = resolve))
  const entries = opening.result.transaction('entries', 'readwrite').objectStore('entries')
  await new Promise(resolve => (entries.delete(IDBKeyRange.bound(['classes'], ['classes', []])).onsuccess = resolve))
}
