// The main actions of the fallacies lab.

import { type MainAction, msg } from '../../protocol.ts'
import { type FallaciesNode, subjects } from './protocol.ts'

const isSharing = (node: FallaciesNode) => node.role === 'owner' && !node.saved.isPrivate

export const mainActions: readonly MainAction<FallaciesNode>[] = [
  {
    label: msg('Take a new photo'),
    target: isSharing,
    request: 'takePhoto',
    values: ({ node }) => ({
      subject: subjects[node.role === 'owner' ? (subjects.indexOf(node.saved.subject) + 1) % subjects.length : 0],
    }),
    describeResponse: () => ({ sentence: msg('The photo is saved on the laptop. The server has yet to fetch it.') }),
  },
  { label: msg('Drop a laptop’s messages'), target: isSharing, fault: 'cut' },
  { label: msg('Pause a laptop'), target: isSharing, fault: 'pause' },
]
