// The diagram shows each node's balance over time, with payments and markers as arrows. The color changes at the cut.

import type {
  ClusterMoment,
  Diagram,
  DiagramMessage,
  DiagramNode,
  DisplayNames,
  Hue,
  LanesPart,
  MessageMoment,
  MomentDiagram,
  PeerId,
  ProtocolDiagram,
} from '../../protocol.ts'
import type { SnapshotNode, SnapshotOptions } from './node-state.ts'
import type { Snapshot } from './schemas.ts'

/** A payment's amount, or the type of a control message. */
type MessageContent = number | 'marker' | 'rollBack'

interface BalanceEvent {
  readonly id: string
  readonly node: PeerId
  readonly atMs: number
  /** The change in the balance. */
  readonly change: number
  /** The number of snapshots so far, including this event. */
  readonly round: number
  /** The number of rollbacks so far, including this event. */
  readonly epoch: number
  /** For a rollback, the time of the restored checkpoint. */
  readonly undoesFromMs: number | null
  readonly isNoted: boolean
  /** For a checkpoint, its number. */
  readonly copy: number | null
  /** For a snapshot, the recorded balance. */
  readonly counted: number | null
  /** The node has crashed, and has not restarted. */
  readonly isDown: boolean
  /** The event that caused it, and its message. */
  readonly cause: { readonly id: string; readonly says: MessageContent } | null
}

interface BalanceHistory {
  readonly events: BalanceEvent[]
  readonly rounds: Map<PeerId, number>
  startMs: number
  /** Payments that were lost or rejected as out of order, by ID. They will be retransmitted. */
  readonly lost: Map<string, { readonly to: PeerId; readonly atMs: number; readonly isEarly: boolean }>
  readonly epochs: Map<PeerId, number>
  /** The recovery line, for the nodes that have yet to roll back. */
  line: Map<PeerId, number>
}

const paymentId = (from: PeerId, to: PeerId, number: number, epoch: number): string =>
  `${from} pays ${to} ${number} ${epoch}`
const countId = (node: PeerId, round: number, epoch: number): string => `${node} counts ${round} ${epoch}`
const rollbackId = (node: PeerId, epoch: number): string => `${node} goes back ${epoch}`

/** Checkpoint 0 is the start of the run, or the latest rollback. */
const timeOfCopy = ({ events, startMs }: BalanceHistory, node: PeerId, copy: number): number =>
  events.findLast(event => event.node === node && (event.copy === copy || event.undoesFromMs !== null))?.atMs ?? startMs

const emptyHistory = (): BalanceHistory => ({
  events: [],
  rounds: new Map(),
  startMs: 0,
  lost: new Map(),
  epochs: new Map(),
  line: new Map(),
})

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  countedCoins: 'coins recorded: {parts}',
  countedOnTheWay: 'coins recorded: {parts}, and {coins} in transit',
  wrongSum: '{found}, but the true total is {all}',
  overtaking: '{coins}, crosses the cut',
  tooEarly: '{coins}, out of order',
  soFar: '{found} (in progress)',
  beforeCount: 'balance before the cut',
  afterCount: 'balance after the cut',
  marker: 'marker',
  rollBack: 'rollback',
  callFirst: 'Let the marker arrive first',
  'callFirst.outcome':
    'The payment now arrives after the marker, so its 4 coins are recorded once. The snapshot still misses {n3}’s 3 coins, which were in transit.',
  coinsFirst: 'Let the payment overtake the marker',
  'coinsFirst.outcome':
    'The channel is no longer FIFO: a payment of 4 overtook the marker, so both {n2} and {n1} recorded those coins.',
}

/** The color alternates with each snapshot. */
const hueIn = (round: number): Hue => (round % 2 === 0 ? 'blue' : 'vermillion')

const nothing = {
  change: 0,
  isNoted: false,
  copy: null,
  counted: null,
  isDown: false,
  cause: null,
  undoesFromMs: null,
} as const

/** A marker and an overtaking payment cross near the sender, so their labels sit closer to the receiver. */
const [markerTextAt, overtakingTextAt] = [0.72, 0.64]

/** At time 0 the bars would have no width, so they get this share of the time axis to show the initial balances. */
const firstBarShare = 0.08

/** Older events are dropped to save space. */
const eventsMax = 24

