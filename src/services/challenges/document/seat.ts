// One player of the document challenge. For each sentence, the group is partitioned, both sides write and predict, and the
// partition heals.

import type { Random } from '../../../engine/core/seeded-random.ts'
import { printable } from '../../activities/document/report.ts'
import type { NameContext, Seat, SeatContext, Setup } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { cardOf } from './card.ts'
import { Replica } from './replica.ts'
import {
  type DocumentParts,
  type Edit,
  flawOf,
  type Merge,
  mergedTextOf,
  type Phase,
  phaseOf,
  pointsOf,
  type Side,
  seatsOf,
  sentenceIndexOf,
  shuffled,
  sideOf,
  writerOf,
} from './rules.ts'
import { type Guess, guessesOf, presetsOf, type Sentence, sentencesOf, spliceOf } from './sentences.ts'

type Move = DocumentParts['move']
type Message = DocumentParts['message']

/** A sentence, and what this player knows about it. */
export interface Draft extends Sentence {
  readonly index: number
  /** By side. */
  readonly edits: [Edit | null, Edit | null]
  /** Updates from the other side that arrived before our partition healed, by sender. */
  readonly held: Map<number, Uint8Array>
  prediction: Guess | null
  isMerged: boolean
}

export class DocumentSeat implements Seat<DocumentParts> {
  readonly setup: Setup
  readonly number: number
  readonly side: Side
  readonly drafts: readonly Draft[]
  step: Step = { type: 'opening', tick: 0 }
  round = 0
  /** The move of the current round. */
  chosen: Move | null = null
  readonly #context: SeatContext<Message>
  readonly #replica: Replica

  constructor(context: SeatContext<Message>) {
    this.#context = context
    this.setup = context.setup
    this.number = context.seat
    this.side = sideOf(context.seat)
    this.drafts = sentencesOf(this.setup).map((sentence, index) => ({
      ...sentence,
      index,
      edits: [null, null],
      held: new Map(),
      prediction: null,
      isMerged: false,
    }))
    this.#replica = new Replica(this.setup, this.number, this.drafts)
  }

  get phase(): Phase {
    return phaseOf(this.round)
  }

  get draft(): Draft {
    const draft = this.drafts[sentenceIndexOf(this.round)]
    if (draft === undefined) throw new RangeError(`Round ${this.round} has no sentence.`)
    return draft
  }

  /** There is nothing to predict if a side's writer has left. */
  get guesses(): readonly Guess[] {
    const { draft } = this
    const [first, second] = draft.edits
    if (first === null || second === null) return []
    const guesses = guessesOf(draft, [spliceOf(draft, 0, first), spliceOf(draft, 1, second)])
    return shuffled(this.setup, `guesses ${draft.index}`, guesses)
  }

  get hasTurn(): boolean {
    return this.chosen === null && (this.phase !== 'predict' || this.guesses.length > 0)
  }

  get report(): DocumentParts['report'] {
    const merged = this.drafts.filter(({ isMerged }) => isMerged)
    return { merges: merged.map(draft => this.mergeOf(draft)), predictions: merged.map(draft => this.isRight(draft)) }
  }

  mergeOf({ index, lengthMax }: Draft): Merge {
    return { items: this.#replica.itemsOf(index), lengthMax }
  }

  /** Null without a prediction. */
  isRight(draft: Draft): boolean | null {
    return draft.prediction?.texts.includes(mergedTextOf(this.mergeOf(draft))) ?? null
  }

  pointsFor(draft: Draft): number {
    const edit = draft.edits[this.side]
    return edit !== null && draft.isMerged && flawOf(this.mergeOf(draft)) === null ? pointsOf(edit) : 0
  }

  enter(step: Step): void {
    this.step = step
    if (step.type === 'choosing') {
      this.round = step.round
      this.chosen = null
    }
    if (step.type === 'acting' && this.chosen?.type === 'write') this.#write(this.chosen.edit)
    // A game that ends early still merges what has been written.
    if ((step.type === 'acting' && this.phase === 'predict') || step.type === 'ending') this.#heal()
  }

  move(move: Move): void {
    if (move.type !== (this.phase === 'read' ? 'continue' : this.phase)) return
    this.chosen = move
    if (move.type === 'predict') this.draft.prediction = this.guesses[move.index] ?? null
  }

  botMove(random: Random): Move {
    if (this.phase === 'read') return { type: 'continue' }
    if (this.phase === 'predict') return { type: 'predict', index: random.between(0, this.guesses.length - 1) }
    const { long, short, adding } = presetsOf(this.draft, this.side)
    // Like a person, a bot sees a reason to add only after two replacements have met.
    const modest = this.setup.game === 2 && this.draft.index > 0 ? adding : short
    return { type: 'write', edit: random.chance(0.5) ? long : modest }
  }

  /** A random prediction would distort the class's tally. */
  missedMove(random: Random): Move | null {
    return this.phase === 'predict' ? null : this.botMove(random)
  }

  receive(from: number, message: Message): void {
    const draft = this.drafts[message.sentence]
    const side = sideOf(from)
    if (draft === undefined) return
    if (message.type === 'preview') {
      if (from === writerOf(this.setup, side, draft.index)) draft.edits[side] ??= printableEdit(message.edit)
    } else if (side === this.side || draft.isMerged) this.#replica.merge(message.bytes)
    else draft.held.set(from, message.bytes)
  }

  card(context: NameContext) {
    return cardOf(this, context)
  }

  #write(proposal: Edit): void {
    const { draft, side } = this
    if (this.number !== writerOf(this.setup, side, draft.index)) return
    const edit = printableEdit(proposal)
    draft.edits[side] = edit
    this.#replica.edit(draft.index, spliceOf(draft, side, edit))
    this.#sendState(seat => sideOf(seat) === side)
    this.#send({ type: 'preview', sentence: draft.index, edit }, () => true)
  }

  /** Teammates pass the edit on too, in case its writer has left. Merging it twice changes nothing. */
  #heal(): void {
    const { draft } = this
    if (draft.isMerged) return
    draft.isMerged = true
    this.#sendState(seat => sideOf(seat) !== this.side)
    for (const update of draft.held.values()) this.#replica.merge(update)
  }

  #sendState(isReceiver: (seat: number) => boolean): void {
    this.#send({ type: 'update', sentence: this.draft.index, bytes: this.#replica.state }, isReceiver)
  }

  #send(message: Message, isReceiver: (seat: number) => boolean): void {
    for (const seat of seatsOf(this.setup))
      if (seat !== this.number && isReceiver(seat)) this.#context.send(seat, message)
  }
}

const printableEdit = (edit: Edit): Edit => ({ ...edit, wish: printable(edit.wish) })
