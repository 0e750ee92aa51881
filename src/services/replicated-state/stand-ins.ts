// Runs the replicas on the free disks of this peer's storage, typically those of closed tabs, while they have something to add:
// a missing voter, another history, or an archive. They are ordinary Raft nodes, so nothing is lost and nobody has to recover.
// Each stops once it has handed over its vote and its archives.

import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import type { DiskPool, ReplicaDisk } from './disks.ts'
import { slotsMax } from './messages.ts'
import { Replica, type ReplicaOptions } from './replica.ts'
import { priorities } from './voters.ts'

/** Long enough for a tab that is only reloading to get its disk back, most of the time. */
const checkIntervalMs = 1000
/** While the state is available, nothing is urgent. */
const checksPerIdleCheck = 10

/** Resolves once the main replica and all its stand-ins have released their disks. */
export async function runStandIns(main: Replica, options: ReplicaOptions, disks: DiskPool): Promise<void> {
  const bySlot = new Map<number, Replica>()
  let opening: Promise<void> | null = null
  let checkCount = 0

  async function openNeededDisk(): Promise<ReplicaDisk | null> {
    const { missingVoters } = main
    const withVoter = missingVoters.length > 0 ? await disks.openHolding(missingVoters) : null
    // A peer that may not vote leaves other peers' disks alone.
    if (withVoter !== null || !options.members.mayVote(options.room.self)) return withVoter
    // A suspended branch may be an archive, which only its log can tell.
    return await disks.openOnce(all => all.length > 1 || all.some(({ history }) => history && main.lacks(history)))
  }

  async function startNeeded(): Promise<void> {
    for (let slot = 1; slot < slotsMax && main.error === null; slot++) {
      if (bySlot.has(slot)) continue
      const disk = await openNeededDisk()
      if (disk === null) return
      const standIn = new Replica({ ...options, slot, disk, priority: priorities.never })
      bySlot.set(slot, standIn)
      // A replica that fails to save has stopped, and the archives then stay where they are.
      retire(standIn, main).catch(() => standIn.stop('left', 'Its archives could not be moved.'))
      void standIn.closed.then(() => bySlot.delete(slot))
    }
  }

  const stopChecking = startInterval(checkIntervalMs, () => {
    if (main.isLed && checkCount++ % checksPerIdleCheck !== 0) return
    // A disk that this version cannot use stays as it is, and the status keeps saying that voters are missing.
    opening ??= startNeeded()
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

async function retire(standIn: Replica, main: Replica): Promise<void> {
  const isDone = () => standIn.isRedundant && (standIn.archives.length === 0 || main.isLed)
  while (standIn.error === null && !isDone()) await standIn.nextUpdate()
  const { archives } = standIn
  if (standIn.error === null && archives.length > 0) {
    await main.adoptArchives(archives)
    for (const { node } of archives) await standIn.discardArchive(node)
  }
  standIn.stop('left', 'It has handed its vote over.')
}
