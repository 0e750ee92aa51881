// Searches the notes' titles and texts. A note is read from storage when a search first needs it, and again after it has changed.

import type { Translator } from '../../src/locales/translator.ts'
import { markdownOf, withoutMarkup } from './content.ts'
import { type Note, type NoteLibrary, readSaved } from './library.ts'

/** How much of a long line is shown in front of the match. */
const contextLength = 20

/** Ignores case and accents. */
const fold = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/\p{Mark}/gu, '')
    .toLowerCase()

export class NoteSearch {
  readonly #library: NoteLibrary
  readonly #onChange: () => void
  readonly #texts = new Map<string, { readonly editedMs: number; readonly text: string; readonly folded: string }>()
  #isReading = false

  constructor(library: NoteLibrary, onChange: () => void) {
    this.#library = library
    this.#onChange = onChange
  }

  /** Finds the notes that contain every word, each with a matching line. While `isComplete` is false, more may follow. */
  find(query: string, notes: readonly Note[], t: Translator) {
    const words = fold(query).split(/\s+/).filter(Boolean)
    const unread =
      words.length === 0 ? undefined : notes.find(({ id, editedMs }) => this.#texts.get(id)?.editedMs !== editedMs)
    if (unread !== undefined && !this.#isReading) void this.#read(unread, t)
    const matches = notes.flatMap(note => {
      const { text = '', folded = '' } = this.#texts.get(note.id) ?? {}
      const inText = words.filter(word => !fold(note.title).includes(word))
      if (!inText.every(word => folded.includes(word))) return []
      return [{ note, excerpt: inText.length === 0 ? '' : excerptOf(text, folded, inText[0]!) }]
    })
    return { matches, isComplete: unread === undefined }
  }

  async #read({ id, kind, editedMs }: Note, t: Translator): Promise<void> {
    this.#isReading = true
    const text = await readSaved(this.#library.storeOf(id)).then(
      ({ doc }) => markdownOf(kind, doc, t),
      () => '', // Opening the note explains the problem.
    )
    this.#texts.set(id, { editedMs, text, folded: fold(text) })
    this.#isReading = false
    this.#onChange()
  }
}

/** Folding keeps the line breaks, but not always the length of a line. */
function excerptOf(text: string, folded: string, word: string): string {
  const lineIndex = folded.slice(0, folded.indexOf(word)).split('\n').length - 1
  const whole = text.split('\n', lineIndex + 1).at(-1)!
  const start = Math.max(0, fold(whole).indexOf(word) - contextLength)
  return (start > 0 ? '…' : '') + withoutMarkup(whole.slice(start, start + 200))
}
