// The injected faults that belong to no single peer: those of the network, and the nodes that are out. They form one
// last-writer-wins value, so peers agree on them after a reload or a partition. Swarms and live clusters both use it.

import type { PeerId } from '../engine/core/ids.ts'
import { type Infer, list, peer, record, textOf, uint } from '../engine/core/schema.ts'
import { deepEqual } from '../engine/core/state-value.ts'
import { type Fault, fault } from '../engine/faults/fault.ts'
import type { Records } from '../network/room/records/records.ts'
import type { RoomLike } from '../network/room/room-like.ts'

export const networkFaultsMax = 200
/** The size of the largest live cluster. */
const removedMax = 128

export const sharedFaults = record({
  version: uint,
  /** Breaks ties between versions. */
  author: peer,
  /** The network faults since the last `heal`, oldest first. */
  network: list(fault, networkFaultsMax),
  /** The nodes that have left a cluster, or the members of a subroom that have crashed. */
  removed: list(peer, removedMax),
})
export type SharedFaults = Infer<typeof sharedFaults>

export const noFaults: SharedFaults = { version: 0, author: '-' as PeerId, network: [], removed: [] }

const faultsRecord = record({ scope: textOf(32), faults: sharedFaults })

/** Each peer publishes the version that it last changed. The `scope` says what the faults belong to, such as a run. */
export class FaultAgreement {
  readonly subscribe: Records<unknown>['subscribe']
  readonly #self: PeerId
  readonly #records: Records<Infer<typeof faultsRecord>>
  readonly #mayInject: (author: PeerId, fault: Fault) => boolean

  constructor(
    room: Pick<RoomLike, 'self' | 'records'>,
    topic: string,
    mayInject: (author: PeerId, fault: Fault) => boolean,
  ) {
    this.#self = room.self
    this.#records = room.records(topic, faultsRecord)
    this.#mayInject = mayInject
    this.subscribe = this.#records.subscribe
  }

  /** Throws if the value would become too large. */
  inject(scope: string, current: SharedFaults, fault: Fault): void {
    this.#records.publish({ scope, faults: sharedFaults.check(withFault(current, fault, this.#self), 'faults') })
  }

  /** Returns `known` unless a peer with permission has published a later version. */
  latest(scope: string, known: SharedFaults): SharedFaults {
    return [...this.#records.all]
      .filter(([author, published]) => published.scope === scope && published.faults.author === author)
      .map(([, { faults }]) => faults)
      .sort(compareVersions)
      .reduce(
        (current, next) => (compareVersions(next, current) > 0 && this.#isAllowed(current, next) ? next : current),
        known,
      )
  }

  /** The faults in effect must stay published when their record is gone, or when its author has lost permission. */
  keepPublished(scope: string, current: SharedFaults): void {
    const published = this.latest(scope, noFaults)
    const faults = { ...current, author: this.#self }
    if (published.version < faults.version && this.#isAllowed(published, faults))
      this.#records.publish({ scope, faults })
  }

  /** Each version includes the faults of its predecessors, so its author needs permission only for what it changes. */
  #isAllowed(current: SharedFaults, next: SharedFaults): boolean {
    const mayInject = (fault: Fault) => this.#mayInject(next.author, fault)
    const faults = faultsBetween(current, next)
    // A limit that grows with time leaves room for the next version, so no member can freeze the faults.
    return next.version <= Date.now() && (faults.length === 0 ? mayInject({ type: 'heal' }) : faults.every(mayInject))
  }
}

export const compareVersions = (left: SharedFaults, right: SharedFaults): number =>
  left.version - right.version || (left.author === right.author ? 0 : left.author < right.author ? -1 : 1)

export function withFault({ version, network, removed }: SharedFaults, fault: Fault, author: PeerId): SharedFaults {
  const next = { version: version + 1, author, network, removed }
  if (fault.type === 'heal') return { ...next, network: [] }
  if (!('node' in fault))
    return { ...next, network: [...network.filter(earlier => settingOf(earlier) !== settingOf(fault)), fault] }
  const others = removed.filter(node => node !== fault.node)
  return { ...next, removed: fault.type === 'leave' || fault.type === 'crash' ? [...others, fault.node] : others }
}

/** The faults that turn one set of conditions into another. */
export function faultsBetween(before: SharedFaults, after: SharedFaults): Fault[] {
  const wanted = after.network.filter(fault => !('node' in fault))
  const settings = new Set(wanted.map(settingOf))
  const earlier = new Map(before.network.map(fault => [settingOf(fault), fault]))
  const added = wanted.filter(fault => !deepEqual(earlier.get(settingOf(fault)), fault))
  // Only `heal` can take a setting back.
  const isIncremental = [...earlier.keys()].every(setting => settings.has(setting))
  const missingFrom = (nodes: readonly PeerId[], other: readonly PeerId[]) =>
    nodes.filter(node => !other.includes(node))
  return [
    ...(isIncremental ? added : [{ type: 'heal' } as const, ...wanted]),
    ...missingFrom(after.removed, before.removed).map(node => ({ type: 'leave', node }) as const),
    ...missingFrom(before.removed, after.removed).map(node => ({ type: 'join', node }) as const),
  ]
}

/** A later fault overrides an earlier one with the same setting. */
export const settingOf = (fault: Fault): string =>
  JSON.stringify([fault.type === 'mend' ? 'cut' : fault.type, 'from' in fault && [fault.from, fault.to]])
