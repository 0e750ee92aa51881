// What each gossiping peer tells the others about itself. A peer sees only the copies that reach it, so the path of a message
// has to be pieced together from everyone's status. A peer can lie about what it received, but not on behalf of another.

import { enumOf, type Infer, intBetween, list, nullable, peer, record, textOf, uint } from '../../engine/core/schema.ts'

export const fanoutMax = 6
export const textBytesMax = 256
export const copiesMax = 32
export const meshPeersMax = 128

/** `fanout` is the mesh degree D when the router is gossipsub. The highest version applies to the whole group. */
const settings = record({ version: uint, router: enumOf('rumors', 'gossipsub'), fanout: intBetween(1, fanoutMax) })
export type GossipSettings = Infer<typeof settings>

/** One arrival of a message. `from` is null for its author, and `atMs` is the receiver's wall clock. */
const copy = record({ from: nullable(peer), via: enumOf('push', 'anti-entropy', 'gossipsub'), atMs: uint })
export type GossipCopy = Infer<typeof copy>

export const messageId = textOf(64)

export const gossipStatus = record({
  settings,
  /** The newest message that the peer has, and its copies in order of arrival. All but the first are duplicates. */
  newest: nullable(record({ id: messageId, copies: list(copy, copiesMax) })),
  /** The peer's neighbors in the gossipsub mesh. */
  mesh: list(peer, meshPeersMax),
})
export type GossipStatus = Infer<typeof gossipStatus>
