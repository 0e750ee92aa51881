// Checks that a replica accepts edits only when its operations get unique dots, and drops tombstones only when no
// replica needs them, by feeding in one input at a time.

import { describe, expect, test } from 'vitest'
import { dotCountMax } from '../../../../src/algorithms/crdt/dot.ts'
import { replicaBytesMax } from '../../../../src/protocols/crdt/replica-state.ts'
import { ann, bob, CrdtNodeHarness, contextSummary, emptyContext, self } from './node-harness.ts'

const increment = { type: 'increment', by: 1 } as const

describe('a new replica', () => {
  const refusal = 'the replica is new and not synchronized with all peers yet'

  test('sends bootstrap requests in each round until all peers have replied', () => {
    const node = new CrdtNodeHarness({}, { isNew: true })
    expect(node.sent).toEqual([
      contextSummary(emptyContext, 'request', node.node.actor),
      contextSummary(emptyContext, 'request', node.node.actor),
    ])
    node.receive(contextSummary(emptyContext, 'reply', node.node.actor), ann)
    expect(node.startAntiEntropy()).toEqual([
      contextSummary(emptyContext, 'request', node.node.actor),
      contextSummary(emptyContext, 'request', node.node.actor),
    ])
    node.receive(contextSummary(emptyContext, 'reply', node.node.actor), bob)
    expect(node.startAntiEntropy()).toEqual([contextSummary(emptyContext)])
  })

  test('refuses edits until all peers have replied', () => {
    const node = new CrdtNodeHarness({}, { isNew: true })
    node.receive(contextSummary(emptyContext, 'reply', node.node.actor), ann)
    node.edit(increment)
    expect(node.refusal).toBe(refusal)
    node.receive(contextSummary(emptyContext, 'reply', node.node.actor), bob)
    node.edit(increment)
    expect(node.values.gCounter).toBe(1)
  })

  test('does not count a request as a reply: it may have been sent before the disk was lost', () => {
    const node = new CrdtNodeHarness({}, { isNew: true })
    for (const other of [ann, bob]) node.receive(contextSummary(emptyContext), other)
    node.edit(increment)
    expect(node.refusal).toBe(refusal)
  })

  test('does not count a reply to a request from before its disk was lost again', () => {
    const [first, second] = [1, 2].map(seed => new CrdtNodeHarness({}, { isNew: true, seed }))
    const peer = new CrdtNodeHarness({}, { name: ann })
    const lateReplies = peer.receive(first!.sent[0]!, self)
    const replies = peer.receive(second!.sent[0]!, self)
    for (const other of [ann, bob]) for (const reply of lateReplies) second!.receive(reply, other)
    second!.edit(increment)
    expect(second!.refusal).toBe(refusal)
    for (const other of [ann, bob]) for (const reply of replies) second!.receive(reply, other)
    second!.edit(increment)
    expect(second!.values.gCounter).toBe(1)
  })

  test('refuses edits while it lacks operations of a peer', () => {
    const node = new CrdtNodeHarness({}, { isNew: true })
    node.receive(contextSummary(emptyContext, 'reply', node.node.actor), ann)
    node.receive(contextSummary(new Map([['n2.x', 3]]), 'reply', node.node.actor), bob)
    node.edit(increment)
    expect(node.refusal).toBe(refusal)
  })

  test('always gets a reply, and its peers do not record its context', () => {
    const node = new CrdtNodeHarness()
    node.edit(increment)
    const { causalContext } = node.node.replica
    expect(node.receive(contextSummary(causalContext, 'request', 'n2.new'), ann)).toContainEqual(
      contextSummary(causalContext, 'reply', 'n2.new'),
    )
    expect(node.node.peerContexts.has(ann)).toBe(false)
  })

  test('[unique-dots] gets a new actor id, and keeps it as long as its disk is intact', () => {
    const node = new CrdtNodeHarness({}, { isNew: true })
    expect(node.node.actor).toMatch(/^n1\.[0-9a-z]{5}$/)
    const durable = node.saved!
    expect(new CrdtNodeHarness({}, { durable, isNew: true }).node.actor).toBe(node.node.actor)
  })

  test('skips bootstrapping and accepts edits if it restarts from its disk', () => {
    const before = new CrdtNodeHarness()
    before.edit(increment)
    const after = new CrdtNodeHarness({}, { durable: before.saved!, isNew: true })
    after.edit(increment)
    expect(after.values.gCounter).toBe(2)
  })
})

