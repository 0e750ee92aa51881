// Explores every event order in the smallest clusters of the coordination protocols. Each lab's bounds must reveal no
// violation, yet be wide enough to find a mutant.

// @module-tag full

import { describe, expect, test } from 'vitest'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { type ExplorationOptions, exploreLab } from '../../../src/lab/state-space-exploration.ts'
import election from '../../../src/protocols/election/lab.ts'
import leaseLock from '../../../src/protocols/lease-lock/lab.ts'
import mutualExclusion from '../../../src/protocols/mutual-exclusion/lab.ts'
import snapshot from '../../../src/protocols/snapshot/lab.ts'
import zab from '../../../src/protocols/zab/lab.ts'

const complete = { type: 'holds' }
/** Leaders send heartbeats for ever. */
const upToDepth = { type: 'unknown', reason: 'depth' }

/** A write is sent just after its lease has ended, and the other author has got the lock. */
const lateWrite = { workMs: 100, leaseMs: 108, retryMs: 109 }

describe.each<[string, Lab, ExplorationOptions, object, string]>([
  ['bully election', election, { nodeCount: 3, depth: 7 }, upToDepth, 'announcesTooEarly'],
  ['ring election', election, { nodeCount: 3, options: { algorithm: 'ring' } }, upToDepth, 'leadsAlone'],
  ['Ricart and Agrawala', mutualExclusion, { nodeCount: 2 }, complete, 'ignoresOtherClocks'],
  [
    'central coordinator',
    mutualExclusion,
    { nodeCount: 3, options: { algorithm: 'centralCoordinator' } },
    complete,
    'forgetsTheHolder',
  ],
  ['token ring', mutualExclusion, { nodeCount: 3, options: { algorithm: 'tokenRing' } }, complete, 'copiesTheToken'],
  ['Chandy and Lamport', snapshot, { nodeCount: 2 }, complete, 'letsCoinsOvertake'],
  ['lease with fencing', leaseLock, { nodeCount: 4, options: lateWrite }, complete, 'acceptsOldNumbers'],
  ['ZAB', zab, { nodeCount: 3 }, upToDepth, 'halfIsEnough'],
])('%s', (_, lab, setting, verdict, mutant) => {
  test('violates no property', () => {
    expect(exploreLab(lab, setting).verdict).toEqual(verdict)
  })

  test(`the same bounds reveal ${mutant}`, () => {
    expect(exploreLab(lab, { ...setting, mutant }).verdict.type).toBe('violated')
  })
})
