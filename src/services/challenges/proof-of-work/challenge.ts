// The proof-of-work challenge. Merchants decide when to ship, while a hidden team mines a branch that takes its payments back.

import { msg } from '../../../engine/core/text.ts'
import type { Challenge, Group } from '../challenge.ts'
import { playOut } from '../play-out.ts'
import { HonestSeat } from './honest-seat.ts'
import {
  attackingDevices,
  baselineRuns,
  deviceCount,
  endingTicks,
  type GroupResult,
  groupSizeMax,
  leadOf,
  points,
  rolesOf,
  roundCount,
  schemas,
  shopsOf,
  ticksPerRound,
  type WorkParts,
  waits,
} from './rules.ts'
import { AttackerSeat, OperatorSeat } from './team.ts'
import { lossesByWaitOf, totalOf, verdictOf } from './verdict.ts'

type WorkGroup = Group<WorkParts['report']>

export const proofOfWorkChallenge: Challenge<WorkParts> = {
  schemas,
  groupSizeMax,
  showsOneGroup: true,
  openingTicks: ticksPerRound,
  // In the first round, players also have to learn their role.
  rounds: Array.from({ length: roundCount }, (_, round) => ({ seconds: round === 0 ? 25 : 12, ticks: ticksPerRound })),
  endingTicks,
  briefingOf(game, t) {
    const share = (attackingDevices[game] / deviceCount).toLocaleString(t.language, { style: 'percent' })
    return {
      title: game === 1 ? t('Ship or wait?') : t('Ship or wait, against a majority'),
      goal: t('Merchants sell goods for coins. Attackers try to keep both.'),
      rules: [
        game === 1
          ? t('A hidden team has {share} of the hash power, and places most of the orders.', { share })
          : t('New rule: the hidden team has {share} of the hash power.', { share }),
        t('Merchants earn {sale} points for shipping, minus 1 for each round that they wait.', points),
        t('Attackers mine a secret branch that spends their coins again, and vote on when to publish it.'),
        t('If that branch has more work, it reverses their payments. Each lost order costs {goods} points.', points),
      ],
    }
  },
  seatCountOf: setup => rolesOf(setup).operator + 1,
  openSeat(context) {
    const { team, operator } = rolesOf(context.setup)
    if (context.seat === operator) return new OperatorSeat(context)
    return team.includes(context.seat) ? new AttackerSeat(context) : new HonestSeat(context)
  },
  progressOf({ setup, reports }) {
    const report = reports[rolesOf(setup).honestPool]
    return report?.type === 'honest' ? msg('The public chain is at block #{height}.', { height: report.height }) : null
  },
  baseline: {
    runs: baselineRuns,
    // Bots take over the people's shops and devices, which keeps the shares and needs fewer nodes.
    simulate: setup => resultOf(playOut(proofOfWorkChallenge, { ...setup, people: 0 })),
  },
  outcomeOf: (groups, samples) => ({
    groups: groups.map(resultOf),
    simulated: {
      runs: samples.length,
      thefts: samples.filter(sample => totalOf(lossesByWaitOf([sample])).lost > 0).length,
      losses: lossesByWaitOf(samples),
    },
  }),
  verdictOf,
}

/** The team reports what it mined, but only the honest nodes can say what they adopted and lost. */
export function resultOf({ setup, reports }: WorkGroup): GroupResult {
  const { team, merchants, honestPool, operator } = rolesOf(setup)
  const reorganizations = reports.flatMap(report => (report?.type === 'honest' ? report.reorganizations : []))
  const attacks = (reports[operator]?.type === 'operator' ? reports[operator].attacks : []).map(attack => {
    const adopted = reorganizations.find(({ fork }) => fork === attack.fork)
    const isAdopted = adopted !== undefined && leadOf(attack) > 0
    return { attack: isAdopted ? { ...attack, publicBlocks: adopted.undoneBlocks } : attack, isAdopted }
  })
  const lootOf = ({ attack, isAdopted }: (typeof attacks)[number]) => (isAdopted ? 1 + attack.loot : 0)
  const [best] = attacks.sort(
    (left, right) => lootOf(right) - lootOf(left) || right.attack.secretBlocks - left.attack.secretBlocks,
  )
  return {
    attack: best?.attack ?? null,
    isAdopted: best?.isAdopted ?? false,
    team,
    merchants: [...merchants, honestPool].flatMap(seat => {
      const report = reports[seat]
      if (report?.type !== 'honest' || shopsOf(setup, seat).length === 0) return []
      const losses = waits.map(wait => {
        const sales = report.sales.filter(({ confirmations }) => waits.find(high => confirmations <= high) === wait)
        return { shipped: sales.length, lost: sales.filter(({ isLost }) => isLost).length }
      })
      return { seat, losses }
    }),
  }
}
