// Reads the state of the vote from everyone's reports, for the overview, the captions and the experiments.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { ChainView, SlotEntry, StakeReport, Voter } from '../chains/stake-report.ts'
import { canAdvanceSlots, stakeOf } from '../chains/voter-stakes.ts'
import type { Scene } from '../scene.ts'

/** A report that is further behind than this comes from a peer that is still catching up. */
const lagSlotsMax = 2

interface Tally {
  readonly entry: SlotEntry
  readonly voted: readonly Voter[]
}

export interface Consensus extends ChainView {
  /** The latest slot whose votes are all in. It stays until the next one's are, and is null before the first. */
  readonly tally: Tally | null
  /** How many voters are offline or have left. */
  readonly awayCount: number
  /** Those voters, and any that have stopped attesting. */
  readonly absent: readonly Voter[]
  /** The other voters hold less than two thirds of the stake. */
  readonly isStalled: boolean
  /** They hold less than one third, so no blocks are added either. */
  readonly isHalted: boolean
  /** Enough voters are connected to finalize blocks, even if some are still catching up. */
  readonly isResuming: boolean
  /** Enough voters are left to finalize blocks, once those that are offline have returned. */
  readonly canRecover: boolean
  /** Two peers have finalized different blocks, which the inactivity leak allows after a long partition. */
  readonly isSplit: boolean
}

export const isSupermajority = (some: readonly Voter[], all: readonly Voter[]): boolean =>
  stakeOf(some) > 0 && 3 * stakeOf(some) >= 2 * stakeOf(all)

/** By language. Creating one is a noticeable part of a redraw. */
const percentFormats = new Map<string, Intl.NumberFormat>()

export function percentText(fraction: number, { language }: Translator): string {
  if (!percentFormats.has(language)) percentFormats.set(language, new Intl.NumberFormat(language, { style: 'percent' }))
  return percentFormats.get(language)!.format(fraction)
}

/** The chain as the first connected peer that is up to date sees it, with the voters in the order of the members. */
export function consensusOf({ peers, reports }: Scene<StakeReport>): Consensus | null {
  const chainOf = (id: PeerId) => reports.get(id)?.chain ?? []
  const online = peers.members.filter(({ isOnline }) => isOnline).flatMap(({ id }) => chainOf(id))
  const views = online.length > 0 ? online : peers.members.flatMap(({ id }) => chainOf(id)).slice(0, 1)
  const related = views.filter(({ id }) => id === views[0]!.id)
  const progressOf = ({ slot, finalizedSlot }: ChainView) => slot + finalizedSlot
  const furthest = Math.max(...related.map(progressOf))
  const chain = related.find(view => progressOf(view) >= furthest - 2 * lagSlotsMax)
  if (chain === undefined) return null

  const ranks = new Map(peers.members.map(({ id }, index) => [id, index]))
  const rankOf = ({ peer }: Voter) => ranks.get(peer) ?? ranks.size
  const voters = chain.voters.toSorted((left, right) => rankOf(left) - rankOf(right))
  // A voter that is unknown to this page but still attests has just not announced itself yet.
  const isAway = ({ peer, isSilent }: Voter) => !(peers.get(peer)?.isOnline ?? !(isSilent || reports.has(peer)))
  const absent = voters.filter(voter => voter.isSilent || isAway(voter))
  const present = voters.filter(voter => !absent.includes(voter))
  // A peer that has lost its disk is no longer a voter. Without a report, that is unknown.
  const isStillVoter = ({ peer }: Voter) => reports.get(peer)?.chain?.isVoter
  const returning = absent.filter(voter => peers.get(voter.peer) !== undefined && isStillVoter(voter) !== false)
  const catchingUp = returning.filter(voter => !isAway(voter) && isStillVoter(voter))
  const isStalled = !isSupermajority(present, voters)
  return {
    ...chain,
    // A validator that has just left may have voted in this slot, but a full tally would contradict the news of a stall.
    tally: tallyOf(chain, isStalled ? present : voters, present),
    voters,
    awayCount: voters.filter(isAway).length,
    absent,
    isStalled,
    isHalted: !canAdvanceSlots(present, voters),
    isResuming: isSupermajority([...present, ...catchingUp], voters),
    canRecover: isSupermajority([...present, ...returning], voters),
    isSplit: related.some(other => conflicts(chain, other)),
  }
}

export const votersIn = (slot: number, voters: readonly Voter[]): Voter[] =>
  voters.filter(({ attestedSlots }) => attestedSlots.includes(slot))

function tallyOf({ slot, slots }: ChainView, counted: readonly Voter[], expected: readonly Voter[]): Tally | null {
  const isComplete = votersIn(slot, expected).length === expected.length
  const entry = slots.findLast(entry => entry.slot <= (isComplete ? slot : slot - 1))
  return entry === undefined || entry.slot === 0 ? null : { entry, voted: votersIn(entry.slot, counted) }
}

function conflicts(left: ChainView, right: ChainView): boolean {
  const finalizedSlot = Math.min(left.finalizedSlot, right.finalizedSlot)
  return left.slots.some(
    ({ slot, hash }) => slot <= finalizedSlot && right.slots.some(other => other.slot === slot && other.hash !== hash),
  )
}
