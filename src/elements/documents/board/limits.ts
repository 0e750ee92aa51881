// Limits and default columns of a board, in a module without yjs.

/** Further cards are not rendered; the board shows their number. */
export const cardsMax = 500
export const columnsMax = 12
export const cardLengthMax = 500
export const columnTitleLengthMax = 60

/** Ids of the columns of a new board. Written into the document on the first change of a column. */
export const defaultColumns = ['todo', 'doing', 'done'] as const
