// A page with the diagrams of one run, which its address chooses: `?lab=raft&scenario=split-vote&nodes=5&seed=7&ms=900`.

import { SwarmNetwork } from '../../../../src/elements/lab/network/swarm-network.ts'
import { SwarmTimeline } from '../../../../src/elements/lab/timeline/swarm-timeline.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'

declare global {
  interface Window {
    session: LabSession
  }
}

const labs = import.meta.glob<Lab>('../../../../src/protocols/*/lab.ts', { import: 'default' })
const asked = new URLSearchParams(location.search)
const name = asked.get('lab') ?? 'raft'
const lab = await labs[`../../../../src/protocols/${name}/lab.ts`]!()
const [scenario, nodes] = [asked.get('scenario'), asked.get('nodes')]

window.session = new LabSession(
  new SimulatedRun({
    lab,
    seed: Number(asked.get('seed') ?? 7),
    ...(scenario !== null && { scenario }),
    ...(nodes !== null && { nodeCount: Number(nodes) }),
  }),
)
window.session.play(Number(asked.get('ms') ?? 0))
customElements.define('swarm-network', SwarmNetwork)
customElements.define('swarm-timeline', SwarmTimeline)
for (const element of document.querySelectorAll<SwarmNetwork | SwarmTimeline>('swarm-network, swarm-timeline'))
  element.session = window.session
