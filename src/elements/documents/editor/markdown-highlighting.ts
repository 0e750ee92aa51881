// CodeMirror plugin that styles Markdown by syntax: large headings, monospaced code, muted markers.

import { syntaxTree } from '@codemirror/language'
import type { Range } from '@codemirror/state'
import { Decoration, type DecorationSet, type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'

/** Node names of the Lezer Markdown grammar. */
const classByNodeName: Readonly<Record<string, string>> = {
  ATXHeading1: 'md-1',
  ATXHeading2: 'md-2',
  ATXHeading3: 'md-3',
  ATXHeading4: 'md-3',
  ATXHeading5: 'md-3',
  ATXHeading6: 'md-3',
  SetextHeading1: 'md-1',
  SetextHeading2: 'md-2',
  StrongEmphasis: 'md-strong',
  Emphasis: 'md-emphasis',
  Strikethrough: 'md-struck',
  InlineCode: 'md-code',
  FencedCode: 'md-code',
  CodeBlock: 'md-code',
  Blockquote: 'md-quote',
  Link: 'md-link',
  URL: 'md-mark',
  HeaderMark: 'md-mark',
  EmphasisMark: 'md-mark',
  StrikethroughMark: 'md-mark',
  CodeMark: 'md-mark',
  CodeInfo: 'md-mark',
  QuoteMark: 'md-mark',
  LinkMark: 'md-mark',
  ListMark: 'md-mark',
  TaskMarker: 'md-mark',
  HorizontalRule: 'md-mark',
}

const decorationByNodeName = new Map(
  Object.entries(classByNodeName).map(([name, className]) => [name, Decoration.mark({ class: className })]),
)

/** Marks become nested elements, and a paragraph can have thousands of levels of emphasis. */
const markDepthMax = 50

export const markdownHighlighting = ViewPlugin.define(
  view => ({
    decorations: decorateVisible(view),
    update({ docChanged, viewportChanged, startState, state, view }: ViewUpdate) {
      if (docChanged || viewportChanged || syntaxTree(startState) !== syntaxTree(state))
        this.decorations = decorateVisible(view)
    },
  }),
  { decorations: ({ decorations }) => decorations },
)

function decorateVisible(view: EditorView): DecorationSet {
  const drawn: Range<Decoration>[] = []
  let depth = 0
  for (const { from, to } of view.visibleRanges)
    syntaxTree(view.state).iterate({
      from,
      to,
      enter: node => {
        if (depth === markDepthMax) return false
        depth++
        const mark = decorationByNodeName.get(node.name)
        const [start, end] = [Math.max(node.from, from), Math.min(node.to, to)]
        if (mark !== undefined && start < end) drawn.push(mark.range(start, end))
        return true
      },
      leave: () => void depth--,
    })
  return Decoration.set(drawn, true)
}
