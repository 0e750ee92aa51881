// Tests the runtime the way protocols are tested. After any history of churn, no acknowledged write or saved edit is lost,
// no node runs twice, records converge, removed members stay out, replicated state is linearizable across upgrades
// and archives whatever a recovery loses, and no safety property of Raft is reported as violated.

// @module-tag ci

import { expect, it } from 'vitest'
import { joinCluster, joinOrCreateCluster } from '../../../../src/services/cluster/open-cluster.ts'
import { historySeeds, isEndurance } from '../../../support/tiers.ts'
import { runChurn } from './churn.ts'

/** Generous, because a seed that times out keeps running, and takes the clock away from the next one. */
const longSimulation = { timeout: 900_000 }

it.each(historySeeds(isEndurance ? 1000 : 4))('survives the churn of seed %i', longSimulation, async seed => {
  const { problems, story } = await runChurn(seed, joinCluster)
  expect(problems, story).toEqual([])
})

it('catches lost writes if peers take silence as proof that no cluster exists', longSimulation, async () => {
  const problems: string[] = []
  const hasLostWrite = () => problems.some(problem => problem.startsWith('lost write'))
  for (let seed = 1; seed <= 20 && !hasLostWrite(); seed++)
    problems.push(...(await runChurn(seed, joinOrCreateCluster)).problems)
  expect(hasLostWrite()).toBe(true)
})
