// Makes a group of students meet on one chain.

import type { PeerId } from '../../../engine/core/ids.ts'
import { sleep } from '../../../network/base/async/sleep.ts'
import type { ModelOptions } from '../../activities/activity-model.ts'
import type { ChainOptions } from '../../activities/chains/chain-model.ts'
import { canReach, reachablePeers } from '../../reachability.ts'

/** The other students get coins from the faucet, and become validators by staking them. */
const foundersMax = 4
/** How long a student waits to meet the first classmates before it looks for the group's chain. */
const meetingMs = 10_000
/** The group's first student starts its chain. Each further one waits this much longer before doing so instead. */
const turnMs = 8000

/** A latecomer is last in turn, so it finds the chain long before it would start another. */
export async function groupChainOptions(options: ModelOptions, members: readonly PeerId[]): Promise<ChainOptions> {
  const { room, signal } = options
  const deadlineMs = performance.now() + meetingMs
  const hasMetEnough = () => reachablePeers(room).length >= Math.min(members.length, foundersMax) - 1
  while (!hasMetEnough() && performance.now() < deadlineMs && !signal.aborted) await sleep(100, signal)
  return {
    ...options,
    discoveryMs: 500 + turnMs * members.indexOf(room.self),
    isExpected: peer => canReach(room, peer),
    foundersMax: Math.min(foundersMax, Math.ceil(members.length / 3)),
  }
}
