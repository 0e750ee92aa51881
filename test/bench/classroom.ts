// A class of thirty on one computer, over the real relay. The instructor and two students are tabs of the real page, and the
// others are peers in Node. Measures how soon students are in, how soon they see a command and a change in the live run, and the
// memory of each tab. `npm run bench classroom 10` takes ten minutes instead of one, and `npm run bench classroom 10 8` has
// eight students in tabs.

import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { Page } from '@playwright/test'
import { siteMetaName } from '../../src/network/room/site.ts'
import { shortIdOf } from '../../src/network/roster/owner-key.ts'
import { launchOnLoopback, openPage } from '../e2e/lesson/class-network.ts'
import { runRelayCommand } from '../e2e/lesson/relay-command.ts'
import { atMost } from './at-most.ts'
import { type ClassMember, type MembersProcess, memberInTab, startMembersProcess, timeoutMs } from './class-members.ts'
import { progress } from './progress.ts'

const studentCount = 29
const minutes = Number(process.argv[3] ?? 1)
const studentTabCount = Number(process.argv[4] ?? 2)
const nodeStudentCount = studentCount - studentTabCount
const commandIntervalMs = 2_000
/** What is promised to a class. */
const wanted = { joinSeconds: 5, commandSeconds: 1, summarySeconds: 2, megabytes: 60 } as const
/** The other students stay in the audience. */
const nodeCount = 3
const pingOptions = { intervalMs: 2000, timeoutMs: 1000 }
/** The buttons of the lecturer, and the phase of the question after each. */
const commands = [
  ['Ask the class', 'open'],
  ['Show the predictions', 'counted'],
  ['Continue', 'closed'],
] as const

export async function classroomBench(): Promise<boolean> {
  const pages = mkdtempSync(join(tmpdir(), 'tabswarm-class-'))
  process.once('exit', () => rmSync(pages, { recursive: true }))
  progress('building the site')
  execFileSync('npx', ['vite', 'build', '--outDir', pages, '--logLevel', 'error'], { stdio: 'inherit' })
  const relay = await runRelayCommand(['--host', '127.0.0.1', '--pages', pages])
  const browser = await launchOnLoopback() // each page has a context of its own, and meets the others through the relay
  try {
    return await measureLesson(
      await Promise.all(Array.from({ length: 1 + studentTabCount }, () => openPage(browser))),
      relay.url,
    )
  } finally {
    await browser.close()
    relay.stop()
  }
}

async function measureLesson(tabs: readonly Page[], url: string): Promise<boolean> {
  for (const tab of tabs) tab.setDefaultTimeout(timeoutMs)
  const [lecturer, ...studentTabs] = tabs as [Page, ...Page[]]
  await lecturer.goto(`${url}demo/classroom.html?protocol=ping&options=${JSON.stringify(pingOptions)}`)
  await press(lecturer, 'Start a class')
  await lecturer.locator('swarm-lab').scrollIntoViewIfNeeded()
  await lecturer.locator('swarm-lab .player').waitFor()
  const inNode = await startMembersProcess()
  const idle = await inNode.usage()
  progress(`${studentCount} students are joining`)
  const { students, joinTimes } = await joinAtOnce(lecturer, studentTabs, inNode)
  const joinProcessorMs = ((await inNode.usage()).processorMs - idle.processorMs) / nodeStudentCount
  console.log(`joining took ${Math.round(joinProcessorMs)} ms of processor time for each member in Node`)
  await press(lecturer, 'Hide the class code')
  await lecturer.getByRole('spinbutton', { name: 'Nodes' }).fill(`${nodeCount}`)
  await press(lecturer, 'Run on the devices of the class')
  await Promise.all(students.map(student => student.joinRun()))
  await lecturer.locator('.seat:has(.nodes)').first().click()

  progress(`sending commands for ${minutes} min`)
  const commandTimes: number[] = []
  const summaryTimes: number[] = []
  const endMs = performance.now() + minutes * 60_000
  while (performance.now() < endMs) {
    commandTimes.push(...(await askForPredictions(lecturer, students)))
    summaryTimes.push(...(await pauseNode(lecturer, students)))
  }

  progress('measuring memory')
  const megabytes = await Promise.all(tabs.map(megabytesOf))
  const nodeMegabytes = (await inNode.usage()).megabytes / nodeStudentCount
  console.log(
    `${commandTimes.length / studentCount} commands, ${summaryTimes.length / studentCount} changes in the run`,
  )
  return [
    atMost('students are in, s (95 %)', percentile95(joinTimes) / 1000, wanted.joinSeconds),
    atMost('students see a command, s (95 %)', percentile95(commandTimes) / 1000, wanted.commandSeconds),
    atMost('students see a change in the run, s (95 %)', percentile95(summaryTimes) / 1000, wanted.summarySeconds),
    ...megabytes.map((used, index) =>
      atMost(`heap of the tab of ${index === 0 ? 'the lecturer' : `student ${index}`}, MB`, used, wanted.megabytes),
    ),
    atMost('heap of a member in Node, MB', nodeMegabytes, wanted.megabytes),
  ].every(Boolean)
}

