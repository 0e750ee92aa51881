// Draws the messages for one sequence number, and each replica's progress through the three phases. Each buyer has a
// color.

import type { KeyValueCommand } from '../../algorithms.ts'
import type {
  ClusterMoment,
  DiagramCell,
  DiagramMessage,
  DisplayNames,
  MatrixPart,
  Message,
  MessageMoment,
  MomentDiagram,
  ProtocolDiagram,
  QuorumPart,
} from '../../protocol.ts'
import { faultyMax } from '../shared/byzantine-replicas/decision-functions.ts'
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
import { digestOf, type ProposedRequest } from '../shared/byzantine-replicas/signed-requests.ts'
import { buyerIn } from '../shared/replicated-logs/theatre-seats.ts'
import type { Pbft, ProposalId } from './schemas.ts'
import { pbftDecisions } from './server/decision-functions.ts'
import { type PbftNode, slotAt } from './server/node-state.ts'

/** Labels for the diagram. */
export const names: DisplayNames = {
  ...replicaNames,
  liesAsLeader: 'Byzantine primary',
  primary: 'primary',
  backup: 'backup',
  request: 'REQUEST',
  wants: 'awaiting view {view}',
  slot: 'Seq. no. {sequenceNumber} (f = {f}, quorum {quorum})',
  votesInView: '{replica}, view {view}',
  hasExecuted: '{replica}, executed',
  preparesNeeded: '+ 2f PREPARE',
  commitsNeeded: '2f + 1 COMMIT',
  phases: 'Each honest replica’s progress through the three phases',
  ready: 'VIEW-CHANGE to view {view}',
  signedFor: 'certificate for {buyer}',
  prePrepare: 'PRE-PREPARE',
  prepare: 'PREPARE',
  commit: 'COMMIT',
  viewChange: 'VIEW-CHANGE',
  newView: 'NEW-VIEW',
}

/** How many recent buyers keep their colors. */
const buyersMax = 12

/** The phase of the most recently delivered message, and the messages delivered in it so far. */
interface Phase {
  type: Message<Pbft>['type']
  view: number
  sequenceNumber: number
  received: MessageMoment<Pbft>[]
  /** In order of arrival, which determines their colors. */
  buyers: string[]
  requests: Map<string, ProposedRequest>
  readonly cost: RequestCost
  readonly refused: RefusedSales
}

export const diagram: ProtocolDiagram<Pbft, PbftNode, Phase> = {
  memory: () => ({
    type: 'request',
    view: 0,
    sequenceNumber: 1,
    received: [],
    buyers: [],
    requests: new Map(),
    cost: noCost(),
    refused: new Set(),
  }),
  observe(phase, event) {
    observeCost(phase.cost, event)
    observeRefusedSales(phase.refused, event)
    if (event.type !== 'step') return
    const { input, node, cause } = event
    if (input.type === 'request') {
      const buyer = buyerIn(input.request.command as KeyValueCommand)
      if (buyer && !phase.buyers.includes(buyer)) phase.buyers = [...phase.buyers, buyer].slice(-buyersMax)
    }
    if (input.type !== 'message') return
    const { from, message: body } = input
    const subject = subjectOf(body)
    if (subject === null) return
    const { view, sequenceNumber = phase.sequenceNumber } = subject
    if (body.type === 'prePrepare') remember(phase.requests, body.request)
    if (body.type === 'viewChange') for (const request of body.requests) remember(phase.requests, request)
    if (body.type !== phase.type || view !== phase.view || sequenceNumber !== phase.sequenceNumber) phase.received = []
    Object.assign(phase, { type: body.type, view, sequenceNumber })
    phase.received = phase.received.filter(other => other.from !== from || other.to !== node)
    phase.received.push({ id: `${cause} ${node}`, from, to: node, body, progress: 1, isLost: false })
  },
  draw,
}

/** Remembers recent requests, because PREPARE and COMMIT carry only a digest. */
function remember(requests: Phase['requests'], request: ProposedRequest): void {
  requests.set(digestOf(request), request)
  const [oldest] = requests.keys()
  if (requests.size > 2 * buyersMax) requests.delete(oldest!)
}

