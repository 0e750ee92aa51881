// Checks the write latencies and outcomes that the lab and the course state for replication across regions.

import { expect, test } from 'vitest'
import type { ColumnPart, LanesPart, MetricPart, RowPart } from '../../../../src/diagrams/model/parts.ts'
import { memberIds } from '../../../../src/engine/core/ids.ts'
import { prepareExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/lost-writes/lab.ts'
import type { LostWritesNode } from '../../../../src/protocols/lost-writes/protocol.ts'
import { leaderOf } from '../../../../src/protocols/lost-writes/regions.ts'
import { visibleCarts } from '../../../../src/protocols/lost-writes/shopping-cart.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

test.each([
  ['across-regions', 'regional-conflict', ['0 ms to write in Europe', '0 ms to write in Asia'], 4],
  ['one-leader-region', 'round-trip-paid', ['0 ms to write in Europe', '200 ms to write in Asia'], 5],
  ['one-leader-region', 'region-cannot-write', ['2,000 ms timed out in Asia'], 0],
])('%s at %s shows %j and %i messages', (scenario, moment, latencies, messageCount) => {
  const [metrics, panels] = (drawKeyMoment(lab, scenario, moment, 1).diagram as ColumnPart).parts as readonly RowPart[]
  expect((metrics!.parts as readonly MetricPart[]).map(({ value, text }) => `${value} ${text}`)).toEqual(latencies)
  expect((panels!.parts[0] as LanesPart).messages).toHaveLength(messageCount)
})

test.each([
  ['across-regions', 'lastWriterWins', ['bread', 'milk']],
  ['across-regions', 'orSet', ['bread', 'eggs', 'milk']],
  ['one-leader-region', 'lastWriterWins', ['bread', 'eggs', 'milk']],
])('%s with %s leaves every region with %j', (scenario, conflictResolution, cart) => {
  const { simulator } = prepareExperiment({ lab, seed: 1, scenario, options: { conflictResolution } })
  simulator.runTo(4_500)
  for (const peer of simulator.members)
    expect(visibleCarts((simulator.node(peer) as LostWritesNode).cartState)).toEqual([cart])
})

test('additional replicas follow their own region’s leader', () => {
  expect(memberIds(7).map(replica => leaderOf(replica, 'perRegion'))).toEqual([
    'n1',
    'n2',
    'n3',
    'n1',
    'n2',
    'n3',
    'n1',
  ])
})

test('the conflict shows the losing timestamp next to the winning one', () => {
  const { diagram } = drawKeyMoment(lab, 'across-regions', 'regional-conflict', 1)
  expect(JSON.stringify(diagram)).toContain(JSON.stringify({ text: '1.03 s', status: 'plain', previous: '1 s' }))
})
