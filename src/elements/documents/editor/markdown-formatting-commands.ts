// Markdown formatting commands: toggle markers around the selection, or prefixes of its lines.

import { EditorSelection, type EditorState, type Line, type TransactionSpec } from '@codemirror/state'

export type MarkdownFormat = 'strong' | 'emphasis' | 'code' | 'heading' | 'list' | 'task' | 'quote' | 'link'

const wrappers = { strong: '**', emphasis: '_', code: '`' } as const
const linkPlaceholder = 'https://'

export function toggleMarkdownFormat(state: EditorState, format: MarkdownFormat): TransactionSpec {
  if (format === 'link') return insertLink(state)
  if (format === 'strong' || format === 'emphasis' || format === 'code') return toggleWrapper(state, wrappers[format])
  return toggleLineFormat(state, format)
}

function toggleWrapper(state: EditorState, mark: string): TransactionSpec {
  const size = mark.length
  return state.changeByRange(range => {
    // Markers next to a space have no effect, and a double click may select one.
    const text = state.sliceDoc(range.from, range.to)
    const from = range.to - text.trimStart().length
    const to = from + text.trim().length
    const isWrapped = state.sliceDoc(from - size, from) === mark && state.sliceDoc(to, to + size) === mark
    if (isWrapped)
      return {
        changes: [
          { from: from - size, to: from },
          { from: to, to: to + size },
        ],
        range: EditorSelection.range(from - size, to - size),
      }
    // A writer who has typed the marked words presses the shortcut again to go on after them.
    const isAtEnd = range.empty && state.sliceDoc(to, to + size) === mark && /\S/.test(state.sliceDoc(to - 1, to))
    if (isAtEnd) return { range: EditorSelection.cursor(to + size) }
    return {
      changes: [
        { from, insert: mark },
        { from: to, insert: mark },
      ],
      range: EditorSelection.range(from + size, to + size),
    }
  })
}

type LineFormat = 'heading' | 'list' | 'task' | 'quote'

/** The indentation and quote marks, followed by a heading's marks or by a list marker with an optional box. */
const linePrefix = /^([\s>]*)(?:(#{1,6} )|([-+*] |\d+[.)] )(\[[ xX]+\] )?)?/

/** Gives all selected lines the format, or removes it if all have it. */
function toggleLineFormat(state: EditorState, format: LineFormat): TransactionSpec {
  const lines = selectedLines(state).map(line => lineFormatChanges(line, format))
  const isFormatted = lines.every(({ has }) => has)
  const changes = state.changes(lines.map(({ has, add, remove }) => (isFormatted ? remove : has ? [] : add)))
  // A caret at the start of the line moves behind the new prefix.
  return { changes, selection: state.selection.map(changes, 1) }
}

/** Omits blank lines between others, and a last line of which nothing is selected. */
function selectedLines({ doc, selection }: EditorState): Line[] {
  const numbers = new Set(
    selection.ranges.flatMap(({ from, to }) => {
      const [first, last] = [doc.lineAt(from).number, doc.lineAt(Math.max(from, to - 1)).number]
      return Array.from({ length: last - first + 1 }, (_, index) => first + index)
    }),
  )
  const lines = [...numbers].map(number => doc.line(number))
  const filled = lines.filter(({ text }) => text.trim() !== '')
  return filled.length > 0 ? filled : lines
}

function lineFormatChanges(line: Line, format: LineFormat) {
  if (format === 'quote') {
    const { from } = line
    const mark = /^> ?/.exec(line.text)?.[0] ?? ''
    return { has: mark !== '', add: { from, insert: '> ' }, remove: { from, to: from + mark.length } }
  }
  const [prefix, indentation, heading, marker, box] = linePrefix.exec(line.text)!
  const remove = { from: line.from + indentation!.length, to: line.from + prefix.length }
  const replaceWith = (insert: string) => ({ ...remove, insert })
  // A note takes its title from the heading on its first line.
  if (format === 'heading')
    return { has: heading !== undefined, add: replaceWith(line.number === 1 ? '# ' : '## '), remove }
  if (format === 'list')
    return { has: /^[-+*]/.test(marker ?? '') && box === undefined, add: replaceWith('- '), remove }
  const add = marker === undefined ? replaceWith('- [ ] ') : { from: remove.to, insert: '[ ] ' }
  return { has: box !== undefined, add, remove }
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
