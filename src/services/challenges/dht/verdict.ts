// Compares the players' lookups with the protocol's, and with log n.

import type { Translator } from '../../../locales/translator.ts'
import type { Result, Verdict } from '../challenge.ts'
import { type DhtParts, nodeCount, replicaCount, type Tally } from './rules.ts'

type Outcome = DhtParts['outcome']

/** One line of the comparison, with means per lookup. */
export interface Row {
  readonly kind: 'players' | 'protocol' | 'theory'
  readonly label: string
  readonly requests: number
  readonly timeouts: number
}

const logN = Math.log2(nodeCount)
/** The expected position of the first replica when the other nodes are asked in random order. */
const blindRequests = nodeCount / (replicaCount + 1)

const meansOf = ({ lookups, requests, timeouts }: Tally) => ({
  requests: requests / (lookups || 1),
  timeouts: timeouts / (lookups || 1),
})

export const decimalOf = (value: number, t: Translator): string =>
  value.toLocaleString(t.language, { minimumFractionDigits: 1, maximumFractionDigits: 1 })

export function rowsOf({ t, game, outcome, first }: Result<Outcome>): Row[] {
  const rowsOfGame = (number: number, { players, protocol }: Outcome): Row[] =>
    players.lookups === 0
      ? []
      : [
          { kind: 'players', label: t('You, game {number}', { number }), ...meansOf(players) },
          { kind: 'protocol', label: t('Kademlia, same lookups'), ...meansOf(protocol) },
        ]
  const theory = (label: string, requests: number): Row => ({ kind: 'theory', label, requests, timeouts: 0 })
  return [
    ...(first === null ? [] : rowsOfGame(1, first)),
    ...rowsOfGame(game, outcome),
    theory(t('log₂ of {nodeCount} nodes', { nodeCount }), logN),
    ...(game === 1 ? [theory(t('Trying every node in turn'), blindRequests)] : []),
  ]
}

export function verdictOf(result: Result<Outcome>): Verdict {
  const { t, outcome } = result
  const { started, players, protocol } = outcome
  const values = {
    ...started,
    each: decimalOf(meansOf(players).requests, t),
    share: (started.closest / (started.requests || 1)).toLocaleString(t.language, { style: 'percent' }),
    missed: protocol.lookups - protocol.found,
  }
  const notes = [
    started.requests > 0 && t('{share} of your requests went to the closest ID on offer.', values),
    t('The means cover the lookups in which you found the key.'),
    values.missed > 0 && t('Kademlia gave up on {missed} of them.', values),
  ]
  return {
    headline:
      started.found === 0
        ? t('No key was found')
        : t(
            '{found} of {lookups, plural, one {# lookup} other {# lookups}} succeeded, with {each} requests each',
            values,
          ),
    caption: captionOf(result),
    sections: [
      {
        heading: t('Requests per key'),
        text: notes.filter(Boolean).join(' '),
        table: {
          columns: [t('Lookup'), t('Requests'), t('Timeouts')],
          rows: rowsOf(result).map(({ kind, label, requests, timeouts }) => [
            label,
            decimalOf(requests, t),
            kind === 'theory' ? '–' : decimalOf(timeouts, t),
          ]),
        },
      },
    ],
  }
}

function captionOf({ t, game, outcome: { players, protocol } }: Result<Outcome>): string {
  const point =
    game === 1
      ? t(
          'Asking the closest ID gains at least one bit, which halves the nodes that are left. That takes at most about log₂ n requests.',
        )
      : players.timeouts === 0 && players.lookups > 0
        ? t(
            'By luck, your paths avoided every crashed node. After a timeout, a lookup goes on with the next closest contact.',
          )
        : t(
            'A timeout usually costs only a detour: the next closest contact knows another route, and each key has {replicaCount} replicas.',
            { replicaCount },
          )
  return players.requests < protocol.requests ? `${point} ${t('You beat Kademlia by luck.')}` : point
}
