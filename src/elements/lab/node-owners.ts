// In a live run, the diagram and the captions name the participant behind each node.

import type { NodeNames } from '../../diagrams/model/node-names.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { LabSession, NodeOwner } from '../../lab/interactive/session.ts'
import type { Translator } from '../../locales/translator.ts'

/** The label of each node at the session's position: "Bob", "Bot" or "Bob's tab left". */
export function ownerLabelsOf(session: LabSession, t: Translator): ReadonlyMap<string, string> {
  const labels = new Map<string, string>()
  if (session.run.backend === 'simulated') {
    const played = session.run.playedNode
    return played === undefined ? labels : labels.set(played, t('You'))
  }
  for (const node of session.members) {
    const host = session.hostOf(node)
    if (host === null) continue
    // A host that is gone now was still present at any position where its node is up.
    const isUp = session.replayedNode(node).status === 'up'
    labels.set(node, ownerLabel(isUp ? { ...host, presence: 'present' } : host, t, session.isClass))
  }
  return labels
}

/**
 * What to call each node of a live run in a sentence: "Ben" or "n4 (bot)". Participants who share a name are told apart by
 * their nodes. A simulation has no names.
 */
export function nodeNamesOf(
  { hostOf }: Pick<LabSession, 'hostOf'>,
  nodes: readonly PeerId[],
  t: Translator,
): ReadonlyMap<string, string> {
  function nameOf(node: PeerId, host: NodeOwner): string {
    if (!host.isBot) return hostName(host, t)
    return host.runsOwnCode ? `${node} (${botLabel(host, t)})` : t('{node} (bot)', { node })
  }
  const names = nodes.flatMap(node => {
    const host = hostOf(node)
    return host === null ? [] : [[node, nameOf(node, host)] as const]
  })
  const isAmbiguous = (node: PeerId, name: string) =>
    names.some(([other, otherName]) => other !== node && (otherName === name || other === name))
  return new Map(names.map(([node, name]) => [node, isAmbiguous(node, name) ? `${name} (${node})` : name]))
}

const noNames: NodeNames = new Map()
const latestNames = new WeakMap<LabSession, NodeNames>()

/** What to call each node in a class, and nothing elsewhere. It stays the same object until a name changes. */
export function classNamesOf(session: LabSession | null, t: Translator): NodeNames {
  if (!session?.isClass) return noNames
  const [names, latest] = [nodeNamesOf(session, session.members, t), latestNames.get(session)]
  if (latest?.size === names.size && [...names].every(([node, name]) => latest.get(node) === name)) return latest
  latestNames.set(session, names)
  return names
}

/** A diagram has little room, and labels its bots already. */
export const withoutBots = (names: NodeNames, { hostOf }: Pick<LabSession, 'hostOf'>): NodeNames =>
  new Map([...names].filter(([node]) => !hostOf(node as PeerId)?.isBot))

/** The reader's own node, whose label stands out. */
export const ownNodeOf = ({ run, members, hostOf }: LabSession): PeerId | undefined =>
  run.backend === 'simulated' ? run.playedNode : members.find(node => hostOf(node)?.isYou && !hostOf(node)?.isBot)

/**
 * A bot stays "Bot" when its tab closes, so that one closed tab is reported once. In a class, a node's symbol already shows the
 * student's name, so their own node is labeled "You".
 */
export const ownerLabel = (host: NodeOwner, t: Translator, isClass: boolean): string =>
  host.isBot ? botLabel(host, t) : (absenceText(host, t) ?? (isClass && host.isYou ? t('You') : hostName(host, t)))

const botLabel = (host: NodeOwner, t: Translator): string =>
  host.runsOwnCode ? t('{name}’s bot', { name: hostName(host, t) }) : t('Bot')

export const hostName = ({ name }: Pick<NodeOwner, 'name'>, t: Translator): string => name || t('Instructor')

/** Returns null while the participant is present. */
export function absenceText(host: Pick<NodeOwner, 'name' | 'presence'>, t: Translator): string | null {
  if (host.presence === 'present') return null
  const name = hostName(host, t)
  if (host.presence === 'reconnecting') return t('{name} is reconnecting', { name })
  return host.presence === 'closed' ? t('{name}’s tab left', { name }) : t('{name} is unreachable', { name })
}

/** Explains why a node cannot be restarted from this page. Returns null while its host is present. */
export function restartHint(session: LabSession, node: PeerId, t: Translator): string | null {
  const host = session.hostOf(node)
  const absence = host && absenceText(host, t)
  if (!absence) return null
  return host.presence === 'closed'
    ? t('{absence}. To restart {node}, reload that tab or open a new one in the same browser.', { absence, node })
    : t('{absence}, so {node} cannot be restarted until that device reconnects.', { absence, node })
}

/** A tab that closes without saying goodbye is recorded as paused, but its node has crashed all the same. */
export function nodeStatusOf(session: LabSession, node: PeerId): 'up' | 'paused' | 'down' {
  const { status } = session.replayedNode(node)
  return status === 'paused' && session.hostOf(node)?.presence === 'closed' ? 'down' : status
}
