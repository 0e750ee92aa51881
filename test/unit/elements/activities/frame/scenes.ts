// Builds the scenes that overviews and captions are drawn from, without a swarm.

import { PeerDirectory, type Scene } from '../../../../../src/elements/activities/frame/scene.ts'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { english } from '../../../../../src/locales/translator.ts'
import type { SwarmMember } from '../../../../../src/services/page/swarm-members.ts'

/** Each peer is named after its ID and runs on this page. The first one is the visitor. */
export function sceneOf<Report>(
  reports: ReadonlyMap<PeerId, Report>,
  changes: (id: PeerId) => Partial<SwarmMember> = () => ({}),
): Scene<Report> {
  const members = [...reports.keys()].map((id, index): SwarmMember => {
    const place = index === 0 ? 'you' : 'page'
    return { id, name: id, color: index % 8, place, host: '', isOnline: true, widgets: [], ...changes(id) }
  })
  const peers = new PeerDirectory(members, english, id => members.find(member => member.id === id)?.name)
  return { t: english, peers, reports }
}
