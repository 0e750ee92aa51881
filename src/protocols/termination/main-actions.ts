// The main actions of the termination detection lab.

import { type MainAction, msg } from '../../protocol.ts'
import type { TerminationNode } from './protocol.ts'

export const mainActions: readonly MainAction<TerminationNode>[] = [
  {
    label: msg('Send work to another node'),
    // Only an active node may send work, and the busiest one is the least likely to turn passive first.
    target: ({ saved }, _id, { members }) => members.length > 1 && saved.tasks > 0 && saved.tasks,
    request: 'sendWork',
    values({ id, members, nodes }) {
      const [peer] = members
        .filter(other => other !== id)
        .sort((left, right) => (nodes.get(left)?.saved.tasks ?? 0) - (nodes.get(right)?.saved.tasks ?? 0))
      return { peer, tasks: 3 }
    },
    describeResponse: (_response, { peer }) => ({
      sentence: msg('Three tasks are in transit to {peer}, which will be active until it has finished them.', { peer }),
    }),
  },
  { label: msg('Pause a node'), fault: 'pause' },
]
