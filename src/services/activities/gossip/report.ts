// What each gossiping peer reports. A peer sees only the copies that reach it, so the path of a rumor has to be pieced together
// from everyone's report.

import {
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  textOf,
  uint,
} from '../../../engine/core/schema.ts'

export const fanoutMax = 6
/** How long a peer in a class may hold a rumor before it passes it on, so that people can watch it spread. */
export const pacesMs = [0, 1000, 2000, 4000] as const
export const textBytesMax = 256
export const copiesMax = 32
export const meshPeersMax = 128

/** `fanout` is the mesh degree D when the router is gossipsub. The highest version applies to the whole group. */
export const gossipSettings = record({
  version: uint,
  router: enumOf('rumors', 'gossipsub'),
  fanout: intBetween(1, fanoutMax),
})
export type GossipSettings = Infer<typeof gossipSettings>

/** One arrival of a rumor. `from` is null for its author, and `atMs` is the receiver's wall clock. */
const copy = record({ from: nullable(peer), via: enumOf('push', 'anti-entropy', 'gossipsub'), atMs: uint })
export type GossipCopy = Infer<typeof copy>

/** IDs sort from oldest to newest. */
export const rumorFields = { id: textOf(64), text: textOf(textBytesMax) }

export const gossipReport = record({
  /** The newest rumor that the peer has, and its copies in order of arrival. All but the first are duplicates. */
  newest: nullable(record({ ...rumorFields, copies: list(copy, copiesMax) })),
  /** The peer's neighbors in the gossipsub mesh, or null while it uses rumor mongering. */
  mesh: nullable(list(peer, meshPeersMax)),
})
export type GossipReport = Infer<typeof gossipReport>
