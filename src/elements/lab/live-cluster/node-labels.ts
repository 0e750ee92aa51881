// These texts describe the nodes and the state of a live run.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { RoomCluster } from '../../../services/cluster/cluster.ts'
import type { LiveLabSession } from '../../../services/live-lab/live-lab-session.ts'

export const nodeLabel = ({ id, isBot }: Pick<RoomCluster['nodes'][number], 'id' | 'isBot'>, t: Translator): string =>
  isBot ? t('{node} (bot)', { node: id }) : id

/** Explains why this page shows a run that the user did not start here, if it has resumed one or replaced another. */
export function restartText(live: LiveLabSession, nameOf: (peer: PeerId) => string, t: Translator): string | null {
  if (live.cluster.hasResumed) return t('This tab rejoined its earlier run, so the nodes still have their data.')
  const { author, generation } = live.cluster.manifest
  const isOwn = author === live.cluster.self
  if (live.previous === null || (isOwn && !live.isAutomaticRun)) return null
  if (!live.isAutomaticRun) return t('The lab switched to a run that {name} started.', { name: nameOf(author) })
  const run = generation + 1
  return isOwn
    ? t('Run {run}: this tab joined, so the lab restarted in every tab.', { run })
    : t('Run {run}: {name}’s tab joined, so the lab restarted. All nodes were reset.', {
        run,
        name: nameOf(author),
      })
}

/** Says what closing this tab would crash, which includes its bots. Empty if it runs no node. */
export function hostedNodesText({ self, nodes }: RoomCluster, t: Translator): string {
  const hosted = nodes.filter(node => node.peer === self).map(node => node.id)
  if (hosted.length === 0) return ''
  return t(
    '{count, plural, one {This tab runs {nodes}, so closing it crashes that node.} other {This tab runs {nodes}, so closing it crashes {count} of the {total} nodes.}}',
    { nodes: new Intl.ListFormat(t.language).format(hosted), count: hosted.length, total: nodes.length },
  )
}

/** Whether the protocol can do without them is for the lab to show: it may need a quorum, a coordinator or an intact ring. */
export function missingNodesText({ nodes }: RoomCluster, t: Translator): string {
  return t(
    '{count, plural, one {{count} of the {total} nodes is unreachable.} other {{count} of the {total} nodes are unreachable.}}',
    { count: nodes.filter(node => !node.isReachable).length, total: nodes.length },
  )
}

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
