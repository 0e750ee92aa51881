// What the vote's card and panels offer to a user who is late or stuck, using peers in memory.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { renderCard } from '../../../../../src/elements/activities/vote/card.ts'
import { renderResults } from '../../../../../src/elements/activities/vote/panels.ts'
import { useVoters, type Voters } from '../../../services/activities/vote/in-memory-voters.ts'
import { zooOrSea } from '../../../services/voting/in-memory-votes.ts'

let voters: Voters
useVoters(fresh => (voters = fresh))

const cardOf = (name: string): string =>
  JSON.stringify(renderCard(voters.get(name), { ...voters.scene, canStart: true, firstQuestion: zooOrSea }))

it('a user can leave a vote that its chair never ends, and start another', async () => {
  await voters.open('ann ben eve', { presetChoice: null })
  await voters.hold([], 'eve')
  const [ann, ben, eve] = ['ann', 'ben', 'eve'].map(name => voters.get(name))
  ann!.setInvited(eve!.id, false)
  expect(await ann!.start(zooOrSea)).toBe(false)
  expect(cardOf('ann')).toContain('The vote did not start')
  for (const model of [ann!, ben!]) model.session.abandon()
  await voters.hold()
  expect(cardOf('ann')).not.toContain('The vote did not start')
})

it('leaving a closed vote keeps its result and warning', async () => {
  await voters.open('ben eve')
  await voters.hold(['eve'], 'eve')
  voters.get('ben').session.abandon()
  expect(JSON.stringify(renderResults(voters.get('ben'), voters.scene.t))).toContain('For practice only. Traitors: eve')
})

it('a latecomer is told that the chair is away, and is not prompted to request admission', async () => {
  await voters.open('eve', { presetChoice: null })
  await voters.hold([], 'eve')
  await voters.open('ann')
  expect(cardOf('ann')).toContain('Ask to vote')
  await voters.leave('eve')
  expect(cardOf('ann')).toContain('Only eve can admit voters, and is not connected.')
  expect(cardOf('ann')).not.toContain('Ask to vote')
})

it('a latecomer is told when no replica confirms their ballot', async () => {
  await voters.open('eve', { presetChoice: null })
  await voters.hold([], 'eve')
  await voters.open('ann', { presetChoice: null })
  const [ann, eve] = [voters.get('ann'), voters.get('eve')]
  void ann.session.join()
  await vi.advanceTimersByTimeAsync(1000)
  void eve.session.vote!.admit(eve.session.latecomers[0]!)
  await vi.advanceTimersByTimeAsync(3000)
  expect(cardOf('ann')).toContain('No ballot yet')
  await voters.leave('eve')
  void ann.cast(0)
  await vi.advanceTimersByTimeAsync(15_000)
  expect(cardOf('ann')).toContain('The ballot was not confirmed.')
  expect(ann.canCast).toBe(true)
})
