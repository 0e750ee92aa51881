// The steps that instructors and students take in many classroom tests.

import { fileURLToPath } from 'node:url'
import type { FrameLocator, Locator, Page } from '@playwright/test'

type View = Page | FrameLocator

/** Unlike a click, a key press needs no frame to be drawn, which is slow on a busy machine. It ignores `disabled`. */
export const press = (view: View | Locator, name: string | RegExp): Promise<void> =>
  view.getByRole('button', { name, exact: true }).press('Enter')

export async function submit(view: View, label: string, text: string): Promise<void> {
  await view.getByLabel(label, { exact: true }).fill(text)
  await view.getByLabel(label, { exact: true }).press('Enter')
}

/** The lobby must be showing. */
export const classLinkOn = async (instructor: View): Promise<string> =>
  (await instructor.locator('.lobby a').getAttribute('href'))!

/** Starts a class without a lesson, and returns its link. */
export async function startClass(instructor: View): Promise<string> {
  await press(instructor, 'Start without a lesson')
  return await classLinkOn(instructor)
}

/** Starts the lesson or lab that the page's address names, and returns the class's link. The class waits in the lobby. */
export async function teach(instructor: View): Promise<string> {
  await instructor.locator('.lesson.featured .primary').press('Enter')
  return await classLinkOn(instructor)
}

/** Like `teach`, for a lesson of the instructor's own. */
export async function teachFile(instructor: Page, file: URL): Promise<string> {
  const [chooser] = await Promise.all([instructor.waitForEvent('filechooser'), press(instructor, 'Open a lesson file')])
  await chooser.setFiles(fileURLToPath(file))
  return await teach(instructor)
}

export async function joinClass(student: Page, link: string, name?: string): Promise<Page> {
  await student.goto(link)
  if (name !== undefined) await submit(student, 'Your name', name)
  return student
}

export async function joinByCode(student: View, code: string): Promise<void> {
  await student.getByLabel('Class code').fill(code)
  await press(student, 'Join a class')
}

export async function leaveClass(student: Page): Promise<void> {
  await student.locator('swarm-class-student .menu > summary').press('Enter')
  await press(student, 'Leave')
}

export async function endClass(instructor: View): Promise<void> {
  await openMenuSection(instructor, 'End class')
  await press(instructor, 'End class and forget it')
}

export const next = (instructor: View): Promise<void> => instructor.locator('.moves .next').press('Enter')

/** The console shows one panel at a time. `step` has the notes and controls of the current step. */
export async function openPanel(instructor: View, panel: 'step' | 'seats' | 'add' | 'menu'): Promise<void> {
  const current = await instructor.locator('.console').getAttribute('data-panel')
  if (current === panel) return
  await instructor.locator(panel === 'step' ? '.panel .heading button' : `[data-opens=${panel}]`).press('Enter')
  await instructor.locator(`.console[data-panel=${panel}]`).waitFor()
}

/** Opens the menu, and one of its folded sections. */
export async function openMenuSection(instructor: View, summary: string): Promise<void> {
  await openPanel(instructor, 'menu')
  await instructor.locator('.panel summary', { hasText: summary }).press('Enter')
}

/** Improvises a lab. */
export async function showLab(instructor: View, protocol: string): Promise<void> {
  await openPanel(instructor, 'add')
  await instructor.getByRole('combobox', { name: 'Lab', exact: true }).selectOption(protocol)
  await press(instructor, 'Show the lab')
}

/** Runs the lab that is showing. It must have loaded first, or the button does nothing. */
export async function runOnDevices(instructor: View): Promise<void> {
  await openPanel(instructor, 'step')
  await instructor.locator('swarm-lab:not(.joining) swarm-diagram').first().waitFor()
  await instructor.locator('#run button:enabled', { hasText: 'Run on student devices' }).press('Enter')
}

/** Improvises a question. Options are separated by commas, and default to Yes and No. */
export async function askClass(instructor: View, question: string, options = ''): Promise<void> {
  await openPanel(instructor, 'add')
  await instructor.getByLabel('Options', { exact: true }).fill(options)
  await submit(instructor, 'Question', question)
}

export const predict = (student: Page, option: string): Promise<void> => press(student.locator('.choices'), option)

/** In the `seats` panel. It matches the exact name, which a generated name could otherwise contain. */
export const seatOf = (instructor: Page, name: string): Locator =>
  instructor.locator('.seat', { has: instructor.getByText(name, { exact: true }) })

/** The number of students who are present, which the console always shows. */
export const attendanceOn = (instructor: View): Locator => instructor.locator('[data-opens=seats]')

/** The sentence about a student's connection. It is in their menu while all is well, and at the top of the screen otherwise. */
export const connectionOf = (student: Page): Locator =>
  student.locator('swarm-class-student').locator('.menu p, .screen > .news:first-child').first()

export const ownNodeOn = (student: Page): Locator => student.getByRole('region', { name: 'Your node', exact: true })

/** The table of a live run's nodes, which is folded away at first. */
export async function openNodeTable(student: Page): Promise<Locator> {
  const details = student.locator('.run-summary details.nodes')
  if ((await details.getAttribute('open')) === null) await details.locator('summary').press('Enter')
  return student.getByRole('table', { name: 'Nodes' })
}

/** Loads the file that a student's node runs. Its name selects the language. */
export async function loadSolutionFile(student: Page, name: string, source: string): Promise<void> {
  const button = student.getByRole('button', { name: /^Load (a|another) file$/ })
  const [chooser] = await Promise.all([student.waitForEvent('filechooser'), button.click()])
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(source) })
}
