// The activities in which every student is a node, and what the benchmark measures in each.

import { setTimeout as delay } from 'node:timers/promises'
import { activityTitleOf } from '../../../src/elements/classroom/class-words.ts'
import { english } from '../../../src/locales/translator.ts'
import { Semaphore } from '../../../src/network/base/async/semaphore.ts'
import type { ActivityKind } from '../../../src/services/activities/catalog.ts'
import type { MinerReport } from '../../../src/services/activities/chains/miner-model.ts'
import type { StakeReport } from '../../../src/services/activities/chains/stake-report.ts'
import type { DhtReport } from '../../../src/services/activities/dht/report.ts'
import type { GossipReport } from '../../../src/services/activities/gossip/report.ts'
import { chainSizeMax } from '../../../src/services/classroom/class-activity.ts'
import { median } from '../processor-time.ts'
import { type Lesson, percentile95, stallsMs, withCpuTimes } from './lesson.ts'
import { footprintMegabytesOf, press } from './pages.ts'
import type { Figure } from './report.ts'
import type { ActivityStatus, Student } from './students.ts'

const pollMs = 500
/** Anything that takes longer is reported as infinite, so that the other figures are not lost. */
const patienceMs = { min: 90_000, perStudent: 2000 }
/** An instructor explains the task before anyone acts. */
const explainingMs = 5000
const rumorCount = 5
const lookupsPerStudent = 3
/**
 * A lookup opens a connection for most of its calls. One thread stands in for dozens of devices, and with more operations at
 * once, its handshakes would outlast the calls' timeout.
 */
const operations = new Semaphore(4)
const miningMs = 30_000
const stakedCoins = 100

export const measureGossip = (lesson: Lesson): Promise<Figure[]> =>
  measure<GossipReport>(lesson, 'gossip', async activity => {
    await lesson.hall.instructor.getByLabel('Pace').selectOption({ label: 'Full speed' })
    await delay(explainingMs)
    const reachedMs: number[] = []
    for (let number = 0; number < rumorCount; number++) {
      const [text, startMs] = [`Rumor ${number}`, Date.now()]
      await lesson.students[Math.floor((number * lesson.size) / rumorCount)]!.act('spread', { text })
      await activity.secondsUntilEach(({ newest }) => newest?.text === text)
      const heardMs = ({ newest }: GossipReport) => (newest?.text === text ? newest.copies[0]!.atMs : Infinity)
      reachedMs.push(percentile95((await activity.reports()).map(heardMs)) - startMs)
    }
    return [
      { name: 'a rumor reaches 95%, s (median)', value: median(reachedMs) / 1000, max: 3 },
      { name: 'a rumor reaches 95%, s (slowest)', value: Math.max(...reachedMs) / 1000 },
    ]
  })

/** The lookups start as soon as the instructor sees that the students have left, and include their keys. */
export const measureDht = (lesson: Lesson): Promise<Figure[]> =>
  measure<DhtReport>(lesson, 'dht', async activity => {
    const { students, size } = lesson
    const inTurns = (act: (student: Student, index: number) => Promise<void>) =>
      Promise.all(lesson.students.map((student, index) => operations.run(() => act(student, index))))
    await delay(explainingMs)
    await inTurns((student, number) => student.act('store', { key: `key ${number}`, value: `value ${number}` }))
    lesson.step('a tenth leave')
    lesson.students = students.filter((_, number) => number % 10 !== 5)
    await Promise.all(students.map(student => lesson.students.includes(student) || student.leave()))
    await lesson.waitForPresent(lesson.students.length)
    const lookups: { readonly isFound: boolean; readonly tookMs: number }[] = []
    for (let round = 1; round <= lookupsPerStudent; round++) {
      lesson.step(`lookups, round ${round} of ${lookupsPerStudent}`)
      const ownerFor = (index: number) => (index + 7 * round) % size
      await inTurns((student, index) => student.act('lookUp', { key: `key ${ownerFor(index)}` }))
      for (const [index, { operation }] of (await activity.reports()).entries())
        lookups.push({ isFound: operation!.value === `value ${ownerFor(index)}`, tookMs: operation!.tookMs })
    }
    const failedPercent = (100 * lookups.filter(({ isFound }) => !isFound).length) / lookups.length
    return [
      { name: 'failed lookups after a tenth have left, %', value: failedPercent, max: 1 },
      { name: '95% of lookups end within, s', value: percentile95(lookups.map(({ tookMs }) => tookMs)) / 1000 },
    ]
  })

export const measureProofOfWork = (lesson: Lesson): Promise<Figure[]> =>
  measure<MinerReport>(lesson, 'proof-of-work', async activity => {
    const setMining = (isMining: boolean) => Promise.all(lesson.students.map(one => one.act('setMining', { isMining })))
    await setMining(true)
    await delay(miningMs)
    await setMining(false)
    // Two branches of the same length stay tied until the next block.
    const agreedSeconds = await activity.secondsUntil(async reports => {
      if (isOnePerChain(reports.map(({ runId, blocks }) => `${runId} ${blocks[0]?.hash}`))) return true
      if (isOnePerChain(reports.map(({ runId, work }) => `${runId} ${work}`)))
        for (const index of new Map(reports.map(({ runId }, index) => [runId, index])).values())
          await lesson.students[index]!.act('mine', {})
      return false
    })
    const heights = (await activity.reports()).map(({ blocks }) => blocks[0]?.height ?? 0)
    return [
      { name: `blocks mined in ${miningMs / 1000} s`, value: Math.min(...heights) },
      { name: 'everyone has the same tip afterward, s', value: agreedSeconds, max: 10 },
    ]
  })

