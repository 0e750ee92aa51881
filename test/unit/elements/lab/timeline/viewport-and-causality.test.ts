// Space-time diagram: only the visible range is rendered, and causality agrees with vector clocks. Checked on simulated
// runs.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { HappensBefore } from '../../../../../src/elements/lab/timeline/happens-before.ts'
import { eventIndexForKey } from '../../../../../src/elements/lab/timeline/keyboard-navigation.ts'
import { pageAt, pageSize } from '../../../../../src/elements/lab/timeline/pagination.ts'
import { TimeScale, zoomLevels } from '../../../../../src/elements/lab/timeline/time-scale.ts'
import { Lanes, laneOf, visibleRange } from '../../../../../src/elements/lab/timeline/viewport.ts'
import type { TraceEvent } from '../../../../../src/engine/trace/event.ts'
import { hostOf, type VectorClock, VectorClockTracker } from '../../../../../src/engine/trace/vector-clock.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import pingLab from '../../../../../src/protocols/ping/lab.ts'
import { labFolders } from '../../../protocols/all-labs.ts'

const at = (...times: readonly number[]) => times.map(atMs => ({ atMs }))

function played(lab = pingLab, durationMs = 400): LabSession {
  const session = new LabSession(new SimulatedRun({ lab, seed: 5 }))
  session.play(durationMs)
  return session
}

describe('time scale', () => {
  test.each(zoomLevels.map((row, zoom) => [row, zoom]))(
    'at %i pixels per row events do not overlap, and long gaps are shortened',
    (row, zoom) => {
      const timeScale = new TimeScale(zoom!).extendTo(at(0, 0, 0, 1, 1.5, 900, 901, 100_000))
      for (let index = 1; index < 8; index++) {
        const gap = timeScale.yOf(index) - timeScale.yOf(index - 1)
        expect(gap).toBeGreaterThanOrEqual(row!)
        expect(gap).toBeLessThanOrEqual(row! * 4)
      }
      expect([4, 5, 6, 7].map(index => timeScale.shortenedGapBefore(index))).toEqual([null, 898.5, null, 99_099])
    },
  )

  test('indexAt is the inverse of yOf', () => {
    const timeScale = new TimeScale(2).extendTo(at(0, 3, 3, 4, 80))
    for (let index = 0; index < 5; index++) expect(timeScale.indexAt(timeScale.yOf(index))).toBe(index)
    expect(timeScale.indexAt(0)).toBe(0)
    expect(timeScale.indexAt(timeScale.height)).toBe(5)
  })

  test('the current position lies between the last and the next event, and advances with time', () => {
    const timeScale = new TimeScale(2).extendTo(at(0, 3, 3, 4, 80))
    for (let position = 1; position < 5; position++) {
      const y = timeScale.yOfPosition(position, 0)
      expect(y).toBeGreaterThan(timeScale.yOf(position - 1))
      expect(y).toBeLessThan(timeScale.yOf(position))
    }
    expect(timeScale.yOfPosition(4, 6)).toBeGreaterThan(timeScale.yOfPosition(4, 4))
    expect(timeScale.yOfPosition(4, 79)).toBeLessThan(timeScale.yOf(4))
  })

  test('it grows incrementally for the same trace, and resets for a different one', () => {
    const events = at(0, 1)
    const timeScale = new TimeScale(2).extendTo(events)
    const before = timeScale.yOf(1)
    events.push({ atMs: 2 })
    expect(timeScale.extendTo(events).yOf(1)).toBe(before)
    expect(timeScale.yOf(2)).toBeGreaterThan(before)
    expect(timeScale.extendTo(at(0, 9)).indexAt(timeScale.height)).toBe(2)
  })

  test('only the visible events of a long trace are in range', () => {
    const timeScale = new TimeScale(2).extendTo(at(...Array.from({ length: 100_000 }, (_, index) => index * 0.7)))
    const { firstIndex, endIndex } = visibleRange(timeScale, timeScale.height / 2, 480)
    expect(endIndex - firstIndex).toBeLessThan(100)
    expect(firstIndex).toBeGreaterThan(40_000)
  })
})

