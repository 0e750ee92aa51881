// The Text view of an activity. It is derived from the same snapshot as the picture, and teaches the same things.

export interface TextSection {
  readonly heading: string
  /** Says in a sentence or two what the section shows, and why it matters. */
  readonly text?: string
  /** Events, in the order in which they happened. */
  readonly steps?: readonly string[]
  /** The first cell of each row is its header. */
  readonly table?: { readonly columns: readonly string[]; readonly rows: readonly (readonly string[])[] }
}
