// Checks that a reducer still computes the state that a disk has recorded. Raft replays the log after a restart, so a
// changed reducer would otherwise rewrite committed history.

import { termAt } from '../../protocols/raft/log.ts'
import { type MachineState, reducerMachine } from './machine.ts'
import { hasLog, type SavedReplica } from './messages.ts'
import { type Reducer, ReplicatedStateError } from './public-types.ts'
import { RaftServer, withOnlyVoter } from './raft-server.ts'
import { electionRangeMs, timeoutMsMin } from './timeouts.ts'

/** Replays on a scratch server that neither saves nor sends, so a mismatch leaves the disk and the other peers untouched. */
export async function checkReplay(saved: SavedReplica, reducer: Reducer<any, any, unknown>): Promise<void> {
  const { node: id, epoch, raft, known } = saved
  if (!hasLog(raft) || known?.epoch !== epoch) return
  if (known.index <= raft.snapshot.index || termAt(raft.log, known.index) !== known.term) return
  const log = { ...raft.log, entries: raft.log.entries.slice(0, known.index - raft.log.compactedIndex) }
  let server: RaftServer | undefined
  const replayed = await new Promise<MachineState>((resolve, reject) => {
    server = new RaftServer({
      id,
      durable: withOnlyVoter({ ...raft, log }, id),
      machine: reducerMachine(reducer, () => {}),
      electionTimeoutMs: () => electionRangeMs(timeoutMsMin, null),
      send: () => {},
      save: async () => {},
      onDurableStep: node => node.commitIndex >= known.index && resolve(node.machine as MachineState),
      onFailure: cause =>
        reject(new ReplicatedStateError('failed', `The saved log could not be replayed: ${cause.message}`, { cause })),
    })
  }).finally(() => server?.close())
  if (replayed.digest === known.machine.digest) return
  throw new ReplicatedStateError(
    'reducer-changed',
    'The reducer computes a different state or result for the saved commands than it did before. The saved replica is ' +
      'unchanged. Open it with the previous reducer, and create a new state for the new one.',
  )
}
