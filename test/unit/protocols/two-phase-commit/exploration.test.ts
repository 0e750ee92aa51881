// Checks that the participants reach the same states as Transaction Commit (Gray & Lamport, "Consensus on Transaction
// Commit", 2006). `npm run conformance` checks that model against its published state count.

import { expect, test } from 'vitest'
import { propertiesFor } from '../../../../src/engine/checkers/properties/property.ts'
import { exploreLab } from '../../../../src/lab/state-space-exploration.ts'
import lab from '../../../../src/protocols/two-phase-commit/lab.ts'
import type {
  Participant,
  TwoPhaseCommit,
  TwoPhaseCommitNode,
} from '../../../../src/protocols/two-phase-commit/protocol.ts'
import { transactionCommit } from '../../../conformance/published-models.ts'
import { exploreTransitionSystem } from '../../../conformance/transition-system.ts'

/** In which both participants can have the outcome. */
const depth = 7

test('two participants reach the states of Transaction Commit, and no others', () => {
  const reached = new Set<string>()
  const recordStates = propertiesFor<TwoPhaseCommit, TwoPhaseCommitNode>().safety({
    id: 'states',
    description: 'Records the states of all participants together.',
    check(_memory, _event, cluster) {
      const participants = cluster.members.slice(1).map(peer => cluster.node(peer) as Participant | undefined)
      if (participants.every(node => node !== undefined)) reached.add(participants.map(stateOf).join(', '))
      return true
    },
  })
  const safety = lab.properties.filter(({ type }) => type === 'safety')
  const { verdict } = exploreLab({ ...lab, properties: [...safety, recordStates] }, { nodeCount: 3, depth })
  expect(verdict).toEqual({ type: 'unknown', reason: 'depth' })
  expect(reached.size).toBe(exploreTransitionSystem(transactionCommit(2)).distinctStates)
  expect([...reached].filter(states => /committed/.test(states) && /aborted|working/.test(states))).toEqual([])
})

function stateOf({ saved: { prepared, latestCommit, latestVote } }: Participant): string {
  if (prepared !== null) return 'prepared'
  if (latestCommit > 0) return 'committed'
  return latestVote > 0 ? 'aborted' : 'working'
}
