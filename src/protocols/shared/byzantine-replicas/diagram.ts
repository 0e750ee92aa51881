// Diagram helpers shared by PBFT and HotStuff: request labels and colors, and a request's cost in messages and message
// delays.

import type { KeyValueCommand, KeyValueResponse } from '../../../algorithms.ts'
import {
  type ClusterMoment,
  type Diagram,
  type DiagramNode,
  type DisplayNames,
  type Hue,
  hues,
  type NodeMoment,
  type PeerId,
  type TraceEvent,
} from '../../../protocol.ts'
import { findCachedResponse } from '../replicated-logs/exactly-once.ts'
import { buyerIn } from '../replicated-logs/theatre-seats.ts'
import type { ReplicaNode } from './replica-node.ts'
import type { ProposedRequest } from './signed-requests.ts'

/** Labels shared by both diagrams. */
export const replicaNames: DisplayNames = {
  liesAsLeader: 'Byzantine leader',
  traitor: 'Byzantine',
  soldTo: 'sold to {buyer}',
  refusedTo: '{buyer}: seat taken',
  wants: 'wants {leader}',
  reads: 'read',
  lookedUp: 'executed a read',
  nobody: 'nobody',
  message: 'message',
  messages: 'messages',
  inARow: 'message delays',
  replicaCount: 'replicas',
}

/** Labels and colors each request by its buyer. */
export function buyerSigns(buyers: readonly string[], text: ClusterMoment['text']) {
  const buyerOf = (request: ProposedRequest | undefined): string => {
    const buyer = request ? buyerIn(request.command as KeyValueCommand) : ''
    return buyer === null ? text('reads') : buyer || text('nobody')
  }
  const hueOf = (request: ProposedRequest | undefined): Hue | undefined => {
    const place = buyers.indexOf(buyerOf(request))
    return place < 0 ? undefined : hues[place % hues.length]
  }
  /** The result of executing the request. */
  const outcomeOf = (request: ProposedRequest, isRefused: boolean): Omit<DiagramNode, 'id'> => {
    const [hue, buyer] = [hueOf(request), buyerOf(request)]
    if (isRefused) return { hue, fill: 'empty', caption: text('refusedTo', { buyer }) }
    const isLookup = request && buyerIn(request.command as KeyValueCommand) === null
    return { hue, fill: 'full', caption: isLookup ? text('lookedUp') : text('soldTo', { buyer }) }
  }
  return { buyerOf, hueOf, outcomeOf }
}

/** Recent sales that failed because the seat was taken, recorded per replica. */
export type RefusedSales = Set<string>

/** Enough for all blocks of a diagram, among thirty replicas. */
const refusedSalesMax = 256

/**
 * Reads results from REPLY messages. A replica sends none to its own client, so `hasRefusedSale` checks its cache too.
 */
export function observeRefusedSales(refused: RefusedSales, event: TraceEvent): void {
  if (event.type !== 'step') return
  for (const effect of event.effects) {
    if (effect.type !== 'send' || effect.message.type !== 'reply') continue
    const { sequenceNumber, result } = effect.message
    if (isRefusal((result as { readonly response?: unknown }).response))
      refused.add(`${event.node} ${effect.to} ${sequenceNumber}`)
    const [oldest] = refused
    if (refused.size > refusedSalesMax) refused.delete(oldest!)
  }
}

export function hasRefusedSale(
  { id, state }: NodeMoment<ReplicaNode>,
  request: ProposedRequest,
  refused: RefusedSales,
): boolean {
  if (request === null) return false
  const record = state?.clients.find(({ client }) => client === request.client)
  const cached = record && findCachedResponse(record, request.sequenceNumber)
  return cached ? isRefusal(cached.response) : refused.has(`${id} ${request.client} ${request.sequenceNumber}`)
}

const isRefusal = (response: unknown): boolean => (response as KeyValueResponse | null | undefined)?.type === 'differs'

/** The messages for the latest request. */
export interface RequestCost {
  sentCount: number
  /** The number of message delays: the longest causal chain of messages before the response. */
  inARow: number
  isAnswered: boolean
  /** The links used between replicas, such as `n1 n2`, each with the causal depth of its latest message. */
  readonly links: Map<string, number>
  /** The length of the chain that led to each event, by index. */
  readonly lengths: Map<number, number>
}

