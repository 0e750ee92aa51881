// How the nodes of a live run are named to the user.

import type { Translator } from '../../locales/translator.ts'
import type { RoomCluster } from '../../services/cluster/cluster.ts'

export const nodeLabel = ({ id, isBot }: Pick<RoomCluster['nodes'][number], 'id' | 'isBot'>, t: Translator): string =>
  isBot ? t('{node} (bot)', { node: id }) : id

export function lostQuorumText(
  { nodes }: { readonly nodes: readonly { readonly isReachable: boolean }[] },
  t: Translator,
): string {
  const reachable = nodes.filter(node => node.isReachable).length
  return t('The run has lost its quorum: {reachable} of {total} nodes are reachable.', {
    reachable,
    total: nodes.length,
  })
}
