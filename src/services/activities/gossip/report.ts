// What each gossiping peer reports. A peer sees only the copies that reach it, so the path of a rumor has to be pieced together
// from everyone's report.

import { enumOf, type Infer, list, nullable, peer, record, textOf, uint } from '../../../engine/core/schema.ts'
import { gossipActivity, textBytesMax } from './definition.ts'

export const copiesMax = 32
export const meshPeersMax = 128

/** `fanout` is the mesh degree D when the router is gossipsub. The highest version applies to the whole group. */
export const gossipSettings = record({
  version: uint,
  router: gossipActivity.settings.router.schema,
  fanout: gossipActivity.settings.fanout.schema,
})
export type GossipSettings = Infer<typeof gossipSettings>

/** One arrival of a rumor. `from` is null for its author, and `atMs` is the receiver's wall clock. */
export const gossipCopy = record({ from: nullable(peer), via: enumOf('push', 'anti-entropy', 'gossipsub'), atMs: uint })
export type GossipCopy = Infer<typeof gossipCopy>

/** IDs sort from oldest to newest. */
export const rumorFields = { id: textOf(64), text: textOf(textBytesMax) }

export const gossipReport = record({
  /** The newest rumor that the peer has, and its copies in order of arrival. All but the first are duplicates. */
  newest: nullable(record({ ...rumorFields, copies: list(gossipCopy, copiesMax) })),
  /** The peer's neighbors in the gossipsub mesh, or null while it uses rumor mongering. */
  mesh: nullable(list(peer, meshPeersMax)),
})
export type GossipReport = Infer<typeof gossipReport>
