// Adds Markdown support to the editor, leaving very long or deeply nested blocks as plain text. Parsing a block takes
// quadratic time and CodeMirror can only pause between blocks, so a single paragraph could otherwise freeze every
// peer's page.

import {
  commonmarkLanguage,
  deleteMarkupBackward,
  insertNewlineContinueMarkupCommand,
  pasteURLAsLink,
} from '@codemirror/lang-markdown'
import { Language, LanguageSupport } from '@codemirror/language'
import { Prec } from '@codemirror/state'
import { type EditorView, keymap } from '@codemirror/view'
import { Autolink, type MarkdownExtension, type MarkdownParser, Strikethrough, TaskList } from '@lezer/markdown'

/** Two pages of text. The slowest known paragraph of this length takes a tenth of a second. */
export const blockLengthMax = 5000
/** Counts nested quotes, lists and list items. */
const blockDepthMax = 40

/**
 * Tables are left out because their parser reads ahead, in quadratic time, before the limits apply. CodeMirror's
 * `markdown()` is avoided because it adds large parsers for embedded HTML, CSS and JavaScript, which also bypass the
 * limits.
 */
export function markdownSupport(): LanguageSupport {
  const { data, parser, name } = commonmarkLanguage
  const limitedParser = (parser as MarkdownParser).configure([Strikethrough, TaskList, Autolink, blockLimits])
  return new LanguageSupport(new Language(data, limitedParser, [], name), [
    pasteURLAsLink,
    Prec.high(
      keymap.of([
        { key: 'Enter', run: continueOrEndMarkup },
        { key: 'Backspace', run: deleteMarkupBackward },
      ]),
    ),
  ])
}

/** By default, Enter on an empty second item would insert a blank line instead of ending the list. */
const continueMarkup = insertNewlineContinueMarkupCommand({ nonTightLists: false })

/** Leaves a blank line after a list that it ends, or the next paragraph would be part of the last item. */
function continueOrEndMarkup(view: EditorView): boolean {
  const lineCount = view.state.doc.lines
  if (!continueMarkup(view)) return false
  const { doc, selection } = view.state
  const { text, number } = doc.lineAt(selection.main.head)
  if (doc.lines === lineCount && text === '' && number > 1 && doc.line(number - 1).text !== '')
    view.dispatch(view.state.replaceSelection('\n'), { scrollIntoView: true, userEvent: 'input' })
  return true
}

const blockLimits: MarkdownExtension = {
  parseBlock: [
    {
      name: 'BlockLimits',
      before: 'LinkReference', // runs before every other block parser
      parse(context, line) {
        const isSkipped = line.text.length > blockLengthMax || context.depth > blockDepthMax
        if (isSkipped) context.nextLine()
        return isSkipped
      },
      leaf: () => ({
        nextLine: (_context, line, leaf) => leaf.content.length + line.text.length > blockLengthMax,
        finish: () => false,
      }),
    },
  ],
}
