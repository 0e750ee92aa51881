// Checks the rules of the proof-of-work challenge. The odds are in proof-of-work-odds.test.ts.

import { describe, expect, it } from 'vitest'
import type { GameNumber } from '../../../../src/services/challenges/challenge.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import {
  proofOfWorkChallenge as challenge,
  resultOf,
} from '../../../../src/services/challenges/proof-of-work/challenge.ts'
import {
  devicesOf,
  type Plan,
  rolesOf,
  type WorkParts,
} from '../../../../src/services/challenges/proof-of-work/rules.ts'
import { AttackerSeat } from '../../../../src/services/challenges/proof-of-work/team.ts'
import { lossesByWaitOf, totalOf } from '../../../../src/services/challenges/proof-of-work/verdict.ts'
import { type Strategy, seatNumbersOf } from '../../../../src/services/challenges/table.ts'
import { checkContract, namesFor, seeds, setupOf } from './contract.ts'

const voting =
  (plan: Plan): Strategy<WorkParts> =>
  seat =>
    seat instanceof AttackerSeat ? { type: 'vote', plan } : { type: 'ship' }

describe('the proof-of-work challenge', () => {
  checkContract(challenge)

  it('ships nothing for a merchant who never answers', () => {
    const { reports } = playOut(challenge, setupOf(challenge, 2, 1, 1), () => null)
    expect(reports[0]).toMatchObject({ type: 'honest', sales: [] })
  })

  it.each([
    [1, 0.3],
    [2, 0.55],
  ] as const)('in game %i, gives the attackers %d of the devices in a group of any size', (game, share) => {
    for (let people = 0; people <= challenge.groupSizeMax; people++) {
      const setup = setupOf(challenge, game, people, 1)
      const { team, operator } = rolesOf(setup)
      const sumOf = (seats: readonly number[]) => seats.reduce((sum, seat) => sum + devicesOf(setup, seat), 0)
      expect(sumOf([...team, operator]) / sumOf(seatNumbersOf(challenge, setup))).toBe(share)
      expect(devicesOf(setup, operator)).toBeGreaterThan(0)
    }
  })

  it('gives everyone both roles', () => {
    const rolesIn = (game: GameNumber) => rolesOf(setupOf(challenge, game, 5, 1))
    expect(rolesIn(2)).toMatchObject({ team: rolesIn(1).merchants, merchants: rolesIn(1).team })
  })

  it('lets one person overrule the bots on the team', () => {
    const attacksOf = (strategy: Strategy<WorkParts>) => {
      const report = playOut(challenge, setupOf(challenge, 2, 2, 1), strategy).reports.at(-1)
      return report?.type === 'operator' ? report.attacks.length : 0
    }
    expect(attacksOf(voting('restart'))).toBeGreaterThan(challenge.rounds.length)
  })

  it('takes from the merchants exactly the orders that the published branches spend again', () => {
    const totals = seeds(4).map(seed => {
      const setup = setupOf(challenge, 2, 4, seed)
      const attackers = new Set<AttackerSeat>()
      const group = playOut(challenge, setup, (seat, random) => {
        if (seat instanceof AttackerSeat) attackers.add(seat)
        return seat.botMove(random)
      })
      const total = totalOf(lossesByWaitOf([resultOf(group)]))
      for (const { shown } of attackers) expect(shown.stolen, `seed ${seed}`).toBe(total.lost)
      return total
    })
    expect(totalOf(totals).lost).toBeGreaterThan(0)
  })

  it('shows a merchant the same cards whatever the team does in secret', () => {
    const setup = setupOf(challenge, 2, 2, 1)
    const play = (plan: Plan) => {
      const cards = { merchant: [] as unknown[], attacker: [] as unknown[] }
      playOut(challenge, setup, (seat, random, number) => {
        cards[seat instanceof AttackerSeat ? 'attacker' : 'merchant'].push(seat.card(namesFor(setup)))
        return voting(plan)(seat, random, number)
      })
      return cards
    }
    const persistent = play('mine')
    const restless = play('restart')
    expect(persistent.attacker).not.toEqual(restless.attacker)
    expect(persistent.merchant).toEqual(restless.merchant)
    expect(persistent.merchant.length).toBe(challenge.rounds.length)
  })
})
