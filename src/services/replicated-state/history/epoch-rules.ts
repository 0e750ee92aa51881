// The rules for epochs, fencing and recovery. An epoch is one Raft group, and Raft keeps each group safe. These rules decide
// what happens when a state has more than one history, which a recovery or a restored backup can cause.

import { type Infer, record, uint } from '../../../engine/core/schema.ts'
import { contains, type Head, head, type Lineage } from './lineage.ts'

const position = record({ term: uint, index: uint })

/** What one replica has of one epoch. */
export const history = record({
  /** A counter, followed by 32 random bits that tell concurrent recoveries apart. */
  epoch: uint,
  /** The last command that is known to be committed. */
  head,
  committed: position,
  /** The end of the log. */
  last: position,
  /** The number of commands that may be committed, or the epoch's `floor` if that is higher. */
  reach: uint,
})
export type History = Infer<typeof history>

export const recoveriesBefore = (epoch: number): number => Math.max(0, Math.floor(epoch / 2 ** 32) - 1)

/** What a leader that has confirmed its leadership knows to be the epoch's history. */
export interface LeaderHistory {
  readonly lineage: Lineage
  readonly compactedIndex: number
  termAt(index: number): number | null
}

/** Tests replace each rule with a plausible mistake, and check that a property catches it. */
export const epochRules = {
  /**
   * Every replica runs its node in the epoch of the greatest history that it has or can reach, and suspends its other nodes.
   * That fences an old group as soon as it meets a better one. The longest history wins, so one that adds no commands never
   * displaces one that does. A recovery wins only ties.
   */
  compare: (left: History, right: History): number =>
    left.head.count - right.head.count || left.reach - right.reach || left.epoch - right.epoch,

  /** Of an epoch's replicas, recovery continues from the one that Raft would elect, which has the most committed entries. */
  compareRecency: (left: History, right: History): number =>
    left.last.term - right.last.term || left.last.index - right.last.index,

  /**
   * A recovered group starts with its source's whole log as its committed state. Another replica's log can be longer, with
   * entries from a deposed leader. The floor keeps that replica from outranking the group and undoing the recovery.
   */
  nextEpoch: (known: readonly History[], random: number): { epoch: number; floor: number } => ({
    epoch: (Math.max(0, ...known.map(({ epoch }) => Math.floor(epoch / 2 ** 32))) + 1) * 2 ** 32 + random,
    floor: Math.max(0, ...known.map(({ reach }) => reach)),
  }),

  /**
   * What to do with a suspended node whose log ends at `last`, given the best history that its replica has. Until that history
   * has moved on, the old epoch may turn out to be longer, and will then need the node's vote.
   */
  fateOf(last: Head, best: Lineage): 'archive' | 'keep' | 'delete' {
    if (contains(best, last) !== true) return 'archive'
    return best.count > last.count ? 'delete' : 'keep'
  },

  /** A leader has every committed entry of its epoch (Leader Completeness), unless disks were restored from a backup. */
  isForked: ({ lineage, compactedIndex, termAt }: LeaderHistory, { head, committed }: History): boolean =>
    contains(lineage, head) === false ||
    (committed.index >= compactedIndex && termAt(committed.index) !== committed.term),

  /** A forked replica recovers from its own history if that is the longer one. Otherwise it starts again as a new node. */
  winsFork: (own: History, leader: Head): boolean => own.head.count > leader.count,
}

export const greatest = <Item>(
  items: readonly Item[],
  compare: (left: Item, right: Item) => number,
): Item | undefined =>
  items.reduce<Item | undefined>(
    (best, item) => (best === undefined || compare(item, best) > 0 ? item : best),
    undefined,
  )
