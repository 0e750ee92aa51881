// Checks that a replica sends what others lack, and applies each operation once and in causal order, by feeding in one
// input at a time.

import { describe, expect, test } from 'vitest'
import { dotCountMax } from '../../../../src/algorithms/crdt/dot.ts'
import type { Message } from '../../../../src/engine/core/protocol.ts'
import { deltaIntervalsMax } from '../../../../src/protocols/crdt/delta-based-replication.ts'
import type { CrdtOperation } from '../../../../src/protocols/crdt/operation.ts'
import { holdBackQueueMax, operationLogLengthMax } from '../../../../src/protocols/crdt/operation-based-replication.ts'
import { sendableReplicaBytesMax } from '../../../../src/protocols/crdt/replica-state.ts'
import { type Crdt, operationsPerMessageMax } from '../../../../src/protocols/crdt/schemas.ts'
import { ann, bob, CrdtNodeHarness, contextSummary, emptyContext, self } from './node-harness.ts'

const increment = { type: 'increment', by: 1 } as const

describe('a replica near the message size limit', () => {
  /** With a large count these are more elements than an honest replica can contain. */
  const additions = (count: number) =>
    Array.from({ length: count }, (_, index) => ({
      element: `${index}`.padStart(60, '0'),
      dot: { actor: 'n2.x', count: index + 1 },
    }))

  test('merges a state only if the result fits', () => {
    const node = new CrdtNodeHarness({ replication: 'state' })
    const { replica } = node.node
    const stateOf = (count: number): Message<Crdt> => ({
      type: 'state',
      replica: {
        ...replica,
        causalContext: new Map([['n2.x', count]]),
        objects: { ...replica.objects, orSet: additions(count) },
      },
    })
    node.receive(stateOf(600))
    expect(node.values.orSet).toEqual([])
    node.receive(stateOf(100))
    expect(node.values.orSet).toHaveLength(100)
  })

  test('does not apply operations that would exceed the limit', () => {
    const node = new CrdtNodeHarness({ replication: 'operation' })
    let dependencies = emptyContext
    for (const { element, dot } of additions(500)) {
      node.receive({ type: 'operations', operations: [{ dot, dependencies, change: { type: 'add', element } }] })
      dependencies = new Map([[dot.actor, dot.count]])
    }
    expect(node.values.orSet.length).toBeGreaterThan(100)
    expect(node.values.orSet.length * 60).toBeLessThan(sendableReplicaBytesMax)
    expect(node.node.replica.causalContext.get('n2.x')).toBe(node.values.orSet.length)
  }, 60_000)
})

describe('state-based replication', () => {
  test('sends the whole state to another peer in each round', () => {
    const node = new CrdtNodeHarness({ replication: 'state' })
    expect(node.edit(increment)).toBeUndefined()
    const receivers = [0, 1].map(() => {
      expect(node.startAntiEntropy()).toEqual([{ type: 'state', replica: node.node.replica }])
      return node.effects.flatMap(effect => (effect.type === 'send' ? [effect.to] : []))
    })
    expect(new Set(receivers.flat())).toEqual(new Set([ann, bob]))
  })

  test('[idempotent-merge] does not save a duplicate state', () => {
    const [node, other] = [
      new CrdtNodeHarness({ replication: 'state' }),
      new CrdtNodeHarness({ replication: 'state' }, { name: ann }),
    ]
    other.edit(increment)
    const [state] = other.startAntiEntropy()
    node.receive(state!)
    expect(node.saved?.replica).toEqual(other.node.replica)
    node.receive(state!)
    expect(node.effects).toEqual([])
  })
})