describe.each(labFolders.map(({ lab }) => [lab.name, lab] as const))('%s', (_, lab) => {
  test('the happens-before relation agrees with vector clocks', () => {
    const events = played(lab, 300).history.events.slice(0, 400)
    const clocks = new VectorClockTracker()
    const known = events.map((event): VectorClock | null => {
      const host = hostOf(event)
      return host === null ? null : clocks.tick(host, event)
    })
    const isPast = (left: VectorClock, right: VectorClock) =>
      [...left].every(([host, count]) => count <= (right.get(host) ?? 0))
    for (let step = 1; step < 8; step++) {
      const index = Math.floor((events.length * step) / 8)
      const middle = known[index]
      if (middle == null) continue
      const happensBefore = new HappensBefore(events, index)
      known.forEach((clock, position) => {
        if (clock === null || position === index) return
        const relation = isPast(clock, middle) ? 'past' : isPast(middle, clock) ? 'future' : 'neither'
        expect(happensBefore.relationTo(position), `${position} seen from ${index}`).toBe(relation)
      })
    }
  })

  test('J and K move along a lane, up and down through all events, left and right between lanes', () => {
    const session = played(lab)
    const { events } = session.history
    const lanes = new Lanes(session, 700)
    const middle = events.findIndex((event, index) => index > events.length / 2 && laneOf(event) !== null)
    const steer = (key: string, here: number) => eventIndexForKey(key, here, events, lanes)
    const along = steer('j', middle)
    if (along !== null) {
      expect(laneOf(events[along]!)).toBe(laneOf(events[middle]!))
      expect(steer('k', along)).toBe(middle)
    }
    const down = steer('ArrowDown', middle)!
    expect(down).toBeGreaterThan(middle)
    expect(steer('ArrowUp', down)).toBe(middle)
    const beside = steer('ArrowRight', middle) ?? steer('ArrowLeft', middle)!
    expect(laneOf(events[beside]!)).not.toBe(laneOf(events[middle]!))
    expect(steer('x', middle)).toBe(null)
  })
})

test('there is no event beyond either end', () => {
  const { history } = played()
  const lanes = new Lanes(played(), 700)
  const [first, last] = [0, history.length - 1]
  expect(eventIndexForKey('ArrowUp', first, history.events, lanes)).toBe(null)
  expect(eventIndexForKey('ArrowDown', last, history.events, lanes)).toBe(null)
  expect(eventIndexForKey('j', -1, history.events, lanes)).toBe(null)
})

describe('pagination', () => {
  const lines = (length: number, position: number, from: number | null) =>
    pageAt({ history: { length } as LabSession['history'], position }, from)

  test('the default page is around the current position, and the pages cover the run', () => {
    expect(lines(1_000, 500, null)).toMatchObject({ start: 480, end: 520 })
    const seen: number[] = []
    for (let from: number | null = 0; from !== null; from = lines(1_000, 0, from).nextStart) seen.push(from)
    expect(seen).toHaveLength(1_000 / pageSize)
    expect(lines(1_000, 0, seen.at(-1)!).end).toBe(1_000)
  })

  test('a short run has one page, an empty one none', () => {
    expect(lines(7, 3, null)).toEqual({ start: 0, end: 7, previousStart: null, nextStart: null })
    expect(lines(0, 0, null)).toEqual({ start: 0, end: 0, previousStart: null, nextStart: null })
  })
})

test('lanes fill the width, or scroll if there are too many, and only visible ones are returned', () => {
  const session = new LabSession(new SimulatedRun({ lab: pingLab, seed: 5, nodeCount: 100 }))
  const lanes = new Lanes(session, 700)
  expect(lanes.diagramWidth).toBeGreaterThan(5_000)
  const seen = lanes.visibleIn(2_000, 700)
  expect(seen.length).toBeLessThan(16)
  for (const index of seen.slice(0, -1)) expect(lanes.xOf(index)).toBeLessThan(2_700 + lanes.width)
  expect(new Lanes(played(), 700).diagramWidth).toBeCloseTo(700)
})

test('client and link events have no lane', () => {
  const begun: TraceEvent = {
    type: 'invoked',
    index: 0,
    atMs: 0,
    cause: null,
    client: 'c1',
    operation: { f: 'read', value: null },
  }
  expect(laneOf(begun)).toBe(null)
})
