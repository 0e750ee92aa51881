// The caption of proof of stake follows the state of the vote, and the tally holds until the next vote is complete.

import { expect, test } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { ChainView } from '../../../../../src/services/activities/chains/stake-report.ts'
import { stakeCaption } from '../../../../../src/services/activities/proof-of-stake/captions.ts'
import { consensusOf } from '../../../../../src/services/activities/proof-of-stake/consensus.ts'
import { ChainHistory } from '../../../../../src/services/activities/proof-of-stake/history.ts'
import { sceneOf } from '../scenes.ts'
import { chainWith, reportsOf } from './reports.ts'

const [n1, n2, n4] = [peerId('n1'), peerId('n2'), peerId('n4')]

function captionAfter(history: ChainHistory, changes: Partial<ChainView>, ...offline: string[]): string {
  const scene = sceneOf(reportsOf(4, chainWith(4, changes)), id => ({ isOnline: !offline.includes(id) }))
  const consensus = consensusOf(scene)!
  history.follow(consensus)
  return stakeCaption(consensus, history, scene)
}

test('a round goes from a payment through a stall to a slashing, and then starts again', () => {
  const history = new ChainHistory()
  const transfer = { type: 'pay', peer: n1, payee: n2, amount: 10, slot: 20 } as const
  const stalled = { transfer, finalizedSlot: 24, justifiedSlot: 25 }
  expect(captionAfter(history, { transfer })).toContain('is in block 20')
  expect(history.stage).toBe('start')
  expect(captionAfter(history, { transfer, slot: 22 })).toContain('is now permanent')
  expect(history.stage).toBe('paid')
  expect(captionAfter(history, { transfer, slot: 23 }, 'n4')).toContain('Without n4, 75% of the stake still votes')
  expect(captionAfter(history, { ...stalled, slot: 30 }, 'n3', 'n4')).toContain('Without n3 and n4, only 50%')
  expect(captionAfter(history, { ...stalled, slot: 40, isLeaking: true }, 'n3', 'n4')).toContain('inactivity leak')
  expect(captionAfter(history, { ...stalled, slot: 41 })).toContain('Blocks will become permanent')
  expect(captionAfter(history, { slot: 43 })).toContain('becoming permanent again')
  expect(history.stage).toBe('recovered')
  const slashings = [{ slot: 44, peer: n4, stake: 100, penalty: 75 }]
  expect(captionAfter(history, { slot: 44, transfer, slashings })).toContain('proves that n4 voted twice')
  expect(history.stage).toBe('start')
})

test.for([[], ['n4'], ['n3', 'n4']])('the caption stays the same from slot to slot (%#)', offline => {
  const history = new ChainHistory()
  expect(new Set([20, 21, 22].map(slot => captionAfter(history, { slot }, ...offline))).size).toBe(1)
})

test('a validator that has left counts as away, but does not prolong a later outage', () => {
  const history = new ChainHistory()
  const captionWithout = (slot: number, ...offline: string[]) => {
    const chain = chainWith(7, { slot })
    const scene = {
      ...sceneOf(reportsOf(6, chain), id => ({ isOnline: !offline.includes(id) })),
      reports: reportsOf(7, chain),
    }
    history.follow(consensusOf(scene)!)
    return stakeCaption(consensusOf(scene)!, history, scene)
  }
  expect(captionWithout(20)).toContain('86% of the stake still votes')
  expect(captionWithout(21, 'n6')).toContain('71% of the stake still votes')
  expect(captionWithout(22)).toMatch(/^A validator is back online/)
})

test('a chain without validators asks for a restart', () => {
  expect(captionAfter(new ChainHistory(), { voters: [] })).toMatch(/^No validators are left/)
})

test('a stall cannot end by itself if the silent validators have left', () => {
  const voters = chainWith(4).voters.map((voter, index) => ({ ...voter, isSilent: index >= 2 }))
  const canRecoverWith = (count: number) => consensusOf(sceneOf(reportsOf(count, chainWith(4, { voters }))))!.canRecover
  expect([canRecoverWith(2), canRecoverWith(3)]).toEqual([false, true])
})

test('the view of a peer that is catching up is not shown, and conflicting finality is noticed', () => {
  const reports = reportsOf(4, chainWith(4)).set(n1, {
    chain: chainWith(4, { slot: 17, finalizedSlot: 10 }),
    balance: 0,
  })
  expect(consensusOf(sceneOf(reports))).toMatchObject({ slot: 20, isSplit: false })
  const slots = chainWith(4).slots.map(entry => ({ ...entry, hash: null }))
  expect(consensusOf(sceneOf(reports.set(n4, { chain: chainWith(4, { slots }), balance: 0 })))!.isSplit).toBe(true)
})

test('the previous tally is held until every validator that is present has voted in the new slot', () => {
  const tallyWith = (votedCount: number, ...offline: string[]) => {
    const voters = chainWith(4).voters.map((voter, index) => ({
      ...voter,
      attestedSlots: index < votedCount ? [19, 20] : [19],
    }))
    const { tally } = consensusOf(
      sceneOf(reportsOf(4, chainWith(4, { voters })), id => ({ isOnline: !offline.includes(id) })),
    )!
    return `${tally?.voted.length} in slot ${tally?.entry.slot}`
  }
  expect([0, 3, 4].map(count => tallyWith(count))).toEqual(['4 in slot 19', '4 in slot 19', '4 in slot 20'])
  expect(tallyWith(3, 'n4')).toBe('3 in slot 20')
})
