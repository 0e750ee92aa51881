// Cluster view at the end of a run history, for properties over runs that have no simulator.

import type { PeerId } from '../../engine/core/ids.ts'
import { largestConnectedGroup } from '../../engine/faults/network-conditions.ts'
import type { ClusterView } from '../../engine/trace/cluster-interface.ts'
import type { RunHistory } from './run-history.ts'

/** Takes a run rather than its history, because a live run replaces its history whenever its window slides. */
export function clusterViewAtEnd(run: { readonly history: RunHistory }): ClusterView<any> {
  const nodeAtEnd = (peer: PeerId) => run.history.nodeAt(peer, run.history.length)
  return {
    get members() {
      return run.history.membersAt(run.history.length)
    },
    get livenessCore() {
      const running = this.members.filter(peer => nodeAtEnd(peer).node !== undefined && !nodeAtEnd(peer).isPaused)
      return largestConnectedGroup(running, run.history.networkConditionsAt(run.history.length))
    },
    get nowMs() {
      return run.history.timeAt(run.history.length)
    },
    node: peer => nodeAtEnd(peer).node,
    isHonest: peer => nodeAtEnd(peer).isHonest,
  }
}
