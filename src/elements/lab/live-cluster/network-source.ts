// What <swarm-inspector> shows of a live lab: the swarm's view of the participants, with the lab's own faults.

import type { InspectorSource } from '../../../services/inspector/source.ts'
import type { LiveLabSession } from '../../../services/live-lab/live-lab-session.ts'
import { PeerFaults } from '../../../services/live-lab/peer-faults.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { networkViewOf } from '../../room/windows.ts'

export function sourceOfLiveLab(live: LiveLabSession, swarm: PageSwarm): InspectorSource {
  const faults = new PeerFaults(live)
  return {
    rooms: [live.room],
    faults,
    view: t => ({
      ...networkViewOf(swarm, t),
      note: t(
        'A fault here affects every node that a peer runs. Messages between the nodes of one tab never reach the network.',
      ),
    }),
    subscribe(listener) {
      const stops = [swarm.subscribe(listener), faults.subscribe(listener)]
      return () => {
        for (const stop of stops) stop()
      }
    },
  }
}
