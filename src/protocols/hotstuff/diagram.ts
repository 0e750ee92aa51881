// Draws HotStuff's proposals and votes next to the chain, with each block colored by its buyer. A larger cluster
// without faults switches to message counts after its first response.

import type { KeyValueCommand } from '../../algorithms.ts'
import type {
  BlockchainPart,
  ClusterMoment,
  DiagramMessage,
  DisplayNames,
  Message,
  MessageMoment,
  MomentDiagram,
  PeerId,
  ProtocolDiagram,
} from '../../protocol.ts'
import {
  buyerSigns,
  drawCost,
  hasRefusedSale,
  isCostShown,
  noCost,
  observeCost,
  observeRefusedSales,
  type RefusedSales,
  type RequestCost,
  replicaNames,
  replicasIn,
} from '../shared/byzantine-replicas/diagram.ts'
import { primaryOf } from '../shared/byzantine-replicas/replica-node.ts'
import type { ProposedRequest } from '../shared/byzantine-replicas/signed-requests.ts'
import { buyerIn } from '../shared/replicated-logs/theatre-seats.ts'
import { type HotStuffNode, idOf } from './node-state.ts'
import type { Block, HotStuff } from './schemas.ts'

export const names: DisplayNames = {
  ...replicaNames,
  blocks: 'blocks',
  request: 'REQUEST',
  proposal: 'PROPOSAL',
  vote: 'VOTE',
  newView: 'NEW-VIEW',
  inView: 'view {view}',
  hasQc: 'QC',
  isLocked: 'locked',
}

/** More blocks would not fit side by side. */
const blocksShownMax = 8
const buyersMax = 12

interface Memory {
  readonly cost: RequestCost
  hasResponded: boolean
  readonly refused: RefusedSales
  /** The blocks that were proposed lately, by hash. */
  readonly blocks: Map<string, Block>
  /** The last request that each replica executed. */
  readonly sold: Map<PeerId, ProposedRequest>
  /** In order of first appearance, which determines their colors. */
  buyers: readonly string[]
  /** The delivered messages of the current step, such as all votes for one block. */
  received: readonly MessageMoment<HotStuff>[]
}

export const diagram: ProtocolDiagram<HotStuff, HotStuffNode, Memory> = {
  memory: () => ({
    cost: noCost(),
    hasResponded: false,
    refused: new Set(),
    blocks: new Map(),
    sold: new Map(),
    buyers: [],
    received: [],
  }),
  observe(memory, event) {
    observeCost(memory.cost, event)
    memory.hasResponded ||= memory.cost.isAnswered
    observeRefusedSales(memory.refused, event)
    if (event.type !== 'step') return
    const { node, input, effects, cause } = event
    const asked = input.type === 'request' ? input.request : input.type === 'message' ? requestOf(input.message) : null
    const buyer = asked && buyerIn(asked.command as KeyValueCommand)
    if (buyer && !memory.buyers.includes(buyer)) memory.buyers = [...memory.buyers, buyer].slice(-buyersMax)
    for (const effect of effects)
      if (effect.type === 'emit' && effect.event.type === 'executed' && effect.event.request !== null)
        memory.sold.set(node, effect.event.request)
    if (input.type !== 'message' || subjectOf(input.message) === null) return
    const { from, message: body } = input
    if (body.type === 'proposal') rememberBlock(memory, body.block)
    const others = memory.received.filter(
      other => subjectOf(other.body) === subjectOf(body) && (other.from !== from || other.to !== node),
    )
    memory.received = [...others, { id: `${cause} ${node}`, from, to: node, body, progress: 1, isLost: false }]
  },
  draw,
}

function rememberBlock({ blocks }: Memory, block: Block): void {
  blocks.set(idOf(block).hash, block)
  const [oldest] = blocks.keys()
  if (blocks.size > blocksShownMax) blocks.delete(oldest!)
}

function requestOf(body: Message<HotStuff>): ProposedRequest {
  return body.type === 'request' ? body.request : body.type === 'proposal' ? body.block.request : null
}

/** Groups the messages of one step. Returns null for messages that we do not draw. */
function subjectOf(body: Message<HotStuff>): string | null {
  if (body.type === 'proposal' || body.type === 'vote') return `${body.type} ${body.block.view} ${body.block.height}`
  return body.type === 'newView' ? `newView ${body.view}` : null
}

