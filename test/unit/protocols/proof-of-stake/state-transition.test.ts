// Extends a chain block by block, to check block validity and changes to stakes, votes and balances against the papers.

import { describe, expect, test } from 'vitest'
import { blockHashBytes } from '../../../../src/algorithms/blockchain/block-hash.ts'
import { applyBlock, hashOfBlock } from '../../../../src/protocols/proof-of-stake/block-validation.ts'
import { enterSlot, faucet, proposerOf } from '../../../../src/protocols/proof-of-stake/chain-state.ts'
import type { Block, ChainState } from '../../../../src/protocols/proof-of-stake/schemas.ts'
import { applyTransaction, faucetGrants } from '../../../../src/protocols/proof-of-stake/transactions.ts'
import { drawByStake } from '../../../../src/protocols/proof-of-stake/validator-selection.ts'
import { TestChain } from './test-chain.ts'

const names = ['a', 'b', 'c', 'd', 'e', 'f']
const totalOf = ({ accounts, validators }: ChainState) =>
  [...accounts.values()].reduce((sum, { balance }) => sum + balance, 0) +
  [...validators.values()].reduce((sum, { stake }) => sum + stake, 0)

describe('Casper §2: finality', () => {
  test('[accountable-safety] two thirds of the stake justify a checkpoint, and less does not', () => {
    const justifiedWith = (voters: readonly string[]) => {
      const chain = new TestChain(names)
      chain.extend()
      return chain.extendWithVotesOf(voters, 1).justified.at(-1)!.epoch
    }
    expect([justifiedWith(['a', 'b', 'c']), justifiedWith(['a', 'b', 'c', 'd'])]).toEqual([0, 1])
  })

  test('a checkpoint is final once two thirds have justified the next one', () => {
    const chain = new TestChain(names)
    chain.extend()
    expect(chain.extendWithVotesOf(names, 1).finalized.epoch).toBe(0)
    expect(chain.extendWithVotesOf(names, 1).finalized.epoch).toBe(1)
  })

  test('a checkpoint without a justified successor does not become final', () => {
    const chain = new TestChain(names)
    chain.extend()
    chain.extendWithVotesOf(names, 1)
    chain.extendWithVotesOf(['a'], 2)
    expect(chain.extendWithVotesOf(names, 1).finalized.epoch).toBe(0)
  })
})

describe('Casper §2: slashing', () => {
  const chainWithVotes = (stakes: readonly number[]) => {
    const chain = new TestChain(names, { initialStakes: stakes, leakAfterEpochs: 100 })
    chain.extendWithVotesOf([], 4)
    return chain
  }
  const [early, late] = [1, 3].map(epoch => ({ epoch, hash: `${epoch}`.repeat(64) }))
  const [before, after] = [0, 4].map(epoch => ({ epoch, hash: '0'.repeat(64) }))

  test.each([
    [
      'two votes for one epoch',
      { source: early!, target: late! },
      { source: early!, target: { ...late!, hash: 'a'.repeat(64) } },
      true,
    ],
    ['a surround vote', { source: before!, target: after! }, { source: early!, target: late! }, true],
    ['two consecutive votes', { source: before!, target: early! }, { source: early!, target: late! }, false],
  ])('[equivocation-slashed] slashes only for conflicting votes: %s', (_name, first, second, isSlashed) => {
    const chain = chainWithVotes([100])
    const evidence = [{ first: chain.vote('a', first), second: chain.vote('a', second) }]
    const { validators } = chain.extend({ evidence })
    expect(validators.get('a')!.slashedStake !== null).toBe(isSlashed)
  })

  const doubleVoteOf = (chain: TestChain, name: string) => ({
    first: chain.vote(name),
    second: chain.vote(name, { head: '1'.repeat(64) }),
  })

  test('[correlation-penalty] offenders lose a quarter of their stake if they hold 1/12 of the total, and all of it at 1/3', () => {
    const chain = chainWithVotes([300, 100, 300, 100, 200, 200])
    const stakesOf = ({ validators }: ChainState) => ['c', 'd'].map(name => validators.get(name)!.stake)
    expect(stakesOf(chain.extend({ evidence: [doubleVoteOf(chain, 'd')] }))).toEqual([300, 75])
    expect(stakesOf(chain.extend({ evidence: [doubleVoteOf(chain, 'c')] }))).toEqual([0, 0])
  })

  test('votes from different validators are not evidence, and no validator is slashed twice', () => {
    const chain = chainWithVotes([100])
    const { first } = doubleVoteOf(chain, 'a')
    const { second } = doubleVoteOf(chain, 'b')
    expect(chain.write({ evidence: [{ first, second }] }).evidence).toEqual([])
    const evidence = [doubleVoteOf(chain, 'a')]
    chain.extend({ evidence })
    expect(chain.write({ evidence }).evidence).toEqual([])
  })
})

