// Markdown formatting commands: toggle markers around the selection, or prefixes of its lines.

import { EditorSelection, type EditorState, type TransactionSpec } from '@codemirror/state'

export type MarkdownFormat = 'strong' | 'emphasis' | 'code' | 'heading' | 'list' | 'quote' | 'link'

const wrappers = { strong: '**', emphasis: '_', code: '`' } as const
const linePrefixes = { heading: '## ', list: '- ', quote: '> ' } as const
const linkPlaceholder = 'https://'

export function toggleMarkdownFormat(state: EditorState, format: MarkdownFormat): TransactionSpec {
  if (format === 'link') return insertLink(state)
  if (format in linePrefixes) return toggleLinePrefix(state, linePrefixes[format as keyof typeof linePrefixes])
  return toggleWrapper(state, wrappers[format as keyof typeof wrappers])
}

function toggleWrapper(state: EditorState, mark: string): TransactionSpec {
  const size = mark.length
  return state.changeByRange(({ from, to }) => {
    const isWrapped = state.sliceDoc(from - size, from) === mark && state.sliceDoc(to, to + size) === mark
    if (isWrapped)
      return {
        changes: [
          { from: from - size, to: from },
          { from: to, to: to + size },
        ],
        range: EditorSelection.range(from - size, to - size),
      }
    return {
      changes: [
        { from, insert: mark },
        { from: to, insert: mark },
      ],
      range: EditorSelection.range(from + size, to + size),
    }
  })
}

/** Adds the prefix to all selected lines, or removes it if all have it. */
function toggleLinePrefix(state: EditorState, beginning: string): TransactionSpec {
  const numbers = new Set(
    state.selection.ranges.flatMap(({ from, to }) => {
      const [first, last] = [state.doc.lineAt(from).number, state.doc.lineAt(to).number]
      return Array.from({ length: last - first + 1 }, (_, index) => first + index)
    }),
  )
  const lines = [...numbers].map(number => state.doc.line(number))
  const isBegun = lines.every(({ text }) => text.startsWith(beginning))
  return {
    changes: lines
      .filter(({ text }) => isBegun || !text.startsWith(beginning))
      .map(({ from }) => (isBegun ? { from, to: from + beginning.length } : { from, insert: beginning })),
  }
}

/** Selects the placeholder URL, so that the user can type over it. */
function insertLink(state: EditorState): TransactionSpec {
  return state.changeByRange(({ from, to }) => {
    const text = state.sliceDoc(from, to)
    const start = from + text.length + 3
    return {
      changes: { from, to, insert: `[${text}](${linkPlaceholder})` },
      range: EditorSelection.range(start, start + linkPlaceholder.length),
    }
  })
}