describe('delta-based replication', () => {
  const pair = (): readonly [CrdtNodeHarness, CrdtNodeHarness] => [
    new CrdtNodeHarness(),
    new CrdtNodeHarness({}, { name: ann }),
  ]

  test('broadcasts only an edit’s delta', () => {
    const [node, other] = pair()
    other.receive(node.edit({ type: 'add', element: 'milk' })!, self)
    const message = node.edit({ type: 'add', element: 'tea' })!
    expect(message.type === 'delta' && message.delta.changes.objects.orSet.map(({ element }) => element)).toEqual([
      'tea',
    ])
    other.receive(message, self)
    expect(other.values.orSet).toEqual(['milk', 'tea'])
  })

  test('[causal-delivery] requests a delta’s missing dependencies instead of merging it', () => {
    const [node, other] = pair()
    node.edit({ type: 'add', element: 'milk' })
    const second = node.edit({ type: 'remove', element: 'milk' })!
    expect(other.receive(second, self)).toEqual([contextSummary(emptyContext, 'reply')])
    expect(other.values).toEqual(new CrdtNodeHarness().values)
    for (const response of node.receive(contextSummary(emptyContext, 'reply'))) other.receive(response, self)
    expect(other.node.replica).toEqual(node.node.replica)
  })

  test('lists removed dots explicitly, since a partial state cannot imply them', () => {
    const [node, other] = pair()
    other.receive(node.edit({ type: 'add', element: 'milk' })!, self)
    const removal = node.edit({ type: 'remove', element: 'milk' })!
    expect(removal.type === 'delta' && removal.delta.removedDots).toHaveLength(1)
    other.receive(removal, self)
    expect(other.values.orSet).toEqual([])
  })

  test('sends the full state to a replica that is behind the recorded deltas', () => {
    const [node] = pair()
    for (let edit = 0; edit <= deltaIntervalsMax; edit++) node.edit(increment)
    expect(node.receive(contextSummary(emptyContext, 'reply')).map(({ type }) => type)).toEqual(['state'])
  })

  test('sends nothing to an up-to-date replica', () => {
    const [node] = pair()
    node.edit(increment)
    expect(node.receive(contextSummary(node.node.replica.causalContext))).toEqual([])
  })
})

describe('operation-based replication', () => {
  const pair = (): readonly [CrdtNodeHarness, CrdtNodeHarness] => [
    new CrdtNodeHarness({ replication: 'operation' }),
    new CrdtNodeHarness({ replication: 'operation' }, { name: ann }),
  ]
  const operationIn = (message: Message<Crdt> | undefined): CrdtOperation =>
    (message as Extract<Message<Crdt>, { readonly type: 'operations' }>).operations[0]!

  test('[causal-delivery] holds back an operation until its dependencies arrive', () => {
    const [node, other] = pair()
    const [first, second] = [
      node.edit({ type: 'add', element: 'milk' }),
      node.edit({ type: 'remove', element: 'milk' }),
    ]
    expect(other.receive(second!, self)).toEqual([contextSummary(emptyContext, 'reply')])
    expect(other.node.replica.causalContext).toEqual(emptyContext)
    other.receive(first!, self)
    expect(other.node.replica).toEqual(node.node.replica)
  })

  test('[edits-applied-once] applies a duplicated operation once', () => {
    const [node, other] = pair()
    const message = node.edit(increment)!
    for (let time = 0; time < 3; time++) other.receive(message, self)
    other.receive({ type: 'operations', operations: [operationIn(message), operationIn(message)] }, bob)
    expect(other.values.gCounter).toBe(1)
  })

  test('limits the hold-back queue, and requests the dropped operations again', () => {
    const [node, other] = pair()
    const messages = Array.from({ length: holdBackQueueMax + 9 }, () => node.edit(increment)!)
    for (const message of messages.slice(1)) other.receive(message, self)
    expect(other.node.replicationBuffer.type === 'log' && other.node.replicationBuffer.holdBackQueue).toHaveLength(
      holdBackQueueMax,
    )
    other.receive(messages[0]!, self)
    for (const response of node.receive(contextSummary(other.node.replica.causalContext, 'reply')))
      other.receive(response, self)
    expect(other.values.gCounter).toBe(holdBackQueueMax + 9)
  })

  test('limits the operations in a message and in the log', () => {
    const [node] = pair()
    for (let edit = 0; edit < operationLogLengthMax; edit++) node.edit(increment)
    const [response] = node.receive(contextSummary(emptyContext, 'reply'))
    expect(response?.type === 'operations' && response.operations).toHaveLength(operationsPerMessageMax)
    node.edit(increment)
    expect(node.receive(contextSummary(emptyContext, 'reply')).map(({ type }) => type)).toEqual(['state'])
  })

  test('applies held-back operations after merging a state that contains their dependencies', () => {
    const [node, other] = pair()
    node.edit(increment)
    const { replica } = node.node
    const second = node.edit(increment)!
    other.receive(second, self)
    other.receive({ type: 'state', replica }, self)
    expect(other.values.gCounter).toBe(2)
  })

  test('operations are ignored by a replica with another replication mode', () => {
    const [node] = pair()
    const other = new CrdtNodeHarness({ replication: 'delta' }, { name: ann })
    other.receive(node.edit(increment)!, self)
    expect(other.effects).toEqual([])
  })

  test('ignores an insertion that exceeds the range of dots', () => {
    const [, other] = pair()
    const change = { type: 'insertText', after: null, text: 'abc' } as const
    other.receive({
      type: 'operations',
      operations: [{ dot: { actor: 'n1.x', count: dotCountMax }, dependencies: emptyContext, change }],
    })
    expect(other.effects).toEqual([])
  })
})
