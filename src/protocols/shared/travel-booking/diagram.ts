// The diagram that two-phase commit and sagas share: a travel agent, the services that it books, and its clients.

import {
  type ClusterMoment,
  type Diagram,
  type DiagramMessage,
  type DiagramNode,
  type DisplayNames,
  type Hue,
  hues,
  type IconName,
  type LastReceived,
  type NetworkPart,
  type NodeMoment,
  observeLastReceived,
  peerId,
  type RequestId,
  type TraceEvent,
} from '../../../protocol.ts'

export const journeyNames: DisplayNames = {
  free: 'available',
  has: 'booked for {traveler}',
  travels: 'booked',
  waits: 'waiting',
  refused: 'rejected',
}

const agent = peerId('n1')
/** The most clients that fit in one row. */
const travelersMax = 4
const partIcons: readonly IconName[] = ['plane', 'bed', 'car', 'bicycle']

/** The most recent clients. Their bookings are read from the nodes' state. */
export interface Travelers {
  asked: readonly { readonly name: string; readonly hue: Hue; readonly requestId: RequestId; isRefused: boolean }[]
  readonly received: LastReceived
}

export const noTravelers = (): Travelers => ({ asked: [], received: new Map() })

export function observeTravelers(travelers: Travelers, event: TraceEvent): void {
  observeLastReceived(travelers.received, event)
  if (event.type !== 'step') return
  const { input, effects } = event
  if (input.type === 'request' && input.request.type === 'book') {
    const name = input.request.traveler as string
    const others = travelers.asked.filter(other => other.name !== name).slice(1 - travelersMax)
    const hue = hues.find(hue => others.every(other => other.hue !== hue))!
    travelers.asked = [...others, { name, hue, requestId: input.requestId, isRefused: false }]
  }
  for (const effect of effects)
    if (effect.type === 'respond' && effect.response === false)
      for (const traveler of travelers.asked) traveler.isRefused ||= traveler.requestId === effect.requestId
}

interface JourneyOptions<Node> {
  readonly moment: ClusterMoment<any, Node, Travelers>
  /** Shown even while the agent is down, because it describes the agent's log. */
  readonly agentCaption: string
  /** The client that holds a service's committed booking. */
  ownerOf(state: Node): string | null
  /** The caption for a client with this many bookings, or null unless its trip is partly booked. */
  progressOf?(traveler: string, parts: number): string | null
  /** A service's protocol state, shown next to its name. */
  statusOf(node: NodeMoment<Node>): string | null
}

/** Draws the agent at the top, the services below it, and the clients in the bottom row. */
export function drawJourney<Node>({
  moment,
  agentCaption,
  ownerOf,
  statusOf,
  progressOf = () => null,
}: JourneyOptions<Node>) {
  const { nodes, memory, text } = moment
  const companies = nodes.filter(({ id }) => id !== agent).map(({ id }) => id)
  const hueOf = (name: string) => memory.asked.find(traveler => traveler.name === name)?.hue

  return {
    hueOf,

    /** Draws a node. A booked service takes its client's color. */
    signOf({ id, state, previousState }: NodeMoment<Node>): Omit<DiagramNode, 'id'> {
      if (id === agent) return { role: 'leader', caption: agentCaption }
      const icon = partIcons[companies.indexOf(id)]
      const traveler = state === undefined ? null : ownerOf(state)
      const isChanged = previousState !== undefined && ownerOf(previousState) !== traveler
      if (traveler === null) return { icon, caption: text('free'), isChanged }
      return { icon, hue: hueOf(traveler), fill: 'full', caption: text('has', { traveler }), isChanged }
    },

    cluster: (signs: readonly DiagramNode[], messages: readonly DiagramMessage[]): Diagram => ({
      type: 'column',
      parts: [
        { type: 'network', nodes: signs.map(placeOf), messages },
        { type: 'nodes', nodes: memory.asked.map(({ name, isRefused }) => travelerOf(name, isRefused)) },
      ],
    }),
  }

  function placeOf(sign: DiagramNode): NetworkPart['nodes'][number] {
    const index = companies.indexOf(peerId(sign.id))
    if (index < 0) return { ...sign, caption: agentCaption, x: 50, y: 24, isCaptionAbove: true }
    // The icon replaces the node's name, which captions and properties still refer to.
    const status = statusOf(nodes.find(({ id }) => id === sign.id)!)
    return {
      detail: status === null ? sign.id : `${sign.id}: ${status}`,
      ...sign,
      x: (100 * (index + 0.5)) / companies.length,
      y: 76,
    }
  }

  function travelerOf(name: string, isRefused: boolean): DiagramNode {
    const parts = nodes.filter(({ state }) => state !== undefined && ownerOf(state) === name).length
    const progress = progressOf(name, parts)
    const person = { id: name, role: 'client', hue: hueOf(name) } as const
    if (parts > 0 && progress === null) return { ...person, caption: text('travels') }
    return { ...person, fill: 'empty', caption: progress ?? text(isRefused ? 'refused' : 'waits') }
  }
}
