// Builds the input to a protocol's diagram: the state of the whole cluster at the session's current position.

import type { PeerId } from '../../../engine/core/ids.ts'
import { deepClone } from '../../../engine/core/state-value.ts'
import { isLinkCut, type NetworkConditions } from '../../../engine/faults/network-conditions.ts'
import { protocolOptionsOf } from '../../../lab/experiment.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { ClusterMoment, MessageMoment, NodeMoment } from '../../../lab/protocol-diagram.ts'
import { DiagramMemory } from '../../../lab/recording/diagram-memory.ts'
import type { RunHistory } from '../../../lab/recording/run-history.ts'
import { declaredName, displayName, type LabTexts } from '../../../lab/texts.ts'
import { connectedGroupsOf, partitionGroupsOf } from '../network/state/active-partitions.ts'
import type { MessageArrivalTimes } from '../network/state/message-arrival-times.ts'
import { networkTrafficAt } from '../network/state/network-traffic.ts'
import { nodeStatusOf, ownNodeOf } from '../node-owners.ts'
import { genericDiagram } from './draw-moment.ts'

/** In a larger cluster, finding each crashed node's last state and each cut link would take too long. */
const searchedNodesMax = 50

export interface ClusterMomentOptions {
  readonly session: LabSession
  readonly labTexts: LabTexts
  readonly language: string
  readonly arrivalTimes: MessageArrivalTimes
  readonly selected: PeerId | null
  readonly mentioned: ReadonlySet<string>
}

export function clusterMomentOf({
  session,
  labTexts,
  language,
  arrivalTimes,
  ...rest
}: ClusterMomentOptions): ClusterMoment {
  const { history, members, position, run, atMs } = session
  const conditions = history.networkConditionsAt(position)
  const partitions = partitionsOf(conditions, members)
  return {
    nodes: members.map(peer => nodeMomentOf(session, peer)),
    messages: messagesAt(session, arrivalTimes),
    partitions,
    cutLinks: members.length > searchedNodesMax ? [] : cutLinksInside(partitions, conditions, members),
    ownNode: ownNodeOf(session),
    atMs,
    endMs: run.endMs ?? run.nowMs,
    options: protocolOptionsOf(session.lab, run.header),
    // Computed lazily, so that the generic diagram can take over if the protocol's own diagram throws on an event.
    get memory() {
      return memoryOf(session).at(position)
    },
    text: (name, fields = {}) =>
      displayName(labTexts, name, fields, value =>
        typeof value === 'number' ? value.toLocaleString(language) : `${value}`,
      ),
    translated: data => declaredName(labTexts, data) ?? data,
    ...rest,
  }
}

const partitionsOf = (conditions: NetworkConditions, members: readonly PeerId[]): ClusterMoment['partitions'] =>
  members.length > searchedNodesMax
    ? partitionGroupsOf(conditions, members).map(group => group.map(index => members[index]!))
    : connectedGroupsOf(conditions, members)

const cutLinksInside = (
  partitions: ClusterMoment['partitions'],
  conditions: NetworkConditions,
  members: readonly PeerId[],
): ClusterMoment['cutLinks'] =>
  (partitions.length === 0 ? [members] : partitions).flatMap(group =>
    group.flatMap(from => group.filter(to => to !== from && isLinkCut(conditions, from, to)).map(to => ({ from, to }))),
  )

const memories = new WeakMap<RunHistory, DiagramMemory>()

function memoryOf({ lab, history }: LabSession): DiagramMemory {
  const known = memories.get(history) ?? new DiagramMemory(lab.diagram ?? genericDiagram, history.events)
  memories.set(history, known)
  return known
}

function nodeMomentOf(session: LabSession, id: PeerId): NodeMoment {
  const { currentEvent, history, position } = session
  const isItsEvent = currentEvent !== null && 'node' in currentEvent && currentEvent.node === id
  const previousState = isItsEvent ? deepClone(history.nodeAt(id, position - 1).node) : undefined
  const replayed = session.replayedNode(id)
  const { node, isHonest } = replayed
  const isRestarting =
    currentEvent?.type === 'fault' && currentEvent.fault.type === 'restart' && currentEvent.fault.node === id
  const status = isRestarting ? 'up' : nodeStatusOf(session, id)
  const isCrowd = session.members.length > searchedNodesMax
  const state = node ?? (isCrowd ? undefined : lastStateOf(session, id))
  const host = session.hostOf(id)
  const isAbandoned = host !== null && !host.isBot && host.presence !== 'present'
  return { id, status, isHonest, state, previousState, ...(isAbandoned && { isAbandoned }) }
}

/** A node's state just before it crashed. Undefined if it lost its disk. */
function lastStateOf({ history, position }: LabSession, id: PeerId): unknown {
  for (let index = position - 1; index >= 0; index--) {
    const event = history.events[index]!
    if (event.type === 'step' && event.node === id) return history.nodeAt(id, index + 1).node
    if (
      event.type === 'fault' &&
      event.fault.type === 'crash' &&
      event.fault.node === id &&
      event.fault.disk === 'lost'
    )
      break
  }
  return undefined
}

/** Omits messages lost on a cut link, since the cut itself is drawn. */
function messagesAt(session: LabSession, arrivalTimes: MessageArrivalTimes): readonly MessageMoment[] {
  const conditions = session.history.networkConditionsAt(session.position)
  const { messages, lost } = networkTrafficAt(session, message => arrivalTimes.arrivalMsOf(session.run, message))
  // A message that is dropped as it is sent has a progress of 1 right away.
  const travelling = messages.filter(
    ({ message: { from, to }, progress }) => progress < 1 || !isLinkCut(conditions, from, to),
  )
  return [
    ...travelling.map(({ message, progress }) => ({
      id: `${message.cause} ${message.to}`,
      from: message.from,
      to: message.to,
      body: message.body,
      progress,
      arrivalMs: progress === 0 ? (message.end?.atMs ?? arrivalTimes.arrivalMsOf(session.run, message)) : undefined,
      isLost: false,
    })),
    ...lost
      .filter(({ from, to }) => !isLinkCut(conditions, from, to))
      .map(({ from, to, body, index, progress }) => ({
        id: `lost ${index}`,
        from,
        to,
        body,
        progress,
        isLost: true,
      })),
  ]
}
