// Parses Markdown into top-level blocks for the preview, with limits that keep hostile input from freezing the page.

import MarkdownIt, { type Env, type Token } from 'markdown-it'
import { paragraphLengthMax } from './split-long-text.ts'

/**
 * Tables pad their short rows, so 100 kB could expand to four million cells. Other text has fewer tokens than
 * characters.
 */
const blockTokensMax = 100_000
/** A link reference repeats its URL in every link that uses it. */
export const addressLengthMax = 2000
/** An image without alt text shows its URL, which can be far longer than its source. */
export const imagesMax = 1000
/**
 * Each blockquote can scan all later lines for its end, which takes a minute for 100 kB. Ordinary text scans each line
 * once.
 */
const searchedLinesMax = 200_000

/** Renders to exactly one element. */
interface MarkdownBlock {
  readonly source: string
  /** The first line, counted from 0. */
  readonly line: number
  readonly tokens: readonly Token[]
}

export interface MarkdownBlocks {
  readonly blocks: readonly MarkdownBlock[]
  /** The link references that all blocks can use, as JSON. */
  readonly references: string
  readonly isTruncated: boolean
}

type ParserEnv = Env & { searchedLineCount: number }

export type MarkdownParser = InstanceType<typeof MarkdownIt>

export function createMarkdownParser(): MarkdownParser {
  const parser = new MarkdownIt({ html: false, linkify: false, typographer: false })
  const isValidLink = parser.validateLink.bind(parser)
  parser.validateLink = address => address.length <= addressLengthMax && isValidLink(address)
  parser.block.ruler.before(
    'table',
    'skip_rest',
    (state, _startLine, endLine, isSearching) => {
      const env = state.env as ParserEnv
      if (isSearching) return ++env.searchedLineCount > searchedLinesMax
      const isFull = exceedsLimits(state.tokens, env)
      if (isFull) state.line = endLine
      return isFull
    },
    { alt: ['blockquote'] },
  )
  parser.core.ruler.before('inline', 'skip_long_text', ({ tokens }) => {
    for (const token of tokens)
      if (token.type === 'inline' && token.content.length > paragraphLengthMax) token.type = 'plain_text'
  })
  return parser
}

const basicParser = createMarkdownParser()

export function parseMarkdownBlocks(source: string, parser = basicParser): MarkdownBlocks {
  const env: ParserEnv = { searchedLineCount: 0 }
  const tokens = parser.parse(source, env)
  const lines = source.split(/\r\n?|\n/) // as the parser counts them
  const blocks: MarkdownBlock[] = []
  let [first, imageCount] = [0, 0]
  for (const [index, { level, nesting, children }] of tokens.slice(0, blockTokensMax).entries()) {
    imageCount += children?.filter(({ type }) => type === 'image').length ?? 0
    if (imageCount > imagesMax) break
    if (level > 0 || nesting === 1) continue // inside a block, or its start
    const [from, to] = tokens[first]!.map!
    blocks.push({ source: lines.slice(from, to).join('\n'), line: from, tokens: tokens.slice(first, index + 1) })
    first = index + 1
  }
  const isTruncated = imageCount > imagesMax || exceedsLimits(tokens, env)
  return { blocks, references: JSON.stringify(env.references ?? {}), isTruncated }
}

const exceedsLimits = (tokens: readonly Token[], { searchedLineCount }: ParserEnv): boolean =>
  tokens.length > blockTokensMax || searchedLineCount > searchedLinesMax
