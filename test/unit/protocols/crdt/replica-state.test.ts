// Property-based tests on three replicas check that merging is idempotent, commutative and associative, and that all
// replication modes reach the same state.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { addDot, dominates, mergeVersionVectors } from '../../../../src/algorithms/crdt/version-vector.ts'
import { encode } from '../../../../src/engine/core/codec.ts'
import { digest } from '../../../../src/engine/core/state-digest.ts'
import { lastDot } from '../../../../src/protocols/crdt/operation.ts'
import { expectedValues } from '../../../../src/protocols/crdt/properties/reference-model.ts'
import {
  applyOperation,
  collectGarbage,
  emptyReplicaState,
  fullDelta,
  mergeDelta,
  type ReplicaState,
  replicaState,
} from '../../../../src/protocols/crdt/replica-state.ts'
import { readReplicaValues } from '../../../../src/protocols/crdt/replica-values.ts'
import { type ReplicaAction, ReplicaGroup, replicaActions } from './replica-group.ts'

const merged = (left: ReplicaState, right: ReplicaState): ReplicaState =>
  collectGarbage(mergeDelta(left, fullDelta(right)))

const check = (claim: (group: ReplicaGroup) => void): void =>
  fc.assert(
    fc.property(replicaActions, (actions: readonly ReplicaAction[]) => void claim(new ReplicaGroup(actions))),
    { numRuns: 600 },
  )

describe('merging', () => {
  test('[idempotent-merge] is idempotent', () => {
    check(({ replicas }) => {
      for (const replica of replicas) expect(merged(replica, replica)).toEqual(replica)
    })
  })

  test('[order-independent-merge] is commutative', () => {
    check(({ replicas: [a, b] }) => expect(merged(a!, b!)).toEqual(merged(b!, a!)))
  })

  test('[order-independent-merge] is associative', () => {
    check(({ replicas: [a, b, c] }) => expect(merged(merged(a!, b!), c!)).toEqual(merged(a!, merged(b!, c!))))
  })

  test('[idempotent-merge] has no effect when a state is merged again', () => {
    check(({ replicas: [a, b] }) => {
      const once = merged(a!, b!)
      expect(merged(once, b!)).toEqual(once)
      expect(merged(once, a!)).toEqual(once)
    })
  })
})

describe('a replica', () => {
  test('[edits-applied-once] matches the reference model after merging states, deltas and operations', () => {
    check(group => {
      for (const replica of group.replicas) {
        expect(readReplicaValues(replica.objects)).toEqual(expectedValues(group.operationsOf(replica)))
      }
    })
  })

  test('[edits-applied-once] matches the reference model after a full merge with some tombstones collected', () => {
    check(group => {
      const all = group.replicas.reduce(merged)
      expect(readReplicaValues(all.objects)).toEqual(expectedValues(group.operations))
    })
  })

  test('[identical-state] has the same state after applying the same operations in another causal order', () => {
    fc.assert(
      fc.property(replicaActions, fc.infiniteStream(fc.nat()), (actions, choices) => {
        const { operations } = new ReplicaGroup(actions.filter(({ type }) => type !== 'collect'))
        const [one, other] = [operations, shuffled(operations, choices)].map(order =>
          order.reduce(applyOperation, emptyReplicaState),
        )
        expect(digest(one)).toBe(digest(other))
        expect(encode(replicaState, one!)).toEqual(encode(replicaState, other!))
      }),
      { numRuns: 300 },
    )
  })

  test('[strong-convergence] has the same values as the others after merging all states, in any order', () => {
    check(({ replicas }) => {
      const context = replicas.map(({ causalContext }) => causalContext).reduce(mergeVersionVectors)
      const values = replicas.map(replica => readReplicaValues(replicas.reduce(merged, replica).objects))
      for (const other of values) expect(other).toEqual(values[0])
      expect(replicas.reduce(merged).causalContext).toEqual(context)
    })
  })
})

type Operations = ReplicaGroup['operations']

/** Another order of the operations in which each one still follows its dependencies. */
function shuffled(operations: Operations, choices: Iterator<number>): Operations {
  const remaining = [...operations]
  const order: Operations = []
  let context = emptyReplicaState.causalContext
  while (remaining.length > 0) {
    const ready = remaining.filter(({ dependencies }) => dominates(context, dependencies))
    const next = ready[choices.next().value % ready.length]!
    order.push(next)
    remaining.splice(remaining.indexOf(next), 1)
    context = addDot(context, lastDot(next))
  }
  return order
}
