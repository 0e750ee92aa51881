// Runs the missing voters whose disks are free in this peer's storage, typically because their tabs were closed. They are
// ordinary Raft nodes, so nothing is lost and nobody has to recover. Each stops once it has handed its vote over.

import { startInterval } from '../../network/async/unthrottled-timers.ts'
import type { DiskPool } from './disks.ts'
import { slotsMax } from './messages.ts'
import { Replica, type ReplicaOptions } from './replica.ts'
import { priorities } from './voters.ts'

/** Long enough for a tab that is only reloading to get its disk back, most of the time. */
const checkIntervalMs = 1000

/** Resolves once the main replica and all its stand-ins have released their disks. */
export async function runStandIns(main: Replica, options: ReplicaOptions, disks: DiskPool): Promise<void> {
  const bySlot = new Map<number, Replica>()
  let opening: Promise<void> | null = null

  async function startMissingVoters(): Promise<void> {
    for (let slot = 1; slot < slotsMax && main.missingVoters.length > 0; slot++) {
      if (bySlot.has(slot)) continue
      const disk = await disks.openHolding(main.missingVoters)
      if (disk === null) return
      const standIn = new Replica({ ...options, slot, disk, priority: priorities.never })
      bySlot.set(slot, standIn)
      standIn.onUpdate(() => standIn.isRedundant && standIn.stop('left', 'It has handed its vote over.'))
      void standIn.closed.then(() => bySlot.delete(slot))
    }
  }

  const stopChecking = startInterval(checkIntervalMs, () => {
    // A disk that this version cannot use stays as it is, and the status keeps saying that voters are missing.
    opening ??= startMissingVoters()
      .catch(() => {})
      .then(() => void (opening = null))
  })
  while (main.error === null) await main.nextUpdate()
  stopChecking()
  const stopAll = () => {
    for (const standIn of bySlot.values()) standIn.stop('left', 'Its peer has left.')
  }
  stopAll()
  await opening
  stopAll()
  await Promise.all([main, ...bySlot.values()].map(({ closed }) => closed))
}
