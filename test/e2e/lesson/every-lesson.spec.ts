// Plays every lesson with nothing but Next, to four students on phones. Each action that a step names must be on a
// student's screen without scrolling, and must have an effect on another device.

// @module-tag full

import { readFileSync } from 'node:fs'
import { expect as baseExpect, type Locator, type Page, test } from '@playwright/test'
import { playableLessons } from '../../../demo/course/chapters.ts'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { assignmentLabPrefix } from '../../../src/lab/catalog.ts'
import type { ActivityKind } from '../../../src/services/activities/catalog.ts'
import { type PlanStep, parseLessonPlan } from '../../../src/services/classroom/lesson-plan.ts'
import { playGame } from './challenge-steps.ts'
import { type Devices, type Student, teachTo, useRelay } from './class-devices.ts'
import { attendanceOn, loadSolutionFile, next, ownNodeOn, press } from './class-steps.ts'

const expect = baseExpect.configure({ timeout: 60_000 })
test.describe.configure({ timeout: 600_000 })
const classroomUrl = useRelay()

interface Turn extends Devices {
  readonly step: PlanStep
  /** The students whose node is up. */
  readonly running: readonly Student[]
  /** A text that no earlier step has used. */
  readonly text: string
}

const cardOn = (page: Page) => page.locator('swarm-class-activity')
const buttonOn = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^${name}( on your bot .*)?$`), disabled: false }).first()

async function tap(control: Locator): Promise<void> {
  await expect(control).toBeInViewport({ ratio: 1 })
  expect(await control.page().evaluate(() => scrollY)).toBe(0)
  await control.tap()
}

/** Waits until the button is on somebody's screen. */
async function studentWith(label: string, students: readonly Student[]): Promise<Student> {
  let found: Student | undefined
  const find = async () => {
    for (const student of students) if (await buttonOn(student.page, label).isVisible()) return (found = student)
  }
  await expect.poll(find, `a student has “${label}”`).toBeTruthy()
  return found!
}

async function choose(select: Locator, name: string): Promise<void> {
  await select.selectOption(await select.locator('option', { hasText: name }).getAttribute('value'))
}

/** The first two students are on the same side of a partition. */
async function pay({ running }: Turn): Promise<void> {
  const [payer, payee] = running as [Student, Student]
  const balanceOf = async ({ page }: Student) => Number.parseInt(await cardOn(page).locator('.big').innerText(), 10)
  await expect.poll(() => balanceOf(payer)).toBeGreaterThanOrEqual(10)
  const before = await balanceOf(payee)
  await choose(cardOn(payer.page).getByRole('combobox'), payee.name)
  await tap(buttonOn(payer.page, 'Pay'))
  await expect.poll(() => balanceOf(payee)).toBeGreaterThanOrEqual(before + 10)
}

const actions: Readonly<Record<string, (turn: Turn) => Promise<void>>> = {
  async Spread({ running, text }) {
    const { page } = await studentWith('Spread', running)
    await page.getByLabel('start a rumor').fill(text)
    await tap(buttonOn(page, 'Spread'))
    for (const other of running) await expect(other.page.locator('.rumor.heard')).toContainText(text)
  },
  async Store({ instructor, running }) {
    for (const { page, name } of running) {
      await expect(cardOn(page).getByRole('option')).toHaveCount(running.length - 1)
      await page.getByLabel('Value for').fill(`${name}’s value`)
      await tap(buttonOn(page, 'Store'))
    }
    await expect(instructor.locator('.totals')).toContainText(`${running.length} keys stored`)
  },
  async 'Look up'({ instructor, students, running }) {
    const { page } = running[0]!
    const owner = students.find(student => !running.includes(student)) ?? running.at(-1)!
    const before = await instructor.locator('.totals').innerText()
    await choose(page.getByLabel('A classmate’s key'), owner.name)
    await tap(buttonOn(page, 'Look up'))
    await expect(cardOn(page)).toContainText(`${owner.name}’s value`)
    await expect(instructor.locator('.totals')).not.toHaveText(before)
  },
  async 'Start mining'({ running: [miner, other] }) {
    await tap(buttonOn(miner!.page, 'Start mining'))
    await expect(cardOn(other!.page)).toContainText(`${miner!.name} mined block`)
  },
  Pay: pay,
  async Stake({ instructor, running }) {
    const { page, name } = await studentWith('Stake', running)
    const validators = instructor.locator('.chain').getByText(name, { exact: true })
    await expect(cardOn(page).locator('.big')).toHaveText('200 coins')
    await expect(validators).toHaveCount(0)
    await tap(buttonOn(page, 'Stake'))
    await expect(validators).not.toHaveCount(0)
  },
  async 'Cheat: vote twice'({ instructor, running }) {
    await tap(buttonOn((await studentWith('Cheat: vote twice', running)).page, 'Cheat: vote twice'))
    await expect(cardOn(instructor)).toContainText(/voted twice, and lost \d+ of \d+ staked coins/)
  },
}

/** These activities have something to do in every step, without a button to name. */
const unnamedActions: Partial<Record<ActivityKind, (turn: Turn) => Promise<void>>> = {
  async document({ running: [writer, reader], text }) {
    await tap(writer!.page.locator('.cm-content'))
    await writer!.page.keyboard.insertText(` ${text} `)
    await expect(reader!.page.locator('.cm-content')).toContainText(text)
  },
}

/** A request from a student's card shows up in the instructor's recording, which is of the first group. */
async function sendRequest(label: string, { instructor, students }: Turn): Promise<void> {
  const countRequests = () =>
    instructor
      .locator('swarm-lab')
      .evaluate(
        ({ session }: SwarmLab) =>
          session!.history.events.filter(event => event.type === 'step' && event.input.type === 'request').length,
      )
  const inOtherGroup = await Promise.all(
    students.map(({ page }) => page.getByText(/You are in group [^1]/).isVisible()),
  )
  const { page } = await studentWith(
    label,
    students.filter((_, index) => !inOtherGroup[index]),
  )
  const before = await countRequests()
  await tap(buttonOn(page, label))
  await expect.poll(countRequests).toBeGreaterThan(before)
}

async function answerQuestion({ question }: PlanStep, { instructor, students }: Devices): Promise<void> {
  const [{ page }, other] = students as [Student, Student]
  const { options, answer, explanation } = question!
  await expect(page.locator('.choices button')).toHaveText([...options])
  await expect(instructor.locator('swarm-class-stage').locator(':is(div, p).caption', { hasText: /\S/ })).toBeHidden()
  if (explanation !== '') await expect(page.locator('.ballot')).not.toContainText(explanation.slice(0, 30))
  await tap(page.locator('.choices button').last())
  await expect(instructor.getByText(`1 of ${students.length} have predicted.`)).toBeVisible()
  await next(instructor)
  await expect(other.page.locator('.counts .number').last()).toHaveText('1')
  if (answer === null) return
  await expect(other.page.locator('.counts .right')).toHaveCount(0)
  await next(instructor)
  await expect(other.page.locator('.counts .right')).toContainText(options[answer]!)
}

/** Every student loads the reference solution, and the instructor starts the clusters. */
async function leaveCodeLobby(assignment: string, { instructor, students }: Devices): Promise<void> {
  const file = new URL(`../../unit/assignments/solutions/${assignment}/reference.ts`, import.meta.url)
  for (const { page } of students) await loadSolutionFile(page, 'solution.ts', readFileSync(file, 'utf8'))
  await expect(instructor.getByText(`Solutions loaded: ${students.length} of ${students.length}`)).toBeVisible()
  await next(instructor)
}

async function playStep(step: PlanStep, devices: Devices, index: number): Promise<void> {
  const [{ instructor, students }, { title, subject, question, notes }] = [devices, step]
  const text = `text${index}`
  await next(instructor)
  await expect(instructor.locator('.stage > h2').first()).toHaveText(title)
  for (const { page } of students) await expect(page.locator('.screen > h2')).toHaveText(title)
  await expect(instructor.locator('.notes')).toHaveCount(Number(notes !== ''))
  if (subject?.type === 'lab')
    for (const page of [instructor, students[0]!.page])
      await expect(page.locator('swarm-lab:not(.joining) swarm-diagram').first()).toBeVisible()
  if (question !== null) return await answerQuestion(step, devices)
  if (subject?.type === 'challenge') {
    const players = students.map(({ page }) => page)
    return expect(Math.min(...(await playGame(instructor, players)))).toBeGreaterThan(0)
  }
  const labels = [...step.text.matchAll(/\*([^*]+)\*/g)].map(([, label]) => label!)
  if (subject?.type === 'devices') {
    const { protocol } = subject.attributes
    if (protocol.startsWith(assignmentLabPrefix) && subject.firstStep === index)
      await leaveCodeLobby(protocol.slice(assignmentLabPrefix.length), devices)
    for (const { page } of students) await expect(ownNodeOn(page)).toBeInViewport()
    await expect(instructor.locator('swarm-lab:not(.joining)')).toBeVisible()
    if (subject.fault === 'partition') await expect(students[0]!.page.getByText('network is partitioned')).toBeVisible()
    if (subject.fault?.startsWith('crash')) await expect(students[0]!.page.locator('.run-summary .down')).toBeAttached()
    for (const label of labels) await sendRequest(label, { ...devices, step, running: students, text })
  }
  if (subject?.type !== 'activity') return
  const crashed = subject.fault === 'crash' ? students[1] : undefined
  if (crashed) await expect(cardOn(crashed.page)).toContainText('Your node has crashed.')
  const turn = { ...devices, step, text, running: students.filter(student => student !== crashed) }
  for (const label of labels) await actions[label]!(turn)
  await unnamedActions[subject.settings.kind]?.(turn)
}

for (const lesson of [...playableLessons, null]) {
  const file = new URL(lesson ? `../../../demo/course/en/lesson-${lesson}.md` : 'activities-lesson.md', import.meta.url)
  const plan = parseLessonPlan(readFileSync(file, 'utf8'))

  test(`the lesson “${plan.title}” plays with only Next`, async ({ browser }) => {
    const names = ['Ann', 'Bob', 'Cy', 'Di']
    const devices = await (lesson
      ? teachTo(browser, `${classroomUrl()}?lesson=${lesson}`, names)
      : teachTo(browser, classroomUrl(), names, file))
    for (const [index, step] of plan.steps.entries()) await test.step(step.title, () => playStep(step, devices, index))
    await press(devices.instructor, 'Finish the lesson')
    await expect(devices.instructor.getByRole('button', { name: 'Predictions (CSV)' })).toBeInViewport()
    await expect(attendanceOn(devices.instructor)).toHaveText('4 students')
    await expect(devices.instructor.getByRole('alert')).toHaveCount(0)
    expect(devices.errors).toEqual([])
  })
}
