// These tests run validators on the in-memory network: finality, slashing, and peers that come and go.

import { expect, test, vi } from 'vitest'
import { ValidatorSession } from '../../../../src/services/chains/validator-session.ts'
import { balanceOf, chainPeers, pay, until } from './chain-peers.ts'

const peers = chainPeers(ValidatorSession.open)
const finalizedSlotOf = ({ summary }: ValidatorSession) => summary?.finalizedSlot ?? 0
const validatorOf = ({ summary }: ValidatorSession, { cluster }: ValidatorSession) =>
  summary!.validators.find(({ node }) => node === cluster.ownNode)!

async function expectFinalityToAdvance(...sessions: readonly ValidatorSession[]): Promise<void> {
  const slot = Math.max(...sessions.map(({ summary }) => summary!.slot))
  await until(() => sessions.every(session => finalizedSlotOf(session) > slot))
}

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

test('newcomers that arrive together become validators after one restart', async () => {
  const [ann] = await peers.open('ann', 'bob')
  const newcomers = await peers.open('cat', 'dan')
  await until(() => ann.restartedFor !== null)
  expect(ann.cluster.manifest.generation).toBe(1)
  expect(ann.summary!.validators.map(({ stake }) => stake)).toEqual([100, 100, 100, 100])
  await expectFinalityToAdvance(ann, ...newcomers)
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
test.for([10_000, 60_000])(
  'a validator that was offline for %i ms catches up',
  { tags: ['extended'] },
  async offlineMs => {
    const sessions = await peers.open('ann', 'bob', 'cat', 'dan', 'eve', 'fay', 'gus')
    peers.cut('ann')
    await vi.advanceTimersByTimeAsync(offlineMs)
    peers.cut()
    await expectFinalityToAdvance(...sessions)
    expect(sessions[1].summary!.validators.every(({ status }) => status === 'active')).toBe(true)
    expect(sessions[0].cluster.manifest.generation).toBe(0)
  },
)

test('a reload keeps the balances, and nobody is slashed for it', async () => {
  const before = await peers.open('ann', 'bob', 'cat')
  await pay(before[0], before[1], 30)
  await peers.close('ann', 'bob', 'cat')
  const sessions = await peers.open('ann', 'bob', 'cat')
  await expectFinalityToAdvance(...sessions)
  expect(balanceOf(sessions[2], 'bob')).toBe(130)
  expect(sessions[2].summary!.validators.map(({ status }) => status)).toEqual(['active', 'active', 'active'])
})
