// The Byzantine vote challenge. Four players exchange ballots with OM(1), which tolerates one traitor. The second game has two.

import type { Challenge, Group } from '../challenge.ts'
import type { Round } from '../schedule.ts'
import {
  choicesOf,
  isAgreed,
  type Player,
  schemas,
  seats,
  traitorsOf,
  type VoteOutcome,
  type VoteParts,
  voteCount,
} from './rules.ts'
import { VoteSeat } from './seat.ts'
import { verdictOf } from './verdict.ts'

type VoteGroup = Group<VoteParts['report']>

/** One for each of the `phases`. A traitor has more to choose, so a count of who is still deciding would point at it. */
const roundsOfVote: readonly Round[] = [
  { seconds: 20, ticks: 1, isSecret: true },
  { seconds: 20, ticks: 2, isSecret: true },
  { seconds: 20, ticks: 0 },
]

export const voteChallenge: Challenge<VoteParts> = {
  schemas,
  groupSizeMax: seats.length,
  showsOneGroup: true,
  openingTicks: 0,
  rounds: Array.from({ length: voteCount }, () => roundsOfVote).flat(),
  // These let the nodes relay and decide if the game ends right after the ballots.
  endingTicks: 2,
  textsIn(t, [question = '', ...choices] = []) {
    if (choices.length > 0) return [question || choices.join(' / '), ...choices]
    if (question !== '') return [question, t('Yes'), t('No')]
    return [t('Attack or retreat?'), t('Attack', {}, 'ballot'), t('Retreat', {}, 'ballot')]
  },
  briefingOf: (game, t) => ({
    title: game === 1 ? t('Vote with a traitor') : t('Vote with two traitors'),
    goal: t('All loyal players must count the same four ballots.'),
    rules: [
      game === 1
        ? t('Your group of four votes three times, each time with another secret traitor. Hide your screen.')
        : t('New rule: each vote has two traitors, who know each other and see whose ballot the other misreports.'),
      t('All players send their ballot, and then report the ballots that they received.'),
      t('A traitor may send conflicting ballots, and may misreport one player’s ballot.'),
      t('For each voter, your node counts the majority of the three versions. Then you accuse someone.'),
    ],
  }),
  seatCountOf: () => seats.length,
  openSeat: context => new VoteSeat(context),
  outcomeOf(groups) {
    const votes = groups.map(votesOf)
    const verdicts = groups.flatMap((group, index) => predictionsOf(group, votes[index] ?? []))
    return {
      choices: groups[0] === undefined ? [] : choicesOf(groups[0].setup),
      groups: votes,
      predictions: { made: verdicts.length, right: verdicts.filter(Boolean).length },
    }
  },
  verdictOf,
}

function votesOf(group: VoteGroup): VoteOutcome[] {
  const length = Math.max(...group.reports.map(report => report?.length ?? 0))
  return Array.from({ length }, (_, vote) => voteOf(group, vote))
}

function voteOf({ setup, reports }: VoteGroup, vote: number): VoteOutcome {
  const traitors = traitorsOf(setup, vote)
  const views = seats.map(seat => reports[seat]?.[vote])
  // A device that returns catches up and reports on the vote, although nobody heard from it in time.
  const isAway = (seat: number) =>
    views[seat] === undefined || views.every((view, other) => other === seat || (view?.missed.includes(seat) ?? true))
  const players = seats.map((seat): Player => {
    const role = traitors.includes(seat) ? 'traitor' : isAway(seat) ? 'away' : 'loyal'
    const view = role === 'loyal' ? views[seat] : undefined
    return { role, counted: view?.counted ?? [], accused: view?.accused ?? null }
  })
  return {
    players,
    lies: traitors.flatMap(seat => (isAway(seat) ? [] : (views[seat]?.lies ?? []).filter(({ from }) => from === seat))),
    hasSilence: players.some(
      ({ role }, seat) => role === 'loyal' && views[seat]?.missed.some(other => !traitors.includes(other)),
    ),
  }
}

/** Whether each of the people's predictions was right. */
function predictionsOf({ setup, reports }: VoteGroup, votes: readonly VoteOutcome[]): boolean[] {
  return votes.flatMap((vote, number) => {
    const truth = isAgreed(vote)
    const made = reports.slice(0, setup.people).flatMap(report => report?.[number]?.willAgree ?? [])
    return truth === null ? [] : made.map(willAgree => willAgree === truth)
  })
}
