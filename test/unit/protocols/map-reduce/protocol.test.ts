// Steps one node to check that late messages, which random faults rarely produce, neither corrupt a sum nor stall a
// job.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { MapReduceNode } from '../../../../src/protocols/map-reduce/node-state.ts'
import { coordinator, type MapReduce, mapReduce } from '../../../../src/protocols/map-reduce/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n2, n3, n4] = [peerId('n2'), peerId('n3'), peerId('n4')]

/** n2 counts the only line, in its life 1. */
function coordinatorWithTask() {
  const node = new SteppedNode(mapReduce(), coordinator, [n2, n3])
  node.request({ type: 'count', lines: ['ha'], words: ['ha'] })
  const { assignment } = node.receiveCall(n2, { type: 'poll', life: 1, isBusy: false })
  return { node, mapped: { type: 'mapped', job: assignment.job, index: 0, life: 1 } }
}

test('reruns a map task whose completion arrives after its worker has restarted', () => {
  const { node, mapped } = coordinatorWithTask()
  node.receiveCall(n2, { type: 'poll', life: 2, isBusy: false })
  node.receiveCall(n2, mapped)
  expect(node.receiveCall(n2, { type: 'poll', life: 2, isBusy: false }).assignment.type).toBe('map')
})

test('reruns a map task whose completion arrives after its worker was declared dead', () => {
  const { node, mapped } = coordinatorWithTask()
  node.nowMs = 5_000
  node.reachTimer({ type: 'checkWorkers' })
  node.receiveCall(n2, mapped)
  expect(node.receiveCall(n3, { type: 'poll', life: 1, isBusy: false }).assignment.type).toBe('map')
})

/** Returns the calls for the counts of two lines. */
function beginToAddUp(worker: SteppedNode<MapReduce, MapReduceNode>, index: number) {
  worker.reachTimer({ type: 'poll' })
  worker.respond(worker.calls[0]!, { assignment: { type: 'reduce', job: 1, index, sources: [n3, n4] } })
  return worker.calls
}

test('ignores a late count for a different word', () => {
  const worker = new SteppedNode(mapReduce(), n2, [coordinator, n3, n4])
  const [missing, late] = beginToAddUp(worker, 0)
  worker.respond(missing!, { count: null })
  for (const call of beginToAddUp(worker, 1)) worker.respond(call, { count: 1 })
  worker.respond(late!, { count: 7 })
  worker.reachTimer({ type: 'done' })
  expect(worker.calls[0]!.message).toMatchObject({ type: 'reduced', index: 1, count: 2 })
})

test('an abandoned task’s timer does not emit a partial sum for the next task', () => {
  const worker = new SteppedNode(mapReduce(), n2, [coordinator, n3, n4])
  const [missing, lost] = beginToAddUp(worker, 0)
  worker.respond(missing!, { count: null })
  for (const call of beginToAddUp(worker, 0)) worker.respond(call, { count: 1 })
  worker.timeOut(lost!)
  beginToAddUp(worker, 0)
  worker.reachTimer({ type: 'done' })
  expect(worker.calls).toEqual([])
})

test('[job-isolation] a late task from an earlier job does not discard current results', () => {
  const worker = new SteppedNode(mapReduce(), n2, [coordinator, n3])
  const taskOf = (job: number) => ({ assignment: { type: 'map', job, index: 0, line: 'ha ha', words: ['ha'] } })
  worker.reachTimer({ type: 'poll' })
  const late = worker.calls[0]!
  worker.reachTimer({ type: 'poll' })
  worker.respond(worker.calls[0]!, taskOf(2))
  worker.reachTimer({ type: 'done' })
  worker.respond(worker.calls[0]!, undefined)
  worker.respond(late, taskOf(1))
  expect(worker.receiveCall(n3, { type: 'getCount', job: 2, index: 0, word: 0 })).toEqual({ count: 2 })
})
