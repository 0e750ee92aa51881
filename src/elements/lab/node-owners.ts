// In a live run, the diagram and the captions name the participant behind each node.

import type { PeerId } from '../../engine/core/ids.ts'
import type { LabSession, NodeHost } from '../../lab/interactive/session.ts'
import type { Translator } from '../../locales/translator.ts'

/** The label of each node at the session's position: "You", "Bob", "Bot" or "Bob's tab closed". */
export function ownerLabelsOf(session: LabSession, t: Translator): ReadonlyMap<string, string> {
  const labels = new Map<string, string>()
  if (session.run.backend === 'simulated') return labels
  for (const node of session.members) {
    const host = session.hostOf(node)
    if (host === null) continue
    const absence = session.replayedNode(node).status === 'up' ? null : absenceText(host, t)
    labels.set(node, absence ?? (host.isBot ? t('Bot') : host.isYou ? t('You') : host.name))
  }
  return labels
}

/** Returns null while the participant is present. */
export function absenceText({ name, presence }: Pick<NodeHost, 'name' | 'presence'>, t: Translator): string | null {
  if (presence === 'present') return null
  return presence === 'closed' ? t('{name}’s tab closed', { name }) : t('{name} is unreachable', { name })
}

/** A tab that closes without saying goodbye is recorded as paused, but its node has crashed all the same. */
export function nodeStatusOf(session: LabSession, node: PeerId): 'up' | 'paused' | 'down' {
  const { status } = session.replayedNode(node)
  return status === 'paused' && session.hostOf(node)?.presence === 'closed' ? 'down' : status
}
