// Builds the scenes that overviews and captions are drawn from, without a swarm.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import { PeerDirectory, type Scene } from '../../../../src/services/activities/scene.ts'
import type { Snapshot } from '../../../../src/services/activities/session.ts'
import type { SwarmMember } from '../../../../src/services/page/swarm-members.ts'

/** Each peer is named after its ID and runs on this page. The first one is the visitor. `before` is everyone's first report, and without it nothing is news. */
export function sceneOf<Report>(
  reports: ReadonlyMap<PeerId, Report>,
  changes: (id: PeerId) => Partial<SwarmMember> = () => ({}),
  before?: Report,
): Scene<Report> {
  const members = [...reports.keys()].map((id, index): SwarmMember => {
    const place = index === 0 ? 'you' : 'page'
    return { id, name: id, color: index % 8, place, window: null, isOnline: true, widgets: [], ...changes(id) }
  })
  const peers = new PeerDirectory(members, english, id => members.find(member => member.id === id)?.name)
  return sceneAmong(peers, reports, before)
}

export function sceneAmong<Report>(
  peers: PeerDirectory,
  reports: ReadonlyMap<PeerId, Report>,
  before?: Report,
): Scene<Report> {
  const firstReports = new Map([...reports].map(([id, report]) => [id, before ?? report]))
  const silent = peers.members.map(({ id }) => id).filter(id => !reports.has(id))
  return { t: english, peers, reports, firstReports, silent }
}

export const snapshotOf = <Report, Picture>(
  scene: Scene<Report>,
  picture: Picture,
  position = 0,
): Snapshot<Report, Picture> => ({
  scene,
  picture,
  replay: { position, frame: 0, isPlaying: false },
  caption: '',
})
