// Checks that an unserved client is reported unless a fault explains the delay.

import { expect, test } from 'vitest'
import {
  nodeWithFailingRequests,
  noRequests,
  observeRequests,
  overdueRequest,
} from '../../../../../src/engine/checkers/properties/client-requests.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { ClusterView } from '../../../../../src/engine/trace/cluster-interface.ts'

const n1 = peerId('n1')
const cluster = { livenessCore: [n1], nowMs: 5_000 } as unknown as ClusterView<unknown>

const request = (atMs: number, ...outcomes: string[]) => ({
  type: 'step',
  node: n1,
  atMs,
  input: { type: 'request', requestId: atMs, request: { type: 'read' } },
  effects: outcomes.map(type => ({ type, requestId: atMs })),
})
const fault = (atMs: number, type: string) => ({ type: 'fault', atMs, fault: { type, node: n1 } })

function after(...events: object[]) {
  const progress = noRequests()
  for (const event of events) observeRequests(progress, event as never)
  return progress
}

test('a request is pending until it completes or its node crashes or leaves, and a fault resets its deadline', () => {
  expect(overdueRequest(after(request(1)), cluster, 4_500)?.peer).toBe(n1)
  expect(overdueRequest(after(request(1), fault(600, 'heal')), cluster, 4_500)).toBeUndefined()
  expect(overdueRequest(after(request(1, 'refuse')), cluster)).toBeUndefined()
  expect(overdueRequest(after(request(1), fault(2, 'crash')), cluster)).toBeUndefined()
  expect(overdueRequest(after(request(1), fault(2, 'leave'), fault(3, 'join')), cluster)).toBeUndefined()
  expect(overdueRequest(after(request(1)), { ...cluster, livenessCore: [] })).toBeUndefined()
})

test('reports a node whose last three requests failed with no fault since', () => {
  const failures = [1, 2, 3].map(atMs => request(atMs, 'abandon'))
  expect(nodeWithFailingRequests(after(...failures), cluster)).toBe(n1)
  expect(nodeWithFailingRequests(after(...failures.slice(1)), cluster)).toBeUndefined()
  expect(nodeWithFailingRequests(after(...failures, request(4, 'respond')), cluster)).toBeUndefined()
  expect(nodeWithFailingRequests(after(...failures, fault(4, 'heal')), cluster)).toBeUndefined()
})

test('requires no progress immediately after a fault', () => {
  const progress = after(
    fault(4_000, 'heal'),
    request(4_001),
    ...[4_002, 4_003, 4_004].map(atMs => request(atMs, 'abandon')),
  )
  expect(overdueRequest(progress, cluster)).toBeUndefined()
  expect(nodeWithFailingRequests(progress, cluster)).toBeUndefined()
})
