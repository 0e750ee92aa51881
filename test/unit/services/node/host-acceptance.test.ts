// Runs the hosts' acceptance suite against the live host environment, with all nodes on one page.

import { describe, it, onTestFinished, vi } from 'vitest'
import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { instantNetwork } from '../../../../src/engine/faults/network-conditions.ts'
import type { Cluster } from '../../../../src/engine/trace/cluster-interface.ts'
import { TraceEventListeners } from '../../../../src/engine/trace/event-listeners.ts'
import { NodeHost } from '../../../../src/services/node/node-host.ts'
import { type EffectsNode, type EffectsSchema, effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { hostAcceptance } from '../../engine/host/host.acceptance.ts'

describe('a live host', () => {
  for (const { claim, run } of hostAcceptance)
    it(claim, async () => {
      vi.useFakeTimers()
      onTestFinished(() => void vi.useRealTimers())
      const errors: string[] = []
      await run({
        open: async (nodes, saveMs) => openEnvironment(nodes, saveMs, error => errors.push(error.message)),
        after: async ms => void (await vi.advanceTimersByTimeAsync(ms)),
        reportedError: () => vi.waitUntil(() => errors[0]),
      })
    })
})

function openEnvironment(
  nodes: readonly PeerId[],
  saveMs: number,
  report: (error: Error) => void,
): Cluster<EffectsSchema, EffectsNode> {
  let members = new MemberList(nodes)
  const listeners = new TraceEventListeners<EffectsSchema>(report)
  const environment = new NodeHost({
    protocol: effectsProtocol,
    conditions: instantNetwork,
    nowUs: () => Math.round(1000 * performance.now()),
    members: () => members,
    onEvent: event => listeners.report(event),
    send: () => 'gone',
    save: () => (saveMs === 0 ? null : new Promise(resolve => setTimeout(resolve, saveMs))),
    onFailure: (_, error) => report(error),
    onCallbackFailure: report,
  })
  const apply = (fault: Fault, index: number) => {
    if (fault.type !== 'join' && fault.type !== 'leave') return environment.applyFault(fault, index)
    members = fault.type === 'join' ? members.with(fault.node) : members.without(fault.node)
    if (fault.type === 'leave') environment.removeNode(fault.node)
    environment.sendPeersToNodes(index)
    if (fault.type === 'join') environment.startNode(fault.node, undefined, index)
  }
  for (const node of nodes) environment.startNode(node, undefined, null)
  return {
    get members() {
      return members.all
    },
    livenessCore: nodes,
    get nowMs() {
      return environment.nowUs / 1000
    },
    node: node => environment.hosts.get(node)?.node,
    isHonest: node => environment.hosts.get(node)!.isHonest,
    request: (node, request, settled = () => {}) => environment.request(node, request, settled, null),
    injectFault: fault => environment.injectFault(fault, index => apply(fault, index)),
    watch: listener => listeners.add(listener),
  }
}
