// The main actions of the distributed file system lab.

import { type MainAction, msg } from '../../protocol.ts'
import { type BlockStoreNode, nameNode } from './node-state.ts'

export const mainActions: readonly MainAction<BlockStoreNode>[] = [
  {
    label: msg('Write a file'),
    // The NameNode can place blocks only on DataNodes that have reported to it.
    target({ role }, id, { nodes }) {
      const master = nodes.get(nameNode)
      return role === 'dataNode' && master?.role === 'nameNode' && master.reports.has(id)
    },
    onOwnNode: [{ target: ({ role }) => role === 'dataNode' }],
    request: 'save',
    // Files are immutable, so each one needs a new name.
    values: ({ node, user, nowMs }) => ({
      name: `log-${Math.floor(nowMs) + (node.role === 'dataNode' ? node.nextId : 0)}.txt`,
      text: `This file was written by ${user}.`,
    }),
    describeResponse: (_response, { name }) => ({
      sentence: msg('{name} was split into blocks and stored on the DataNodes.', { name }),
    }),
  },
  {
    label: msg('Crash a DataNode'),
    // The diagram shows the latest file, so a holder of its blocks goes first.
    target(node, _id, { nodes }) {
      const master = nodes.get(nameNode)
      const latest = master?.role === 'nameNode' ? [...master.saved.files.values()].at(-1) : undefined
      return node.role === 'dataNode' && node.saved.pieces.filter(({ file }) => file === latest?.id).length
    },
    fault: 'crash',
  },
  { label: msg('Restart a node'), fault: 'restart' },
]
