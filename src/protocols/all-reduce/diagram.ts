// Draws the ring or star, the progress of each chunk, and the bandwidth that a round needs.

import {
  type CellsPart,
  type DiagramCell,
  type DiagramMessage,
  type DiagramNode,
  type DisplayNames,
  type Message,
  type MetricPart,
  type NetworkPart,
  type NodeMoment,
  type ProtocolDiagram,
  pointOnUnitCircle,
  type SwarmPart,
} from '../../protocol.ts'
import { classify, modelSize } from './perceptron.ts'
import { type AllReduce, type AllReduceNode, type AllReduceOptions, partAt, type Round } from './protocol.ts'

/** The diagram's labels, and display names that it shares with the other views. */
export const names: DisplayNames = {
  accuracy: 'Accuracy: {correct}/{count}.',
  reduceScatter: 'Round {round}: reduce-scatter.',
  allGather: 'Round {round}: all-gather.',
  roundDone: 'Round {round} is complete.',
  peakOnRing: 'Each worker sends {models}× the model per round. A star’s hub would send {other}×.',
  peakInStar: 'The hub sends {models}× the model per round. On a ring, each worker would send {other}×.',
  sends: 'sends {models}×',
  ownDigits: 'data: {digits}',
  knows: '{count} correct',
  latestPrediction: 'predicts {digit}',
  chunk: 'chunk {number}',
}

/** The table has one row and one column per worker, so it is shown only for small rings. */
const tableWorkersMax = 6

/** A network part has no room for more nodes. */
const placedNodesMax = 20

interface WorkerMemory {
  numbersSent: number
  rounds: number
  /** The traffic per round in multiples of the model's size, averaged over all rounds so far. */
  modelsPerRound: number | null
  /** The latest prediction. It stays in the diagram because a live run's captions change too quickly. */
  guess: number | null
}

