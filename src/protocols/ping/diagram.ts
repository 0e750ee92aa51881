// The ping diagram shows the first node's view of its peers, the result of each round, and the peers' actual state.

import type {
  ClusterMoment,
  DiagramMessage,
  DiagramNode,
  DisplayNames,
  LanesPart,
  MomentDiagram,
  NodeMoment,
  NodesPart,
  PeerId,
  ProtocolDiagram,
} from '../../protocol.ts'
import type { Ping, PingNode, PingOptions } from './protocol.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  observer: 'observer',
  trusted: 'trusted',
  trustedAgain: 'trusted again',
  suspected: 'suspected',
  ping: 'ping',
  pong: 'pong',
  truth: 'actual state',
  forObserver: 'could be',
  or: 'or',
  up: 'running',
  hasSlept: 'was paused for {seconds} s',
  paused: 'paused',
  down: 'crashed',
  roundTrip: 'RTT {ms} ms',
  timeoutOf: 'timeout {ms} ms',
}

/** Limits that keep the diagram readable. */
const [lanesMax, exchangesMax, roundsMax, questionedMax, roundTripsMax] = [6, 20, 60, 2, 3]

interface Round {
  readonly atMs: number
  readonly sequenceNumber: number
  readonly pinged: ReadonlySet<PeerId>
  /** The round-trip time of each peer that replied before the next round. */
  readonly answered: Map<PeerId, number>
}

interface Memory {
  /** Each node's most recent rounds. */
  readonly rounds: Map<PeerId, readonly Round[]>
  readonly pausedAtMs: Map<PeerId, number>
  /** How long each resumed node was paused. */
  readonly sleptMs: Map<PeerId, number>
}

export const diagram: ProtocolDiagram<Ping, PingNode, Memory> = {
  memory: () => ({ rounds: new Map(), pausedAtMs: new Map(), sleptMs: new Map() }),
  observe({ rounds: roundsByNode, pausedAtMs, sleptMs }, event) {
    if (event.type === 'fault') {
      const { fault, atMs } = event
      if (fault.type === 'pause') pausedAtMs.set(fault.node, atMs)
      if (fault.type === 'resume') sleptMs.set(fault.node, atMs - (pausedAtMs.get(fault.node) ?? atMs))
    }
    if (event.type !== 'step') return
    const { node, input, effects, atMs } = event
    const rounds = roundsByNode.get(node) ?? []
    const round = rounds.at(-1)
    if (input.type === 'message' && input.message.type === 'pong')
      if (input.message.sequenceNumber === round?.sequenceNumber && !round.answered.has(input.from))
        round.answered.set(input.from, atMs - round.atMs)
    const pings = effects.filter(effect => effect.type === 'send').filter(({ message }) => message.type === 'ping')
    if (pings.length === 0) return
    const { sequenceNumber } = pings[0]!.message
    const pinged = new Set(pings.map(({ to }) => to))
    roundsByNode.set(node, [...rounds.slice(1 - roundsMax), { atMs, sequenceNumber, pinged, answered: new Map() }])
  },
  draw,
}

