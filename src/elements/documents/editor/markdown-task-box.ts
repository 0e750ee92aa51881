// The box of a task, `[ ]` or `[x]`, as both the editor and the preview read and change it.

import type { EditorState, TransactionSpec } from '@codemirror/state'

/**
 * Two people who check a box concurrently both insert an `x`, and yjs keeps both. A box may therefore hold several
 * characters, and the next toggle reduces them to one.
 */
const boxPattern = /^\[[ xX]+\](?=[ \t\n]|$)/

export const boxAtStartOf = (text: string): string | null => boxPattern.exec(text)?.[0] ?? null

export const isChecked = (box: string): boolean => /x/i.test(box)

/** Changes nothing unless a box in the opposite state starts at `from`. */
export function setTask(state: EditorState, from: number, shouldBeChecked: boolean): TransactionSpec {
  const box = boxAtStartOf(state.sliceDoc(from, state.doc.lineAt(from).to))
  if (state.readOnly || box === null || isChecked(box) === shouldBeChecked) return {}
  return { changes: { from: from + 1, to: from + box.length - 1, insert: shouldBeChecked ? 'x' : ' ' } }
}
