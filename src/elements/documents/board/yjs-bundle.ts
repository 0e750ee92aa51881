// The parts of the board that need yjs, as one chunk that is loaded later.

export { BoardEdits } from './card-and-column-edits.ts'
export { readBoard } from './document-reader.ts'
