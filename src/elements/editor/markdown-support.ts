// Markdown support of the editor, which leaves very long or deeply nested blocks as plain text. CodeMirror can pause
// the parser only between blocks, and its time for one is quadratic: a peer could block every page with a single paragraph.

import { markdown } from '@codemirror/lang-markdown'
import { Autolink, type MarkdownExtension, Strikethrough, TaskList } from '@lezer/markdown'

/** Two pages of text. The slowest known paragraph of this length takes a tenth of a second. */
export const blockLengthMax = 5000
/** Of quotes, lists and their items. */
const blockDepthMax = 40

/** Without tables: their parser looks at the next line before the limits do, in quadratic time. */
export const markdownSupport = () =>
  markdown({ completeHTMLTags: false, extensions: [Strikethrough, TaskList, Autolink, blockLimits] })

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
