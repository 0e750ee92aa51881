// Markdown support of the editor, which leaves very long or deeply nested blocks as plain text. CodeMirror can pause
// the parser only between blocks, and its time for one is quadratic: a peer could block every page with a single paragraph.

import { commonmarkLanguage, markdownKeymap, pasteURLAsLink } from '@codemirror/lang-markdown'
import { Language, LanguageSupport } from '@codemirror/language'
import { Prec } from '@codemirror/state'
import { keymap } from '@codemirror/view'
import { Autolink, type MarkdownExtension, type MarkdownParser, Strikethrough, TaskList } from '@lezer/markdown'

/** Two pages of text. The slowest known paragraph of this length takes a tenth of a second. */
export const blockLengthMax = 5000
/** Of quotes, lists and their items. */
const blockDepthMax = 40

/**
 * Without tables: their parser looks at the next line before the limits do, in quadratic time. CodeMirror's `markdown()` would
 * add parsers for embedded HTML, CSS and JavaScript, which are large, and not bound by the limits either.
 */
export function markdownSupport(): LanguageSupport {
  const { data, parser, name } = commonmarkLanguage
  const limitedParser = (parser as MarkdownParser).configure([Strikethrough, TaskList, Autolink, blockLimits])
  return new LanguageSupport(new Language(data, limitedParser, [], name), [
    pasteURLAsLink,
    Prec.high(keymap.of(markdownKeymap)),
  ])
}

const blockLimits: MarkdownExtension = {
  parseBlock: [
    {
      name: 'BlockLimits',
      before: 'LinkReference', // the first of all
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