export const measureProofOfStake = (lesson: Lesson): Promise<Figure[]> =>
  measure<StakeReport>(lesson, 'proof-of-stake', async activity => {
    const fundedSeconds = await activity.secondsUntilEach(
      ({ chain, balance }) => chain?.isVoter || balance >= stakedCoins,
    )
    const reports = await activity.reports()
    for (const [index, student] of lesson.students.entries())
      if (!reports[index]!.chain?.isVoter) student.act('stake', { amount: stakedCoins }).catch(console.warn)
    const stakedSeconds = await activity.secondsUntilEach(({ chain }) => chain?.isVoter === true)
    const slots = (await activity.reports()).map(({ chain }) => chain?.slot ?? 0)
    const finalizedOf = ({ chain }: StakeReport) => chain?.slots.find(({ slot }) => slot === chain.finalizedSlot)
    const agreedSeconds = await activity.secondsUntil(
      reports =>
        reports.every(({ chain }, index) => chain !== null && chain.finalizedSlot > slots[index]!) &&
        isOnePerChain(reports.map(report => `${report.chain!.id} ${finalizedOf(report)?.hash}`)),
    )
    return [
      { name: 'everyone has coins, s', value: fundedSeconds },
      { name: 'everyone validates, s', value: stakedSeconds, max: 60 },
      { name: 'everyone has finalized the same later block, s', value: agreedSeconds, max: 20 },
    ]
  })

/** Takes one value for each student. */
const isOnePerChain = (values: readonly string[]): boolean =>
  new Set(values).size === Math.ceil(values.length / chainSizeMax)

/** The first activity of a run includes the promotion of the audience to peers. */
async function measure<Report>(
  lesson: Lesson,
  kind: ActivityKind,
  play: (activity: Activity<Report>) => Promise<Figure[]>,
): Promise<Figure[]> {
  const [{ hall }, title, activity] = [lesson, activityTitleOf(kind, english), new Activity<Report>(lesson, kind)]
  lesson.step(`${kind} starts`)
  await lesson.openPanel('add')
  await lesson.longestStallMs()
  const start = await withCpuTimes(hall, async () => ({ seconds: await activity.start(title) }))
  const startStallMs = await lesson.longestStallMs()
  lesson.step(`${kind} runs`)
  const played = await withCpuTimes(hall, () => lesson.withTraffic(() => play(activity)))
  const cpuFigures = (['relay', 'instructor', 'generator'] as const).flatMap(part => [
    { name: `CPU time to start: ${part}, s`, value: start.cpuMs[part] / 1000 },
    { name: `CPU time to play: ${part}, s`, value: played.cpuMs[part] / 1000 },
  ])
  return [
    { name: 'every node runs and sees its group, s', value: start.seconds, max: Math.max(15, 0.15 * lesson.size) },
    ...played.result,
    { name: 'traffic per student, B/s', value: played.bytesPerSecond },
    { name: 'requests per student and second', value: played.requestsPerSecond },
    ...cpuFigures,
    { name: "instructor's longest stall: starting, ms", value: startStallMs, max: stallsMs.poor },
    { name: "instructor's longest stall: playing, ms", value: await lesson.longestStallMs(), max: stallsMs.good },
    { name: "instructor's process, MB", value: await footprintMegabytesOf(hall.instructorBrowser), max: 200 },
  ].map(figure => ({ ...figure, name: `${title}: ${figure.name}` }))
}

class Activity<Report> {
  readonly #lesson: Lesson
  readonly #kind: ActivityKind

  constructor(lesson: Lesson, kind: ActivityKind) {
    this.#lesson = lesson
    this.#kind = kind
  }

  async start(title: string): Promise<number> {
    const { hall, size } = this.#lesson
    const groupSize = this.#kind.startsWith('proof') ? Math.floor(size / Math.ceil(size / chainSizeMax)) : size
    await press(hall.instructor, title)
    return await this.#poll(statuses => statuses.every(status => status !== null && status.peerCount >= groupSize))
  }

  /** Throws if a student's node is not running. */
  async reports(): Promise<Report[]> {
    return (await this.#statuses()).map((status, number) => {
      if (status === null) throw new Error(`${this.#kind}: student ${number} has no running node`)
      return status.report
    })
  }

  secondsUntil(isDone: (reports: readonly Report[]) => boolean | Promise<boolean>): Promise<number> {
    return this.#poll(statuses => !statuses.includes(null) && isDone(statuses.map(status => status!.report)))
  }

  secondsUntilEach(isDone: (report: Report) => boolean): Promise<number> {
    return this.secondsUntil(reports => reports.every(isDone))
  }

  async #statuses(): Promise<(ActivityStatus<Report> | null)[]> {
    const statuses = await Promise.all(this.#lesson.students.map(student => student.status(this.#kind)))
    return statuses as (ActivityStatus<Report> | null)[]
  }

  async #poll(
    isDone: (statuses: readonly (ActivityStatus<Report> | null)[]) => boolean | Promise<boolean>,
  ): Promise<number> {
    const startMs = performance.now()
    while (performance.now() - startMs < Math.max(patienceMs.min, patienceMs.perStudent * this.#lesson.size)) {
      const statuses = await this.#statuses()
      if (await isDone(statuses)) return (performance.now() - startMs) / 1000
      await delay(pollMs)
    }
    return Infinity
  }
}
