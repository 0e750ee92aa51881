// The proof-of-stake challenge. Players attest to one side of a fork or to both, and in the second game slashing is on.

import type { Challenge, Group } from '../challenge.ts'
import { ticksPerFork } from './fork.ts'
import { coins, type ForkResult, firstToSeeA, type StakeParts, schemas, seatCount, seatsWhere } from './rules.ts'
import { StakeSeat } from './seat.ts'
import { verdictOf } from './verdict.ts'

export const stakeChallenge: Challenge<StakeParts> = {
  schemas,
  groupSizeMax: seatCount,
  showsOneGroup: true,
  openingTicks: 0,
  rounds: firstToSeeA.map(() => ({ seconds: 40, ticks: ticksPerFork })),
  endingTicks: 0,
  briefingOf: (game, t) => ({
    title: game === 1 ? t('Pick a side of the fork') : t('Pick a side, with slashing'),
    goal: t('Earn as many coins as you can in three forks.'),
    rules: [
      game === 1
        ? t('You are one of six validators. In every fork, each stakes another {stake} coins.', coins)
        : t('New rule: attesting to both branches costs at least {penaltyMin} of your {stake} staked coins.', coins),
      t('In each fork, attest to branch A, to branch B or to both.'),
      t('Four of the six validators finalize a branch. It pays {reward} coins to each one that attested to it.', coins),
      t('Most bots attest to the branch that they saw first, until another choice pays better.'),
    ],
  }),
  seatCountOf: () => seatCount,
  openSeat: context => new StakeSeat(context),
  outcomeOf: groups => ({ groups: groups.map(forksOf) }),
  verdictOf,
}

/** A device that was away has missed attestations, so each fork is taken from the seat that saw the most. */
export function forksOf({ reports }: Group<StakeParts['report']>): ForkResult[] {
  const attesterCountOf = (fork: ForkResult) => seatsWhere(fork, ({ choice }) => choice !== null).length
  return firstToSeeA.flatMap((_, round) => {
    const views = reports.flatMap(report => report?.[round] ?? [])
    // In a tie, the last seat wins. It is a bot's, if the group has any, and bots are never away.
    return views.sort((left, right) => attesterCountOf(left) - attesterCountOf(right)).slice(-1)
  })
}
