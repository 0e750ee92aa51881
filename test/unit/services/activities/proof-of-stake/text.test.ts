// The Text view of proof of stake says what the picture shows.

import { expect, it } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { ChainView } from '../../../../../src/services/activities/chains/stake-report.ts'
import { consensusOf } from '../../../../../src/services/activities/proof-of-stake/consensus.ts'
import { describeProofOfStake } from '../../../../../src/services/activities/proof-of-stake/text.ts'
import { sceneOf, snapshotOf } from '../scenes.ts'
import { chainWith, reportsOf } from './reports.ts'

function sectionsOf(chain: ChainView, ...offline: string[]) {
  const scene = sceneOf(reportsOf(chain.voters.length, chain), id => ({ isOnline: !offline.includes(id) }))
  return describeProofOfStake(snapshotOf(scene, consensusOf(scene)))
}

it('says who proposed each recent block, who voted for it, and what is permanent', () => {
  const voters = chainWith(4).voters.map(voter => (voter.peer === 'n4' ? { ...voter, attestedSlots: [18] } : voter))
  const [proposal, vote, finality] = sectionsOf(chainWith(4, { voters }), 'n4')
  expect(proposal?.text).toMatch(/^n1 proposed block 20\. Next: n2\. In each time slot/)
  expect(proposal?.table?.rows.slice(2)).toEqual([
    ['n3', '100', '25%', 'voting'],
    ['n4', '100', '25%', 'not voting'],
  ])
  expect(vote?.text).toMatch(/^3 of 4 voted for it\. 75% of the stake: enough\./)
  expect(vote?.table?.rows.slice(0, 3)).toEqual([
    ['Slot 20', 'by n1', 'n1, n2, and n3', 'Pending'],
    ['Slot 19', 'by n4', 'n1, n2, and n3', 'Agreed (justified)'],
    ['Slot 18', 'by n3', 'n1, n2, n3, and n4', 'Permanent (finalized)'],
  ])
  expect(finality?.text).toMatch(/^Blocks up to 18 cannot be undone\./)
})

it('reports a stall and a slashing', () => {
  const slashings = [{ slot: 19, peer: peerId('n2'), stake: 100, penalty: 75 }]
  const [, vote, finality, cheater] = sectionsOf(chainWith(4, { slashings }), 'n3', 'n4')
  expect(vote?.text).toMatch(/^2 of 4 voted\. 50% of the stake: too little\./)
  expect(finality?.text).toContain('Stalled')
  expect(cheater?.text).toBe('n2 voted twice, and lost 75 of 100 staked coins (slashing).')
})

it('counts the votes of a class, and lists only the recent slots of a long chain', () => {
  const [, vote] = sectionsOf(chainWith(30, { slot: 5000 }))
  expect(vote?.table?.rows.map(row => row[2])).toEqual(Array(6).fill('30 of 30 voted'))
})
