// Follows the Raft lesson plan from the README's command to the saved files. An instructor and five students use the
// site served by `tabswarm relay`, each in their own browser, and one student is disconnected along the way.

// @module-tag full

import { spawnSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { expect as baseExpect, type Page, test } from '@playwright/test'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import type { RaftNode } from '../../../src/protocols/raft/figure-2.ts'
import { openSection } from '../elements/lab-sections.ts'
import { type ClassComputer, type ClassNetwork, createClassNetwork } from './class-network.ts'
import {
  askClass,
  connectionOf,
  joinByCode,
  next,
  openMenuSection,
  openNodeTable,
  openPanel,
  ownNodeOn,
  predict,
  press,
  runOnDevices,
  seatOf,
  showLab,
  submit,
  teach,
} from './class-steps.ts'
import { tabswarmCommand } from './relay-command.ts'

/** Six browsers running a cluster saturate a small machine. `npm run bench classroom` measures how fast a class is. */
const expect = baseExpect.configure({ timeout: 90_000 })
test.describe.configure({ timeout: 900_000 })

const names = ['Ann', 'Ben', 'Cleo', 'Dan', 'Eva'] as const

let network: ClassNetwork
let instructor: Page
let computers: ClassComputer[]
let students: Page[]
const pageErrors: string[] = []

test.beforeAll(async () => {
  network = await createClassNetwork()
  instructor = (await network.computer(1)).page
  computers = []
  for (const index of names.keys()) computers.push(await network.computer(index + 2))
  students = computers.map(({ page }) => page)
  for (const page of [instructor, ...students]) page.on('pageerror', error => pageErrors.push(`${error.stack}`))
})
test.afterAll(() => network.close())

test('an instructor and five students complete the Raft lesson', async () => {
  await test.step(`the class meets, ${network.hasNamespaces ? 'in network namespaces' : 'on loopback'}`, meet)
  await test.step('the class makes predictions, and then sees the outcome', predictOutcome)
  await test.step('each device runs a server', runServers)
  await test.step('a student is disconnected, and catches up', disconnectStudent)
  await test.step('a line through the seats partitions the network', cutClass)
  await test.step('the instructor saves predictions, report and recording', saveFiles)
  await test.step('two groups run Raft, and each loses a node', workInGroups)
  await test.step('in a blockchain, only the miner mines', assignMiner)
  await test.step('a disruptive student is removed, and their name disappears', moderate)
  expect(pageErrors).toEqual([])
})

async function meet(): Promise<void> {
  await instructor.goto(network.url)
  for (const name of ['Course', 'Raft: one seat, two leaders', 'Teach this lesson'])
    await instructor.getByRole('link', { name }).first().click()
  const link = await teach(instructor)
  const [typing, ...scanning] = students as [Page, ...Page[]]
  await Promise.all(scanning.map(page => page.goto(link)))
  await typing.goto(`http://${await instructor.locator('.address').textContent()}`)
  await joinByCode(typing, (await instructor.locator('.class-code').textContent())!)
  const generatedName = await typing.getByLabel('Your name').inputValue()
  await typing.reload()
  await expect(typing.getByLabel('Your name')).toHaveValue(generatedName)
  await openPanel(instructor, 'seats')
  for (const [index, page] of students.entries()) {
    await submit(page, 'Your name', names[index]!)
    await expect(connectionOf(page)).toHaveText('Connected to the instructor: direct.')
    await expect(seatOf(instructor, names[index]!)).toContainText('direct')
  }
}

async function predictOutcome(): Promise<void> {
  await next(instructor)
  for (const page of [instructor, ...students])
    await expect(page.locator('swarm-lab time').first()).toHaveText('0.24 s')
  await next(instructor)
  for (const page of students) await expect(page.getByRole('heading', { name: 'Committing an entry' })).toBeVisible()
  await next(instructor)
  for (const [index, page] of students.entries()) await predict(page, index < 2 ? 'Cleo' : 'Emil')
  await showPredictions()
  await press(instructor, /^Next: Show the answer/)
  await expectOutcome('Emil')
  for (const page of students)
    await expect(page.getByText('Seats A and B are committed on every server.').first()).toBeVisible()
  await next(instructor)
  for (const page of students) await expect(page.getByText('commits the sale of seat C to Emil').first()).toBeVisible()
}

/** The plan goes on in groups. This instructor first runs one cluster for the whole class. */
async function runServers(): Promise<void> {
  await openPanel(instructor, 'step')
  await instructor.getByLabel('Show all lab controls').check()
  await runOnDevices(instructor)
  for (const page of students) {
    await expect(ownNodeOn(page)).toBeVisible()
    const table = await openNodeTable(page)
    await expect(table.locator('.own')).toHaveCount(1)
    await expect(table.getByRole('cell', { name: 'leader' }).first()).toBeVisible()
  }
  await openPanel(instructor, 'seats')
  await seatOf(instructor, 'Ann').click()
  await instructor.getByLabel('Role').selectOption('Client')
  await expect(students[0]!.getByText('You are a client')).toBeVisible()
}

async function disconnectStudent(): Promise<void> {
  const { page: eva, unplug, plugIn } = computers.at(-1)!
  // The label also names the node's role whenever Eva's node happens to lead.
  const [node] = /^n\d+/.exec((await seatOf(instructor, 'Eva').locator('.nodes').textContent())!)!
  unplug()
  await expect(seatOf(instructor, 'Eva')).toContainText('Reconnecting')
  // Browsers do not always notice that their network is gone.
  if (network.hasNamespaces) await expect(connectionOf(eva)).toContainText(/This device is offline|Reconnecting/)
  await sellSeat(students[0]!, 'Zoe', node)
  expect(await nodesThatStore('Zoe', instructor)).not.toContain(node)
  await askClass(instructor, 'Will the server catch up?')
  plugIn()
  await expect(connectionOf(eva)).toContainText('Connected to the instructor')
  for (const page of students) await predict(page, 'Yes')
  await showPredictions()
  await expect.poll(() => nodesThatStore('Zoe', instructor)).toContain(node)
  await expect(eva.getByRole('row', { name: 'Eva (you)' })).toContainText('running')
  await instructor.getByLabel('Correct answer').selectOption('Yes')
  await expectOutcome('Yes')
  await press(instructor, /^Next: Close the question/)
}

async function cutClass(): Promise<void> {
  const seats = instructor.locator('.seat')
  await openPanel(instructor, 'seats')
  // The lab of the instructor leaves the viewport: the screens of the class must go on all the same.
  await instructor.setViewportSize({ width: 800, height: 300 })
  await seats.first().evaluate(seat => seat.scrollIntoView())
  await expect(instructor.locator('swarm-lab')).not.toBeInViewport()
  const first = (await seats.first().boundingBox())!
  await instructor.mouse.move(first.x + first.width - 4, first.y + 4)
  await instructor.mouse.down()
  await instructor.mouse.move(first.x + first.width - 4, first.y + first.height - 4, { steps: 2 })
  await instructor.mouse.up()
  const cut = (page: Page) => page.locator('swarm-class-student swarm-diagram .partition')
  await expect(seats.filter({ hasText: /side [AB]/ })).toHaveCount(names.length)
  // Ann is a client, so she has the whole lab. It comes after her own node, and plays only while it is in view.
  await students[0]!.locator('swarm-lab').scrollIntoViewIfNeeded()
  for (const page of students) {
    await expect(page.getByText('The class is split by a network partition.')).toBeVisible()
    await expect(cut(page)).toBeVisible()
  }
  await instructor.locator('.cut-buttons').getByRole('button', { name: 'Heal the network' }).press('Enter')
  for (const page of students) await expect(cut(page)).toHaveCount(0)
  await instructor.setViewportSize({ width: 1280, height: 720 })
  await instructor.locator('swarm-lab').scrollIntoViewIfNeeded()
}

async function saveFiles(): Promise<void> {
  await endRun()
  await openMenuSection(instructor, 'Save')
  const question = '"Cleo asks n1 for seat C. Later, Emil asks n4. Who gets it?"'
  expect((await readFile(await save('Predictions (CSV)'), 'utf8')).split('\r\n')).toEqual([
    'question,option,predictions,happened',
    ...['Cleo,2,no', 'Emil,3,yes', 'Both,0,no', 'Neither,0,no'].map(row => `${question},${row}`),
    ...['Will the server catch up?,Yes,5,yes', 'Will the server catch up?,No,0,no', ''],
  ])
  await instructor.getByLabel('Include names and attendance').check()
  const report = JSON.parse(await readFile(await save('Report (JSON)'), 'utf8'))
  expect(report.attendance).toHaveLength(names.length)
  for (const name of names) expect(report.attendance).toContainEqual({ name, joined: expect.any(String), left: null })
  expect(report.questions[1].students).toContainEqual({ name: 'Eva', prediction: 'Yes' })

  const path = await save('Recording')
  const recording = await readFile(path, 'utf8')
  for (const part of ['"Zoe"', '"partition"', '"heal"']) expect(recording.includes(part), part).toBe(true)
  const [program, ...rest] = tabswarmCommand
  const { status, stdout, stderr } = spawnSync(program, [...rest, 'replay', path], { maxBuffer: 2 ** 28 })
  expect(status, `${stdout.subarray(-2_000)}${stderr}`).toBe(0)
}

async function workInGroups(): Promise<void> {
  const expectInEveryGroup = async (text: string) => {
    await openPanel(instructor, 'seats')
    for (const name of ['Group 1', 'Group 2']) await expect(instructor.getByRole('group', { name })).toContainText(text)
  }
  await openPanel(instructor, 'step')
  await instructor.getByLabel('Group size').selectOption('3')
  await press(instructor, 'Split into groups')
  for (const page of students) await expect(page.locator('.group-name')).toContainText(/You are in group [12]\./)
  await expectInEveryGroup('(leader)')
  await openPanel(instructor, 'step')
  await press(instructor, 'Crash a node')
  await expectInEveryGroup('Nodes running: 2 of 3')
  await expectInEveryGroup('No property is violated')
  await endRun()
}

async function assignMiner(): Promise<void> {
  const [miner, other] = students as [Page, Page]
  const stopButton = (page: Page) => page.getByRole('button', { name: 'Stop mining' })
  await showLab(instructor, 'proof-of-work')
  await expect(other.getByRole('group', { name: /^Lab: Proof of work/ })).toBeVisible()
  await openPanel(instructor, 'seats')
  await instructor.getByLabel('Role').selectOption('Miner') // the seat of Ann is still selected
  await runOnDevices(instructor)
  await expect(stopButton(miner)).toBeVisible()
  await expect.poll(() => miningWorkersOf(miner)).toBeGreaterThan(0)
  await expect(other.getByText(/^You have \d+ coins?\./)).toBeVisible()
  await expect(stopButton(other)).toHaveCount(0)
  // Its node may have started a worker just before the page applied the roles.
  await expect.poll(() => miningWorkersOf(other)).toBe(0)
  await openPanel(instructor, 'seats')
  await instructor.getByLabel('Role').selectOption('Student')
  await expect.poll(() => miningWorkersOf(other)).toBeGreaterThan(0)
}

async function moderate(): Promise<void> {
  const eva = students.at(-1)!
  const projected = instructor.locator('swarm-lab')
  await submit(eva, 'Your name', 'BORING')
  await seatOf(instructor, 'BORING').press('Enter')
  await projected.scrollIntoViewIfNeeded()
  await expect(projected).toContainText('BORING')
  await press(instructor, 'Remove from the class')
  await expect(eva.getByText('The instructor has removed you from this class.')).toBeVisible()
  await projected.scrollIntoViewIfNeeded()
  await expect(projected).not.toContainText('BORING')
}

const miningWorkersOf = (page: Page): number =>
  page.workers().filter(worker => /mining-worker/.test(worker.url())).length

async function showPredictions(): Promise<void> {
  await expect(instructor.getByText('5 of 5 have predicted.')).toBeVisible()
  await press(instructor, /^Next: Show the predictions/)
}

async function expectOutcome(option: string): Promise<void> {
  for (const page of students)
    await expect(page.locator('.counts dt', { hasText: option })).toContainText('Correct answer')
}

async function endRun(): Promise<void> {
  await openPanel(instructor, 'step')
  await press(instructor, 'Back to the simulation')
  for (const page of students) await expect(ownNodeOn(page)).toHaveCount(0)
}

/** Waits for a leader that every connected node follows, and sends it the sale. */
async function sellSeat(client: Page, buyer: string, disconnectedNode: string): Promise<void> {
  await openSection(client, 'More faults')
  const form = client.locator('form.request')
  await form.getByLabel('seat').last().fill('Z')
  await form.getByLabel('buyer').fill(buyer)
  let leader: string | undefined
  await expect(async () => {
    const servers = (await serversOn(client)).filter(({ node }) => node !== disconnectedNode)
    leader = servers.find(({ isLeader, term }) => isLeader && servers.every(other => other.term === term))?.node
    expect(leader).toBeDefined()
  }).toPass({ timeout: 90_000 })
  await form.locator('select').first().selectOption(leader!)
  await form.getByRole('button').press('Enter')
  await expect.poll(async () => (await nodesThatStore(buyer, instructor)).length).toBeGreaterThan(2)
}

const nodesThatStore = async (buyer: string, page: Page): Promise<readonly string[]> =>
  (await serversOn(page)).filter(({ log }) => log.includes(`"${buyer}"`)).map(({ node }) => node)

/** At the end of the recording of this page. */
const serversOn = (page: Page) =>
  page.locator('swarm-lab').evaluate(({ session }: SwarmLab) =>
    session!.members.flatMap(node => {
      const state = session!.history.nodeAt(node, session!.history.length).node as RaftNode | undefined
      if (state === undefined) return []
      return [{ node, term: state.term, isLeader: state.role.type === 'leader', log: JSON.stringify(state.log) }]
    }),
  )

async function save(button: string): Promise<string> {
  const download = instructor.waitForEvent('download')
  await instructor.getByRole('button', { name: button, exact: true }).press('Enter')
  const path = test.info().outputPath((await download).suggestedFilename())
  await (await download).saveAs(path)
  return path
}