export const diagram: ProtocolDiagram<Snapshot, SnapshotNode, BalanceHistory> = {
  memory: emptyHistory,
  observe(memory, event) {
    if (event.type === 'lost' && event.message.type === 'payment') {
      const { from, to, message, atMs } = event
      memory.lost.set(paymentId(from, to, message.number, message.epoch), { to, atMs, isEarly: false })
    }
    if (event.type === 'fault' && (event.fault.type === 'crash' || event.fault.type === 'restart')) {
      const [{ atMs }, { node, type }] = [event, event.fault]
      const round = memory.rounds.get(node) ?? 0
      const epoch = memory.epochs.get(node) ?? 0
      memory.events.push({
        ...nothing,
        id: `${node} ${type} ${atMs}`,
        node,
        atMs,
        round,
        epoch,
        isDown: type === 'crash',
      })
    }
    if (event.type !== 'step') return
    const { node, atMs, input, effects } = event
    if (input.type === 'message' && input.message.type === 'payment' && effects.length === 0) {
      const { number, epoch } = input.message
      if (epoch === (memory.epochs.get(node) ?? 0))
        memory.lost.set(paymentId(input.from, node, number, epoch), { to: node, atMs, isEarly: true })
    }
    for (const effect of effects) {
      if (effect.type !== 'emit' || effect.event.type === 'summedUp') continue
      const { event } = effect
      if (event.type === 'foundLine') {
        memory.line = new Map(event.line)
        continue
      }
      const isRollback = event.type === 'wentBack'
      const round = isRollback ? 0 : (memory.rounds.get(node) ?? 0) + (event.type === 'counted' ? 1 : 0)
      const epoch = isRollback ? event.epoch : (memory.epochs.get(node) ?? 0)
      memory.rounds.set(node, round)
      memory.epochs.set(node, epoch)
      const common = { ...nothing, node, atMs, round, epoch }
      if (event.type === 'paid') {
        memory.events.push({ ...common, id: paymentId(node, event.to, event.number, epoch), change: -event.coins })
      } else if (event.type === 'wentBack') {
        const [change, undoesFromMs] = [event.coins - event.coinsBefore, timeOfCopy(memory, node, event.copy)]
        const cause =
          input.type === 'message' && input.message.type === 'rollBack'
            ? { id: rollbackId(input.from, epoch), says: 'rollBack' as const }
            : null
        memory.line.delete(node)
        memory.events.push({ ...common, id: rollbackId(node, epoch), change, undoesFromMs, cause })
      } else if (event.type === 'savedCopy') {
        memory.events.push({ ...common, id: `${node} copy ${event.number} ${epoch}`, copy: event.number })
      } else if (event.type === 'gotCoins') {
        const { coins, isNoted, peer, number } = event
        const cause = { id: paymentId(peer, node, number, epoch), says: coins }
        memory.lost.delete(cause.id)
        memory.events.push({ ...common, id: `${cause.id} got`, change: coins, isNoted, cause })
      } else {
        const isCalled = input.type === 'message' && input.message.type === 'marker'
        const cause = isCalled ? { id: countId(input.from, round, epoch), says: 'marker' as const } : null
        memory.events.push({ ...common, id: countId(node, round, epoch), counted: event.coins, cause })
      }
    }
    if (memory.events.length <= eventsMax) return
    memory.events.splice(0, memory.events.length - eventsMax)
    memory.startMs = memory.events[0]!.atMs
    for (const id of memory.lost.keys()) if (!memory.events.some(event => event.id === id)) memory.lost.delete(id)
  },
  draw,
}

type Lane = LanesPart['lanes'][number]
type Span = NonNullable<Lane['spans']>[number]

