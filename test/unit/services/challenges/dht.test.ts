// Plays the DHT challenge with scripted strategies.

import { describe, expect, it } from 'vitest'
import type { Candidate } from '../../../../src/protocols/kademlia/lookup.ts'
import type { GameNumber } from '../../../../src/services/challenges/challenge.ts'
import { dhtChallenge, tallyOf } from '../../../../src/services/challenges/dht/challenge.ts'
import { type DhtParts, nodeCount, type Tally } from '../../../../src/services/challenges/dht/rules.ts'
import type { DhtSeat } from '../../../../src/services/challenges/dht/seat.ts'
import { playOut } from '../../../../src/services/challenges/play-out.ts'
import { startOf } from '../../../../src/services/challenges/schedule.ts'
import { playLikeBot, type Strategy, Table } from '../../../../src/services/challenges/table.ts'
import { checkContract, namesFor, seeds, setupOf } from './contract.ts'

type DhtStrategy = Strategy<DhtParts>

/** `pick` gets the nodes on offer, closest first. */
const asking =
  (pick: (offered: readonly Candidate[], random: Parameters<DhtStrategy>[1]) => Candidate | undefined): DhtStrategy =>
  (anySeat, random) => {
    const { offered, network, isSearching } = anySeat as DhtSeat
    const node = isSearching ? pick(offered, random) : undefined
    return node === undefined ? { type: 'continue' } : { type: 'ask', seat: network.seatOf(node.peer) }
  }

const askClosest = asking(offered => offered[0])
const askAnyone = asking((offered, random) => random.pick(offered))

const play = (game: GameNumber, people: number, seed: number, strategy: DhtStrategy) =>
  playOut(dhtChallenge, setupOf(dhtChallenge, game, people, seed), strategy)

const lookupsOf = (game: GameNumber, strategy: DhtStrategy) =>
  seeds(12).flatMap(seed => play(game, 4, seed, strategy).reports.flatMap(report => report?.lookups ?? []))

const requestsEachOf = ({ requests, lookups }: Tally) => requests / lookups

function openTable(game: GameNumber, people: number, seed: number) {
  const setup = setupOf(dhtChallenge, game, people, seed)
  const table = new Table({ challenge: dhtChallenge, setup, onError: error => expect.fail(error.stack) })
  table.advanceTo(startOf(dhtChallenge))
  const seatAt = (number: number) => table.seat(number) as DhtSeat
  return { table, seatAt, cardAt: (number: number) => seatAt(number).card(namesFor(setup)) }
}

describe('the DHT challenge', () => {
  checkContract(dhtChallenge)

  it('finds every key within log n requests, but needs several, when players ask the closest node', () => {
    const lookups = lookupsOf(1, askClosest)
    expect(lookups.filter(({ isFound, requests }) => !isFound || requests > Math.log2(nodeCount))).toEqual([])
    expect(requestsEachOf(tallyOf(lookups))).toBeGreaterThan(3)
  })

  it('costs clearly more requests to ignore the IDs', () => {
    const careful = tallyOf(lookupsOf(1, askClosest))
    expect(requestsEachOf(tallyOf(lookupsOf(1, askAnyone)))).toBeGreaterThan(1.4 * requestsEachOf(careful))
  })

  it('finds almost every key by detours when a third of the nodes have crashed', () => {
    const tally = tallyOf(lookupsOf(2, askClosest))
    expect(tally.found / tally.lookups).toBeGreaterThan(0.93)
    expect(tally.timeouts / tally.lookups).toBeGreaterThan(1)
    expect(requestsEachOf(tally)).toBeLessThan(Math.log2(nodeCount))
  })

  it.each([1, 2] as const)('compares players with the protocol on the same lookups in game %i', game => {
    const exact = dhtChallenge.outcomeOf([play(game, 8, 1, playLikeBot)], [])
    expect(exact.protocol).toEqual(exact.players)
    const careless = dhtChallenge.outcomeOf([play(game, 8, 1, askAnyone)], [])
    expect(careless.protocol.lookups).toBe(careless.players.lookups)
    expect(careless.protocol.requests).toBeLessThan(careless.players.requests)
  })

  it('does not count a lookup that was given up as a short one', () => {
    const askOnce: DhtStrategy = (seat, random, number) =>
      (seat as DhtSeat).search?.queries.length === 0 ? askClosest(seat, random, number) : { type: 'giveUp' }
    const { started, players } = dhtChallenge.outcomeOf([play(1, 4, 1, askOnce)], [])
    expect(started).toMatchObject({ lookups: 12, found: 0, requests: 12 })
    expect(players.requests).toBe(0)
  })

  it('reveals neither the closest node nor a crashed one before the move', () => {
    const places = seeds(20).map(seed => {
      const { seatAt, cardAt } = openTable(2, 1, seed)
      const { choices = [], feedback } = cardAt(0)
      expect(feedback).toBeNull()
      for (const { label, hint } of choices.filter(({ isSecondary }) => !isSecondary)) {
        expect(label).toMatch(/^Bot \d+$/)
        expect(hint).toEqual({ text: expect.stringMatching(/^[01]{4} [01]{4}$/) })
      }
      return choices.findIndex(({ move }) => JSON.stringify(move) === JSON.stringify(seatAt(0).botMove()))
    })
    expect(new Set(places)).toEqual(new Set([0, 1, 2, 3]))
  })

  it('says after the move which node was closer', () => {
    const { table, seatAt, cardAt } = openTable(1, 1, 1)
    const [closest, , , farthest] = seatAt(0).offered.map(({ peer }) => seatAt(0).network.seatOf(peer))
    table.move(0, { type: 'ask', seat: farthest ?? -1 })
    expect(cardAt(0).feedback).toEqual({ tone: 'bad', text: expect.stringContaining(`Bot ${closest} was closer`) })
  })

  it('tells a classmate that their node has answered', () => {
    const { table, cardAt } = openTable(1, 2, 1)
    expect(cardAt(1).notes?.join()).not.toContain('Person 0')
    table.move(0, { type: 'ask', seat: 1 })
    expect(cardAt(1).notes?.join()).toContain('Your node answered Person 0')
  })
})
