// The lesson that the benchmark teaches, and what it measures along the way.

import { setTimeout as delay } from 'node:timers/promises'
import { parseRoomLink } from '../../../src/network/room/link.ts'
import { siteMetaName } from '../../../src/network/room/site.ts'
import { shortIdOf } from '../../../src/network/roster/owner-key.ts'
import { progress } from '../progress.ts'
import type { CpuTimes, LectureHall } from './lecture-hall.ts'
import { footprintMegabytesOf, heapMegabytesOf, press, waitForText, watchStalls } from './pages.ts'
import { joinInNode, joinInTab, type Student } from './students.ts'

const pingOptions = { intervalMs: 2000, timeoutMs: 1000 }
/** The other students stay in the audience. */
const nodeCount = 3
const options = ['Yes', 'No', 'Only some']
/** Long enough to include every periodic message. */
const idleMs = 16_000
/** A run that takes longer is reported as a missed target, so that the other figures are not lost. */
const liveRunTimeoutMs = 60_000
const commandIntervalMs = 300
const commands = { open: 'Ask the class', counted: 'Show the predictions', closed: 'Continue' } as const

export type Figures = Awaited<ReturnType<typeof measureLesson>>

export async function measureLesson(hall: LectureHall, size: number, questionCount: number) {
  const { instructor } = hall
  const step = (name: string) => progress(`${size} students: ${name}`)
  const lesson = new Lesson(hall, size)
  await lesson.open()
  const longestStallMs = await watchStalls(instructor)
  step('joining')
  const join = { ...(await withCpuTimes(hall, () => lesson.join())), stallMs: await longestStallMs() }
  step('answering questions')
  const commandsMs: number[] = []
  const miscounts: number[] = []
  for (let number = 0; number < questionCount; number++) {
    commandsMs.push(...(await lesson.command('open')))
    await lesson.predict(lesson.students)
    await lesson.waitForPredictions(size)
    commandsMs.push(...(await lesson.command('counted')))
    miscounts.push(await lesson.miscount())
    commandsMs.push(...(await lesson.command('closed')))
  }
  step('idle')
  const idle = await withCpuTimes(hall, () => lesson.idle())
  const lessonStallMs = await longestStallMs()
  step('a third of the class sleeps')
  const sleep = await lesson.sleepAndReturn()
  step('the relay restarts')
  const restart = await lesson.restartRelay()
  const recoveryStallMs = await longestStallMs()
  step('live run')
  const summariesMs = await Promise.race([lesson.runLive(), delay(liveRunTimeoutMs, [Infinity])])
  return {
    size,
    join,
    commandMs: percentile95(commandsMs),
    miscount: sum(miscounts),
    idle,
    lessonStallMs,
    sleep,
    restart,
    recoveryStallMs,
    summaryMs: percentile95(summariesMs),
    heapMegabytes: await heapMegabytesOf(instructor),
    footprintMegabytes: await footprintMegabytesOf(hall.instructorBrowser),
    studentHeapMegabytes: Math.max(...(await Promise.all(hall.tabs.map(heapMegabytesOf)))),
  }
}

class Lesson {
  /** The students in tabs come first, and the sleepers last. */
  students: readonly Student[] = []
  readonly #hall: LectureHall
  readonly #size: number
  readonly #awakeCount: number
  #questionCount = 0

  constructor(hall: LectureHall, size: number) {
    this.#hall = hall
    this.#size = size
    this.#awakeCount = size - Math.floor(size / 3)
  }

  /** The tabs load the page in advance, because real devices do not compete for one CPU while they load it. */
  async open(): Promise<void> {
    const { instructor, tabs, url } = this.#hall
    await instructor.goto(`${url}?protocol=ping&options=${JSON.stringify(pingOptions)}`)
    await press(instructor, 'Start a class')
    await instructor.locator('swarm-lab').scrollIntoViewIfNeeded()
    await instructor.locator('swarm-lab .player').waitFor()
    await Promise.all(tabs.map(tab => tab.goto(url)))
  }