describe('Gasper §8.5: inactivity leak', () => {
  test('[inactivity-leak] inactive validators lose stake only until the rest hold two thirds', () => {
    const chain = new TestChain(names, { leakQuotient: 50 })
    const present = ['a', 'b', 'c']
    chain.extend()
    chain.extendWithVotesOf(present, 4)
    expect(chain.state.validators.get('f')!.stake).toBe(90)
    chain.extendWithVotesOf(present, 16)
    const { validators, finalized } = chain.state
    expect(validators.get('a')!.stake).toBe(100)
    expect(finalized.epoch).toBeGreaterThan(5)
    const stake = validators.get('f')!.stake
    expect(chain.extendWithVotesOf(present, 3).validators.get('f')!.stake).toBe(stake)
  })
})

describe('deposits and exits', () => {
  test('a new validator has no vote in epochs whose seeds are known when it deposits', () => {
    const chain = new TestChain(names, { initialStakes: [100, 100, 100, 100, 100, 0] })
    const { seed, nextSeed, validators } = chain.extend({
      transactions: [chain.transaction('f', { type: 'deposit', amount: 40 })],
    })
    expect(validators.get('f')).toMatchObject({ stake: 40, activeFrom: 4 })
    chain.extendWithVotesOf([], 3)
    expect([seed, nextSeed]).not.toContain(chain.state.seed)
  })

  test('[withdrawal-delay] a validator that exits can be slashed until its stake is paid back', () => {
    const chain = new TestChain(names, { lockedEpochs: 5 })
    chain.extend({ transactions: [chain.transaction('a', { type: 'exit' })] })
    chain.extendWithVotesOf([], 6)
    expect(chain.state.validators.get('a')!.activeUntil).toBe(4)
    const evidence = [{ first: chain.vote('a'), second: chain.vote('a', { head: '1'.repeat(64) }) }]
    expect(chain.write({ evidence }).evidence).toHaveLength(1)
    chain.extendWithVotesOf([], 2)
    expect(chain.state.accounts.get('a')!.balance).toBeGreaterThan(100)
    expect(chain.write({ evidence }).evidence).toEqual([])
  })

  test('payments, deposits and exits neither create nor destroy money', () => {
    const chain = new TestChain(names, { initialStakes: [100, 0], lockedEpochs: 1, leakAfterEpochs: 100 })
    const total = totalOf(chain.state)
    chain.extend({
      transactions: [
        chain.transaction('a', { type: 'pay', payee: 'Ana', amount: 30 }),
        chain.transaction('b', { type: 'deposit', amount: 70 }),
        chain.transaction('c', { type: 'exit' }),
      ],
    })
    expect(totalOf(chain.extendWithVotesOf([], 6))).toBe(total)
  })
})

test('can jump directly to far-future slots', () => {
  const chain = new TestChain(names)
  const slots = [Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER + 1]
  expect(slots.map(slot => enterSlot(chain.state, slot, chain.parameters).currentEpoch.target.epoch)).toEqual(slots)
})