function draw(moment: ClusterMoment<Ping, PingNode, Memory>): MomentDiagram<PingNode> {
  const { nodes, messages, memory, atMs, endMs, selected, text } = moment
  const [observer, ...others] = nodes as [NodeMoment<PingNode>, ...NodeMoment<PingNode>[]]
  const { alive, unanswered } = observer.state ?? { alive: new Set<PeerId>(), unanswered: new Set<PeerId>() }
  const rounds = memory.rounds.get(observer.id) ?? []
  const awake = { hue: 'blue', fill: 'light' } as const

  return {
    node({ id }) {
      if (id === observer.id) return { hue: 'blue', caption: text('observer') }
      if (!alive.has(id)) return { label: '?', fill: 'absent', caption: known(id) }
      return { ...awake, caption: known(id), isChanged: isNew(id) }
    },

    cluster: signs => ({
      type: 'row',
      parts: [
        {
          type: 'network',
          nodes: signs.map(placeOf),
          messages: others.slice(0, exchangesMax).flatMap(({ id }) => exchangeWith(id)),
        },
        {
          type: 'column',
          parts: [roundHistory(), ...questioned().map(other => truth(other, signs))],
        },
      ],
    }),
  }

  function isNew(id: PeerId): boolean {
    const { previousState } = observer
    return previousState !== undefined && !previousState.alive.has(id)
  }

  function known(id: PeerId): string {
    if (!alive.has(id)) return text('suspected')
    const isBack = isNew(id) && rounds.slice(0, -1).some(({ answered }) => answered.has(id))
    return text(isBack ? 'trustedAgain' : 'trusted')
  }

  /**
   * Puts the observer on the left and its peers on the right. Peers have no badges, since the observer cannot see
   * faults.
   */
  function placeOf(
    { badge, detail, ...sign }: DiagramNode,
    index: number,
  ): DiagramNode & { readonly x: number; readonly y: number } {
    const timeout = text('timeoutOf', { ms: (moment.options as PingOptions).timeoutMs })
    if (index === 0) return { ...sign, ...(badge && { badge }), detail: detail ?? timeout, x: 14, y: 48 }
    const id = sign.id as PeerId
    const roundTripMs = rounds.findLast(({ answered }) => answered.has(id))?.answered.get(id)
    const hasRoundTrip = roundTripMs !== undefined && alive.has(id) && others.length <= roundTripsMax
    return {
      ...sign,
      caption: known(id),
      ...(hasRoundTrip && { detail: text('roundTrip', { ms: Math.round(roundTripMs) }) }),
      // There is room for a caption below each of two peers, but no more.
      ...(others.length <= 2
        ? { x: 84, y: 18 + 60 * (index - 1) }
        : { x: 66, y: (100 * (index - 0.5)) / others.length, isCaptionBeside: true }),
    }
  }

  /** This round's ping, and its pong if there is one. A resumed node also replies to old pings, which are not drawn. */
  function exchangeWith(other: PeerId): readonly DiagramMessage[] {
    const inFlight = (type: 'ping' | 'pong', from: PeerId, to: PeerId) =>
      messages.findLast(message => message.body.type === type && message.from === from && message.to === to)
    const ping = inFlight('ping', observer.id, other)
    const response = unanswered.has(other) ? inFlight('pong', other, observer.id) : null
    const sent = {
      from: observer.id,
      to: other,
      text: text('ping'),
      hue: 'blue',
      // A suspected peer may still have received the ping.
      progress: alive.has(other) ? (ping?.progress ?? 1) : 1,
      isLost: ping?.isLost ?? false,
    } as const
    if (response === undefined) return [sent]
    return [sent, { from: other, to: observer.id, text: text('pong'), hue: 'blue', progress: response?.progress ?? 1 }]
  }

  function roundHistory(): LanesPart {
    const startMs = rounds.length < roundsMax ? 0 : rounds[0]!.atMs
    const resultOf = (answered: Round['answered'], id: PeerId) => {
      if (answered.has(id)) return { result: 'ok' } as const
      return answered === rounds.at(-1)!.answered && alive.has(id) ? {} : ({ result: 'failed' } as const)
    }
    return {
      type: 'lanes',
      end: endMs - startMs,
      now: atMs - startMs,
      lanes: others.slice(0, lanesMax).map(({ id }) => ({
        header: id,
        events: rounds
          .filter(({ pinged }) => pinged.has(id))
          .map(({ atMs, answered }) => ({ time: atMs - startMs, hue: 'blue', ...resultOf(answered, id) })),
      })),
    }
  }

  /** The most recently suspected peers. If there are none, the selected peer or the last one. */
  function questioned(): readonly NodeMoment<PingNode>[] {
    const lastResponse = ({ id }: NodeMoment) => rounds.findLastIndex(({ answered }) => answered.has(id))
    const silent = others.filter(({ id }) => !alive.has(id)).toSorted((a, b) => lastResponse(b) - lastResponse(a))
    return silent.length > 0
      ? silent.slice(0, questionedMax)
      : [others.find(({ id }) => id === selected) ?? others.at(-1)].filter(other => other !== undefined)
  }

  /** The observer cannot tell whether a stopped peer has crashed or is only paused. */
  function truth(other: NodeMoment<PingNode>, signs: readonly DiagramNode[]): NodesPart {
    const sleptMs = memory.sleptMs.get(other.id)
    const { badge, detail } = signs.find(({ id }) => id === other.id)!
    const states = {
      up: {
        id: other.id,
        ...awake,
        caption: sleptMs === undefined ? text('up') : text('hasSlept', { seconds: Math.round(sleptMs / 100) / 10 }),
        ...(badge ? { badge, detail } : {}),
      },
      paused: { id: other.id, ...awake, badge: 'paused', caption: text('paused') },
      down: { id: other.id, badge: 'crashed', caption: text('down') },
    } as const
    return alive.has(other.id) || other.status === 'up'
      ? { type: 'nodes', title: text('truth'), nodes: [states[other.status]] }
      : { type: 'nodes', title: text('forObserver'), nodes: [states.down, states.paused], separator: text('or') }
  }
}
