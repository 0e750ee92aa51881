// Renders a documentation page's Markdown, with heading anchors, highlighted code and live examples.

import { createMarkdownParser } from '../shared/markdown.ts'
import { highlight } from './highlight.ts'

export interface Heading {
  readonly id: string
  readonly level: number
  readonly text: string
}

export interface Article {
  readonly title: string
  readonly summary: string
  readonly html: string
  /** The entries of "On this page". */
  readonly headings: readonly Heading[]
}

interface CodeBlock {
  readonly language: string
  /** The words after the language, such as `live`, `node` or `no-run`. */
  readonly flags: readonly string[]
  readonly code: string
  /** The closest heading above the block. */
  readonly heading: string
}

const parser = createMarkdownParser()
type Token = ReturnType<typeof parser.parse>[number]

// A wide table scrolls, and keyboard users can only scroll what they can focus.
parser.renderer.rules.table_open = () => '<div class="table" tabindex="0"><table>\n'
parser.renderer.rules.table_close = () => '</table></div>\n'

const plainText = (inline: Token | undefined): string =>
  (inline?.children ?? [])
    .map(({ type, content }) => (type === 'softbreak' ? ' ' : type === 'html_inline' ? '' : content))
    .join('')

export const titleOf = (source: string): string => plainText(parser.parse(source.split('\n', 1)[0]!, {})[1])

function codeBlockAt(tokens: readonly Token[], index: number): CodeBlock {
  const [language = '', ...flags] = tokens[index]!.info.trim().split(/\s+/)
  const headingAt = tokens.slice(0, index).findLastIndex(({ type }) => type === 'heading_open')
  return { language, flags, code: tokens[index]!.content, heading: plainText(tokens[headingAt + 1]) }
}

const codeBlocksIn = (tokens: readonly Token[]): CodeBlock[] =>
  tokens.flatMap(({ type }, index) => (type === 'fence' ? [codeBlockAt(tokens, index)] : []))

export const codeBlocksOf = (source: string): CodeBlock[] => codeBlocksIn(parser.parse(source, {}))

export function renderMarkdown(source: string): Article & { readonly hasLiveExample: boolean } {
  const tokens = parser.parse(source, {})
  const blocks = codeBlocksIn(tokens)
  const headings: Heading[] = []
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'heading_open') headings.push(addAnchor(token, tokens[index + 1]!, tokens[index + 2]!, headings))
    if (token.type === 'th_open' || token.type === 'td_open') replaceInlineAlignment(token)
    if (token.type === 'inline') markRelativeLinks(token)
    if (token.type !== 'fence') continue
    const { language, flags, code } = codeBlockAt(tokens, index)
    const highlighted = highlight(code, language)
    const html = flags.includes('this-site') ? `<div data-this-site>${highlighted}</div>\n` : highlighted
    replaceWithHtml(token, flags.includes('live') ? renderLiveExample(code, html) : html)
  }
  return {
    title: titleOf(source),
    summary: plainText(tokens[tokens.findIndex(({ type }) => type === 'paragraph_open') + 1]),
    html: parser.renderer.render(tokens, parser.options, {}),
    headings: headings.filter(({ level }) => level === 2 || level === 3),
    hasLiveExample: blocks.some(({ flags }) => flags.includes('live')),
  }
}

/** IDs follow GitHub's rules, so that a link to a section works both there and on the site. */
function addAnchor(open: Token, inline: Token, close: Token, earlier: readonly Heading[]): Heading {
  const text = plainText(inline)
  const slug = text
    .toLowerCase()
    .replace(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-')
  let id = slug
  for (let count = 1; earlier.some(heading => heading.id === id); count++) id = `${slug}-${count}`
  const level = Number(open.tag.slice(1))
  if (level > 1) open.attrSet('id', id)
  const anchor = `<a class="anchor" href="#${id}" aria-label="Link to this section"></a>`
  if (level > 1) replaceWithHtml(close, `${anchor}</${close.tag}>\n`)
  return { id, level, text }
}

/** A strict Content Security Policy blocks the inline style that markdown-it uses. */
function replaceInlineAlignment(cell: Token): void {
  const alignment = `${cell.attrGet('style') ?? ''}`.split(':')[1]
  if (alignment !== undefined) cell.attrs = [['data-align', alignment]]
}

/** Only links that start with a dot carry the reader's choice of language along. */
function markRelativeLinks({ children }: Token): void {
  for (const link of children!.filter(({ type }) => type === 'link_open'))
    link.attrSet('href', `${link.attrGet('href')}`.replace(/^(?=[\w-]+\.html)/, './'))
}

/** The page already loads the elements, so the example's own script tag for them is shown but not run. */
const renderLiveExample = (code: string, highlighted: string): string =>
  `<div class="example"><div class="example-result" data-pagefind-ignore>
${code.replace(/<script[^>]* src="[^"]*elements\.js"[^>]*><\/script>/, '')}</div>${highlighted}</div>\n`

function replaceWithHtml(token: Token, html: string): void {
  token.type = 'html_block'
  token.content = html
}
