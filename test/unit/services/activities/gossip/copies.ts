// Makes up the reports of gossiping peers from the copies that each of them received.

import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { GossipCopy, GossipReport } from '../../../../../src/services/activities/gossip/report.ts'
import { sceneOf } from '../scenes.ts'

export const copy = (from: string | null, atMs: number, via: GossipCopy['via'] = 'push'): GossipCopy => ({
  from: from === null ? null : peerId(from),
  via,
  atMs,
})

const reportOf = (copies: GossipCopy[]): GossipReport => ({
  newest: copies.length === 0 ? null : { id: 'id', text: 'Hi', copies },
  mesh: null,
})

export const sceneWith = (copiesByPeer: Record<string, GossipCopy[]>, offline = '') =>
  sceneOf(new Map(Object.entries(copiesByPeer).map(([peer, copies]) => [peerId(peer), reportOf(copies)])), id => ({
    isOnline: id !== offline,
  }))
