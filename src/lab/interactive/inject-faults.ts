// Injects the user's faults into a session, and finds the faults that isolate a node or make it a traitor.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { isLinkCut, linkKey } from '../../engine/faults/network-conditions.ts'
import type { Lab } from '../define-lab.ts'
import type { LabSession } from './session.ts'

export interface FaultInjection {
  readonly faults: readonly Fault[]
  /** Applied at the start of the run, because the protocol may already have finished by the current position. */
  readonly isFromStart?: true
}

/** Returns false if any of the faults can no longer be injected. */
export function injectFaults(session: LabSession, { faults, isFromStart }: FaultInjection): boolean {
  const { atMs } = session
  if (isFromStart) session.goTo(0)
  const isDone = faults.every(fault => session.perform({ type: 'fault', fault }))
  if (isFromStart) session.play(atMs)
  return isDone
}

const linksOf = (node: PeerId) => [
  { from: node, to: null },
  { from: null, to: node },
]

export function isIsolated({ history, position, members }: LabSession, node: PeerId): boolean {
  const conditions = history.networkConditionsAt(position)
  const isCutOff = (other: PeerId) => isLinkCut(conditions, node, other) && isLinkCut(conditions, other, node)
  return members.length > 1 && members.every(other => other === node || isCutOff(other))
}

export const isolationFaults = (node: PeerId): readonly Fault[] => linksOf(node).map(link => ({ type: 'cut', ...link }))

/** If anything but `isolationFaults` has cut the node off, such as a partition, this heals the whole network. */
export function reconnectionFaults({ history, position }: LabSession, node: PeerId): readonly Fault[] {
  const { cuts, groups } = history.networkConditionsAt(position)
  const links = linksOf(node)
  return groups === null && links.every(({ from, to }) => cuts.has(linkKey(from, to)))
    ? links.map(link => ({ type: 'mend', ...link }))
    : [{ type: 'heal' }]
}

/**
 * The faults that make a node Byzantine, by default by telling each peer a different lie. Empty if the lab defines
 * none.
 */
export const traitorFaults = (session: LabSession, node: PeerId): readonly Fault[] =>
  traitorFaultsIn(session.lab, session.members, node, session.replayedNode(node).node)

/** The same without a session, for a node that may not have started yet. */
export function traitorFaultsIn(lab: Lab, members: readonly PeerId[], node: PeerId, state?: unknown): readonly Fault[] {
  const attacks = lab.attacksOn?.(node, state)
  if (attacks !== undefined) return attacks.makeTraitor
  const lies = lab.explorationBounds?.byzantineActions?.(node) ?? []
  if (lies.length === 0) return []
  const others = members.filter(member => member !== node)
  const actions = others.flatMap((to, index) => lies[index % lies.length]!.map(lie => ({ ...lie, to })))
  return [{ type: 'byzantine', node, actions }]
}
