// The DHT challenge. Players route their own Kademlia lookups, and in the second game a third of the nodes have crashed.

import type { Challenge, Group } from '../challenge.ts'
import { playOut } from '../play-out.ts'
import {
  type DhtParts,
  groupSizeMax,
  type LookupReport,
  nodeCount,
  replicaCount,
  requestsMax,
  roundCount,
  schemas,
  type Tally,
} from './rules.ts'
import { DhtSeat } from './seat.ts'
import { verdictOf } from './verdict.ts'

export const dhtChallenge: Challenge<DhtParts> = {
  schemas,
  groupSizeMax,
  openingTicks: 0,
  rounds: Array(roundCount).fill({ seconds: 55, ticks: 0 }),
  endingTicks: 0,
  briefingOf: (game, t) => ({
    title: game === 1 ? t('Find the key') : t('Find the key after a crash'),
    goal: t('Find each key with few requests.'),
    rules: [
      game === 1
        ? t('There are {nodeCount} nodes, and yours knows about 7 of them. You look up {roundCount} keys.', {
            nodeCount,
            roundCount,
          })
        : t('New rule: a third of the nodes have crashed. You find out only when a request times out.'),
      t('Each key is on the {replicaCount} nodes whose IDs are closest to it by XOR. Compare the bits from the left.', {
        replicaCount,
      }),
      t('Ask one node at a time. It returns the value, or its contacts that are closest to the key.'),
      t('Finding a key earns {points} points, and each request costs 1.', { points: requestsMax }),
    ],
  }),
  seatCountOf: () => nodeCount,
  openSeat: context => new DhtSeat(context),
  outcomeOf(groups) {
    const started = groups.flatMap(comparisonsOf).filter(({ played }) => played.requests > 0)
    // Counting an abandoned lookup's requests would make giving up look efficient.
    const found = started.filter(({ played }) => played.isFound)
    return {
      started: tallyOf(started.map(({ played }) => played)),
      players: tallyOf(found.map(({ played }) => played)),
      protocol: tallyOf(found.map(({ replayed }) => replayed)),
    }
  },
  verdictOf,
}

/** The routing tables, keys and crashes depend only on the setup, so the protocol can repeat each player's lookups. */
function comparisonsOf({ setup, reports }: Group<DhtParts['report']>) {
  return playOut(dhtChallenge, setup).reports.flatMap((report, seat) =>
    (report?.lookups ?? []).flatMap((replayed, round) => {
      const played = reports[seat]?.lookups[round]
      return played === undefined ? [] : { played, replayed }
    }),
  )
}

export function tallyOf(lookups: readonly LookupReport[]): Tally {
  const sumOf = (field: 'requests' | 'timeouts' | 'closest') => lookups.reduce((sum, one) => sum + one[field], 0)
  return {
    lookups: lookups.length,
    found: lookups.filter(({ isFound }) => isFound).length,
    requests: sumOf('requests'),
    timeouts: sumOf('timeouts'),
    closest: sumOf('closest'),
  }
}
