// These tests run validators on the in-memory network: finality, slashing, and peers that come and go.

// @module-tag ci

import { expect, test, vi } from 'vitest'
import { stakeCaption, stakeText } from '../../../../src/elements/activities/chains/stake-captions.ts'
import { refusalText } from '../../../../src/elements/activities/wallet/refusal-text.ts'
import { english } from '../../../../src/locales/translator.ts'
import { stateOf } from '../../../../src/protocols/proof-of-stake/local-chain.ts'
import { ValidatorSession } from '../../../../src/services/chains/validator-session.ts'
import { advanceTimeUntilSettled, longSimulation } from '../../network/simulated-time.ts'
import { balanceOf, chainPeers, pay, until } from './chain-peers.ts'

const peers = chainPeers(ValidatorSession.open)
const finalizedSlotOf = ({ summary }: ValidatorSession) => summary?.finalizedSlot ?? 0
const validatorOf = ({ summary }: ValidatorSession, { cluster }: ValidatorSession) =>
  summary!.validators.find(({ node }) => node === cluster.ownNode)!
const cardOf = (session: ValidatorSession) => stakeText(session, session.ownValidator!, english)
const captionOf = (session: ValidatorSession) =>
  stakeCaption(session.summary!, {
    t: english,
    namesOf: validators => validators.map(({ node }) => session.peerOf(node)).join(),
    isPresent: () => true,
  })

async function expectFinalityToAdvance(...sessions: readonly ValidatorSession[]): Promise<void> {
  const slot = Math.max(...sessions.map(({ summary }) => summary!.slot))
  await until(() => sessions.every(session => finalizedSlotOf(session) > slot))
}

test('the genesis block waits for peers that are still loading the widget', async () => {
  for (const name of ['ann', 'bob', 'cat', 'dan']) peers.expected.add(name)
  const opening = [
    peers.join('ann', 500),
    peers.join('bob', 5000),
    ...['cat', 'dan'].map(name => peers.join(name, 5000, 2500)),
  ]
  const sessions = await advanceTimeUntilSettled(Promise.all(opening))
  await until(() => sessions.every(({ node }) => node !== undefined))
  expect(sessions.map(({ ownValidator }) => ownValidator!.stake)).toEqual([100, 100, 100, 100])
  expect(sessions[0]!.cluster.manifest.generation).toBe(0)
})

test('a chain that one peer started alone restarts once, so that the next peers get coins too', async () => {
  const [bee] = await peers.open('bee')
  const sessions = [bee, ...(await peers.open('elk', 'fox', 'owl', 'yak'))]
  await until(() => sessions.every(({ ownValidator }) => ownValidator?.balance === 100), 5000)
  await expectFinalityToAdvance(...sessions)
  expect(bee.cluster.manifest).toMatchObject({ generation: 1, initialCount: 5 })
})

test('the last validator cannot unstake, and its card says why', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  expect([bob.isLastValidator, cardOf(bob)]).toEqual([false, 'Stake: 100'])
  expect(captionOf(bob)).toMatch(/^In each slot/)
  await advanceTimeUntilSettled(ann.unstake())
  await advanceTimeUntilSettled(bob.unstake())
  await expectFinalityToAdvance(ann, bob)
  expect(cardOf(bob)).toContain('The last validator cannot unstake')
})

test('if the last validators unstake at the same time, the caption does not blame the network', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  for (const session of [ann, bob]) void session.unstake()
  await until(() => !ann.summary!.hasQuorum)
  expect(captionOf(ann)).toMatch(/^No validators are left/)
})

test('a payment is final within three slots', async () => {
  const [ann, bob] = await peers.open('ann', 'bob', 'cat', 'dan')
  const startMs = Date.now()
  expect(await pay(ann, bob, 30)).toMatchObject({ type: 'answered' })
  expect(Date.now() - startMs).toBeLessThan(6500)
  expect([balanceOf(bob, 'ann'), balanceOf(bob, 'bob')]).toEqual([70, 130])
  // Only the block with the payment is reported, by both ends of its three messages.
  expect(peers.onBlockMessage).toHaveBeenCalledTimes(6)
  expect(ann.summary!.blocks.slice(-3)).toMatchObject([
    { finality: 'finalized', paymentCount: 1, attestationCount: 4 },
    { finality: 'justified', attestationCount: 4 },
    { finality: 'proposed', producer: ann.summary!.proposer },
  ])
})

test('a validator is slashed for equivocating, and the others keep finalizing', async () => {
  const sessions = await peers.open('ann', 'bob', 'cat', 'dan')
  const [cheat, witness] = sessions
  cheat.equivocate()
  await until(() => validatorOf(witness, cheat).status === 'slashed', 6000)
  expect(validatorOf(witness, cheat)).toMatchObject({ stake: 25, penalty: 75 })
  expect(witness.summary!.validators.filter(({ status }) => status === 'active')).toHaveLength(3)
  expect(cheat.isEquivocating).toBe(false)
  await expectFinalityToAdvance(...sessions)

  await until(() => validatorOf(witness, cheat).stake === 0)
  expect([validatorOf(witness, cheat).status, balanceOf(witness, cheat.cluster.self)]).toEqual(['slashed', 125])
})

