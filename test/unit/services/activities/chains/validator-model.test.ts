// These tests run validators on the in-memory network: finality, slashing, the faucet, and peers that come and go.

// @module-tag ci

import { describe, expect, test, vi } from 'vitest'
import { refusalText } from '../../../../../src/elements/activities/chains/pay-form.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { english } from '../../../../../src/locales/translator.ts'
import { stateOf } from '../../../../../src/protocols/proof-of-stake/local-chain.ts'
import { ValidatorModel } from '../../../../../src/services/activities/chains/validator-model.ts'
import { historySeeds, isEndurance } from '../../../../support/tiers.ts'
import { advanceTimeUntilSettled, longSimulation } from '../../../network/simulated-time.ts'
import { balanceOf, chainPeers, pay, until } from './chain-peers.ts'

const peers = chainPeers(ValidatorModel.open)
const chainOf = ({ report }: ValidatorModel) => report.chain!
const accountOf = ({ accounts }: ValidatorModel, { cluster }: ValidatorModel) =>
  accounts.findLast(({ peer }) => peer === cluster.self)!

async function expectFinalityToAdvance(...models: readonly ValidatorModel[]): Promise<void> {
  const slot = Math.max(...models.map(model => chainOf(model).slot))
  await until(() => models.every(model => chainOf(model).finalizedSlot > slot))
  for (const { report, reportSchema } of models) expect(reportSchema.check(report, 'report')).toEqual(report)
}

test('the genesis block waits for peers that are still loading the activity', async () => {
  for (const name of ['ann', 'bob', 'cat', 'dan']) peers.expected.add(name)
  const opening = [
    peers.join('ann', 500),
    peers.join('bob', 5000),
    ...['cat', 'dan'].map(name => peers.join(name, 5000, { loadingMs: 2500 })),
  ]
  const models = await advanceTimeUntilSettled(Promise.all(opening))
  await until(() => models.every(({ node }) => node !== undefined))
  expect(models.map(({ account }) => account)).toMatchObject(models.map(() => ({ stake: 100, share: 0.25 })))
})

test('a payment is final within three slots', async () => {
  const [ann, bob] = await peers.open('ann', 'bob', 'cat', 'dan')
  const startMs = Date.now()
  await pay(ann, bob, 30)
  expect(Date.now() - startMs).toBeLessThan(6500)
  expect([ann.payment!.status.type, balanceOf(bob, 'ann'), bob.balance]).toEqual(['finalized', 70, 130])
  const { slot, finalizedSlot, justifiedSlot, slots, transfer } = chainOf(ann)
  expect([finalizedSlot, justifiedSlot]).toEqual([slot - 2, slot - 1])
  expect(transfer).toEqual({ type: 'pay', peer: 'ann', payee: 'bob', amount: 30, slot: finalizedSlot })
  expect(slots.at(-3)).toMatchObject({ slot: finalizedSlot, transfer })
})

test('a validator is slashed for equivocating, and the others keep finalizing', async () => {
  const models = await peers.open('ann', 'bob', 'cat', 'dan')
  const [cheat, witness] = models
  cheat.equivocate()
  await until(() => accountOf(witness, cheat).status === 'slashed', 10_000)
  expect(chainOf(witness).voters.map(({ peer }) => peer)).toEqual(['bob', 'cat', 'dan'])
  expect([cheat.isEquivocating, accountOf(witness, cheat).stake]).toEqual([false, 25])
  await expectFinalityToAdvance(...models)

  await until(() => cheat.account!.stake === 0)
  expect(cheat.account).toMatchObject({ status: 'slashed', balance: 125 })
  expect(chainOf(witness).slashings).toMatchObject([{ peer: 'ann', stake: 100, penalty: 75 }])
})

test('the last validator can neither unstake nor cheat', async () => {
  const [ann, bob] = await peers.open('ann', 'bob')
  expect([bob.mayLeave, bob.mayEquivocate]).toEqual([true, true])
  await advanceTimeUntilSettled(ann.unstake())
  await advanceTimeUntilSettled(bob.unstake())
  bob.equivocate()
  await expectFinalityToAdvance(ann, bob)
  expect([bob.account!.status, bob.mayLeave]).toEqual(['active', false])
})

