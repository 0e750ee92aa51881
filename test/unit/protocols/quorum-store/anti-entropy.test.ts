// Checks on whole clusters that anti-entropy's cost scales with the difference, and that sloppy quorums lose no writes.

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import { withFaultSchedule } from '../../../../src/lab/find-counterexample.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { Content } from '../../../../src/protocols/quorum-store/dotted-version-vectors.ts'
import lab from '../../../../src/protocols/quorum-store/lab.ts'
import { quorumStore } from '../../../../src/protocols/quorum-store/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2] = [peerId('n1'), peerId('n2')]
const treeDepth = 5

function serverWith(self: PeerId, other: PeerId, values: ReadonlyMap<string, string>) {
  const server = new SteppedNode(quorumStore({ replicas: 2, treeDepth }), self, [other])
  for (const [key, value] of values) {
    const content: Content = {
      siblings: [{ value, dot: { actor: n1, count: Number(value) }, atMs: Number(value) }],
      context: new Map([[n1, Number(value)]]),
    }
    server.receiveCall(other, { type: 'store', key, content, owner: self })
  }
  return server
}

/** The calls of one round, and the number of entries in them. */
function compare(changed: readonly string[]): { readonly calls: number; readonly entries: number } {
  const values = new Map(Array.from({ length: 32 }, (_, index) => [`train ${index}`, '4'] as const))
  const newer = new Map([...values, ...changed.map(key => [key, '9'] as const)])
  const [server, other] = [serverWith(n1, n2, newer), serverWith(n2, n1, values)]
  server.reachTimer({ type: 'repair' })
  const calls = [...server.calls]
  let entries = 0
  for (const call of calls) {
    if (call.message.type === 'exchange') entries += call.message.entries.length
    server.respond(call, other.receiveCall(n1, call.message))
    calls.push(...server.calls)
  }
  expect(other.state.saved.entries).toEqual(server.state.saved.entries)
  return { calls: calls.length, entries }
}

test('identical replicas compare one hash, and a difference costs two more per tree level (§4.7)', () => {
  expect(compare([])).toEqual({ calls: 1, entries: 0 })
  const { calls, entries } = compare(['train 7'])
  expect(calls).toBe(1 + 2 * treeDepth + 1)
  expect(entries).toBeLessThan(6)
})

test('properties that need no quorum overlap hold with sloppy quorums and short tombstone lifetimes', () => {
  const promised = {
    ...lab,
    properties: lab.properties.filter(({ id }) => id !== 'no-stale-reads' && id !== 'no-new-old-inversion'),
  }
  for (const seed of [1, 2, 3]) {
    const options = { replicas: 4, doHintsCount: true, conflictResolution: 'siblings', tombstoneLifetimeMs: 500 }
    const { properties } = runExperiment({ ...withFaultSchedule(promised, worstFaultScheduleOf(lab), seed), options })
    const violated = properties.flatMap(({ id, verdict }) =>
      verdict.type === 'violated' ? [`${id}: ${english(verdict.explanation)}`] : [],
    )
    expect(violated, `seed ${seed}`).toEqual([])
  }
})
