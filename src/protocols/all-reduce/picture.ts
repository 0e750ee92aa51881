// The picture of all-reduce: how many laptops have added theirs to each part, and who carries how much.

import type { PeerId } from '../../core/ids.ts'
import type { DisplayNames } from '../../lab/localized-formatter.ts'
import type { ProtocolPicture } from '../../lab/protocol-picture.ts'
import type { PictureCell } from '../../pictures/model/marks.ts'
import { modelSize, recognise } from './perceptron.ts'
import { type AllReduceNode, type AllReduceOptions, partAt } from './protocol.ts'
import type { AllReduce } from './schemas.ts'

/** Phrases of the picture, and names that all views share with it. */
export const names: DisplayNames = {
  recognised: ['of {count} digits recognised', 'de {count} cifras reconocidas', 'de {count} algarismos reconhecidos'],
  carried: [
    'models sent by the busiest laptop, in each round',
    'modelos que envía el portátil más ocupado, por ronda',
    'modelos que o notebook mais ocupado envia, por rodada',
  ],
  knows: ['recognises {count}', 'reconoce {count}', 'reconhece {count}'],
  drew: ['drew {digits}', 'dibujó {digits}', 'desenhou {digits}'],
  latestGuess: [
    'takes the drawing for a {digit}',
    'cree que el dibujo es un {digit}',
    'acha que o desenho é um {digit}',
  ],
  modelPart: ['part {number}', 'parte {number}', 'parte {number}'],
  wholeModel: ['whole model', 'modelo entero', 'modelo inteiro'],
  added: ['{added} of {count}', '{added} de {count}', '{added} de {count}'],
}

interface Memory {
  /** Numbers that each laptop has sent. */
  readonly sent: Map<string, number>
  rounds: number
  /** Laptops between two rounds. They show the complete sum, although their state is that of the next round already. */
  readonly pausing: Set<string>
  /** The latest one of each laptop. In the caption of a live run, the next round replaces it before anybody has read it. */
  readonly guesses: Map<string, number>
}

export const picture: ProtocolPicture<AllReduce, AllReduceNode, Memory> = {
  memory: () => ({ sent: new Map(), rounds: 0, pausing: new Set(), guesses: new Map() }),

  observe(memory, event) {
    if (event.type !== 'step') return
    if (event.input.type === 'timer') memory.pausing.delete(event.node)
    for (const effect of event.effects) {
      if (effect.type === 'emit' && effect.event.type === 'learned') {
        memory.rounds = Math.max(memory.rounds, effect.event.round)
        memory.pausing.add(event.node)
      }
      if (effect.type === 'emit' && effect.event.type === 'guessed') memory.guesses.set(event.node, effect.event.digit)
      if (effect.type !== 'send') continue
      const { message } = effect
      const values =
        message.type === 'addUp'
          ? message.values
          : message.type === 'getPartReply' || message.type === 'addUpReply'
            ? message.answer.values
            : null
      memory.sent.set(event.node, (memory.sent.get(event.node) ?? 0) + (values?.length ?? 0))
    }
  },

  draw({ nodes, messages, memory, text, ...moment }) {
    const { topology } = moment.options as AllReduceOptions
    const drawings = nodes.flatMap(({ state }) => state?.saved.drawings ?? [])
    const knownTo = ({ saved: { weights } }: AllReduceNode) =>
      drawings.filter(({ pixels, digit }) => recognise(weights, pixels) === digit).length
    const known = nodes.map(({ state }) => (state === undefined ? 0 : knownTo(state)))
    const models = Math.max(0, ...memory.sent.values()) / modelSize / Math.max(1, memory.rounds)
    const stateOf = new Map(nodes.map(({ id, state }) => [id as string, state]))
    const partCount = Math.max(0, ...nodes.map(({ state }) => state?.current.members.length ?? 0))
    const columns =
      topology === 'star'
        ? [text('wholeModel')]
        : Array.from({ length: partCount }, (_, index) => text('modelPart', { number: index + 1 }))

    return {
      node({ id, state }) {
        if (state === undefined) return {}
        const digits = [...new Set(state.saved.drawings.map(({ digit }) => digit))].sort().join(', ')
        const digit = memory.guesses.get(id)
        const phrases = [
          ...(digits === '' ? [] : [text('drew', { digits })]),
          text('knows', { count: knownTo(state) }),
          ...(digit === undefined ? [] : [text('latestGuess', { digit })]),
        ]
        return { caption: phrases.join('; ') }
      },

      cluster: signs => ({
        type: 'column',
        parts: [
          {
            type: 'row',
            parts: [
              { type: 'metric', value: Math.max(...known), text: text('recognised', { count: drawings.length }) },
              { type: 'metric', value: Math.round(10 * models) / 10, text: text('carried') },
            ],
          },
          {
            type: 'cells',
            columns,
            rows: signs.map(sign => ({ header: sign, cells: partsOf(stateOf.get(sign.id), sign.id) })),
            messages: messages.map(({ id, from, to, progress, isLost }) => ({ id, from, to, progress, isLost })),
          },
        ],
      }),
    }

    /** So many laptops have added theirs. */
    function cellOf(added: number, count: number): PictureCell {
      const shown = text('added', { added, count })
      if (added === count) return { text: shown, hue: 'green' }
      return added > 1 ? { text: shown, hue: 'blue' } : { text: shown, status: 'pending' }
    }

    function partsOf(node: AllReduceNode | undefined, id: string): readonly PictureCell[] {
      if (node === undefined) return []
      const { members, step } = node.current
      const count = members.length
      if (memory.pausing.has(id) && node.previous !== null) return columns.map(() => cellOf(count, count))
      if (topology === 'star') return [cellOf(node.collected.size + 1, count)]
      const added = Array<number>(count).fill(1)
      const place = members.indexOf(id as PeerId)
      for (let taken = 0; taken < step; taken++) added[partAt(place, taken, count)] = Math.min(count, taken + 2)
      return added.map(number => cellOf(number, count))
    }
  },
}