// By the later time, the other nodes have pruned the genesis block.
test.for([4000, 45_000])(
  'a peer that joins after %i ms follows the same chain, and can stake',
  longSimulation,
  async delayMs => {
    const [ann, bob] = await peers.open('ann', 'bob')
    await pay(ann, bob, 30)
    await vi.advanceTimersByTimeAsync(delayMs)
    const [cat] = await peers.open('cat')
    await expectFinalityToAdvance(ann, cat)
    expect([cat.cluster.manifest.generation, balanceOf(cat, 'bob'), cat.ownValidator!.status]).toEqual([
      0,
      130,
      'unstaked',
    ])
    expect(cardOf(cat)).toContain('Have another peer pay this one first.')
    await advanceTimeUntilSettled(cat.stake(50))
    expect(refusalText(cat.refusal!.reason, cat.refusal!, english)).toBe('rejected: the balance was only 0 coins')

    await pay(bob, cat, 80)
    void cat.stake(50)
    expect([cat.isChangingStake, cat.refusal]).toEqual([true, null])
    await until(() => validatorOf(ann, cat).status === 'activating')
    expect(captionOf(ann)).toMatch(/^cat has staked coins/)
    // A block includes the newcomer's attestation only if its slots are in step with the others'.
    await until(() => stateOf(ann.node!).previousEpoch.voters.has(cat.cluster.ownNode!), 40_000)
    expect(validatorOf(ann, cat)).toMatchObject({ status: 'active', stake: 50 })
    expect(balanceOf(ann, 'cat')).toBe(30)
    await expectFinalityToAdvance(ann, bob, cat)
  },
)

test('an unstaked amount is returned when the countdown ends', longSimulation, async () => {
  const [ann, bob] = await peers.open('ann', 'bob', 'cat')
  await advanceTimeUntilSettled(ann.unstake())
  const { status, slotsLeft } = ann.ownValidator!
  const returnSlot = ann.summary!.blocks.at(-1)!.number + slotsLeft
  expect([status, balanceOf(ann, 'ann')]).toEqual(['exiting', 100])
  await until(() => ann.ownValidator!.status === 'unstaked')
  expect([ann.summary!.blocks.at(-1)!.number, balanceOf(ann, 'ann')]).toEqual([returnSlot, 200])
  await expectFinalityToAdvance(ann, bob)
})

test('a payment reports that a pending one is already spending its coins', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  const payer = ann.cluster.ownNode!
  const request = ann.wallet.requestFor({ payer, payee: bob.cluster.ownNode!, amount: 60, fee: 0 })
  const [, second] = await advanceTimeUntilSettled(Promise.all([1, 2].map(() => ann.cluster.request(payer, request))))
  const text = second?.type === 'refused' && refusalText(second.reason, { amount: 60, balance: 100 }, english)
  expect(text).toBe('rejected: earlier transactions are already spending these coins')
})

test('the quorum is two thirds of the stake, and a restart restores it', async () => {
  const [ann, bob] = await peers.open('ann', 'bob', 'cat', 'dan')
  await peers.close('dan')
  await expectFinalityToAdvance(ann, bob)
  expect(ann.summary!.hasQuorum).toBe(true)
  await peers.close('cat')
  await until(() => !ann.summary!.hasQuorum)

  void bob.restart()
  await until(() => ann.summary?.validators.length === 2)
  expect([ann.summary!.hasQuorum, ann.restartedFor]).toEqual([true, null])
  await expectFinalityToAdvance(ann, bob)
})

// The longer absence outlasts the blocks that the other nodes store.
test.for([10_000, 60_000])('a validator that was offline for %i ms catches up', { tags: ['full'] }, async offlineMs => {
  const sessions = await peers.open('ann', 'bob', 'cat', 'dan', 'eve', 'fay', 'gus')
  peers.cut('ann')
  await vi.advanceTimersByTimeAsync(offlineMs)
  peers.cut()
  await expectFinalityToAdvance(...sessions)
  expect(sessions[1].summary!.validators.every(({ status }) => status === 'active')).toBe(true)
  expect(sessions[0].cluster.manifest.generation).toBe(0)
})

test('a reload keeps the balances, and nobody is slashed for it', async () => {
  const before = await peers.open('ann', 'bob', 'cat')
  await pay(before[0], before[1], 30)
  await peers.close('ann', 'bob', 'cat')
  const sessions = await peers.open('ann', 'bob', 'cat')
  await expectFinalityToAdvance(...sessions)
  expect(balanceOf(sessions[2], 'bob')).toBe(130)
  expect(sessions[2].summary!.validators.map(({ status }) => status)).toEqual(['active', 'active', 'active'])
})
