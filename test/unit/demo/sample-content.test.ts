// Sample documents appear once, in a document that nobody has written to, and can be removed for good.

import { describe, expect, test } from 'vitest'
import { applyUpdate, Doc, encodeStateAsUpdate } from 'yjs'
import { clearSample, fillNewDocument, isUntouchedSample } from '../../../demo/examples/sample-content.ts'
import { readBoard } from '../../../src/elements/documents/board/document-reader.ts'
import { english } from '../../../src/locales/translator.ts'

const contentOf = (doc: Doc) => [
  doc.getText('text').toString(),
  readBoard(doc).columns.flatMap(({ cards }) => cards.map(({ text }) => text)),
]

describe.each(['text', 'board'] as const)('a sample %s', type => {
  const sample = new Doc()
  fillNewDocument(sample, type, english)

  test('is written once, even by two tabs at the same time', () => {
    const other = new Doc()
    fillNewDocument(other, type, english)
    applyUpdate(other, encodeStateAsUpdate(sample))
    expect(contentOf(other)).toEqual(contentOf(sample))
    expect(contentOf(sample).flat().join('')).not.toBe('')
  })

  test('does not overwrite user content', () => {
    const written = new Doc()
    written.getText('text').insert(0, 'mine')
    fillNewDocument(written, type, english)
    expect(contentOf(written)).toEqual(['mine', []])
    expect(isUntouchedSample(written)).toBe(false)
  })

  test('does not reappear after it is deleted', () => {
    expect(isUntouchedSample(sample)).toBe(true)
    clearSample(sample)
    fillNewDocument(sample, type, english)
    expect(contentOf(sample)).toEqual(['', []])
    expect(isUntouchedSample(sample)).toBe(false)
  })
})