test('an unstaked amount is returned when the countdown ends', longSimulation, async () => {
  const [ann, bob] = await peers.open('ann', 'bob', 'cat')
  await advanceTimeUntilSettled(ann.unstake())
  expect(ann.account).toMatchObject({ status: 'exiting', balance: 100 })
  const returnSlot = stateOf(ann.node!).slot + ann.account!.slotsLeft
  await until(() => ann.account!.status === 'unstaked')
  expect([stateOf(ann.node!).slot, ann.balance]).toEqual([returnSlot, 200])
  await expectFinalityToAdvance(ann, bob)
})

test('a deposit is refused if a pending payment is already spending its coins', async () => {
  const [ann] = await peers.open('ann', 'bob')
  const [cat] = await peers.open('cat')
  await until(() => cat.balance === 200)
  await advanceTimeUntilSettled(Promise.all([cat.pay(ann.cluster.self, 150), cat.stake(150)]))
  expect(refusalText(cat.refusal!.reason, cat.refusal!, english)).toBe(
    'rejected: earlier transactions are already spending these coins',
  )
})

describe('the faucet lets a newcomer become a validator of the same chain', () => {
  async function expectToBecomeValidator(newcomer: ValidatorModel, witness: ValidatorModel): Promise<void> {
    await until(() => newcomer.balance === 200)
    void newcomer.stake(50)
    // A block includes the newcomer's attestation only if its slots are in step with the others'.
    await until(() => stateOf(witness.node!).previousEpoch.voters.has(newcomer.cluster.ownNode!), 60_000)
    await expectFinalityToAdvance(witness, newcomer)
    expect(accountOf(witness, newcomer)).toMatchObject({ status: 'active', balance: 150 })
    expect(newcomer.cluster.manifest).toMatchObject({ id: chainOf(witness).id, generation: 0 })
  }

  // By the later time, the genesis block has been pruned.
  test.for([4000, 45_000])('that one peer started alone %i ms ago', longSimulation, async delayMs => {
    const [ann] = await peers.open('ann')
    await vi.advanceTimersByTimeAsync(delayMs)
    const [bob, cat] = await peers.open('bob', 'cat')
    for (const newcomer of [bob, cat]) await expectToBecomeValidator(newcomer, ann)
  })

  test('after the peer that started it has left', longSimulation, async () => {
    const [, bob] = await peers.open('ann', 'bob', 'cat', 'dan')
    await peers.close('ann')
    await expectToBecomeValidator((await peers.open('eve'))[0], bob)
  })

  test('after losing its disk', longSimulation, async () => {
    const [ann] = await peers.open('ann', 'bob', 'cat', 'dan')
    await expectFinalityToAdvance(ann)
    await peers.close('dan')
    peers.eraseDisk('dan')
    await expectToBecomeValidator((await peers.open('dan'))[0], ann)
    expect(chainOf(ann).slashings).toEqual([])
  })
})

test('finality needs two thirds of the stake, and resumes when they are back', longSimulation, async () => {
  const models = await peers.open('ann', 'bob', 'cat', 'dan')
  const [ann, bob] = models
  await peers.close('dan')
  await expectFinalityToAdvance(ann, bob)
  peers.cut('cat')
  await vi.advanceTimersByTimeAsync(6000)
  const { finalizedSlot } = chainOf(ann)
  await vi.advanceTimersByTimeAsync(12_000)
  expect(chainOf(ann).finalizedSlot).toBe(finalizedSlot)
  expect(chainOf(ann).slots[0]!.slot).toBe(finalizedSlot)
  expect(chainOf(ann).voters.map(({ isSilent }) => isSilent)).toEqual([false, false, true, true])
  peers.cut()
  await expectFinalityToAdvance(...models.slice(0, 3))
})

test('a validator that returns to a stalled chain attests to its last slot', longSimulation, async () => {
  const others = ['bob', 'cat', 'dan']
  const [ann] = await peers.open('ann', ...others)
  // The proposers are random. Stall the chain until its last slot has a block, which takes Bob straight to that slot.
  for (;;) {
    await expectFinalityToAdvance(ann)
    await peers.close(...others)
    await vi.advanceTimersByTimeAsync(20_000)
    if (stateOf(ann.node!).slot === ann.node!.slot) break
    await peers.open(...others)
  }
  const { slot } = chainOf(ann)
  const [bob] = await peers.open('bob')
  // Together they have the third of the stake that lets the slots advance.
  await until(() => chainOf(ann).slot > slot && accountOf(ann, bob).attestedSlot! > slot, 20_000)
  expect(accountOf(ann, bob).status).toBe('active')
})