export const diagram: ProtocolDiagram<AllReduce, AllReduceNode, Map<string, WorkerMemory>> = {
  memory: () => new Map(),

  observe(memory, event) {
    if (event.type !== 'step') return
    const worker = memory.get(event.node) ?? { numbersSent: 0, rounds: 0, modelsPerRound: null, guess: null }
    memory.set(event.node, worker)
    for (const effect of event.effects) {
      if (effect.type === 'send') worker.numbersSent += numbersIn(effect.message)
      if (effect.type === 'emit' && effect.event.type === 'guessed') worker.guess = effect.event.digit
    }
    if (!event.effects.some(effect => effect.type === 'emit' && effect.event.type === 'learned')) return
    worker.rounds++
    worker.modelsPerRound = worker.numbersSent / modelSize / worker.rounds
  },

  draw({ nodes, messages, memory, text, ...moment }) {
    const { topology } = moment.options as AllReduceOptions
    const count = nodes.length
    const examples = nodes.flatMap(({ state }) => state?.saved.examples ?? [])
    const knownTo = ({ state }: NodeMoment<AllReduceNode>) =>
      examples.filter(({ pixels, digit }) => state && classify(state.saved.weights, pixels) === digit).length

    return {
      node(node) {
        const models = memory.get(node.id)?.modelsPerRound ?? null
        return {
          hue: topology === 'star' && node.id === nodes[0]!.id ? 'vermillion' : 'blue',
          ...(models !== null && { caption: text('sends', { models: toTenths(models) }) }),
          detail: detailOf(node),
        }
      },

      cluster: signs => ({
        type: 'row',
        parts: [
          networkOf(signs),
          {
            type: 'column',
            parts: [
              { type: 'metric', text: progress() },
              ...(topology === 'ring' && count <= tableWorkersMax ? [chunkTable()] : []),
              peakTraffic(),
            ],
          },
        ],
      }),
    }

    function progress(): string {
      const accuracy = text('accuracy', { correct: Math.max(0, ...nodes.map(knownTo)), count: examples.length })
      const state = nodes.find(({ status }) => status !== 'down')?.state
      if (topology === 'star' || state === undefined) return accuracy
      const { round, step, members } = shownRoundOf(state)
      const steps = members.length - 1
      const phase = step < steps ? 'reduceScatter' : step < 2 * steps ? 'allGather' : 'roundDone'
      return `${text(phase, { round: round + 1 })} ${accuracy}`
    }

    /** Each cell says how many workers' updates are included in one worker's copy of one chunk. */
    function chunkTable(): CellsPart {
      return {
        type: 'cells',
        isCompact: count > 5, // Otherwise narrow layouts would hide the first column.
        columns: nodes.map((_, index) => text('chunk', { number: index + 1 })),
        rows: nodes.map(({ id, state, status }) => {
          if (state === undefined || status === 'down')
            return { header: id, cells: nodes.map(() => ({ status: 'unavailable' })) }
          const { members, step } = shownRoundOf(state)
          const size = members.length
          const included = members.map(() => 1)
          for (let past = 0; past < step; past++)
            included[partAt(members.indexOf(id), past, size)] = Math.min(size, past + 2)
          const cells = included.map(
            (sum): DiagramCell => ({
              text: `${sum}/${size}`,
              ...(sum > 1 && { hue: 'blue' }),
              status: sum === size ? 'committed' : 'pending',
            }),
          )
          return { header: id, cells }
        }),
      }
    }

    /**
     * Shows the latest prediction if there is one. Otherwise shows the worker's data, until it has learned more than
     * that.
     */
    function detailOf(node: NodeMoment<AllReduceNode>): string {
      const digit = memory.get(node.id)?.guess ?? null
      if (digit !== null) return text('latestPrediction', { digit })
      const own = node.state?.saved.examples ?? []
      const known = knownTo(node)
      if (own.length === 0 || known > own.length) return text('knows', { count: known })
      return text('ownDigits', { digits: [...new Set(own.map(({ digit }) => digit))].sort().join(', ') })
    }

    /** This run's topology is measured once a round is complete. The other one uses the formula in the README. */
    function peakTraffic(): MetricPart {
      const [ring, star] = [(2 * (count - 1)) / count, count - 1]
      const [expected, other] = topology === 'ring' ? [ring, star] : [star, ring]
      const measured = nodes.flatMap(({ id }) => memory.get(id)?.modelsPerRound ?? [])
      return {
        type: 'metric',
        text: text(topology === 'ring' ? 'peakOnRing' : 'peakInStar', {
          models: toTenths(measured.length > 0 ? Math.max(...measured) : expected),
          other: toTenths(other),
        }),
      }
    }

    function networkOf(signs: readonly DiagramNode[]): NetworkPart | SwarmPart {
      const inFlight = messages
        .filter(({ body }) => numbersIn(body) > 0)
        .map(({ body: _, ...message }): DiagramMessage => ({ ...message, hue: 'blue' }))
      if (count > placedNodesMax) return { type: 'swarm', nodes: signs, messages: inFlight }
      return {
        type: 'network',
        nodes: signs.map((sign, index) => ({ ...sign, ...placeOf(index) })),
        messages: [...nodes.flatMap(linksOf), ...inFlight],
        aspectRatio: 1.25,
      }
    }

    /** The spokes are rotated so that, with five workers, none crosses the hub's caption. */
    function placeOf(index: number): { readonly x: number; readonly y: number; readonly isCaptionAbove?: boolean } {
      if (topology === 'star' && index === 0) return { x: 50, y: 50 }
      const { x, y } = pointOnUnitCircle(topology === 'star' ? (index - 0.5) / (count - 1) : index / count)
      return {
        x: 50 + 42 * x,
        y: (topology === 'star' ? 50 : 54) + 33 * y,
        isCaptionAbove: y < 0,
      }
    }

    /** On a ring, each link is labeled with the chunk that crosses it next. */
    function linksOf(node: NodeMoment<AllReduceNode>, index: number): readonly DiagramMessage[] {
      const next = nodes[topology === 'star' ? 0 : (index + 1) % count]!
      if (next === node || node.status === 'down' || next.status === 'down') return []
      const link = { id: `link ${node.id}`, from: node.id, to: next.id }
      if (topology === 'star')
        return [link, { id: `link to ${node.id}`, from: next.id, to: node.id, hue: 'vermillion' }]
      const step = node.state?.current.step ?? 0
      return [step === 0 ? link : { ...link, text: text('chunk', { number: partAt(index, step - 1, count) + 1 }) }]
    }
  },
}

/** A finished round stays on screen until the first chunk of the next one arrives. */
const shownRoundOf = ({ current, previous }: AllReduceNode): Round =>
  current.step === 0 ? (previous ?? current) : current

function numbersIn(message: Message<AllReduce>): number {
  if (message.type === 'addUp') return message.values.length
  return message.type === 'getPartReply' || message.type === 'addUpReply' ? (message.response.values?.length ?? 0) : 0
}

const toTenths = (value: number): number => Math.round(10 * value) / 10
