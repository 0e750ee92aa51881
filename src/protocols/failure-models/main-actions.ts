// The main actions of the failure models lab.

import { type MainAction, msg } from '../../protocol.ts'
import type { BroadcastNode } from './protocol.ts'

const reasons = ['flood', 'storm', 'fire']

export const mainActions: readonly MainAction<BroadcastNode>[] = [
  {
    label: msg('Broadcast an alarm'),
    request: 'broadcast',
    // Consecutive alarms differ, so that the diagram shows who has delivered the new one.
    values: ({ id, node }) => ({ reason: reasons[(node.saved.instances.get(id)?.number ?? 0) % reasons.length] }),
    describeResponse: () => ({ sentence: msg('The broadcast has started. Watch which nodes deliver it.') }),
  },
  { label: msg('Drop a node’s messages'), fault: 'cut' },
  { label: msg('Crash a node'), fault: 'crash', isToggle: true },
]
