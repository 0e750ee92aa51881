// Runs each service and activity in rooms of several sizes, and holds its traffic to the bounds on the performance page.
// `npm run bench scaling` prints the measured figures.

// @module-tag ci

import { createHash } from 'node:crypto'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { english } from '../../../../src/locales/translator.ts'
import * as keyPairs from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { activities, activityKinds } from '../../../../src/services/activities/catalog.ts'
import { isEndurance } from '../../../support/tiers.ts'
import type { OverlayNetwork } from '../classroom/overlay-network.ts'
import { lessonOf, PlayingClass, until, usePlayingClasses, wait } from '../classroom/playing-class.ts'
import { playToResult, seatOf } from '../classroom/playing-games.ts'
import { shareVerifications } from '../voting/in-memory-votes.ts'
import { activityWorkloads } from './activities.ts'
import { documentedBounds, evaluateBound } from './bounds.ts'
import { isSlow, withOverlayRooms } from './overlay-rooms.ts'
import { serviceWorkloads } from './services.ts'
import { measures, TrafficMeter } from './traffic-meter.ts'

const benchmarkSizes = process.env.TABSWARM_ROOM_SIZES?.split(',').map(Number)
const sizes = benchmarkSizes ?? (isEndurance ? [12, 14, 30, 100] : [12, 30])
const seed = Number(process.env.TABSWARM_FIRST_SEED ?? 1)
const bounds = documentedBounds()
/** Retries and repairs that follow a workload are part of its cost. */
const aftermathMs = 5000
const challenges = activityKinds.map(kind => [`${english(activities[kind].title)} challenge`, kind] as const)

usePlayingClasses()
beforeEach(() => {
  const random = new SeededRandom(seed)
  vi.spyOn(Math, 'random').mockImplementation(() => random.float())
  vi.spyOn(crypto, 'getRandomValues').mockImplementation(array => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength)
    for (const index of bytes.keys()) bytes[index] = random.uint32()
    return array
  })
  // Virtual time would run on while another thread computes a file's digests.
  vi.spyOn(crypto.subtle, 'digest').mockImplementation(async (_, bytes) => {
    const view = ArrayBuffer.isView(bytes) ? (bytes as Uint8Array) : new Uint8Array(bytes)
    return new Uint8Array(createHash('sha256').update(view).digest()).buffer
  })
  // Everyone is honest, and signatures would take most of the time.
  vi.spyOn(keyPairs, 'isSignedBy').mockResolvedValue(true)
  shareVerifications()
})

const hashOf = (number: number) => createHash('sha256').update(`${seed} ${number}`).digest()

/** Messages list IDs, so these are as long as real ones. */
const idOf = (number: number) => hashOf(number).toString('hex').slice(0, 52)

async function measure(name: string, size: number, network: OverlayNetwork, run: () => Promise<void>): Promise<void> {
  const meter = new TrafficMeter()
  network.observer = meter
  await run()
  await wait(aftermathMs)
  network.observer = null
  const traffic = meter.perMember(size)
  const figures = measures.map(measure => `${measure} ${traffic[measure].toFixed(1)}`.padEnd(measure.length + 9))
  if (benchmarkSizes)
    process.stdout.write(`${`${name}, ${size}`.padEnd(30)}${figures.join('')}${meter.largestShares}\n`)
  for (const measure of measures) {
    const formula = bounds.get(name)?.[measure] ?? ''
    const subject = `${measure} is documented as ${formula} (seed ${seed}; bytes: ${meter.largestShares})`
    expect.soft(traffic[measure], subject).toBeLessThanOrEqual(evaluateBound(formula, size))
  }
}

it('documents a bound for each workload, and for nothing else', () => {
  expect([...bounds.keys()]).toEqual([
    ...Object.keys(serviceWorkloads),
    ...Object.keys(activityWorkloads),
    ...challenges.map(([name]) => name),
  ])
})

describe.each(Object.entries(serviceWorkloads))('%s', { timeout: 600_000 }, (name, run) => {
  it.for(sizes)('stays within its bounds among %i members', async (size, { skip }) => {
    skip(name === 'Replicated state' && size > 30, 'A hundred replicas that join at once take minutes to simulate.')
    await withOverlayRooms(size, (rooms, network) => measure(name, size, network, () => run(rooms)))
  })
})

describe.each(Object.entries(activityWorkloads))('%s', { timeout: 600_000 }, (name, { step, isForWholeClass, run }) => {
  it.each(sizes)('stays within its bounds among %i students', async size => {
    const hall = await PlayingClass.open(size, lessonOf('minutes: 1', step), idOf)
    for (const { room } of hall.students.filter(isSlow)) hall.network.slowDown(room.self)
    await hall.next()
    // The students connect during the introduction, unless they have to wait for their groups.
    if (isForWholeClass) await until(() => hall.students.every(({ room }) => room.peers.size === size), 60_000)
    await wait(aftermathMs)
    await measure(name, size, hall.network, async () => {
      await hall.next()
      await hall.running(60_000)
      await run(hall)
    })
  })
})

describe.each(challenges)('%s', { timeout: 600_000, tags: ['full'] }, (name, kind) => {
  it.each(sizes)('stays within its bounds and three minutes among %i students, of whom one is silent', async size => {
    const hall = await PlayingClass.open(size, lessonOf(`challenge: ${kind}; game: 2`), idOf)
    for (const { room } of hall.students.filter(isSlow)) hall.network.slowDown(room.self)
    await measure(name, size, hall.network, async () => {
      await hall.next()
      await wait(aftermathMs) // The instructor explains the rules.
      await hall.next()
      expect(await playToResult(hall, hall.students.slice(1))).toBeLessThan(180_000)
    })
    expect(hall.students.filter(seatOf)).toHaveLength(size)
  })
})
