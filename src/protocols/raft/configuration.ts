// A configuration lists the servers of a cluster: its voters, and its learners. During a membership change it is joint,
// and has both the old voters and the new ones (§6).

import type { Voters } from '../../algorithms.ts'
import type { PeerId } from '../../protocol.ts'
import { entryAt } from './log.ts'
import type { MembershipConfiguration, RaftLog, RaftSnapshot } from './schemas.ts'

export const simpleConfiguration = (voters: Voters, learners: readonly PeerId[]): MembershipConfiguration => ({
  incoming: voters,
  outgoing: [],
  learners,
})

export const jointConfiguration = (
  current: MembershipConfiguration,
  target: MembershipConfiguration,
): MembershipConfiguration => ({
  ...target,
  outgoing: current.incoming,
})

export const isJoint = ({ outgoing }: MembershipConfiguration): boolean => outgoing.length > 0

/** Whether one server is a majority on its own. */
export const isSingleVoter = ({ incoming, outgoing }: MembershipConfiguration): boolean =>
  incoming.length === 1 && outgoing.every(voter => voter === incoming[0])

export const isVoter = ({ incoming, outgoing }: MembershipConfiguration, peer: PeerId): boolean =>
  incoming.includes(peer) || outgoing.includes(peer)

export const votersOf = ({ incoming, outgoing }: MembershipConfiguration): ReadonlySet<PeerId> =>
  new Set([...incoming, ...outgoing])

/** All servers that receive the log: voters and learners. */
export const membersOf = ({ incoming, outgoing, learners }: MembershipConfiguration): ReadonlySet<PeerId> =>
  new Set([...incoming, ...outgoing, ...learners])

export const areSameVoters = (left: Voters, right: Voters): boolean =>
  left.length === right.length && left.every(peer => right.includes(peer))

/** The latest configuration at or before an index, and the index of its entry. */
export function configurationAt(
  log: RaftLog,
  snapshot: RaftSnapshot,
  index: number,
): { readonly configuration: MembershipConfiguration; readonly index: number } {
  for (let at = index; at > Math.max(log.compactedIndex, snapshot.index); at--) {
    const { content } = entryAt(log, at)
    if (content.type === 'configuration') return { configuration: content.configuration, index: at }
  }
  return { configuration: snapshot.configuration, index: snapshot.index }
}
