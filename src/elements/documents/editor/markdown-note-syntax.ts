// The syntax that the editor's preview adds to Markdown: tasks, math and bare URLs.

import type { StateBlock, StateCore, StateInline } from 'markdown-it'
import { createMarkdownParser } from './markdown-blocks.ts'
import { boxAtStartOf } from './markdown-task-box.ts'

export const noteParser = createMarkdownParser().set({ linkify: true })
// File names such as README.md would pass for domains.
noteParser.linkify.set({ fuzzyLink: false })
noteParser.core.ruler.after('block', 'task', parseTasks)
noteParser.inline.ruler.after('escape', 'math', parseInlineMath)
noteParser.block.ruler.before('fence', 'math', parseMathBlock, { alt: ['paragraph', 'blockquote', 'list'] })

/** Moves the box at the start of a list item into a `task` token, whose `meta.text` is the token that follows it. */
function parseTasks(state: StateCore): void {
  state.tokens = state.tokens.flatMap((text, index, tokens) => {
    const startsItem = tokens[index - 1]?.type === 'paragraph_open' && tokens[index - 2]?.type === 'list_item_open'
    const box = startsItem ? boxAtStartOf(text.content) : null
    if (box === null) return text
    text.content = text.content.slice(box.length).trimStart()
    const { level, map } = text
    return [Object.assign(new state.Token('task', '', 0), { content: box, level, map, meta: { text } }), text]
  })
}

/**
 * Pandoc's rule keeps prices as text: no space follows the opening `$` or precedes the closing one, and no digit follows
 * that. The search ends at the next `$`, so a paragraph takes linear time.
 */
const inlineMath = /\$\$(?:\\.|[^\\$`])+\$\$|\$(?!\s)(?:\\.|[^\\$`])+(?<!\s)\$(?!\d)/sy

function parseInlineMath(state: StateInline, isSearching: boolean): boolean {
  inlineMath.lastIndex = state.pos
  const [source] = inlineMath.exec(state.src) ?? []
  if (source === undefined || state.pos + source.length > state.posMax) return false
  if (!isSearching) state.push('math', '', 0).content = source
  state.pos += source.length
  return true
}

/** Keeps the lines of a formula from being read as list items or headings. A blank line ends the search for `$$`. */
function parseMathBlock(state: StateBlock, startLine: number, endLine: number, isSearching: boolean): boolean {
  const startOf = (line: number) => state.bMarks[line]! + state.tShift[line]!
  if (!state.src.startsWith('$$', startOf(startLine)) || state.sCount[startLine]! - state.blkIndent >= 4) return false
  for (let line = startLine; line < endLine && !state.isEmpty(line) && state.sCount[line]! >= state.blkIndent; line++) {
    const text = state.src.slice(startOf(line) + (line === startLine ? 2 : 0), state.eMarks[line]).trimEnd()
    const closing = text.indexOf('$$')
    if (closing === -1) continue
    if (closing !== text.length - 2) return false
    if (isSearching) return true
    state.line = line + 1
    const content = state.getLines(startLine, state.line, state.blkIndent, false).trim()
    Object.assign(state.push('math', '', 0), { content, map: [startLine, state.line] })
    return true
  }
  return false
}
