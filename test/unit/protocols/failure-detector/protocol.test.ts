// Checks that a node follows the papers, by feeding in one input at a time.

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Message } from '../../../../src/engine/core/protocol.ts'
import {
  type FailureDetector,
  type FailureDetectorNode,
  type FailureDetectorOptions,
  failureDetector,
  type MemberUpdate,
} from '../../../../src/protocols/failure-detector/protocol.ts'
import { SingleNode } from '../single-node.ts'

const [self, ann, bob, cem] = ['n1', 'n2', 'n3', 'n4'].map(peerId) as [PeerId, PeerId, PeerId, PeerId]

const start = (options: Partial<FailureDetectorOptions> = {}, incarnation?: number) =>
  new SingleNode(failureDetector(options), [ann, bob, cem], incarnation === undefined ? undefined : { incarnation })
const statusOf = (node: SingleNode<FailureDetector, FailureDetectorNode>, peer: PeerId) =>
  node.state.members.get(peer)!.status

/** A ping of another node, for its own sake. */
const pingFrom = (
  origin: PeerId,
  updates: readonly MemberUpdate[] = [],
  incarnation = 1,
): Message<FailureDetector> => ({
  type: 'ping',
  origin,
  period: 7,
  incarnation,
  updates,
})
const update = (peer: PeerId, status: MemberUpdate['status'], incarnation = 1): MemberUpdate => ({
  peer,
  status,
  incarnation,
})

test('[§3.1] an unanswered ping is retried indirectly, and an indirect ack counts', () => {
  const node = start({ helperCount: 2 }).fire({ type: 'period' })
  const [{ to: target, message: ping }] = node.sent as [(typeof node.sent)[number]]
  const { period } = ping as Extract<Message<FailureDetector>, { type: 'ping' }>
  const helpers = [ann, bob, cem].filter(peer => peer !== target)
  node.fire({ type: 'pingTimeout' })
  expect(node.sent.map(({ to }) => to).sort()).toEqual(helpers)
  expect(node.sent.map(({ message }) => message)).toEqual(
    helpers.map(() => expect.objectContaining({ type: 'pingRequest', target, period })),
  )
  node.receive(helpers[0]!, { type: 'ack', origin: self, period, incarnation: 1, updates: [] }).fire({ type: 'period' })
  expect(statusOf(node, target)).toBe('alive')
})

test('[§3.1] a late ack counts if it arrives within the protocol period', () => {
  const node = start().fire({ type: 'period' })
  const { to: target } = node.sent[0]!
  const { period } = node.state
  node.fire({ type: 'pingTimeout' }).receive(target, { type: 'ack', origin: self, period, incarnation: 1, updates: [] })
  expect(statusOf(node.fire({ type: 'period' }), target)).toBe('alive')
})

test('[§3.1] an ack from an earlier period is ignored', () => {
  const node = start().fire({ type: 'period' })
  const { period } = node.state
  node.fire({ type: 'period' })
  const { target } = node.state.probe!
  node.receive(target, { type: 'ack', origin: self, period, incarnation: 1, updates: [] }).fire({ type: 'period' })
  expect(statusOf(node, target)).toBe('suspected')
})

test('[§3.1] a helper pings the target, and sends its answer back', () => {
  const node = start().receive(ann, { type: 'pingRequest', target: bob, period: 5, incarnation: 1, updates: [] })
  expect(node.sent).toEqual([
    { type: 'send', to: bob, message: expect.objectContaining({ type: 'ping', origin: ann, period: 5 }) },
  ])
  node.receive(bob, { type: 'ack', origin: ann, period: 5, incarnation: 1, updates: [] })
  expect(node.sent).toEqual([
    { type: 'send', to: ann, message: expect.objectContaining({ type: 'ack', origin: ann, period: 5 }) },
  ])
})

test('[§4.1] updates are piggybacked a limited number of times, least gossiped first', () => {
  const node = start().receive(ann, pingFrom(ann, [update(cem, 'suspected')]))
  const copies = Array.from({ length: 20 }, () => node.receive(bob, pingFrom(bob)).sent[0]!.message).filter(
    message => 'updates' in message && message.updates.some(({ peer }) => peer === cem),
  )
  expect(copies.length).toBeGreaterThan(2)
  expect(copies.length).toBeLessThan(10)
})