/** Null for messages that the diagram leaves out. */
function subjectOf(body: Message<Pbft>): { readonly view: number; readonly sequenceNumber?: number } | null {
  switch (body.type) {
    case 'prePrepare':
      return body
    case 'prepare':
    case 'commit':
      return body.proposal
    case 'viewChange':
      return body.signed.content
    case 'newView': {
      const stable = body.viewChanges.map(({ content }) => content.stable.checkpoint.sequenceNumber)
      return { view: body.view, sequenceNumber: Math.max(0, ...stable) + 1 }
    }
    default:
      return null
  }
}

function draw(moment: ClusterMoment<Pbft, PbftNode, Phase>): MomentDiagram<PbftNode> {
  const { nodes, messages, memory: phase, text } = moment
  const { sequenceNumber } = phase
  const { buyerOf, hueOf, outcomeOf } = buyerSigns(phase.buyers, text)
  const replicas = replicasIn(moment)
  const honest = replicas.filter(({ isHonest, state }) => isHonest && state !== undefined)
  const needed = pbftDecisions.quorum(replicas.length)
  const f = faultyMax(replicas.length)

  return {
    node(node) {
      const { id, isHonest, state } = node
      if (state === undefined) return {}
      if (!state.replicas.includes(id)) return { role: 'client' }
      const { view, isViewActive } = state.durable
      const isLeader = isViewActive && primaryOf(state, view) === id
      if (!isHonest) return { fill: 'empty', caption: text(isLeader ? 'liesAsLeader' : 'traitor') }
      const role = isLeader ? ({ role: 'leader' } as const) : {}
      const request = requestAt(state)
      if (isCostShown(replicas)) return { ...role, fill: state.lastExecuted > 0 ? 'full' : 'light' }
      const wants = isViewActive ? {} : { detail: text('wants', { view }) }
      if (request !== undefined && state.lastExecuted >= sequenceNumber)
        return { ...role, ...wants, ...outcomeOf(request, hasRefusedSale(node, request, phase.refused)) }
      return { ...role, ...wants, hue: hueOf(request), fill: 'light', caption: text(isLeader ? 'primary' : 'backup') }
    },

    cluster(signs) {
      if (isCostShown(replicas)) return drawCost('PBFT', phase.cost, signs, replicas.length, text)
      return {
        type: 'row',
        parts: [
          { type: 'network', nodes: signs, partitions: moment.partitions, messages: messagesOfThisPhase() },
          {
            type: 'column',
            title: text('slot', { sequenceNumber, f, quorum: needed }),
            parts: [phases(), ...viewChange()],
          },
        ],
      }
    },
  }

  /** The request that a replica accepted. If its log entry was discarded, another honest replica may still have it. */
  function requestAt(node: PbftNode): ProposedRequest | undefined {
    const slot = slotAt(node, sequenceNumber)
    if (slot?.accepted) return slot.accepted.request
    const isExecuted = node.lastExecuted >= sequenceNumber
    const agreed = isExecuted ? honest.map(({ state }) => state && slotAt(state, sequenceNumber)?.accepted) : []
    return agreed.find(accepted => accepted)?.request
  }

  function isOfThisPhase(body: Message<Pbft>): boolean {
    const { view, sequenceNumber } = { ...phase, ...subjectOf(body) }
    return body.type === phase.type && view === phase.view && sequenceNumber === phase.sequenceNumber
  }

  function messagesOfThisPhase(): readonly DiagramMessage[] {
    // Messages to Byzantine replicas only add clutter.
    const isShown = ({ body, to }: MessageMoment<Pbft>) =>
      isOfThisPhase(body) && (body.type === 'request' || honest.some(({ id }) => id === to))
    return [...phase.received, ...messages].filter(isShown).map(({ body, ...message }) => {
      const request = requestIn(body)
      const sender = nodes.find(({ id }) => id === message.from)
      const buyer = request === undefined ? '' : buyerOf(request)
      const name = text(body.type)
      // Two lines keep a long name from covering the nodes.
      const label = { text: `${name} ${buyer}`.trim(), shortText: name.replace('-', '-\n') }
      return { ...message, ...label, hue: hueOf(request), isForged: sender?.isHonest === false }
    })
  }

  function requestIn(body: Message<Pbft>): ProposedRequest | undefined {
    if (body.type === 'request' || body.type === 'prePrepare') return body.request
    if (body.type === 'prepare' || body.type === 'commit') return phase.requests.get(body.proposal.digest)
    if (body.type === 'newView') return body.assignments[0]?.request
    return body.type === 'viewChange' ? body.requests[0] : undefined
  }

  function phases(): MatrixPart {
    // The paper's thresholds assume exactly 3f + 1 replicas. Other cluster sizes need larger quorums.
    const votes = needed === 2 * f + 1 ? ['preparesNeeded', 'commitsNeeded'] : ['prepare', 'commit']
    return {
      type: 'matrix',
      label: text('phases'),
      columns: ['prePrepare', ...votes].map(name => text(name)),
      rows: honest.map(({ id, state }) => ({ header: headerOf(id, state!), cells: phasesOf(state!) })),
    }
  }

  /** Names the view that a row's votes belong to, since replicas enter a new view at different times. */
  function headerOf(replica: string, node: PbftNode): string {
    if (node.lastExecuted >= sequenceNumber) return text('hasExecuted', { replica })
    const view = slotAt(node, sequenceNumber)?.accepted?.proposal.view ?? node.durable.view
    return text('votesInView', { replica, view })
  }

  /** The accepted request, then the matching PREPAREs out of 2f, then the matching COMMITs out of 2f + 1. */
  function phasesOf(node: PbftNode): readonly DiagramCell[] {
    const request = requestAt(node)
    const hue = hueOf(request)
    const progress = (count: number, of: number, isDone: boolean): DiagramCell =>
      isDone ? { text: `${of}/${of}`, hue } : { text: `${Math.min(count, of)}/${of}`, hue, status: 'pending' }
    const accepted = { text: request === undefined ? '✓' : buyerOf(request), hue }
    if (node.lastExecuted >= sequenceNumber) return [accepted, progress(0, needed - 1, true), progress(0, needed, true)]

    const slot = slotAt(node, sequenceNumber)
    if (!slot?.accepted) return [{ status: 'missing' }, { status: 'missing' }, { status: 'missing' }]
    const { proposal } = slot.accepted
    const matches = (vote: ProposalId) => pbftDecisions.isVoteFor(vote, proposal)
    const votes = node.votes.get(sequenceNumber)
    const primary = primaryOf(node, proposal.view)
    const prepares = [...(votes?.prepares ?? [])].filter(([by, vote]) => by !== primary && matches(vote.proposal))
    const commits = [...(votes?.commits.values() ?? [])].filter(matches)
    const isPrepared = slot.prepared !== null && matches(slot.prepared.certificate.proposal)
    return [
      accepted,
      progress(prepares.length, needed - 1, isPrepared),
      progress(commits.length, needed, isPrepared && commits.length >= needed),
    ]
  }

  /** While the newest view has not started everywhere: the replicas that asked for it, and the certificate to keep. */
  function viewChange(): readonly QuorumPart[] {
    const view = Math.max(...honest.map(({ state }) => state!.durable.view))
    const ready = honest.filter(({ state }) => state!.durable.view === view)
    if (ready.every(({ state }) => state!.durable.isViewActive)) return []
    const [latest] = honest
      .flatMap(({ state }) => slotAt(state!, sequenceNumber)?.prepared ?? [])
      .sort((left, right) => right.certificate.proposal.view - left.certificate.proposal.view)
    const tallies = [{ header: text('ready', { view }), votes: ready.map(({ id }) => id) }]
    if (latest !== undefined) {
      const hue = hueOf(latest.request)
      const header = text('signedFor', { buyer: buyerOf(latest.request) })
      tallies.push({ header, votes: latest.certificate.endorsements.map(({ by }) => by), ...(hue && { hue }) })
    }
    return [{ type: 'quorum', members: replicas.length, needed, tallies }]
  }
}
