// What a list of the simulator's faults means for the members of a subroom.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import {
  conditionsAfterFault,
  instantNetwork,
  isLinkCut,
  type LinkConditions,
  linkConditionsOf,
  linkKey,
  type NetworkConditions,
} from '../../../engine/faults/network-conditions.ts'

/** The faults that a subroom can apply. The others need a protocol's node, or would break a room's guarantees. */
export const subroomFaultTypes = ['cut', 'mend', 'partition', 'heal', 'delay', 'loss', 'crash', 'restart'] as const
export type SubroomFault = Extract<Fault, { readonly type: (typeof subroomFaultTypes)[number] }>

export type Impairment = Pick<LinkConditions, 'lowMs' | 'highMs' | 'lossPerMille'>

interface Layer {
  /** Without the partition, because a subroom does not isolate the members that a partition leaves out. */
  readonly network: NetworkConditions
  readonly sides: NetworkConditions['groups']
  readonly crashed: ReadonlySet<PeerId>
}

export class ActiveFaults {
  static readonly none = new ActiveFaults([])
  readonly #shared: Layer
  readonly #own: ReadonlyMap<PeerId, Layer>

  /** `shared` faults can affect any member. A member's `own` faults affect only that member and its links. */
  constructor(shared: readonly Fault[], own: ReadonlyMap<PeerId, readonly Fault[]> = new Map()) {
    this.#shared = layerOf(shared)
    this.#own = new Map([...own].map(([member, faults]) => [member, layerOf(faults)]))
  }

  isCrashed(member: PeerId): boolean {
    return this.#layersOf(member).some(({ crashed }) => crashed.has(member))
  }

  /** Whether the member has crashed, or one fault has cut all of its links. */
  isOffline(member: PeerId): boolean {
    const keys = [linkKey(member, null), linkKey(null, member), linkKey(null, null)]
    return (
      this.isCrashed(member) || this.#layersOf(member).some(({ network }) => keys.some(key => network.cuts.has(key)))
    )
  }

  /** Null unless a partition affects the member. One that the partition does not list, such as a latecomer, is on side 0. */
  sideOf(member: PeerId): number | null {
    const sides = this.#layersOf(member).findLast(layer => layer.sides !== null)?.sides
    return sides ? (sides.get(member) ?? 0) : null
  }

  /** A session needs acknowledgments, so a cut in either direction ends it. */
  isCut(one: PeerId, other: PeerId): boolean {
    const separates = ({ network, sides }: Layer) =>
      (sides?.get(one) ?? 0) !== (sides?.get(other) ?? 0) ||
      isLinkCut(network, one, other) ||
      isLinkCut(network, other, one)
    return this.isCrashed(one) || this.isCrashed(other) || this.#layersOf(one, other).some(separates)
  }

  /** If several faults degrade a link, the worst one counts. */
  impairmentOf(from: PeerId, to: PeerId): Impairment {
    const all = this.#layersOf(from, to).map(({ network }) => linkConditionsOf(network, from, to))
    const worst = (field: keyof Impairment) => Math.max(...all.map(conditions => conditions[field]))
    return { lowMs: worst('lowMs'), highMs: worst('highMs'), lossPerMille: worst('lossPerMille') }
  }

  #layersOf(...members: readonly PeerId[]): Layer[] {
    return [this.#shared, ...members.flatMap(member => this.#own.get(member) ?? [])]
  }
}

function layerOf(faults: readonly Fault[]): Layer {
  const network = faults.reduce((before, fault) => conditionsAfterFault(before, fault, instantNetwork), instantNetwork)
  const crashed = new Set<PeerId>()
  for (const fault of faults) {
    if (fault.type === 'crash') crashed.add(fault.node)
    if (fault.type === 'restart') crashed.delete(fault.node)
  }
  const isPartitioned = [...(network.groups?.values() ?? [])].some(side => side > 0)
  return { network: { ...network, groups: null }, sides: isPartitioned ? network.groups : null, crashed }
}
