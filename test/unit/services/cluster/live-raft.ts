// Raft as the subject of live cluster tests: a client for its key-value store, and a lab that checks its properties.

import type { Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { baseScenarioOf } from '../../../../src/lab/define-lab.ts'
import { protocolOptionsOf } from '../../../../src/lab/experiment.ts'
import { LiveRun } from '../../../../src/lab/live-run.ts'
import lab from '../../../../src/protocols/raft/lab.ts'
import { noSession } from '../../../../src/protocols/raft/schemas.ts'
import type { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import type { Recording } from '../../../../src/services/cluster/recording/recording.ts'

export function liveRaft(heartbeatIntervalMs: number) {
  const options = { heartbeatIntervalMs, electionTimeoutMs: [1000, 2000] }
  const parameters = { scenario: baseScenarioOf(lab).name, mutant: null, options }
  return {
    protocol: lab.protocol(protocolOptionsOf(lab, parameters)),
    workload: baseScenarioOf(lab).workload!,
    check: (cluster: RoomCluster, recording: Recording) =>
      new LiveRun({ lab, parameters, cluster, recording, backend: () => 'tabs' }),
  }
}

export const violatedSafetyOf = ({ propertyVerdicts, history }: LiveRun): string[] =>
  propertyVerdicts
    .reportsAt(history.length)
    .flatMap(({ id, type, verdict }) => (type === 'safety' && verdict.type === 'violated' ? [id] : []))

/** Resolves to whether the write was acknowledged. */
export async function put(cluster: RoomCluster, key: string, value: string): Promise<boolean> {
  const command = { type: 'put', key, value }
  const request = { type: 'propose', session: noSession, sequenceNumber: 0, lowestOutstanding: 0, command }
  return (await askLeader(cluster, request)).type === 'answered'
}

/** Resolves to undefined if no leader answers. */
export async function get(cluster: RoomCluster, key: string): Promise<string | undefined> {
  const outcome = await askLeader(cluster, { type: 'read', query: { type: 'get', key } })
  return outcome.type === 'answered' ? (outcome.response as { value: string }).value : undefined
}

/** Followers refuse, which means that the request had no effect and can go to the next node. */
async function askLeader(cluster: RoomCluster, request: object): Promise<Outcome> {
  for (const node of cluster.members) {
    const outcome = await cluster.request(node, request as never)
    if (outcome.type !== 'refused') return outcome
  }
  return { type: 'refused', reason: 'no leader' }
}
