// The gossip challenge. Players decide whom to tell and when to stop, and in the second game the uninformed may ask.

import type { Challenge, Group } from '../challenge.ts'
import { playOut } from '../play-out.ts'
import {
  baselineRuns,
  type GossipParts,
  groupSizeMax,
  points,
  predictionFor,
  roundCount,
  schemas,
  seatCountOf,
  type Tally,
} from './rules.ts'
import { GossipSeat } from './seat.ts'
import { verdictOf } from './verdict.ts'

type GossipGroup = Group<GossipParts['report']>

export const gossipChallenge: Challenge<GossipParts> = {
  schemas,
  groupSizeMax,
  openingTicks: 1,
  // The number of players with a turn is the number who have heard the rumor.
  rounds: Array(roundCount).fill({ seconds: 12, ticks: 1, isSecret: true }),
  endingTicks: 0,
  briefingOf: (game, t) => ({
    title: game === 1 ? t('Spread the rumor') : t('Spread the rumor, or ask for it'),
    goal: t('Reach everyone with few messages.'),
    rules: [
      game === 1
        ? t('One player starts a rumor. Nobody can see who has heard it.')
        : t('New rule: until you have heard the rumor, you may ask one neighbor per round.'),
      t(
        'Once you know it, tell one neighbor per round. You learn only whether it was news. If it was not, you may stop.',
      ),
      t('Each message costs 1 point. Hearing the rumor earns {hearing}, and passing on news earns {news}.', points),
      t('If everyone hears it, all players get {everyone} more points.', points),
    ],
  }),
  seatCountOf,
  openSeat: context => new GossipSeat(context),
  isOver: ({ setup, reports }) =>
    reports.every(report => report === null || (!report.isSpreading && (report.hasHeard || setup.game === 1))),
  baseline: { runs: baselineRuns, simulate: setup => tallyOf(playOut(gossipChallenge, setup)) },
  outcomeOf(groups, samples) {
    const verdicts = groups.flatMap(group => {
      const right = predictionFor(tallyOf(group).residue)
      return group.reports.flatMap(report => (report?.prediction == null ? [] : report.prediction === right))
    })
    const counts = { made: verdicts.length, right: verdicts.filter(Boolean).length }
    return { groups: groups.map(tallyOf), samples, predictions: counts }
  },
  verdictOf,
}

/** A device that has left is a crashed node, which is not part of the residue. */
export function tallyOf({ reports }: GossipGroup): Tally {
  const present = reports.filter(report => report !== null)
  return {
    players: present.length,
    residue: present.filter(({ hasHeard }) => !hasHeard).length,
    calls: present.reduce((sum, { calls }) => sum + calls, 0),
  }
}
