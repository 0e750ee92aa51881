// What the remaining peers are told after validators have left. The reports come from real models, because handwritten
// ones can describe states that no node ever reports.

// @module-tag ci

import { expect, test, vi } from 'vitest'
import { ValidatorModel } from '../../../../../src/services/activities/chains/validator-model.ts'
import { stakeCaption } from '../../../../../src/services/activities/proof-of-stake/captions.ts'
import { consensusOf } from '../../../../../src/services/activities/proof-of-stake/consensus.ts'
import { ChainHistory } from '../../../../../src/services/activities/proof-of-stake/history.ts'
import { longSimulation } from '../../../network/simulated-time.ts'
import { chainPeers, until } from '../chains/chain-peers.ts'
import { sceneOf } from '../scenes.ts'

const peers = chainPeers(ValidatorModel.open)
const founders = ['ann', 'bob', 'cat', 'dan'] as const

/** The page has no report from the peers that have left, as if it had shown another activity until now. */
function seenBy(model: ValidatorModel) {
  const scene = sceneOf(new Map([[model.cluster.self, model.report]]))
  const consensus = consensusOf(scene)
  if (consensus === null) return null
  const history = new ChainHistory()
  history.follow(consensus)
  const { absent, isStalled, canRecover } = consensus
  return {
    absent: absent.map(({ peer }) => peer).sort(),
    isStalled,
    canRecover,
    caption: stakeCaption(consensus, history, scene),
  }
}

test.for([
  { count: 1, caption: '75% of the stake still votes' },
  { count: 2, caption: 'only 50% of the stake votes' },
  { count: 3, caption: 'Validators with 75% of the stake are gone' },
  { count: 4, caption: 'Validators with 100% of the stake are gone' },
])(
  'a survivor, a reloaded peer and a newcomer all see that $count of 4 validators have left',
  longSimulation,
  async ({ count, caption }) => {
    await peers.open(...founders)
    const [survivor, reloading] = await peers.open('eve', 'fay')
    await until(() => survivor.balance > 0 && reloading.balance > 0)
    const absent = founders.slice(0, count)
    await peers.close(...absent, 'fay')
    const models = [survivor, ...(await peers.open('fay', 'gus'))]
    const truth = { absent, isStalled: count > 1, canRecover: count === 1, caption: expect.stringContaining(caption) }
    await vi.advanceTimersByTimeAsync(10_000)
    expect(models.map(seenBy)).toEqual([truth, truth, truth])
    expect(models.map(({ isHalted }) => isHalted)).toEqual(models.map(() => count > 2))
  },
)

test('a peer reports nothing while it may still be connecting to the validators', async () => {
  await peers.open(...founders)
  await peers.close('ann')
  peers.cut('ann')
  const [ann] = await peers.open('ann')
  await vi.advanceTimersByTimeAsync(1000)
  expect(seenBy(ann)).toBeNull()
  peers.cut()
  await until(() => seenBy(ann) !== null)
  expect(seenBy(ann)).toMatchObject({ absent: [], isStalled: false })
})

test('a validator can neither unstake nor cheat until the chain runs again', async () => {
  const [ann] = await peers.open(...founders)
  await peers.close(...founders.slice(1))
  expect([ann.isHalted, ann.mayLeave]).toEqual([true, false])
  await peers.open('bob')
  await until(() => ann.mayLeave && ann.mayEquivocate, 20_000)
})
