// The faults that are injected into a page's swarm. They travel as records of the parent room, so they reach the other side of
// a partition, and members that join later.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { fault as faultSchema } from '../../engine/faults/fault.ts'
import { ActiveFaults, type SubroomFault, subroomFaultTypes } from '../../network/app/subroom/active-faults.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import type { Records } from '../../network/room/records/records.ts'
import type { Room } from '../../network/room/room.ts'
import { FaultAgreement, noFaults, type SharedFaults, sharedFaults, withFault } from '../shared-faults.ts'

/** A swarm has no runs, so its faults always have the same scope. */
const scope = ''

interface Publisher {
  readonly agreement: FaultAgreement
  readonly own: Records<SharedFaults>
  readonly stops: readonly (() => void)[]
}

/** One object serves all the peers of a page, so a fault takes effect on them at once. */
export class SwarmFaults {
  active = ActiveFaults.none
  readonly #isPrivate: boolean
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly #publishers = new Map<PeerId, Publisher>()
  /** In a private swarm, the faults that all members agree on. Otherwise this page's own. */
  #state = noFaults
  #applied: unknown = [[], []]

  /** In a private swarm, any member may inject any fault. In a public one, a page affects only its own peers and their links. */
  constructor(isPrivate: boolean) {
    this.#isPrivate = isPrivate
  }

  /** The faults in effect that a `heal` or a `restart` from this page would undo, oldest first. */
  get injected(): readonly SubroomFault[] {
    return faultsIn(this.#state)
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  add(room: Pick<Room, 'self' | 'records' | 'on'>): void {
    const agreement = new FaultAgreement(room, 'swarm faults', () => true)
    const own = room.records('swarm own faults', sharedFaults)
    const stops = [
      agreement.subscribe(() => this.#update()),
      own.subscribe(() => this.#update()),
      // Otherwise the next tab that takes over its identity would start offline.
      room.on('peer-leave', ({ id }) => this.#isPrivate && this.setOnline(id, true)),
    ]
    this.#publishers.set(room.self, { agreement, own, stops })
    this.#update()
  }

  remove(peer: PeerId): void {
    for (const stop of this.#publishers.get(peer)?.stops ?? []) stop()
    this.#publishers.delete(peer)
  }

  mayInject(fault: SubroomFault): boolean {
    if (this.#publishers.size === 0 || !subroomFaultTypes.includes(fault.type)) return false
    const targets = 'node' in fault ? [fault.node] : 'from' in fault ? [fault.from, fault.to] : [null]
    return this.#isPrivate || targets.some(target => target === null || this.#publishers.has(target))
  }

  /** Returns false if this page may not inject the fault. Throws if it is malformed, or if too many links have faults. */
  inject(fault: SubroomFault): boolean {
    faultSchema.check(fault, 'fault')
    const [first] = this.#publishers
    if (first === undefined || !this.mayInject(fault)) return false
    const [self, { agreement }] = first
    if (this.#isPrivate) agreement.inject(scope, this.#state, fault)
    else this.#state = sharedFaults.check(withFault(this.#state, this.#withOwnSides(fault), self), 'faults')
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
    for (const node of this.#state.removed) this.inject({ type: 'restart', node })
    if (this.#state.network.length > 0) this.inject({ type: 'heal' })
  }

  /** The other pages' peers stay on the first side, since they would forward everything between the sides anyway. */
  #withOwnSides(fault: SubroomFault): SubroomFault {
    if (fault.type !== 'partition') return fault
    return { ...fault, groups: fault.groups.map(side => side.filter(peer => this.#publishers.has(peer))) }
  }

  #update(): void {
    const publishers = [...this.#publishers]
    if (this.#isPrivate) for (const [, { agreement }] of publishers) this.#state = agreement.latest(scope, this.#state)
    const ownState = this.#isPrivate ? noFaults : this.#state
    // This also replaces a record from before a reload.
    for (const [self, { own }] of publishers) if (!deepEqual(own.get(self) ?? noFaults, ownState)) own.publish(ownState)
    const own = new Map(publishers.flatMap(([, { own }]) => [...own.all]))
    for (const [self] of publishers) own.set(self, ownState)
    const ownFaults = [...own].flatMap(([author, state]) =>
      state.version > 0 ? [[author, faultsIn(state)] as const] : [],
    )
    const shared = this.#isPrivate ? this.injected : []
    if (deepEqual([shared, ownFaults], this.#applied)) return
    this.#applied = [shared, ownFaults]
    this.active = new ActiveFaults(shared, new Map(ownFaults))
    this.#events.emit('change', undefined)
  }
}

const faultsIn = ({ network, removed }: SharedFaults): SubroomFault[] => [
  ...network.filter((fault): fault is SubroomFault => subroomFaultTypes.some(type => type === fault.type)),
  ...removed.map(node => ({ type: 'crash', node, disk: 'synced' }) as const),
]
