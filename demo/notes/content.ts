// Reads a note's title and its Markdown from its yjs document.

import type { Doc } from 'yjs'
import { columnTitleOf } from '../../src/elements/documents/board/columns-view.ts'
import { readBoard } from '../../src/elements/documents/board/document-reader.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { controlCharacters } from '../../src/network/base/encoding/control-characters.ts'
import { plainTextOf, yjsTextName } from '../../src/services/documents/plain-text.ts'
import type { NoteKind } from './access.ts'

export const titleLengthMax = 100

/** Holds a board's `title`, which has no heading to come from, and under `left ROOM` the name of someone who stopped using that room. */
export const fieldsOf = (doc: Doc) => doc.getMap('note')

export function titleOf(kind: NoteKind, doc: Doc): string {
  const title = kind === 'text' ? titleOfMarkdown(plainTextOf(doc.getText(yjsTextName))) : fieldsOf(doc).get('title')
  if (typeof title !== 'string') return ''
  // Taking code points also drops a surrogate that has lost its other half, which could not be saved.
  const characters = [...title.slice(0, 2 * titleLengthMax).replace(controlCharacters, '')]
  return characters
    .filter(one => !/\p{Surrogate}/u.test(one))
    .slice(0, titleLengthMax)
    .join('')
    .trim()
}

/** The first heading outside of code, or else the first line. */
export function titleOfMarkdown(markdown: string): string {
  let [fence, firstLine] = ['', '']
  for (const whole of markdown.split('\n')) {
    const line = whole.slice(0, 1000)
    const marker = /^ {0,3}(`{3,}|~{3,})/.exec(line)?.[1]
    if (marker?.startsWith(fence)) fence = fence === '' ? marker : ''
    else if (fence === '' && /^ {0,3}#{1,6}[ \t]+\S/.test(line)) return withoutMarkup(line)
    else firstLine ||= withoutMarkup(line)
  }
  return firstLine
}

export const withoutMarkup = (line: string): string =>
  line
    .replace(/^\s*(?:(?:#{1,6}|[-*+>]|\d+\.|\[[ xX]*\])(?:\s+|$))*/, '')
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/(\*\*|\*|~~|`|\b_+)(\S.*?)\1/g, '$2')
    .replace(/\s#+\s*$/, '')
    .trim()

export function markdownOf(kind: NoteKind, doc: Doc, t: Translator): string {
  if (kind === 'text') return plainTextOf(doc.getText(yjsTextName))
  const columns = readBoard(doc).columns.map(column =>
    [
      `## ${columnTitleOf(column, t)}\n`,
      ...column.cards.map(({ text }) => `- ${text.replaceAll('\n', '\n  ')}`),
      '',
    ].join('\n'),
  )
  return [`# ${displayedTitle({ kind, title: titleOf(kind, doc) }, t)}\n`, ...columns].join('\n')
}

export const displayedTitle = (
  { kind, title }: { readonly kind: NoteKind; readonly title: string },
  t: Translator,
): string => title || (kind === 'board' ? t('Untitled board') : t('Untitled note'))

/** Without the characters that some file system forbids. */
export const fileNameOf = (title: string): string => title.replace(/[\\/:*?"<>|]/g, '-').replace(/^\.+/, '') || 'note'
