// Replays a node's recorded inputs in isolation, to check that it behaves as it did in the cluster.

import { MemberList } from '../../../src/engine/core/cluster-members.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { deepEqual } from '../../../src/engine/core/state-value.ts'
import { StepContext, step } from '../../../src/engine/core/step.ts'
import type { Fault } from '../../../src/engine/faults/fault.ts'
import { type Experiment, prepareExperiment } from '../../../src/lab/experiment.ts'

interface ReplayedNode {
  readonly context: StepContext<any>
  node: unknown
  isHonest: boolean
}

/** Runs the cluster, and beside each of its nodes a replayed. Says where one of them did something else, or null. */
export function firstReplayDivergence(experiment: Experiment): string | null {
  const { simulator, scenario } = prepareExperiment(experiment)
  const initialMembers = simulator.members
  const replayedNodes = new Map<PeerId, ReplayedNode>()
  let divergence: string | null = null
  simulator.watch(event => {
    if (event.type === 'fault') applyFault(event.fault)
    if (event.type !== 'step' || divergence !== null) return
    const { node: peer, input, effects, index } = event
    const replayed = replayedNodeOf(peer)
    if (input.type === 'start' || simulator.protocol.onPeers === undefined)
      replayed.context.peers = new MemberList(simulator.members).peersOf(peer)
    replayed.context.nowMs = event.clockMs ?? Math.floor(event.atMs)
    replayed.node = step(
      simulator.protocol,
      input.type === 'start' ? undefined : replayed.node,
      input,
      replayed.context,
    )
    if (replayed.isHonest && !deepEqual(replayed.context.effects, effects))
      divergence = `${peer} at ${index}: other effects`
    if (!deepEqual(replayed.node, simulator.node(peer))) divergence = `${peer} at ${index}: another state`
  })
  simulator.runTo(experiment.durationMs ?? scenario.durationMs)
  return divergence

  function replayedNodeOf(peer: PeerId): ReplayedNode {
    const known = replayedNodes.get(peer)
    if (known !== undefined) return known
    const context = new StepContext<any>(peer, new MemberList([], initialMembers))
    const replayed: ReplayedNode = { context, node: undefined, isHonest: true }
    replayedNodes.set(peer, replayed)
    return replayed
  }

  /** What the record does not say of a step: whether its effects were honest. */
  function applyFault(fault: Fault): void {
    if (fault.type === 'byzantine') replayedNodeOf(fault.node).isHonest = false
    if (fault.type === 'leave') replayedNodes.delete(fault.node)
  }
}
