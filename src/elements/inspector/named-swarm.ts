// Lets an inspector show the swarm that its `swarm` attribute names. Loads only if it has that attribute.

import { sourceOfSwarm } from '../activities/frame/connections.ts'
import { PageSwarmController } from '../activities/frame/page-swarm-controller.ts'
import type { LocalizeController } from '../shared/localize-controller.ts'
import type { SwarmInspector } from './swarm-inspector.ts'

export function followNamedSwarm(inspector: SwarmInspector, language: LocalizeController, signal: AbortSignal): void {
  let shown: PageSwarmController['swarm'] = null
  const changed = (): void => {
    // The inspector shows the swarm from the point of view of one of its peers.
    const swarm = controller.swarm?.peers.length ? controller.swarm : null
    if (swarm === shown) return
    shown = swarm
    inspector.source = swarm && sourceOfSwarm(swarm)
  }
  const controller = new PageSwarmController(inspector, language, { changed })
  signal.addEventListener('abort', () => {
    inspector.removeController(controller)
    controller.hostDisconnected()
  })
}
