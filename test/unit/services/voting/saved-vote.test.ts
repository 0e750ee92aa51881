// Tests saving votes when members start them faster than the store can write.

import { expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { sleep } from '../../../../src/network/base/async/sleep.ts'
import { SavedDisks } from '../../../../src/services/cluster/saved-disks.ts'
import { SavedVote } from '../../../../src/services/voting/saved-vote.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { beforeWrites, memoryDisk } from '../../storage/test-storage.ts'
import { zooOrSea } from './in-memory-votes.ts'

it('saves only the latest of the votes that start during a write, followed by its state', async () => {
  vi.useFakeTimers()
  const disks = new SavedDisks(
    beforeWrites(memoryDisk(), () => sleep(100)),
    { id: '', self: peerId('ann') },
    'vote',
    'vote',
  )
  const reset = vi.spyOn(disks, 'reset')
  const saved = new SavedVote(disks, error => expect.unreachable(`${error}`))
  const votes = Array.from({ length: 50 }, (_, startedMs) => ({
    election: { ...zooOrSea, chair: peerId('eve'), startedMs, voters: [] },
    acceptances: [],
  }))
  for (const signed of votes) {
    void saved.save({ signed, own: null }, null)
    await vi.advanceTimersByTimeAsync(1)
  }
  const stable = { checkpoint: { sequenceNumber: 1, digest: '' }, endorsements: [] }
  const accepted = { certified: { stable, state: { machine: null, clients: [] } }, provenTraitors: [] }
  await advanceTimeUntilSettled(saved.saveAccepted(votes.at(-1)!, accepted))
  expect(reset).toHaveBeenCalledTimes(2)
  expect((await saved.load())?.current).toMatchObject({ signed: votes.at(-1), accepted })
})
