// The Raft lab's scenarios. Those that need a particular leader start by transferring leadership to n1.

import type { PeerId, Scenario, ScriptLine } from '../../protocol.ts'
import type { RaftOptions } from './options.ts'
import { electionExtensionScenarios, electionScenarios, staleLeader } from './scenarios/elections.ts'
import { leaderCrash } from './scenarios/leader-crash.ts'
import { leaseScenarios } from './scenarios/leases.ts'
import { logScenarios } from './scenarios/log-repair.ts'
import { membershipScenarios } from './scenarios/membership-changes.ts'
import { fiveServers, n1, n2, n3, n4, n5, requestAll, transferTo } from './scenarios/script-lines.ts'
import { twoLeaders } from './scenarios/two-leaders.ts'
import type { Raft } from './schemas.ts'
import { keyValueWorkload } from './workload.ts'

export const scenarios: readonly Scenario<Raft, RaftOptions>[] = [
  ...electionScenarios,
  leaderCrash,
  twoLeaders,
  staleLeader,
  ...logScenarios,
  ...electionExtensionScenarios,
  ...membershipScenarios,
  ...leaseScenarios,
  {
    name: 'busy',
    title: 'Random workload',
    description:
      'Six clients read and write while the cluster changes its membership, transfers leadership and compacts its logs.',
    nodeCount: 5,
    durationMs: 10_000,
    // A short log, so that servers often need a snapshot, in several chunks.
    options: { snapshotThreshold: 24, trailingEntries: 4, snapshotChunkBytes: 128 },
    workload: keyValueWorkload(6, { isChangingCluster: true }),
    script: [
      ...membershipChanges([
        [n1, n2, n3],
        fiveServers,
        [n3, n4, n5],
        fiveServers,
        [n2, n3, n4, n5],
        fiveServers,
        [n1, n4, n5],
        fiveServers,
      ]),
      ...leadershipTransfers([n2, n4, n1, n5, n3]),
      { atMs: 5_000, node: n1, request: { type: 'getLeader' } },
    ],
  },
]

function membershipChanges(memberships: readonly (readonly PeerId[])[]): readonly ScriptLine<Raft>[] {
  return memberships.flatMap((voters, turn) =>
    requestAll(1_000 + 850 * turn, {
      type: 'reconfigure',
      voters,
      learners: fiveServers.filter(server => !voters.includes(server)).slice(0, 1),
    }),
  )
}

function leadershipTransfers(transferees: readonly PeerId[]): readonly ScriptLine<Raft>[] {
  return transferees.flatMap((to, turn) => transferTo(to, 1_500 + 1_300 * turn))
}
