// The main actions and live settings that PBFT and HotStuff share. Each lab supplies its paper's word for the leader.

import { type ByzantineAction, type MainAction, msg, type Text } from '../../../protocol.ts'
import { unsoldSeat } from '../replicated-logs/theatre-seats.ts'
import { primaryOf, type ReplicaNode } from './replica-node.ts'
import { lightWorkload } from './workload.ts'

export const replicaActions = (crashLabel: Text): readonly MainAction<ReplicaNode>[] => [
  {
    label: msg('Submit a request'),
    request: 'buySeat',
    values: ({ node, user }) => ({ seat: unsoldSeat(node.lastExecuted + node.pending.size), buyer: user }),
  },
  {
    label: crashLabel,
    // A deposed primary may not know it yet, so the highest view wins.
    target: (node, id) => primaryOf(node, node.durable.view) === id && node.durable.view,
    fault: 'crash',
    isToggle: true,
  },
  {
    label: msg('Make a replica Byzantine'),
    // The run starts over in view 0, where the first replica is the primary and its lies matter most.
    target: ({ replicas }, id) => replicas.includes(id) && -replicas.indexOf(id),
    fault: 'traitor',
  },
]

/** A scenario's primary may propose a request that a scripted client signed. Without that client, it has no valid signature. */
function adaptLie(action: ByzantineAction): ByzantineAction {
  if (action.type !== 'claim' || !action.field.endsWith('request') || action.value === null) return action
  return { ...action, value: { ...(action.value as object), signature: new Uint8Array(64) } }
}

export const replicasOnRealPeers = {
  options: { viewChangeTimeoutMs: 2_000, viewChangeTimeoutMaxMs: 8_000, retransmissionMs: 1_000 },
  quorum: (nodeCount: number) => Math.ceil((2 * nodeCount) / 3),
  workload: lightWorkload,
  adaptLie,
}
