// Checks the costs that the lab and the course state for each table layout, and the tables' properties under faults.

import { expect, test } from 'vitest'
import type { ColumnPart, MetricPart, RowPart } from '../../../../src/diagrams/model/parts.ts'
import type { DrawnMoment } from '../../../../src/elements/lab/diagram/draw-moment.ts'
import { openFromAttributes } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { prepareExperiment, runExperiment } from '../../../../src/lab/experiment.ts'
import { mainActionsOf, performMainAction } from '../../../../src/lab/interactive/perform-main-action.ts'
import lab from '../../../../src/protocols/sharding/lab.ts'
import { repetitions } from '../../../support/tiers.ts'
import { drawKeyMoment, drawSession } from '../../elements/lab/diagram/draw-session.ts'

function costsIn({ diagram }: DrawnMoment): string {
  const [row] = (diagram as ColumnPart).parts
  return ((row as RowPart).parts as readonly MetricPart[]).map(({ value, text }) => `${value} ${text}`).join(', ')
}

test.each([
  ['whole-key-hashed', 'one-user-everywhere', '3 other shards queried, 20 ms latency'],
  ['compound-key', 'one-user-one-shard', '1 other shard queried, 20 ms latency'],
  ['compound-key', 'across-partitions', '3 other shards queried, 20 ms latency'],
  ['cross-shard-join', 'two-round-join', '3 profile lookups, 40 ms latency'],
  ['cross-shard-join', 'one-row-updated', '1 row written, 20 ms latency'],
  ['co-located-join', 'each-shard-joins', '0 profile lookups, 20 ms latency'],
  ['co-located-join', 'still-one-row', '1 row written, 20 ms latency'],
  ['denormalized-join', 'no-lookups', '0 profile lookups, 20 ms latency'],
  ['denormalized-join', 'update-fans-out', '5 rows written, 60 ms latency'],
])('%s at %s shows %s', (scenario, moment, costs) => {
  expect(costsIn(drawKeyMoment(lab, scenario, moment, 1))).toBe(costs)
})

test.each(['compound-key', 'cross-shard-join', 'denormalized-join'])(
  '%s shows no costs at its setup',
  async scenario => {
    expect(costsIn(drawSession(await openFromAttributes('sharding', { scenario }, 'setup')))).toBe('')
  },
)

test.each([
  ['Query one user', '1 other shard queried, 20 ms latency'],
  ['Query all users', '3 other shards queried, 20 ms latency'],
])('with a compound key, "%s" shows %s', async (label, costs) => {
  const session = await openFromAttributes('sharding', { scenario: 'compound-key' }, 'setup')
  const action = mainActionsOf(session).find(action => action.label.message === label)!
  performMainAction(action, { session, user: 'Zoe', restartLive: () => expect.unreachable() })
  session.play(100)
  expect(costsIn(drawSession(session))).toBe(costs)
})

test.each([
  ['hot-partition', 'one-partition-one-shard', ['4 rows', '2 rows', '26 rows', '0 rows']],
  ['bucketed-partition', 'months-spread-out', ['10 rows', '8 rows', '8 rows', '6 rows']],
])('%s at %s has shards of %j', (scenario, moment, sizes) => {
  expect(drawKeyMoment(lab, scenario, moment, 1).nodes.map(({ caption }) => caption)).toEqual(sizes)
})

function lenasRowsAt(scenario: string, atMs: number): readonly number[] {
  const { simulator } = prepareExperiment({ lab, seed: 1, scenario })
  simulator.runTo(atMs)
  const versions: number[] = []
  simulator.request(peerId('n4'), { type: 'join', first: 'Lena', last: 'Lenb' }, outcome => {
    if (outcome.type === 'answered') versions.push(...(outcome.response as ReadonlyMap<string, number>).values())
  })
  simulator.runTo(atMs + 100)
  return versions
}

test.each(['cross-shard-join', 'co-located-join', 'denormalized-join'])('%s sees an acknowledged update', scenario => {
  expect(lenasRowsAt(scenario, 2_500)).toEqual([2, 2, 2, 2])
})

test('denormalized copies disagree until the update has reached all of them', () => {
  expect(lenasRowsAt('denormalized-join', 3_100)).toEqual([2, 3, 3, 2])
  expect(lenasRowsAt('denormalized-join', 3_700)).toEqual([3, 3, 3, 3])
})

const runs = ['scattered', 'compound', 'denormalized'].flatMap(layout =>
  Array.from({ length: repetitions(8) }, (_, index) => [layout, index + 1] as const),
)

test.each(runs)('the %s layout keeps every property under faults and migration (seed %i)', (layout, seed) => {
  const faultSchedule = worstFaultScheduleOf(lab)
  const { properties } = runExperiment({ lab, seed, scenario: 'tables', options: { layout }, faultSchedule })
  expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
})
