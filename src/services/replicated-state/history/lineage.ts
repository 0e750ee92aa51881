// Tells whether one history of commands continues another, without keeping the commands. Each leader marks the commands of
// its term with a random ID, and a state remembers where each such segment starts, like Couchbase's failover log. Raft's terms
// cannot do this job, because a recovered or restored group uses them again.

import { type Infer, intBetween, list, type RecordOf, record, uint } from '../../../engine/core/schema.ts'

/** At about ten bytes each, these fit next to the largest state. */
export const segmentsMax = 100
export const segmentId = intBetween(0, 2 ** 32 - 1)

/** `count` is the number of commands so far, and `segmentStarts` what it was before each segment. */
export const lineage = {
  count: uint,
  segmentIds: list(segmentId, segmentsMax),
  segmentStarts: list(uint, segmentsMax),
}
export type Lineage = RecordOf<typeof lineage>

/** Identifies a history by its last command. */
export const head = record({ segment: segmentId, count: uint })
export type Head = Infer<typeof head>

const rootSegment = 0
export const emptyLineage: Lineage = { count: 0, segmentIds: [rootSegment], segmentStarts: [0] }

export const headOf = ({ segmentIds, count }: Lineage): Head => ({ segment: segmentIds.at(-1) ?? rootSegment, count })

export function withCommand({ count, segmentIds, segmentStarts }: Lineage, segment: number): Lineage {
  if (segmentIds.at(-1) === segment) return { count: count + 1, segmentIds, segmentStarts }
  return {
    count: count + 1,
    segmentIds: [...segmentIds, segment].slice(-segmentsMax),
    segmentStarts: [...segmentStarts, count].slice(-segmentsMax),
  }
}

/** Whether the lineage has every command up to the head. Null if the head is older than the segments that it remembers. */
export function contains({ count, segmentIds, segmentStarts }: Lineage, head: Head): boolean | null {
  if (head.count === 0) return true
  const index = segmentIds.indexOf(head.segment)
  if (index >= 0) return head.count <= (segmentStarts[index + 1] ?? count)
  return head.count <= (segmentStarts[0] ?? 0) ? null : false
}
