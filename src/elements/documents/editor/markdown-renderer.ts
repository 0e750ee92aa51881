// Renders Markdown to DOM nodes from a list of allowed elements. Nothing is parsed as HTML, so that no input can inject
// markup.

import type { Token } from 'markdown-it'
import { type MarkdownParser, parseMarkdownBlocks } from './markdown-blocks.ts'
import { splitLongParagraph, splitLongWords } from './split-long-text.ts'

/** Limits the URL shown for an image without alt text, which a reference can repeat thousands of times. */
const shownAddressLengthMax = 100
/**
 * Deeper inline elements are flattened to their text. The parser limits only block nesting, and thousands of levels
 * crash the tab.
 */
const elementDepthMax = 100

/** Headings are demoted by one level, because the page has its own top-level heading. */
const allowedTags = new Set('p ul ol li blockquote pre code em strong s hr br table thead tbody tr th td'.split(' '))
const headingTags: Readonly<Record<string, string>> = { h1: 'h2', h2: 'h3', h3: 'h4', h4: 'h5', h5: 'h6', h6: 'h6' }

/** Adds syntax to the basic Markdown. */
export interface MarkdownDialect {
  readonly parser: MarkdownParser
  /** Returns null to leave the token to the basic renderer. */
  createLeaf(token: Token): HTMLElement | null
  decorate(element: HTMLElement, token: Token, blockLine: number): void
}

/** The rendered state: source and first line of each block, and the link references that all blocks can use. */
export interface RenderedMarkdown {
  readonly blocks: readonly string[]
  readonly lines: readonly number[]
  readonly references: string
  readonly isTruncated: boolean
}

/** Renders only changed blocks, between the common start and end of the old and the new list. */
export function renderMarkdown(
  page: Element,
  source: string,
  before: RenderedMarkdown | null,
  dialect?: MarkdownDialect,
): RenderedMarkdown {
  const { blocks, references, isTruncated } = parseMarkdownBlocks(source, dialect?.parser)
  const drawn = {
    blocks: blocks.map(block => block.source),
    lines: blocks.map(block => block.line),
    references,
    isTruncated,
  }
  const known = before?.references === drawn.references ? before.blocks : []
  if (known.length === 0) page.replaceChildren()
  const isSame = (at: number, knownAt: number) => drawn.blocks[at] === known[knownAt]
  const shorter = Math.min(blocks.length, known.length)
  let start = 0
  while (start < shorter && isSame(start, start)) start++
  let end = 0
  while (end < shorter - start && isSame(blocks.length - 1 - end, known.length - 1 - end)) end++
  for (let gone = start; gone < known.length - end; gone++) page.children[start]!.remove()
  const fresh = document.createDocumentFragment()
  for (const { tokens, line } of blocks.slice(start, blocks.length - end)) appendTokens(fresh, tokens, line, dialect)
  breakLongWords(fresh)
  page.insertBefore(fresh, page.children[start] ?? null)
  return drawn
}

export function breakLongWords(root: Node): void {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  const nodes: Text[] = []
  while (walker.nextNode()) nodes.push(walker.currentNode as Text)
  for (const [index, [first, ...rest]] of splitLongWords(nodes.map(({ data }) => data)).entries())
    if (rest.length > 0)
      nodes[index]!.replaceWith(first!, ...rest.flatMap(part => [document.createElement('wbr'), part]))
}

function appendTokens(
  parent: ParentNode,
  tokens: readonly Token[],
  blockLine: number,
  dialect?: MarkdownDialect,
): void {
  const open = [parent]
  for (const token of tokens) {
    const container = open.at(-1)!
    if (token.nesting === -1) open.pop()
    else if (token.type === 'inline') appendTokens(container, token.children ?? [], blockLine, dialect)
    else if (token.type === 'plain_text') appendPlainText(container, token.content)
    else if (token.nesting === 1 && !token.block && open.length > elementDepthMax) open.push(container)
    else {
      const node = token.nesting === 1 ? createElementFor(token) : (dialect?.createLeaf(token) ?? createLeaf(token))
      container.append(node)
      if (typeof node === 'string') continue
      dialect?.decorate(node, token, blockLine)
      if (token.nesting === 1) open.push(node)
    }
  }
}

function createElementFor(token: Token): HTMLElement {
  const { type, tag, hidden } = token
  if (type === 'link_open') return createLink(`${token.attrGet('href') ?? ''}`)
  if (hidden) return document.createElement('span') // a paragraph in a tight list
  const name = headingTags[tag] ?? (allowedTags.has(tag) ? tag : 'span')
  const element = document.createElement(name)
  if (tag in headingTags) element.className = tag
  const start = token.attrGet('start')
  if (element instanceof HTMLOListElement && start !== null) element.start = Number(start)
  return element
}

function createLeaf({ type, tag, content, attrs }: Token): HTMLElement | string {
  if (type === 'softbreak') return '\n'
  if (type === 'hardbreak' || type === 'hr') return document.createElement(tag)
  if (type === 'code_inline') return Object.assign(document.createElement('code'), { textContent: content })
  if (type === 'image') return createImageLink(content, attrs)
  if (type !== 'fence' && type !== 'code_block') return content
  const pre = document.createElement('pre')
  appendPlainText(pre.appendChild(document.createElement('code')), content)
  return pre
}

export function appendPlainText(container: Node, text: string): void {
  for (const part of splitLongParagraph(text)) container.appendChild(document.createElement('div')).textContent = part
}

/** Images are rendered as links, because loading them would reveal the reader's IP address. */
function createImageLink(alternative: string, attrs: Token['attrs']): HTMLElement {
  const source = `${attrs?.find(([name]) => name === 'src')?.[1] ?? ''}`
  const link = createLink(source)
  link.textContent = alternative || source.slice(0, shownAddressLengthMax)
  link.classList.add('image')
  return link
}

function createLink(address: string): HTMLElement {
  if (!isSafeUrl(address)) return document.createElement('span')
  const link = document.createElement('a')
  link.href = address
  link.target = '_blank'
  link.rel = 'noopener noreferrer nofollow ugc'
  return link
}

/** Relative URLs are rejected, because they would point into the embedding page. */
function isSafeUrl(address: string): boolean {
  return URL.canParse(address) && ['http:', 'https:', 'mailto:'].includes(new URL(address).protocol)
}