export const noCost = (): RequestCost => ({
  sentCount: 0,
  inARow: 0,
  isAnswered: false,
  links: new Map(),
  lengths: new Map(),
})

/** Enough for one request among fifty replicas. */
const eventsMax = 10_000

export function observeCost(cost: RequestCost, event: TraceEvent): void {
  if (event.type !== 'step' && event.type !== 'synced') return
  const { index, cause } = event
  if (event.type === 'step' && event.input.type === 'request') {
    Object.assign(cost, { sentCount: 0, inARow: 0, isAnswered: false })
    cost.links.clear()
    cost.lengths.clear()
  }
  const before = cost.lengths.get(cause ?? -1) ?? 0
  const length = before + (event.type === 'step' && event.input.type === 'message' ? 1 : 0)
  if (cost.lengths.size < eventsMax) cost.lengths.set(index, length)
  if (event.type === 'synced') return
  if (event.input.type === 'message' && event.input.message.type !== 'request' && event.input.message.type !== 'reply')
    cost.links.set(`${event.input.from} ${event.node}`, length)
  if (!cost.isAnswered) cost.inARow = Math.max(cost.inARow, length)
  for (const effect of event.effects) {
    if (effect.type === 'respond') Object.assign(cost, { inARow: length, isAnswered: true })
    if (effect.type === 'send') cost.sentCount++
  }
}

/** The fault-free message count, when the client runs on a replica other than the leader. */
export const messagesPerRequest = {
  /** Two all-to-all phases. */
  PBFT: (replicas: number): number => 1 + (replicas - 1) * (2 * replicas + 1),
  /** Four blocks from the leader to all, with the votes for them, and the answers. */
  HotStuff: (replicas: number): number => 1 + (replicas - 1) * 9,
} as const

const clusterSizes = [4, 7, 10, 13]

/** Includes replicas that have no state, because they have not started yet or have lost their disk. */
export function replicasIn<Node extends Pick<ReplicaNode, 'replicas'>>({
  nodes,
  options,
}: Pick<ClusterMoment<any, Node>, 'nodes' | 'options'>): readonly NodeMoment<Node>[] {
  const configured = (options as { readonly replicas: readonly PeerId[] | null }).replicas
  const replicas = configured ?? nodes.find(({ state }) => state !== undefined)?.state?.replicas
  return replicas === undefined ? nodes : nodes.filter(({ id }) => replicas.includes(id))
}

/** Larger clusters without Byzantine replicas show the message cost instead of individual votes. */
export const isCostShown = (replicas: readonly NodeMoment[]): boolean =>
  replicas.length > clusterSizes[0]! && replicas.every(({ isHonest }) => isHonest)

export function drawCost(
  protocol: keyof typeof messagesPerRequest,
  { sentCount, inARow, isAnswered, links }: RequestCost,
  nodes: readonly DiagramNode[],
  replicaCount: number,
  text: ClusterMoment['text'],
): Diagram {
  const [largest] = clusterSizes.slice(-1) as [number]
  const latest = Math.max(...links.values())
  // Until the response arrives, show only the latest phase, or every arrow would soon point both ways.
  const shown = [...links].filter(([, length]) => isAnswered || length === latest)
  return {
    type: 'column',
    parts: [
      {
        type: 'row',
        parts: [
          { type: 'metric', value: sentCount, text: text(sentCount === 1 ? 'message' : 'messages') },
          { type: 'metric', value: inARow, text: text('inARow') },
        ],
      },
      {
        type: 'row',
        parts: [
          {
            type: 'network',
            nodes,
            messages: shown.map(([link]) => {
              const [from, to] = link.split(' ') as [PeerId, PeerId]
              return { id: link, from, to }
            }),
          },
          {
            type: 'chart',
            x: { text: text('replicaCount'), ticks: clusterSizes },
            y: { text: text('messages'), ticks: [0, 200, 400] },
            now: replicaCount,
            series: Object.entries(messagesPerRequest).map(([name, count]) => ({
              text: name,
              ...(name === protocol && ({ hue: 'blue' } as const)),
              points: Array.from({ length: largest - 3 }, (_, index) => [index + 4, count(index + 4)] as const),
            })),
          },
        ],
      },
    ],
  }
}
