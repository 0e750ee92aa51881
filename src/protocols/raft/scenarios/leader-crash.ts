// The leader crashes with two uncommitted entries. ZAB and Paxos run the same script for comparison.

import type { PeerId, Scenario, ScriptLine } from '../../../protocol.ts'
import {
  commandOfOrder,
  leaderCrash as crash,
  leaderCrashScript,
  type Order,
} from '../../shared/replicated-logs/scenarios.ts'
import type { RaftOptions } from '../options.ts'
import type { Raft } from '../schemas.ts'
import { faultAt, n1, n2, n3 } from './script-lines.ts'

/** A session's ID is its log index. This one follows the preset entry and n3's no-op. */
const session = 3

export const leaderCrash: Scenario<Raft, RaftOptions> = {
  ...crash,
  title: 'Leader crash',
  description:
    'Three servers replicate a list of food orders. The leader, n3, will crash with two uncommitted entries: one that has reached a follower, and one that has not.',
  options: {
    electionTimeoutMs: [350, 400],
    initialLogs: [
      { term: 1, log: [] },
      { term: 1, log: [] },
      { term: 1, log: [1] },
    ],
  },
  script: [
    // Make sure that n3 wins the first election: it has the longest log, and n1 and n2 cannot reach each other.
    faultAt(0, { type: 'loss', perMille: 1_000, from: n1, to: n2 }),
    faultAt(0, { type: 'loss', perMille: 1_000, from: n2, to: n1 }),
    faultAt(800, { type: 'heal' }),
    { atMs: 1_100, node: n3, request: { type: 'openSession' } },
    ...leaderCrashScript(orderAt),
  ],
  keyMoments: [
    {
      name: 'both-unfinished',
      title: 'Leader crash',
      caption:
        '{n3} crashes with two uncommitted entries. {Cleo}’s order has been replicated to {n1}, but {Dan}’s exists only in the crashed leader’s log.',
      when: { fault: 'crash' },
    },
    {
      name: 'open-at-once',
      title: 'New leader',
      caption:
        '{n1} wins term 3 and accepts {Emil}’s order before its earlier entries are committed. Raft has no separate recovery phase: ordinary AppendEntries has already brought {n2} up to date.',
      when: { node: n1, receives: 'propose' },
      isOpening: true,
    },
    {
      name: 'signed-list',
      title: 'Commit',
      caption:
        '{n1}’s no-op from term 3 is stored on a majority and is now committed. That also commits every entry before it, including {Cleo}’s order from term 2.',
      when: { node: n2, emits: 'committed' },
    },
    {
      name: 'taco-gone',
      title: 'Log repair',
      caption:
        '{n3} restarts as a follower, and the leader overwrites its conflicting entry. Dan’s order is lost, but it was never acknowledged.',
      when: { node: n3, emits: 'committed' },
    },
  ],
}

function orderAt(atMs: number, node: PeerId, order: Order): ScriptLine<Raft> {
  const place = { session, sequenceNumber: order.number, lowestOutstanding: order.number }
  return { atMs, node, request: { type: 'propose', ...place, command: commandOfOrder(order) } }
}
