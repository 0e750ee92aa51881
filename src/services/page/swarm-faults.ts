// The faults that are injected into a page's swarm. They travel as records of the parent room, so they reach the other side of
// a partition, and members that join later.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { type Fault, fault as faultSchema } from '../../engine/faults/fault.ts'
import { ActiveFaults, type SubroomFault, subroomFaultTypes } from '../../network/app/subroom/active-faults.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import type { Records } from '../../network/room/records/records.ts'
import type { Room } from '../../network/room/room.ts'
import { FaultAgreement, noFaults, type SharedFaults, sharedFaults, withFault } from '../shared-faults.ts'

/** A swarm has no runs, so its faults always have the same scope. */
const scope = ''

type FaultRoom = Pick<Room, 'self' | 'records' | 'on' | 'signal'>

interface Publisher {
  readonly room: FaultRoom
  /** Null in a public swarm. */
  readonly agreement: FaultAgreement | null
  readonly own: Records<SharedFaults>
  readonly stops: readonly (() => void)[]
}

/** One object serves all the peers of a page, so a fault takes effect on them at once. */
export class SwarmFaults {
  active = ActiveFaults.none
  readonly #isPrivate: boolean
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly #publishers = new Map<PeerId, Publisher>()
  /** The faults that the members of a private swarm agree on. */
  #shared = noFaults
  /** The faults that this page has injected into a public swarm. */
  #own = noFaults
  /** What `active` was built from. */
  #applied: { shared: SubroomFault[]; own: (readonly [PeerId, SubroomFault[]])[] } = { shared: [], own: [] }

  /** In a private swarm, any member may inject any fault. In a public one, a page affects only its own peers and their links. */
  constructor(isPrivate: boolean) {
    this.#isPrivate = isPrivate
  }

  /** The faults in effect that a `heal` or a `restart` from this page would undo, oldest first. */
  get injected(): readonly SubroomFault[] {
    return [this.#shared, this.#own].flatMap(faultsIn)
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  add(room: FaultRoom): void {
    const agreement = this.#isPrivate ? new FaultAgreement(room, 'swarm faults', () => true) : null
    const own = room.records('swarm own faults', sharedFaults)
    const stops = [own.subscribe(() => this.#update()), room.on('peer-leave', () => this.#update())]
    if (agreement !== null) stops.push(agreement.subscribe(() => this.#update()))
    this.#publishers.set(room.self, { room, agreement, own, stops })
    this.#update()
  }

  /** Also drops this page's own faults that name the peer, since the page could no longer undo them. */
  remove(peer: PeerId): void {
    const network = this.#own.network
      .filter(fault => !('from' in fault && [fault.from, fault.to].includes(peer)))
      .map(fault => withSides(fault, member => member !== peer))
    this.#own = { ...this.#own, network, removed: this.#own.removed.filter(node => node !== peer) }
    this.#update()
    for (const stop of this.#publishers.get(peer)?.stops ?? []) stop()
    this.#publishers.delete(peer)
  }

  /** The faults of a public swarm that name one of this page's peers. The page that runs it next has to inject them again. */
  ownFaultsOf(peer: PeerId): SubroomFault[] {
    const names = (fault: SubroomFault) =>
      'node' in fault ? fault.node === peer : 'from' in fault && [fault.from, fault.to].includes(peer)
    const isCutOff = (fault: SubroomFault) => fault.type === 'partition' && fault.groups.slice(1).flat().includes(peer)
    return faultsIn(this.#own).filter(fault => names(fault) || isCutOff(fault))
  }

  mayInject(fault: SubroomFault): boolean {
    if (this.#publishers.size === 0 || !subroomFaultTypes.includes(fault.type)) return false
    const ends = 'node' in fault ? [fault.node] : 'from' in fault ? [fault.from, fault.to] : []
    const named = ends.filter(end => end !== null)
    return this.#isPrivate || named.length === 0 || named.some(peer => this.#publishers.has(peer))
  }

  /** Returns false if this page may not inject the fault. Throws if it is malformed, or if too many links have faults. */
  inject(fault: SubroomFault): boolean {
    faultSchema.check(fault, 'fault')
    const [first] = this.#publishers
    if (first === undefined || !this.mayInject(fault)) return false
    const [self, { agreement }] = first
    if (agreement !== null) agreement.inject(scope, inEffect(this.#shared), fault)
    else {
      // The other pages' peers stay on the first side, since they would forward everything between the sides anyway.
      const ownFault = withSides(fault, peer => this.#publishers.has(peer))
      this.#own = sharedFaults.check(withFault(inEffect(this.#own), ownFault, self), 'faults')
    }
    this.#update()
    return true
  }

  /** Going offline cuts all of the peer's links. Coming back also undoes a crash. */
  setOnline(peer: PeerId, isOnline: boolean): void {
    if (!isOnline) return void this.inject({ type: 'cut', from: peer, to: null })
    for (const fault of this.injected) {
      if (fault.type === 'crash' && fault.node === peer) this.inject({ type: 'restart', node: peer })
      if (fault.type === 'cut' && (fault.from === null || fault.to === null) && (fault.from ?? fault.to) === peer)
        this.inject({ ...fault, type: 'mend' })
    }
  }

  /** Undoes everything in `injected`. */
  clear(): void {
    for (const fault of this.injected) if (fault.type === 'crash') this.inject({ type: 'restart', node: fault.node })
    if (this.injected.length > 0) this.inject({ type: 'heal' })
  }

  #update(): void {
    const publishers = [...this.#publishers]
    for (const [self, { room, agreement, own }] of publishers) {
      this.#shared = agreement?.latest(scope, this.#shared) ?? noFaults
      // The faults must outlive the peer that injected them, or a tab that opens later would not know them.
      if (!room.signal.aborted) agreement?.keepPublished(scope, this.#shared)
      // This also replaces a record from before a reload.
      if (!deepEqual(own.get(self) ?? noFaults, this.#own)) own.publish(this.#own)
    }
    const states = new Map(publishers.flatMap(([, { own }]) => [...own.all]))
    for (const [self] of publishers) states.set(self, this.#own)
    const own = [...states]
      .map(([author, state]) => [author, faultsIn(state)] as const)
      .filter(([, faults]) => faults.length > 0)
    const next = { shared: faultsIn(this.#shared), own }
    if (deepEqual(next, this.#applied)) return
    this.#applied = next
    this.active = new ActiveFaults(next.shared, new Map(own))
    this.#events.emit('change', undefined)
  }
}

const withSides = (fault: Fault, includes: (peer: PeerId) => boolean): Fault =>
  fault.type === 'partition' ? { ...fault, groups: fault.groups.map(side => side.filter(includes)) } : fault

/** `withFault` keeps a fault that only undoes another, because a cluster's trace must show it. A swarm has no use for it. */
function inEffect(state: SharedFaults): SharedFaults {
  const undoes = (fault: Fault) =>
    fault.type === 'mend' || (fault.type === 'partition' && fault.groups.slice(1).flat().length === 0)
  return { ...state, network: state.network.filter(fault => !undoes(fault)) }
}

const faultsIn = (state: SharedFaults): SubroomFault[] => [
  ...inEffect(state).network.filter((fault): fault is SubroomFault =>
    subroomFaultTypes.some(type => type === fault.type),
  ),
  ...state.removed.map(node => ({ type: 'crash', node, disk: 'synced' }) as const),
]
