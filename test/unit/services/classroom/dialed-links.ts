// The in-memory network links every pair of peers. These adapters keep only the links that a real one would dial, which
// makes a large class much cheaper to simulate.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { RoomNetworkAdapter } from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import type { DialRule, NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'

interface Endpoint {
  rule: (peer: PeerId) => DialRule
  readonly links: Set<PeerId>
  notify(): void
}

export class DialedLinks {
  readonly #endpoints = new Map<PeerId, Endpoint>()

  wrap(inner: NetworkAdapter): RoomNetworkAdapter {
    const own: Endpoint = { rule: () => 'never', links: new Set(), notify: () => {} }
    this.#endpoints.set(inner.self, own)
    const peers = () => inner.peers().filter(peer => own.links.has(peer))
    return {
      ...inner,
      peers,
      send: (to, bytes) => (own.links.has(to) ? inner.send(to, bytes) : undefined),
      open(listener) {
        let known = ''
        own.notify = () => {
          const current = peers()
          if (current.join() === known) return
          known = current.join()
          listener.peersChanged(current)
        }
        return inner.open({ ...listener, peersChanged: own.notify })
      },
      setDialRule: rule => {
        own.rule = rule
        for (const [id, other] of this.#endpoints) {
          const rules = [own.rule(id), other.rule(inner.self)]
          const isLinked = rules.includes('always') || !rules.includes('never')
          if (other === own || isLinked === own.links.has(id)) continue
          own.links[isLinked ? 'add' : 'delete'](id)
          other.links[isLinked ? 'add' : 'delete'](inner.self)
          for (const end of [own, other]) queueMicrotask(() => end.notify())
        }
      },
    }
  }
}