describe('an edit', () => {
  test('is refused if its position is out of range or it inserts nothing', () => {
    const node = new CrdtNodeHarness()
    node.edit({ type: 'insertText', at: 1, text: 'a' })
    expect(node.refusal).toBe('the position is beyond the end of the text')
    node.edit({ type: 'insertText', at: 0, text: '' })
    expect(node.refusal).toBe('the text to insert is empty')
    node.edit({ type: 'insertText', at: 0, text: 'ab' })
    node.edit({ type: 'deleteText', at: 1, count: 2 })
    expect(node.refusal).toBe('the range extends beyond the end of the text')
    expect(node.values.sequence).toBe('ab')
  })

  test('is refused if the replica is full, and changes nothing', () => {
    const node = new CrdtNodeHarness()
    for (let index = 0; node.refusal === undefined; index++) {
      expect(index).toBeLessThan(replicaBytesMax)
      node.edit({ type: 'add', element: `${index}`.padStart(60, '0') })
    }
    expect(node.refusal).toBe('the replica is full')
    const { replica } = node.node
    node.edit({ type: 'add', element: 'x'.repeat(60) })
    expect(node.node.replica).toBe(replica)
  })

  test('is refused if the range of dots is used up', () => {
    const node = new CrdtNodeHarness({ replication: 'state' })
    const { replica } = node.node
    node.receive({ type: 'state', replica: { ...replica, causalContext: new Map([['n2.x', dotCountMax]]) } })
    node.edit(increment)
    expect(node.refusal).toBe('the replica is full')
  })

  test('[clock-skew-loses-write] reports a write that immediately loses to a later timestamp, which a hybrid clock prevents', () => {
    const node = new CrdtNodeHarness()
    node.edit({ type: 'assign', value: 'noon' }, 1_000)
    node.edit({ type: 'assign', value: 'evening' }, 900)
    expect(node.events).toContainEqual({ type: 'overwritten', value: 'evening', winner: 'noon' })
    const hybrid = new CrdtNodeHarness({ clock: 'hybrid' })
    hybrid.edit({ type: 'assign', value: 'noon' }, 1_000)
    hybrid.edit({ type: 'assign', value: 'evening' }, 900)
    expect(hybrid.values.lwwRegister).toBe('evening')
  })
})

describe('causal stability', () => {
  test('[garbage-collection] a tombstone is dropped as soon as every peer has reported a context with the deletion', () => {
    const node = new CrdtNodeHarness()
    node.edit({ type: 'insertText', at: 0, text: 'ab' })
    node.edit({ type: 'deleteText', at: 0, count: 1 })
    const { causalContext } = node.node.replica
    node.receive(contextSummary(causalContext), ann)
    node.startAntiEntropy()
    expect(node.events).toEqual([])
    node.receive(contextSummary(causalContext), bob)
    node.startAntiEntropy()
    expect(node.events).toEqual([{ type: 'tombstonesCollected', count: 1 }])
    expect(node.node.replica.objects.sequence).toHaveLength(1)
  })

  test('ignores the context of a peer with unknown operations: older ones may still arrive', () => {
    const node = new CrdtNodeHarness()
    node.receive(contextSummary(new Map([['n2.x', 1]])), ann)
    expect(node.node.peerContexts.has(ann)).toBe(false)
  })

  test('does not depend on a peer that left', () => {
    const node = new CrdtNodeHarness()
    node.edit({ type: 'put', key: 'tea', value: '2' })
    node.edit({ type: 'deleteKey', key: 'tea' })
    node.receive(contextSummary(node.node.replica.causalContext), ann)
    node.setPeers(ann)
    node.startAntiEntropy()
    expect(node.events).toEqual([{ type: 'tombstonesCollected', count: 1 }])
    expect([...node.node.peerContexts.keys()]).toEqual([ann])
  })
})
