// What one player sees during a game: the goal, what the node knows, and one decision. It is plain data in the player's language.

export interface Card<Move> {
  /** Such as "Merchant". It is announced when it changes. */
  readonly role?: string
  readonly goal: string
  readonly facts?: readonly Fact[]
  /** Announced before the question, for facts that the decision depends on. It is not shown. */
  readonly announcement?: string
  /** The decision, or what the player is waiting for. It is announced, so it must make sense without the facts. */
  readonly question: string
  /** Keep them after the move, and mark the chosen one. They are enabled only while the seat has a turn. */
  readonly choices?: readonly Choice<Move>[]
  /** Offered above the choices, unless the instructor allows no typing. The choices must therefore suffice. */
  readonly field?: Field<Move>
  /** What came of the last move. It is announced. */
  readonly feedback?: Feedback | null
  /** Small print, such as the score. */
  readonly notes?: readonly string[]
}

type Tone = 'good' | 'bad' | 'neutral'

export interface Feedback {
  readonly text: string
  readonly tone: Tone
}

/** Monospaced text, such as an ID, whose first `marked` characters are highlighted. */
export interface Code {
  readonly text: string
  readonly marked?: number
}

export type Fact =
  | { readonly type: 'text'; readonly text: string; readonly label?: string; readonly tone?: Tone }
  | { readonly type: 'code'; readonly label: string; readonly lines: readonly Code[] }
  | { readonly type: 'blocks'; readonly label: string; readonly blocks: readonly string[] }
  /** The first cell of each row is its header. */
  | {
      readonly type: 'table'
      readonly label: string
      readonly columns?: readonly string[]
      readonly rows: readonly (readonly string[])[]
    }

export interface Choice<Move> {
  readonly label: string
  readonly hint?: string | Code
  readonly move: Move
  readonly isChosen?: boolean
  /** A way out, such as "Stop spreading", which is set apart from the others. */
  readonly isSecondary?: boolean
}

export interface Field<Move> {
  readonly label: string
  readonly button: string
  readonly lengthMax: number
  /** Gets trimmed text that is not empty. */
  moveOf(text: string): Move
}