/** Until each student has the lesson. The tabs have loaded the page before, which in a class does not compete for one processor. */
async function joinAtOnce(lecturer: Page, tabs: readonly Page[], inNode: MembersProcess) {
  const link = new URL((await lecturer.getByRole('link', { name: 'QR code' }).getAttribute('href'))!)
  const site = (await lecturer.locator(`meta[name="${siteMetaName}"]`).getAttribute('content'))!
  const address = { site, relayUrl: `ws://${link.host}/relay`, classCode: shortIdOf(link.searchParams.get('class')!) }
  const joinInTab = async (tab: Page) => {
    await tab.getByLabel('Class code').fill(address.classCode)
    await press(tab, 'Join a class')
    await tab.locator('swarm-lab').waitFor({ state: 'attached' })
    return memberInTab(tab)
  }
  await Promise.all(tabs.map(tab => tab.goto(link.origin + link.pathname)))
  const begunMs = performance.now()
  const joinTimes: number[] = []
  const students = await Promise.all(
    Array.from({ length: studentCount }, async (_, index) => {
      const tab = tabs[index]
      const student = await (tab === undefined ? inNode.join(address) : joinInTab(tab))
      joinTimes.push(performance.now() - begunMs)
      return student
    }),
  )
  return { students, joinTimes }
}

/** One question. Returns the time from each click of the lecturer until each student has seen its effect. */
async function askForPredictions(lecturer: Page, students: readonly ClassMember[]): Promise<readonly number[]> {
  const times: number[] = []
  await lecturer.getByLabel('Question').fill('Will everybody answer?')
  for (const [button, phase] of commands) {
    const [clickedMs, ...seenMs] = await Promise.all([press(lecturer, button), ...students.map(one => one.see(phase))])
    times.push(...seenMs.map(ms => ms - clickedMs))
    if (phase === 'open') {
      await Promise.all(students.map(student => student.predict()))
      await lecturer.getByText(`${studentCount} of ${studentCount} have predicted.`).waitFor()
    }
    await delay(commandIntervalMs)
  }
  return times
}

/** Pauses and resumes the node on the selected seat. Returns the time from each click until each student's summary shows it. */
async function pauseNode(lecturer: Page, students: readonly ClassMember[]): Promise<readonly number[]> {
  const times: number[] = []
  for (const isPaused of [true, false]) {
    const clicking = press(lecturer, isPaused ? 'Close the lid' : 'Open the lid')
    const [clickedMs, ...seenMs] = await Promise.all([clicking, ...students.map(one => one.seePause(isPaused))])
    times.push(...seenMs.map(ms => ms - clickedMs))
  }
  return times
}

/** Returns when, by the clock of the computer. */
const press = (page: Page, name: string): Promise<number> =>
  page.getByRole('button', { name, exact: true }).evaluate((button: HTMLElement) => {
    const nowMs = Date.now()
    button.click()
    return nowMs
  })

/** JavaScript objects, their buffers and the DOM, after a garbage collection. */
async function megabytesOf(tab: Page): Promise<number> {
  const devtools = await tab.context().newCDPSession(tab)
  await devtools.send('HeapProfiler.collectGarbage')
  const { usedSize, backingStorageSize, embedderHeapUsedSize } = await devtools.send('Runtime.getHeapUsage')
  await devtools.detach()
  return (usedSize + backingStorageSize + embedderHeapUsedSize) / 1e6
}

const percentile95 = (numbers: readonly number[]): number =>
  numbers.toSorted((one, other) => one - other)[Math.ceil(0.95 * numbers.length) - 1] ?? 0
