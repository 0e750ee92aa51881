// The editor and the preview stay responsive on pathological Markdown. How much they parse stands in for their run time.

import { describe, expect, it } from 'vitest'
import {
  addressLengthMax,
  imagesMax,
  parseMarkdownBlocks,
} from '../../../../../src/elements/documents/editor/markdown-blocks.ts'
import { blockLengthMax, markdownSupport } from '../../../../../src/elements/documents/editor/markdown-support.ts'
import { paragraphLengthMax, splitLongParagraph } from '../../../../../src/elements/documents/editor/split-long-text.ts'

describe('the editor', () => {
  const { parser } = markdownSupport().language

  function lengthsOf(name: string, source: string): number[] {
    const lengths: number[] = []
    parser.parse(source).iterate({ enter: node => void (node.name === name && lengths.push(node.to - node.from)) })
    return lengths
  }

  it.each([
    ['one line', 'a* '.repeat(blockLengthMax)],
    ['many lines', 'a* \n'.repeat(blockLengthMax)],
    ['indented lines', `a\n${'    a* \n'.repeat(blockLengthMax)}`],
  ])('skips a long paragraph of %s, but parses what follows', (_name, paragraph) => {
    const source = `${paragraph}\n\n# Title`
    expect(Math.max(0, ...lengthsOf('Paragraph', source))).toBeLessThanOrEqual(blockLengthMax)
    expect(lengthsOf('ATXHeading1', source)).toEqual([7])
  })

  it('does not search a long line for the delimiter of a table', () => {
    const startUs = process.cpuUsage().user
    expect(lengthsOf('Strikethrough', `a\n|b\n${' '.repeat(60_000)}x\n\n~~c~~`)).toEqual([5])
    expect(process.cpuUsage().user - startUs).toBeLessThan(500_000) // it would take seconds
  })

  it('does not parse the inside embedded HTML', () => {
    expect(parser.parse('<div\nonclick="(">').resolveInner(8).name).toBe('HTMLBlock')
  })

  it('stops parsing deeply nested quotes', () => {
    expect(lengthsOf('Blockquote', '>'.repeat(2000)).length).toBeLessThan(50)
  })
})

describe('the preview', () => {
  it('stops before tables whose short rows would be padded to millions of cells', () => {
    const table = `${'|a'.repeat(256)}\n${'|-'.repeat(256)}\n${'a\n'.repeat(255)}\n`
    const { blocks, isTruncated } = parseMarkdownBlocks(`# Title\n\n${table.repeat(60)}`)
    expect([blocks.map(({ source }) => source), isTruncated]).toEqual([['# Title'], true])
  })

  it('truncates thousands of quotes that each scan the rest of the text, but not a long ordinary text', () => {
    const { blocks, isTruncated } = parseMarkdownBlocks('>#\nb\n'.repeat(3000))
    expect([blocks.length < 500, isTruncated]).toEqual([true, true])
    expect(parseMarkdownBlocks('> > a quote\n> > goes on\n\n- an item\n\n'.repeat(2700)).isTruncated).toBe(false)
  })

  it('does not repeat a very long URL for each use of its reference', () => {
    const linkCount = (length: number) =>
      parseMarkdownBlocks(`[a]: ${'https://example.org/'.padEnd(length, 'x')}\n\n[a] [a]`)
        .blocks.flatMap(({ tokens }) => tokens.flatMap(({ children }) => children ?? []))
        .filter(({ type }) => type === 'link_open').length
    expect([linkCount(addressLengthMax), linkCount(addressLengthMax + 1)]).toEqual([2, 0])
  })

  it('stops before thousands of images that each repeat their URL', () => {
    const { blocks, isTruncated } = parseMarkdownBlocks(
      `[a]: https://example.org\n\n${'![a]\n\n'.repeat(2 * imagesMax)}`,
    )
    expect([blocks.length, isTruncated]).toEqual([imagesMax, true])
  })

  it.each([
    ['line', 'a b\n', `c ${'d'.repeat(paragraphLengthMax - 2)}`],
    ['word', 'a b ', 'c'.repeat(paragraphLengthMax)],
    ['character', 'a'.repeat(paragraphLengthMax - 1), '🐝'],
  ])('splits a long paragraph after a %s', (_unit, ...parts) => {
    expect(splitLongParagraph(parts.join(''))).toEqual(parts)
  })

  it('tracks the source of blocks across carriage returns', () => {
    expect(parseMarkdownBlocks('a\r\rb\n\nc').blocks.map(({ source }) => source)).toEqual(['a', 'b', 'c'])
  })
})
