// One seat's yjs document, with a text for each sentence.

import { Doc, encodeStateAsUpdate } from 'yjs'
import { printable, sliceText } from '../../activities/document/report.ts'
import { charactersOf } from '../../documents/plain-text.ts'
import { importUpdate } from '../../documents/sync/import-update.ts'
import { MalformedUpdate } from '../../documents/sync/update-scanner.ts'
import type { Setup } from '../challenge.ts'
import { type Item, itemLengthMax, itemsMax, seatsOf, shuffled } from './rules.ts'
import type { Sentence, Splice } from './sentences.ts'

const starterClient = 0

export class Replica {
  /** Without garbage collection, a tombstone keeps its characters, so the result can show what was deleted. */
  readonly #doc = new Doc({ gc: false })
  /** The seat of each client ID from 1 on. yjs would pick IDs at random, and a replay could then merge differently. */
  readonly #authors: readonly number[]

  constructor(setup: Setup, seat: number, sentences: readonly Sentence[]) {
    this.#authors = shuffled(setup, 'clients', seatsOf(setup))
    // Every replica creates the same starter items, so they need not be sent.
    this.#doc.clientID = starterClient
    for (const [index, { starter }] of sentences.entries()) this.#textOf(index).insert(0, starter)
    this.#doc.clientID = this.#authors.indexOf(seat) + 1
  }

  get state(): Uint8Array {
    return encodeStateAsUpdate(this.#doc)
  }

  /** Inserting first puts a replacement before the old word's tombstone, and so before anything that was added to that word. */
  edit(sentence: number, { start, deleted, inserted }: Splice): void {
    const text = this.#textOf(sentence)
    text.insert(start, inserted)
    text.delete(start + inserted.length, deleted)
  }

  /** Ignores a malformed update. */
  merge(update: Uint8Array): void {
    try {
      importUpdate(this.#doc, update, this)
    } catch (error) {
      if (!(error instanceof MalformedUpdate)) throw error
    }
  }

  /** Only a modified page can write more than fits in a report. */
  itemsOf(sentence: number): Item[] {
    const items: Item[] = []
    for (let item = this.#textOf(sentence)._start; item !== null && items.length < itemsMax; item = item.right)
      items.push({
        author: this.#authors[item.id.client - 1] ?? null,
        text: printable(sliceText(charactersOf(item), 0, itemLengthMax)),
        isDeleted: item.deleted,
      })
    return items
  }

  #textOf(sentence: number) {
    return this.#doc.getText(String(sentence))
  }
}