describe('a block is invalid', () => {
  const chain = new TestChain(names)
  chain.extend()
  const votes = [chain.vote('a')]
  const transactions = [chain.transaction('a', { type: 'pay', payee: 'Ana', amount: 100 })]
  const block = chain.write({ votes, transactions })
  const { signatures } = chain.parameters
  const signed = (changes: Partial<Block>): Block => {
    const changed = { ...block, ...changes }
    return { ...changed, signature: signatures.sign(changed.proposer, blockHashBytes(hashOfBlock(changed))) }
  }
  const another = names.find(name => name !== block.proposer)!

  test.each([
    ['in the slot of its parent', signed({ slot: 1 }), 'wrong-slot'],
    ['if proposed out of turn', signed({ proposer: another }), 'wrong-proposer'],
    ['if tampered with', { ...block, graffiti: 1 }, 'wrong-signature'],
    ['with a reveal that its proposer has chosen', signed({ reveal: new Uint8Array(16) }), 'wrong-signature'],
    ['with a duplicate vote', signed({ votes: [...votes, ...votes] }), 'wrong-vote'],
    [
      'with a vote for another chain',
      signed({ votes: [chain.vote('b', { target: { epoch: 1, hash: '1'.repeat(64) } })] }),
      'wrong-vote',
    ],
    ['with a vote that somebody else has signed', signed({ votes: [{ ...votes[0]!, validator: 'b' }] }), 'wrong-vote'],
    ['with one vote as evidence', signed({ evidence: [{ first: votes[0]!, second: votes[0]! }] }), 'wrong-evidence'],
    ['with a duplicate transaction', signed({ transactions: [...transactions, ...transactions] }), 'wrong-transaction'],
    [
      'with a payment of more than the payer has',
      signed({ transactions: [chain.transaction('a', { type: 'pay', payee: 'Ana', amount: 101 })] }),
      'wrong-transaction',
    ],
    [
      'with a payment that its payer has not signed',
      signed({ transactions: [{ ...transactions[0]!, from: 'b' }] }),
      'wrong-transaction',
    ],
    [
      'with a second deposit of a validator',
      signed({ transactions: [chain.transaction('a', { type: 'deposit', amount: 1 })] }),
      'wrong-transaction',
    ],
  ])('%s', (_name, invalid, reason) => {
    expect(applyBlock(chain.state, block, chain.parameters)).toMatchObject({ slot: 2 })
    expect(applyBlock(chain.state, invalid, chain.parameters)).toBe(reason)
  })
})

describe('the next proposer', () => {
  test('is chosen in proportion to its stake', () => {
    const drawn = Array.from({ length: 2_000 }, (_, draw) =>
      drawByStake(
        [
          ['a', 300],
          ['b', 100],
        ],
        Uint8Array.of(draw, draw >> 8),
      ),
    )
    expect(drawn.filter(name => name === 'a').length / drawn.length).toBeCloseTo(0.75, 1)
  })

  test('[no-grinding] does not depend on the content of the last block, unless the option says so', () => {
    const successorsOf = (proposerSeed: 'reveals' | 'lastBlock') => {
      const chain = new TestChain(names, { proposerSeed })
      const state = chain.extend()
      const tips = Array.from({ length: 9 }, (_, digit) => `${digit}`.repeat(64))
      return new Set(tips.map(tip => proposerOf(enterSlot({ ...state, tip }, 2, chain.parameters), chain.parameters)))
    }
    expect(successorsOf('reveals').size).toBe(1)
    expect(successorsOf('lastBlock').size).toBeGreaterThan(1)
  })
})

describe('the faucet', () => {
  const grant = (payee: string, amount = 200) => ({ type: 'pay', payee, amount }) as const
  const extendWithGrants = (chain: TestChain, members: readonly string[]) =>
    chain.extend({ transactions: faucetGrants(chain.state, members, chain.parameters) })

  test('pays each newcomer once, out of coins that exist since genesis', () => {
    const chain = new TestChain(names, { faucetGrant: 200 })
    const total = totalOf(chain.state)
    extendWithGrants(chain, [...names, 'x', 'y'])
    chain.extend({ transactions: [chain.transaction('x', grant('a'))] })
    const state = extendWithGrants(chain, [...names, 'x', 'y', 'z'])
    expect(['a', 'b', 'x', 'y', 'z'].map(name => state.accounts.get(name)!.balance)).toEqual([300, 100, 0, 200, 200])
    expect(totalOf(state)).toBe(total)
  })

  test('cannot pay an existing account, pay another amount, or stake', () => {
    const chain = new TestChain(names, { faucetGrant: 200 })
    const actions = [grant('x'), grant('a'), grant('x', 201), { type: 'deposit', amount: 200 } as const]
    const results = actions.map(action =>
      applyTransaction(chain.state, chain.transaction(faucet, action), 0, chain.parameters),
    )
    expect(results.map(state => state !== null)).toEqual([true, false, false, false])
  })

  test('pays nobody on a chain whose genesis block did not fund it', () => {
    const { parameters } = new TestChain(names, { faucetGrant: 200 })
    expect(faucetGrants(new TestChain(names).state, ['x'], parameters)).toEqual([])
  })
})