test.each([
  ['a suspicion overrides the same incarnation', update(cem, 'alive', 3), update(cem, 'suspected', 3), 'suspected'],
  ['a suspicion of an older incarnation is ignored', update(cem, 'alive', 3), update(cem, 'suspected', 2), 'alive'],
  [
    'the same incarnation does not refute a suspicion',
    update(cem, 'suspected', 3),
    update(cem, 'alive', 3),
    'suspected',
  ],
  ['a higher incarnation refutes a suspicion', update(cem, 'suspected', 3), update(cem, 'alive', 4), 'alive'],
  ['a failure overrides a suspicion', update(cem, 'suspected', 3), update(cem, 'failed', 3), 'failed'],
  ['a suspicion does not override a failure', update(cem, 'failed', 3), update(cem, 'suspected', 3), 'failed'],
] as const)('[§4.2] %s', (_, first, second, status) => {
  const node = start()
    .receive(ann, pingFrom(ann, [first]))
    .receive(ann, pingFrom(ann, [second]))
  expect(statusOf(node, cem)).toBe(status)
})

test('[§4.2] a node refutes its suspicion with a higher incarnation, which it saves first', () => {
  const node = start({}, 4).receive(ann, pingFrom(ann, [update(self, 'suspected', 5)]))
  expect(node.effects).toContainEqual({ type: 'save', durable: { incarnation: 6 } })
  expect(node.sent[0]!.message).toMatchObject({ type: 'ack', incarnation: 6 })
  expect(node.receive(bob, pingFrom(bob, [update(self, 'suspected', 5)])).events).toEqual([]) // it has refuted this one
})

test('[§4.2] a suspect is declared failed and notified after the suspicion timeout', () => {
  const node = start({ suspicionMs: 700 }).receive(ann, pingFrom(ann, [update(cem, 'suspected')]))
  const timer = { type: 'suspicionTimeout', peer: cem } as const
  expect(node.effects).toContainEqual({ type: 'set', timer, delayMs: 700 })
  expect(node.fire(timer).events).toEqual([{ type: 'failed', peer: cem, incarnation: 1 }])
  const response = node.receive(cem, pingFrom(cem)).sent[0]!.message
  expect('updates' in response && response.updates[0]).toEqual(update(cem, 'failed'))
})

test('a heartbeat that arrives twice or late does not count again', () => {
  const silence = { type: 'silence', peer: ann } as const
  const node = start({ detector: 'timeout', timeoutMs: 900 })
  const beat = (incarnation: number, atMs: number) =>
    node.receive(ann, { type: 'heartbeat', incarnation }, atMs).effects.filter(({ type }) => type === 'set')
  expect(beat(2, 100)).toEqual([{ type: 'set', timer: silence, delayMs: 900 }])
  expect(beat(2, 200)).toEqual([])
  expect(beat(1, 300)).toEqual([])
  expect(beat(3, 400)).toEqual([{ type: 'set', timer: silence, delayMs: 900 }])
})

test('phi accrual waits longer for a node that is often late', () => {
  const node = start({ detector: 'phi-accrual', intervalMs: 1_000 })
  const timeoutWith = (peer: PeerId, intervalsMs: readonly number[]) => {
    let atMs = 0
    for (const [index, intervalMs] of intervalsMs.entries())
      node.receive(peer, { type: 'heartbeat', incarnation: index + 1 }, (atMs += intervalMs))
    const set = node.effects.find(({ type }) => type === 'set')
    return set?.type === 'set' ? set.delayMs : 0
  }
  const regular = timeoutWith(ann, Array<number>(50).fill(1_000))
  expect(regular).toBeLessThan(1_700)
  expect(
    timeoutWith(
      bob,
      Array.from({ length: 50 }, (_, index) => (index % 2 === 0 ? 600 : 1_400)),
    ),
  ).toBeGreaterThan(2_500)
})