  /** Everyone starts at the same moment. The clock stops when all have the lesson and the instructor sees them all. */
  async join(): Promise<{ readonly ms: number }> {
    const { instructor, tabs, awake, sleepers } = this.#hall
    const link = new URL((await instructor.locator('.lobby > a').getAttribute('href'))!)
    const site = (await instructor.locator(`meta[name="${siteMetaName}"]`).getAttribute('content'))!
    const address = {
      site,
      relayUrl: `ws://${link.host}/relay`,
      classCode: shortIdOf(parseRoomLink(link.href)!.owner!),
    }
    const startMs = performance.now()
    this.students = await Promise.all(
      Array.from({ length: this.#size }, (_, number) =>
        number < tabs.length
          ? joinInTab(tabs[number]!, address)
          : joinInNode(number < this.#awakeCount ? awake : sleepers, number, address),
      ),
    )
    await this.#waitForPresent(this.#size)
    return { ms: performance.now() - startMs }
  }

  /** Moves the question to this phase. Returns the time from the click until each student saw it. */
  async command(phase: keyof typeof commands, students = this.students): Promise<number[]> {
    const { instructor } = this.#hall
    if (phase === 'open') {
      await instructor.locator('input[name=question]').fill(`Question ${++this.#questionCount}`)
      await instructor.locator('input[name=options]').fill(options.join(', '))
    }
    const times = await latenciesOf(
      students.map(student => student.see(phase)),
      press(instructor, commands[phase]),
    )
    await delay(commandIntervalMs)
    return times
  }

  /** Each student first picks another option, and then changes their mind. */
  async predict(students: readonly Student[]): Promise<void> {
    await Promise.all(
      students.map(async student => {
        const option = this.#optionOf(student)
        await student.predict((option + 1) % options.length)
        await student.predict(option)
      }),
    )
  }

  async waitForPredictions(count: number): Promise<void> {
    await waitForText(this.#hall.instructor, '[aria-labelledby=prediction] [role=status]', new RegExp(`^${count} of `))
  }

  /** How far the distribution that the students are shown differs from what they chose. */
  async miscount(): Promise<number> {
    const chosen = this.students.map(student => this.#optionOf(student))
    const counts = await this.students[0]!.counts()
    return sum(options.map((_, index) => Math.abs(counts[index]! - chosen.filter(option => option === index).length)))
  }

  async idle(): Promise<{ readonly ms: number; readonly bytesPerStudent: number }> {
    const { awake, sleepers, tabs } = this.#hall
    const byteCount = async () => sum(await Promise.all([awake.call('byteCount'), sleepers.call('byteCount')]))
    const [before, startMs] = [await byteCount(), performance.now()]
    await delay(idleMs)
    const bytesPerStudent = ((await byteCount()) - before) / (this.#size - tabs.length)
    return { ms: performance.now() - startMs, bytesPerStudent }
  }

  /** The sleepers stay frozen until the instructor sees that they have gone, and wake up to a question that they missed. */
  async sleepAndReturn() {
    const { instructor, sleepers } = this.#hall
    const [awake, asleep] = [this.students.slice(0, this.#awakeCount), this.students.slice(this.#awakeCount)]
    sleepers.signal('SIGSTOP')
    await this.command('open', awake)
    await this.predict(awake)
    await this.#waitForPresent(awake.length)
    sleepers.signal('SIGCONT')
    const startMs = performance.now()
    await Promise.all([...asleep.map(student => student.see('open')), this.#waitForPresent(this.#size)])
    const ms = performance.now() - startMs
    await this.predict(asleep)
    const miscount = await this.#closeQuestion()
    return { ms, miscount, extraSeats: (await instructor.locator('.seat').count()) - this.#size }
  }

  /** Half of the class answers before the relay is killed, and the other half while it is down. */
  async restartRelay() {
    const { killRelay, restartRelay } = this.#hall
    const half = Math.floor(this.#size / 2)
    await this.command('open')
    await this.predict(this.students.slice(0, half))
    await this.waitForPredictions(half)
    await killRelay()
    await this.#waitForPresent(0)
    await this.waitForPredictions(half)
    await this.predict(this.students.slice(half))
    await restartRelay()
    const startMs = performance.now()
    await Promise.all([this.#waitForPresent(this.#size), this.waitForPredictions(this.#size)])
    return { ms: performance.now() - startMs, miscount: await this.#closeQuestion() }
  }

  /** Pauses and resumes a node of a live run. Returns the time from each click until each student's summary showed it. */
  async runLive(): Promise<number[]> {
    const { instructor } = this.#hall
    await instructor.locator('input[name=nodes]').fill(`${nodeCount}`)
    await press(instructor, 'Run on student devices')
    await Promise.all(this.students.map(student => student.joinRun()))
    await instructor.locator('.seat:has(.nodes)').first().press('Enter')
    const times: number[] = []
    for (const isPaused of [true, false]) {
      const seen = this.students.map(student => student.seePause(isPaused))
      times.push(...(await latenciesOf(seen, press(instructor, isPaused ? 'Pause node' : 'Resume node'))))
    }
    return times
  }

  /** Returns the miscount. */
  async #closeQuestion(): Promise<number> {
    await this.waitForPredictions(this.#size)
    await this.command('counted')
    const miscount = await this.miscount()
    await this.command('closed')
    return miscount
  }

  /** The shares are unequal, so that swapped options would show. */
  #optionOf(student: Student): number {
    const shares = [0, 0, 0, 1, 1, 2]
    return (shares[this.students.indexOf(student) % shares.length]! + this.#questionCount) % options.length
  }

  #waitForPresent(count: number): Promise<void> {
    return waitForText(this.#hall.instructor, 'header [role=status]', new RegExp(`^${count} student`))
  }
}

async function withCpuTimes<Result>(hall: LectureHall, work: () => Promise<Result>) {
  const before = await hall.cpuMs()
  const result = await work()
  const after = await hall.cpuMs()
  const used = (part: keyof CpuTimes) => after[part] - before[part]
  const cpuMs = {
    relay: used('relay'),
    instructor: used('instructor'),
    tabs: used('tabs'),
    generator: used('generator'),
  }
  return { ...result, cpuMs }
}

async function latenciesOf(seen: readonly Promise<number>[], clicked: Promise<number>): Promise<number[]> {
  const [clickedMs, ...seenMs] = await Promise.all([clicked, ...seen])
  return seenMs.map(ms => ms - clickedMs)
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

const percentile95 = (numbers: readonly number[]): number =>
  numbers.toSorted((one, other) => one - other)[Math.ceil(0.95 * numbers.length) - 1] ?? 0