test('a newcomer gets the finalized chain from peers that are not validators', longSimulation, async () => {
  const founders = ['ann', 'bob', 'cat', 'dan']
  await peers.open(...founders)
  const [eve] = await peers.open('eve', 'gus')
  await until(() => eve.node!.finalized.epoch > 20) // The genesis block has been pruned.
  await peers.close(...founders)
  const [fay] = await peers.open('fay')
  await until(() => fay.node!.head === eve.node!.head, 1000) // Before its first slot, when it would ask a random member.
  await vi.advanceTimersByTimeAsync(4000)
  expect([fay.node!.finalized, balanceOf(fay, 'eve')]).toEqual([eve.node!.finalized, 200])
})

test('a restart revives a chain whose validators have left', async () => {
  await peers.open('ann', 'bob')
  const [cat] = await peers.open('cat')
  await peers.close('ann', 'bob')
  await advanceTimeUntilSettled(cat.restart())
  await until(() => cat.account?.share === 1)
  await expectFinalityToAdvance(cat)
})

// The longer absence outlasts the blocks that the other nodes store.
test.for([10_000, 60_000])('a validator that was offline for %i ms catches up', { tags: ['full'] }, async offlineMs => {
  const models = await peers.open('ann', 'bob', 'cat', 'dan', 'eve', 'fay', 'gus')
  peers.cut('ann')
  await vi.advanceTimersByTimeAsync(offlineMs)
  peers.cut()
  await expectFinalityToAdvance(...models)
  expect(models[1].accounts.every(({ status }) => status === 'active')).toBe(true)
  expect(models[0].cluster.manifest.generation).toBe(0)
})

test('a reload keeps the balances, slashes nobody, and earns no second grant', async () => {
  const [ann, bob] = await peers.open('ann', 'bob', 'cat')
  const [dan] = await peers.open('dan')
  await until(() => dan.balance === 200)
  await pay(dan, bob, 200)
  await expectFinalityToAdvance(ann)
  await peers.close('ann', 'bob', 'cat', 'dan')
  const models = await peers.open('ann', 'bob', 'cat', 'dan')
  await expectFinalityToAdvance(...models)
  expect(models.map(({ account }) => `${account!.status} ${account!.balance}`)).toEqual([
    'active 100',
    'active 300',
    'active 100',
    'unstaked 0',
  ])
})

test.for(historySeeds(isEndurance ? 40 : 2))(
  'a reload loses no block and no finality, even if no other peer can help (seed %i)',
  longSimulation,
  async seed => {
    const random = new SeededRandom(seed)
    const names = ['ann', 'bob', 'cat', 'dan', 'eve']
    const models = [...(await peers.open('ann', 'bob', 'cat')), ...(await peers.open('dan', 'eve'))]
    const running = new Map(models.map(model => [model.cluster.self as string, model]))
    const stateOfPeer = ({ cluster, node }: ValidatorModel) => ({
      runId: cluster.manifest.id,
      ownNode: cluster.ownNode,
      finalized: node!.finalized,
      blocks: [...node!.tree.keys()],
    })
    const closed = new Map<string, ReturnType<typeof stateOfPeer>>()
    const close = async (name: string, model: ValidatorModel) => {
      closed.set(name, stateOfPeer(model))
      running.delete(name)
      await peers.close(name)
    }
    const reopen = async (name: string) => {
      peers.cut(name)
      const [model] = await peers.open(name)
      expect(stateOfPeer(model), name).toEqual(closed.get(name))
      running.set(name, model)
      peers.cut()
    }
    for (let step = 0; step < 20; step++) {
      await vi.advanceTimersByTimeAsync(random.between(0, 10_000))
      const name = random.pick(names)
      const model = running.get(name)
      const action = random.pick(['reload', 'reload', 'close', 'pay', 'stake'])
      if (model === undefined) await reopen(name)
      else if (action === 'pay') void model.pay(peerId(random.pick(names)), 10)
      else if (action === 'stake') void model.stake(50)
      else await close(name, model).then(() => (action === 'reload' ? reopen(name) : undefined))
    }
    for (const [name, model] of [...running]) await close(name, model)
    for (const name of names) await reopen(name)
  },
)
