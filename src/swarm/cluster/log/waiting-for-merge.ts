// Tells whether an entry that took effect on arrival can still be expected in the merged log.

import type { ClusterLogPosition } from '../messages.ts'
import type { MergedLog } from './merged-log.ts'

/** Not one that the log has dropped to make room: its writer may never send that again. */
export const isWaitingForMerge = (log: MergedLog<any, any>, position: ClusterLogPosition): boolean =>
  !log.isMerged(position) && position.index < log.missingIndexOf(position.writer)