function draw(moment: ClusterMoment<Snapshot, SnapshotNode, BalanceHistory>): MomentDiagram<SnapshotNode> {
  const { nodes, memory, atMs, endMs, text } = moment
  const { events, startMs } = memory
  const onTheWay = moment.messages.flatMap(arrivalOf)
  const latestEpoch = Math.max(0, ...memory.epochs.values())
  const counting = events.filter(({ epoch }) => epoch === latestEpoch)
  const latestRound = Math.max(0, ...counting.map(({ round }) => round))

  return {
    node: () => ({ role: 'client' }),
    cluster: signs => ({
      type: 'column',
      parts: [
        ...sumOfCount(),
        {
          type: 'lanes',
          end: startMs === 0 ? endMs : (atMs - startMs) * 1.2,
          now: atMs - startMs,
          lanes: signs.map(({ caption: _, ...sign }, index) => laneOf(nodes[index]!, sign)), // Captions would shift the bars.
          messages: [
            ...[...memory.lost].flatMap(([id, { isEarly }]) => {
              const source = events.find(event => event.id === id)
              if (source === undefined) return []
              const message = { ...messageOf(source, `${id} lost`, -source.change), isLost: true }
              return [isEarly ? { ...message, text: text('tooEarly', { coins: -source.change }) } : message]
            }),
            ...events.flatMap(receivedAt),
            ...onTheWay.map(({ message }) => message),
          ],
        },
        ...(latestRound === 0 ? [] : [legend()]),
      ],
    }),
  }

  function receivedAt({ id, cause, round }: BalanceEvent): readonly DiagramMessage[] {
    const source = events.find(event => event.id === cause?.id)
    if (source === undefined) return []
    const message = messageOf(source, id, cause!.says)
    const crossesCut = source.round > round
    if (!crossesCut) return [message]
    return [{ ...message, text: text('overtaking', { coins: cause!.says }), textAt: overtakingTextAt }]
  }

  function messageOf(source: BalanceEvent, to: string, says: MessageContent): DiagramMessage {
    const message = { from: source.id, to }
    return typeof says === 'string'
      ? { ...message, text: text(says), ...(says === 'marker' ? { shortText: 'M', textAt: markerTextAt } : {}) }
      : { ...message, text: `${says}`, shortText: `${says}`, hue: hueIn(source.round) }
  }

  /** For a payment or a node's first marker in flight, returns its arrow and its point of arrival. */
  function arrivalOf(message: MessageMoment<Snapshot>) {
    const { id, to, progress, arrivalMs, isLost } = message
    const cause = causeOf(message)
    const source = events.find(event => event.id === cause?.id)
    if (source === undefined || memory.lost.has(source.id)) return []
    const time = (arrivalMs ?? source.atMs + (atMs - source.atMs) / progress) - startMs
    return [{ to, message: { ...messageOf(source, id, cause!.says), progress, isLost }, event: { id, time } }]
  }

  function causeOf({ from, to, body }: MessageMoment<Snapshot>): BalanceEvent['cause'] {
    if (body.type === 'payment') return { id: paymentId(from, to, body.number, body.epoch), says: body.coins }
    if (body.type === 'marker' && (memory.rounds.get(to) ?? 0) < body.round)
      return { id: countId(from, body.round, body.epoch), says: body.type }
    if (body.type === 'rollBack' && memory.line.has(to)) return { id: rollbackId(from, body.epoch), says: body.type }
    return null
  }

  function laneOf({ id, state }: (typeof nodes)[number], header: DiagramNode): Lane {
    const own = events.filter(({ node }) => node === id)
    let coins = state?.saved.coins ?? 0
    let end = atMs > 0 ? atMs : endMs * firstBarShare
    const spans: Span[] = []
    const copy = memory.line.get(id)
    const isUndone = (fromMs: number): boolean =>
      (copy !== undefined && fromMs >= timeOfCopy(memory, id, copy)) ||
      own.some(({ undoesFromMs, atMs }) => undoesFromMs !== null && undoesFromMs <= fromMs && fromMs < atMs)
    for (const event of own.toReversed()) {
      const isLabelled = event.counted === null && event.copy === null && !event.isDown
      const span = spanOf(event.atMs, end, isLabelled ? `${coins}` : '', event.round)
      spans.unshift(event.isDown ? { ...span, status: 'missing' } : span)
      coins -= event.change
      end = event.atMs
    }
    spans.unshift(spanOf(startMs, end, `${coins}`, (own[0]?.round ?? 0) - (own[0]?.counted == null ? 0 : 1)))
    const count = counting.find(({ node, counted, round }) => node === id && counted !== null && round === latestRound)
    return {
      header,
      spans: spans
        .filter(({ start, end }) => end > start)
        .map(span => (count && span.end === count.atMs - startMs ? { ...span, isChanged: true } : span))
        .map(span => (isUndone(startMs + span.start) ? { ...span, status: 'deleted' } : span)),
      events: [
        ...own.map(({ id, atMs, copy }) => ({
          id,
          time: atMs - startMs,
          ...(copy === null ? {} : ({ result: 'ok', hue: 'green' } as const)),
        })),
        ...onTheWay.flatMap(({ to, event }) => (to === id ? [event] : [])),
        ...[...memory.lost].flatMap(([payment, { to, atMs }]) =>
          to === id ? [{ id: `${payment} lost`, time: atMs - startMs }] : [],
        ),
      ],
    }
  }

  function spanOf(fromMs: number, toMs: number, coins: string, round: number): Span {
    return { start: fromMs - startMs, end: toMs - startMs, text: coins, hue: hueIn(round) }
  }

  function legend(): Diagram {
    return {
      type: 'row',
      parts: [
        { type: 'metric', hue: hueIn(latestRound - 1), text: text('beforeCount') },
        { type: 'metric', hue: hueIn(latestRound), text: text('afterCount') },
      ],
    }
  }

  /** The latest snapshot's total so far. */
  function sumOfCount(): readonly Diagram[] {
    const own = counting.filter(event => event.round === latestRound)
    const parts = nodes.flatMap(
      ({ id }) => own.find(({ node, counted }) => node === id && counted !== null)?.counted ?? [],
    )
    const coins = own.reduce((sum, { isNoted, change }) => sum + (isNoted ? change : 0), 0)
    if (parts.length === 0) return []
    const sum = parts.reduce((sum, part) => sum + part, coins)
    const found = text(coins === 0 ? 'countedCoins' : 'countedOnTheWay', { parts: parts.join(' + '), coins })
    const isDone = parts.length === nodes.length && nodes.every(({ state }) => !state?.saved.part)
    const all = (moment.options as SnapshotOptions).coins * nodes.length
    const result = sum === all ? found : text('wrongSum', { found, all })
    return [{ type: 'metric', value: sum, text: isDone ? result : text('soFar', { found }) }]
  }
}