function draw(moment: ClusterMoment<HotStuff, HotStuffNode, Memory>): MomentDiagram<HotStuffNode> {
  const { nodes, text } = moment
  const { cost, refused, blocks, sold, buyers, received } = moment.memory
  const { buyerOf, hueOf, outcomeOf } = buyerSigns(buyers, text)
  const replicas = replicasIn(moment)
  const showsCost = moment.memory.hasResponded && isCostShown(replicas)
  const honest = replicas.flatMap(({ isHonest, state }) => (isHonest && state ? state : []))
  const certified = new Set(replicas.map(({ state }) => state?.durable.highest.block.hash))
  for (const { justify } of blocks.values()) certified.add(justify.block.hash)

  return {
    node(node) {
      const { id, isHonest, state } = node
      if (state === undefined) return {}
      if (!state.replicas.includes(id)) return { role: 'client' }
      const { view, isViewActive } = state.durable
      const isLeader = isViewActive && primaryOf(state, view) === id
      if (!isHonest) return { fill: 'empty', caption: text(isLeader ? 'liesAsLeader' : 'traitor') }
      const sign = {
        ...(isLeader && ({ role: 'leader', detail: text('inView', { view }) } as const)),
        ...(!isViewActive && { detail: text('wants', { leader: primaryOf(state, view) }) }),
      }
      const request = sold.get(id)
      if (request === undefined || showsCost) return { ...sign, fill: request ? 'full' : 'light' }
      return { ...sign, ...outcomeOf(request, hasRefusedSale(node, request, refused)) }
    },

    cluster(signs) {
      if (showsCost) return drawCost('HotStuff', cost, signs, replicas.length, text)
      const placed = signs.map((sign, index) => (index === 0 ? { ...sign, isCaptionAbove: true } : sign)) // Arrows run below it.
      const network = { type: 'network', nodes: placed, partitions: moment.partitions, messages: messages() } as const
      return { type: 'row', parts: [network, { type: 'blockchain', label: text('blocks'), blocks: chain() }] }
    },
  }

  /** The messages of the current step, and client requests in flight. */
  function messages(): readonly DiagramMessage[] {
    const subject = received[0] ? subjectOf(received[0].body) : null
    const inFlight = moment.messages.filter(({ body }) => body.type === 'request' || subjectOf(body) === subject)
    return [...received, ...inFlight].map(({ body, ...message }) => {
      const request = requestIn(body)
      const isForged = nodes.find(({ id }) => id === message.from)?.isHonest === false
      const name = text(body.type)
      // With little room, a Byzantine sender's messages show the buyer, so that equivocation is visible.
      const label = request
        ? { text: `${name} ${buyerOf(request)}`, shortText: isForged ? buyerOf(request) : name }
        : { text: name }
      return { ...message, isForged, ...label, ...(request && { hue: hueOf(request) }) }
    })
  }

  function requestIn(body: Message<HotStuff>): ProposedRequest {
    return body.type === 'vote' ? (blocks.get(body.block.hash)?.request ?? null) : requestOf(body)
  }

  function chain(): BlockchainPart['blocks'] {
    const lastSold = Math.max(0, ...honest.map(({ lastExecuted }) => lastExecuted))
    const isRefused = (request: ProposedRequest) =>
      replicas.some(node => node.isHonest && hasRefusedSale(node, request, refused))
    return [...blocks].map(([hash, { justify, request, height }]) => {
      const block = { id: hash, parent: justify.block.hash, ...(request && { hue: hueOf(request) }) }
      const name = request ? `B${height} ${buyerOf(request)}` : `B${height}`
      if (!certified.has(hash)) return { ...block, text: name, status: 'missing' }
      if (height > lastSold) {
        const isLocked = honest.some(({ durable }) => durable.locked.hash === hash)
        return { ...block, text: `${name} ${text(isLocked ? 'isLocked' : 'hasQc')}`, status: 'pending' }
      }
      if (isRefused(request)) return { ...block, text: buyerOf(request), status: 'lost' }
      return { ...block, text: `${name} ✓`, status: 'committed' }
    })
  }
}
