// What a challenge consists of. In a challenge, people make the decisions of a protocol's nodes, in two games that differ in one rule.

import type { Schema } from '../../engine/core/schema.ts'
import type { Random } from '../../engine/core/seeded-random.ts'
import type { Text } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { TextSection } from '../activities/text-view.ts'
import type { Card } from './card.ts'
import type { Round, Step } from './schedule.ts'
import type { RunSeatNode } from './seat-node.ts'

export type GameNumber = 1 | 2

/** Everything that a group's game is derived from. Every device of the group has the same setup. */
export interface Setup {
  readonly game: GameNumber
  readonly seed: number
  /** People have the seats from 0 to `people - 1`, and bots have the rest. */
  readonly people: number
  /** From `textsIn`, in the language of the page that started the game. */
  readonly texts: readonly string[]
}

/** The types that a challenge declares. */
export interface Parts {
  /** One decision of a person or a bot. */
  readonly move: unknown
  /** What seats send each other: the protocol's messages, and whatever else the rules let them say. */
  readonly message: unknown
  /** What the referee learns about a seat. */
  readonly report: unknown
  /** The result of one game, for the whole class. */
  readonly outcome: unknown
  /** The result of one simulated game. */
  readonly sample: unknown
}

export interface SeatContext<Message> {
  readonly setup: Setup
  readonly seat: number
  /** This seat's own sequence. For something that all seats must agree on, seed a generator with `setup.seed`. */
  readonly random: Random
  /** The message arrives once, in no particular order, and normally within the current step. */
  send(to: number, message: Message): void
  readonly runNode: RunSeatNode
  /** Advances this seat's clock, which fires the timers of its nodes. Their time passes in no other way. */
  passTime(ms: number): void
}

/**
 * One participant, with its node. A seat is deterministic, because a reload replays its inputs. Only `enter`, `move`,
 * `missedMove`, `receive` and `timeOut` may change it or draw from `context.random`.
 */
export interface Seat<P extends Parts> {
  /** Called for every step in order, even if the device was away and has to catch up. */
  enter(step: Step): void
  /** Whether a move is due. It is only consulted while a round is open for choices. */
  readonly hasTurn: boolean
  move(move: P['move']): void
  /** What a bot would do. */
  botMove(random: Random): P['move']
  /** The move of a person who has not answered when the round closes, or null for none. The default is a bot's. */
  missedMove?(random: Random): P['move'] | null
  /** The message matches its schema, but may come from a modified page. */
  receive(from: number, message: P['message']): void
  /** Whether the seat is waiting for a reply in the middle of a round. If none is on its way, `timeOut` is called. */
  readonly isWaiting?: boolean
  timeOut?(): void
  readonly report: P['report']
  /** Shows only what this seat can know. Once the game is over, it also gets the result, for its own group. */
  card(context: NameContext, result?: Result<P['outcome']> | null): Card<P['move']>
}

export interface NameContext {
  readonly t: Translator
  nameOf(seat: number): string
}

export interface Group<Report> {
  readonly setup: Setup
  /** One for each seat. It is null while the seat's device is away. */
  readonly reports: readonly (Report | null)[]
}

export interface Briefing {
  readonly title: string
  readonly goal: string
  /** Up to four short sentences. The second game starts with the rule that has changed. */
  readonly rules: readonly string[]
}

/** What a result is drawn and described from. `nameOf` names the seats of one group. */
export interface Result<Outcome> extends NameContext {
  readonly game: GameNumber
  readonly outcome: Outcome
  /** In the second game, the outcome of the first, if it was played. Its groups and seats may have been different. */
  readonly first: Outcome | null
  /** The index of the group to show in detail. */
  readonly group: number
  /** Someone ended the game before its last round. */
  readonly isCutShort?: boolean
}

export interface Verdict {
  readonly headline: string
  /** The lesson's point, and whether this game went against the odds. About 150 characters fit. */
  readonly caption: string
  /** Says what the drawing shows. */
  readonly sections: readonly TextSection[]
}

export interface Challenge<P extends Parts = any> {
  readonly schemas: { readonly [Name in 'move' | 'message' | 'report' | 'outcome']: Schema<P[Name]> }
  /** A larger class plays in several groups of about the same size. */
  readonly groupSizeMax: number
  /** The result shows one group in detail, so the instructor gets to choose which. */
  readonly showsOneGroup?: true
  /** Each tick lasts until the messages that it caused have arrived. */
  readonly openingTicks: number
  readonly rounds: readonly Round[]
  /** These also run when the game ends early. */
  readonly endingTicks: number
  /** Text that becomes part of the protocol's data, and so must be the same on every device. A lesson may give some of it. */
  textsIn?(t: Translator, given?: readonly string[]): readonly string[]
  briefingOf(game: GameNumber, t: Translator): Briefing
  seatCountOf(setup: Setup): number
  openSeat(context: SeatContext<P['message']>): Seat<P>
  /** Checked after each round. The game ends early once this holds for every group. */
  isOver?(group: Group<P['report']>): boolean
  /** What the projector may say during the game. It must not spoil anyone's decision. */
  progressOf?(group: Group<P['report']>): Text | null
  /** Games among bots, to compare the result with. They run in the background, each with another seed. */
  readonly baseline?: { readonly runs: number; simulate(setup: Setup): P['sample'] }
  /** `samples` are for the setup of the first group, and may be fewer than `baseline.runs`. */
  outcomeOf(groups: readonly Group<P['report']>[], samples: readonly P['sample'][]): P['outcome']
  verdictOf(result: Result<P['outcome']>): Verdict
}

/** A game that was cut short proves no point, so its caption makes none. */
export function verdictFor<P extends Parts>(challenge: Challenge<P>, result: Result<P['outcome']>): Verdict {
  const verdict = challenge.verdictOf(result)
  if (!result.isCutShort) return verdict
  return { ...verdict, caption: result.t('The game was ended early, so this shows only how far it had come.') }
}

/** Bots are always labeled as such. */
export const seatNamer =
  (people: readonly string[], t: Translator) =>
  (seat: number): string =>
    people[seat] ?? t('Bot {number}', { number: seat - people.length + 1 })
