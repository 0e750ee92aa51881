// The network view injects faults between peers, whereas a lab's faults are between nodes, and a peer may run several. This
// translates in both directions, so that a fault from the network view appears in the lab's diagram and trace like any other.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { ActiveFaults, type SubroomFault } from '../../network/app/subroom/active-faults.ts'
import type { FaultControls } from '../page/injected-faults.ts'
import { networkFaultsMax, settingOf } from '../shared-faults.ts'
import type { LiveLabSession } from './live-lab-session.ts'

type LinkFault = Extract<SubroomFault, { readonly from: PeerId | null }>

export class PeerFaults implements FaultControls {
  readonly #live: LiveLabSession
  /** The view asks about every link in each redraw. */
  #cached: {
    readonly key: readonly unknown[]
    readonly injected: SubroomFault[]
    readonly active: ActiveFaults
  } | null = null

  constructor(live: LiveLabSession) {
    this.#live = live
  }

  get active(): ActiveFaults {
    return this.#current.active
  }

  /** A fault that affects only some of a peer's nodes is left out, because the link between the peers still carries the rest. */
  get injected(): readonly SubroomFault[] {
    return this.#current.injected
  }

  mayInject(fault: SubroomFault): boolean {
    const faults = this.#betweenNodes(fault)
    return faults.length > 0 && faults.every(one => this.#live.cluster.mayInject(one))
  }

  /** Throws if too many links would have faults. */
  inject(fault: SubroomFault): void {
    if (!this.mayInject(fault)) return
    const { networkFaults } = this.#live.cluster
    const faults = this.#betweenNodes(fault)
    if (fault.type === 'partition' && fault.groups.length < 2) {
      // Only `heal` ends a partition, so the other faults have to be injected again.
      this.#perform([{ type: 'heal' }, ...networkFaults.filter(({ type }) => type !== 'partition' && type !== 'mend')])
      return
    }
    if (new Set([...networkFaults, ...faults].map(settingOf)).size > networkFaultsMax)
      throw new RangeError(`A run can have at most ${networkFaultsMax} network faults.`)
    this.#perform(faults)
  }

  clear(): void {
    this.#perform([{ type: 'heal' }])
  }

  /** Calls the listener when any participant changes the faults. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    const live = this.#live
    let known = this.#current
    const check = () => {
      if (known === this.#current) return
      known = this.#current
      listener()
    }
    let stopWatching = live.session.watch(check)
    const stopFollowing = live.cluster.on('run', () => {
      stopWatching()
      stopWatching = live.session.watch(check)
      check()
    })
    return () => {
      stopFollowing()
      stopWatching()
    }
  }

  #perform(faults: readonly Fault[]): void {
    for (const fault of faults) this.#live.session.perform({ type: 'fault', fault })
  }

  get #current() {
    const { networkFaults, manifest } = this.#live.cluster
    const key = [networkFaults, manifest]
    if (this.#cached?.key.every((part, index) => part === key[index])) return this.#cached
    const candidates = networkFaults.flatMap(fault => this.#betweenPeers(fault) ?? [])
    const distinct = [...new Map(candidates.map(fault => [JSON.stringify(fault), fault])).values()]
    const isInEffect = (fault: Fault) => networkFaults.some(other => deepEqual(other, fault))
    const injected = distinct.filter(fault => !('from' in fault) || this.#betweenNodes(fault).every(isInEffect))
    this.#cached = { key, injected, active: new ActiveFaults(injected) }
    return this.#cached
  }

  #betweenNodes(fault: SubroomFault): Fault[] {
    const { nodes } = this.#live.cluster
    const nodesOf = (peer: PeerId) => nodes.filter(node => node.peer === peer).map(({ id }) => id)
    if (fault.type === 'heal') return [fault]
    if (fault.type === 'partition') {
      // A lab isolates the nodes that a partition leaves out, such as those of a closed tab.
      const others = fault.groups.slice(1).map(side => side.flatMap(nodesOf))
      const rest = nodes.map(({ id }) => id).filter(id => !others.flat().includes(id))
      const groups = [rest, ...others].filter(side => side.length > 0)
      return groups.length < 2 && others.length > 0 ? [] : [{ type: 'partition', groups }]
    }
    if (!('from' in fault)) return []
    const endsOf = (peer: PeerId | null) => (peer === null ? [null] : nodesOf(peer))
    // A lab's delay replaces the latency that the lab adds by itself, so that has to come back when the delay is removed.
    const [lowMs, highMs] = this.#live.latencyMs ?? [0, 0]
    const setting = fault.type === 'delay' && fault.highMs === 0 ? { ...fault, lowMs, highMs } : fault
    const links = endsOf(fault.from).flatMap(from => endsOf(fault.to).map(to => ({ ...setting, from, to })))
    return isAboutOffline(fault) ? links.flatMap(link => [link, { ...link, from: link.to, to: link.from }]) : links
  }

  /** Null if the network view cannot show the fault. */
  #betweenPeers(fault: Fault): SubroomFault | null {
    const { nodes } = this.#live.cluster
    if (fault.type === 'partition') {
      const isolated = nodes.filter(({ id }) => !fault.groups.flat().includes(id)).map(({ id }) => [id])
      const peersOf = (side: readonly PeerId[]) =>
        new Set(nodes.filter(({ id }) => side.includes(id)).map(({ peer }) => peer))
      const groups = [...fault.groups, ...isolated].map(side => [...peersOf(side)]).filter(side => side.length > 0)
      const splitsPeer = new Set(groups.flat()).size < groups.flat().length
      return splitsPeer || groups.length < 2 ? null : { type: 'partition', groups }
    }
    if (fault.type !== 'cut' && fault.type !== 'delay' && fault.type !== 'loss') return null
    if (fault.type === 'delay' && deepEqual([fault.lowMs, fault.highMs], this.#live.latencyMs)) return null
    const peerOf = (node: PeerId | null) => (node === null ? null : nodes.find(({ id }) => id === node)?.peer)
    const from = peerOf(fault.from)
    const to = peerOf(fault.to)
    if (from === undefined || to === undefined || (from !== null && from === to)) return null
    return isAboutOffline(fault) ? { ...fault, from: from ?? to, to: null } : { ...fault, from, to }
  }
}

/** The network view takes a peer offline with one cut to everybody. A lab's cuts are one-way, so it needs two. */
const isAboutOffline = ({ type, from, to }: LinkFault): boolean =>
  (type === 'cut' || type === 'mend') && (from === null) !== (to === null)
