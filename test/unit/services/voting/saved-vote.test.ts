// Tests saving votes when members start them faster than the store can write.

import { expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { sleep } from '../../../../src/network/async/sleep.ts'
import { memoryClusterStore, type StoredCluster } from '../../../../src/services/cluster/hosting/durable-store.ts'
import { SavedVote } from '../../../../src/services/voting/saved-vote.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { zooOrSea } from './in-memory-votes.ts'

it('saves only the latest of the votes that start during a write, followed by its state', async () => {
  vi.useFakeTimers()
  const store = memoryClusterStore()
  const reset = vi.fn((name: string, cluster: StoredCluster) => sleep(100).then(() => store.reset(name, cluster)))
  const saved = new SavedVote({ ...store, reset }, 'vote')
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
