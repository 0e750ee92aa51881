// One peer's replica of the shared text. Replicas share nothing but their room, and each has its own disk, so a peer that is offline
// really is cut off.

import {
  createAbsolutePositionFromRelativePosition,
  createID,
  Doc,
  decodeStateVector,
  encodeStateAsUpdate,
  encodeStateVector,
  RelativePosition,
  type Text,
  type Map as YMap,
  type YTextEvent,
} from 'yjs'
import { sha256Hex } from '../../../algorithms/crypto/hash.ts'
import { utf8Encode } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { bytesOf, peer } from '../../../engine/core/schema.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { openDocumentIn } from '../../documents/open-document.ts'
import { deletePlainText, plainTextChangesOf, plainTextOf, yjsTextName } from '../../documents/plain-text.ts'
import type { DocumentEvents, SharedDocument } from '../../documents/public-types.ts'
import type { ActivityModel, ModelOptions } from '../activity-model.ts'
import { type ModelDisk, noDisk, openModelDisk } from '../model-disk.ts'
import {
  findTie,
  placeOfMissingInsert,
  type Snapshot,
  snapshotOf,
  storedItemsOf,
  type Tie,
  versionOf,
} from './items.ts'
import { type DocumentReport, documentReport, type Place } from './report.ts'
import type { Splice } from './word-edits.ts'

/** Peers that use different languages must start from the same edit, so these words need no translation. */
const defaultStarterText = 'pizza sushi'
const transfersMax = 8
/** Every edit saves the whole replica. Beyond this size, the disk keeps the last state that fit. */
export const savedBytesMax = 2 ** 20

/** @public */
export const textFormat = new SavedFormat('shared text', 1, bytesOf(savedBytesMax))

type Transfer = DocumentEvents['transfer']

export interface DocumentSettings {
  /** Must be the same for all peers of a group. */
  readonly starterText?: string
  /** Keeps this text apart from the room's other texts, on the network and on the disk. */
  readonly instance?: string
}

interface WordEdit {
  /** Defaults to the start of the word that changed last. */
  readonly place?: Place | null
  /** Also deletes the word that follows. */
  readonly replaces?: boolean
}

interface Fork {
  readonly base: Snapshot
  own: Snapshot
  /** `outdated` once another peer has gone away since, whose edits would otherwise count as part of this merge. */
  state: 'open' | 'over' | 'outdated'
}

export class DocumentModel implements ActivityModel<DocumentReport> {
  readonly reportSchema = documentReport
  readonly instance: string
  readonly self: PeerId
  readonly document: SharedDocument
  /** Aborts when the model closes. */
  readonly signal: AbortSignal
  /** The latest updates and diffs that this replica sent or received, newest first. */
  transfers: readonly Transfer[] = []
  readonly #options: ModelOptions
  readonly #starterText: string
  readonly #text: Text
  /** Maps yjs client IDs to peers. A peer gets a new client ID whenever its page loads. */
  readonly #authors: YMap<unknown>
  #current: Snapshot
  #previous: Snapshot
  #tie: Tie | null
  #edit: DocumentReport['edit'] = null
  #fork: Fork | null = null
  #peerCount = 0
  /** The document reports a transfer right after it has applied it. */
  #awaitsTransfer = false
  #report: DocumentReport | null = null

  static async open(options: ModelOptions, settings: DocumentSettings = {}): Promise<DocumentModel> {
    return new DocumentModel(options, settings, await openModelDisk(options, textFormat, settings.instance))
  }

  constructor(
    options: ModelOptions,
    { starterText = defaultStarterText, instance = 'document' }: DocumentSettings = {},
    disk: ModelDisk<Uint8Array> = noDisk,
  ) {
    const { room, signal } = options
    this.#options = options
    this.#starterText = starterText
    this.instance = instance
    this.self = room.self
    this.signal = signal
    this.document = openDocumentIn(room, `swarm-${instance}`, { storage: 'memory' })
    const { doc } = this.document
    this.#text = doc.getText(yjsTextName)
    this.#authors = doc.getMap('authors')

    this.#restore(disk.saved)
    // An edit need not wait for its save. The next start has another client ID, so it cannot contradict what was sent.
    doc.on('update', () => {
      const bytes = this.document.export()
      if (bytes.length <= savedBytesMax) void disk.save(() => bytes)
    })
    this.#authors.set(String(doc.clientID), room.self)

    this.#tie = findTie(this.#text, () => true)
    this.#current = this.#previous = snapshotOf(this.#text, this.#tie?.index ?? this.#text.length, this.authorOf)
    this.#text.observe(event => this.#handleChange(event))
    this.document.on('transfer', transfer => this.#handleTransfer(transfer))
    this.document.on('status-change', () => {
      this.#followConnection()
      this.#changed()
    })
    this.#followConnection()
    signal.addEventListener('abort', () => void this.document.close())
  }

  get report(): DocumentReport {
    const fork = this.#fork
    this.#report ??= {
      current: versionOf(this.#current),
      previous: versionOf(this.#previous),
      edit: this.#edit,
      fork: fork && {
        base: versionOf({ ...fork.base, focus: fork.own.focus }),
        own: versionOf(fork.own),
        isOver: fork.state !== 'open',
      },
      tie: this.#tie?.ids.map(({ client }) => ({ author: this.authorOf(client), client })) ?? [],
      stored: storedItemsOf(this.#text, this.#current.focus, this.#tie, this.authorOf),
    }
    return this.#report
  }

  get text(): string {
    return plainTextOf(this.#text)
  }

  /** Whether the text was edited here since the replica was cut off. */
  get hasOfflineEdits(): boolean {
    return this.#fork?.state === 'open' && this.#fork.own !== this.#fork.base
  }

  /** The next clock that this replica expects from each client. */
  get stateVector(): ReadonlyMap<number, number> {
    return decodeStateVector(encodeStateVector(this.document.doc))
  }

  /** Null for the starter text's client. */
  readonly authorOf = (client: number): PeerId | null => {
    const author = this.#authors.get(String(client))
    try {
      return author === undefined ? null : peer.check(author, 'author')
    } catch {
      return null
    }
  }

  /** Where a replica with this state vector has to insert in order to collide with an insert that it has not seen. */
  placeOfInsertMissingFrom(stateVector: ReadonlyMap<number, number>): Place | null {
    return placeOfMissingInsert(this.#text, stateVector)
  }

  /** Adds the spaces that keep the word apart from its neighbors. */
  insertWord(word: string, { place = null, replaces = false }: WordEdit = {}): void {
    const { doc } = this.document
    const { text } = this
    const after = place?.after ? createID(place.after.client, place.after.clock) : null
    const position = place && new RelativePosition(null, yjsTextName, after, -1)
    const index =
      (position && createAbsolutePositionFromRelativePosition(position, doc)?.index) ??
      wordStart(text, this.#current.focus)
    const [touchesLeft, touchesRight] = [isInWord(text[index - 1]), isInWord(text[index])]
    const inserted = `${touchesLeft ? ' ' : ''}${word}${touchesLeft && !touchesRight ? '' : ' '}`
    const nextWord = (touchesLeft ? /^ \S{1,30}(?!\S)/ : /^\S{1,30}(?!\S) ?/).exec(text.slice(index))?.[0] ?? ''
    this.splice({ start: index, end: index + (replaces ? nextWord.length : 0), inserted })
  }

  splice({ start, end, inserted }: Splice): void {
    this.document.doc.transact(() => {
      // Inserting comes first, because yjs would place the text after the tombstone.
      this.#text.insert(start, inserted)
      deletePlainText(this.#text, start + inserted.length, end - start)
    })
  }

  /** This is an edit like any other, so the old text stays behind as tombstones. */
  restoreStarterText(): void {
    this.document.doc.transact(() => {
      deletePlainText(this.#text, 0, this.#text.length)
      this.#text.insert(0, this.#starterText)
    })
  }

  /** Every peer builds the identical starter edit, under the same client ID, so yjs applies it only once. */
  #restore(saved: Uint8Array | undefined): void {
    try {
      if (saved !== undefined) this.document.import(saved)
    } catch {
      // The saved replica is damaged, so the text has to come from the other peers.
    }
    const starter = new Doc()
    starter.clientID = Number.parseInt(sha256Hex(utf8Encode(this.#starterText)).slice(0, 8), 16)
    const text = starter.getText(yjsTextName)
    text.insert(0, this.#starterText)
    // A replica that began with another text keeps it. Deleting this one also stops a newcomer from adding it.
    if (this.#text.length > 0 && !this.stateVector.has(starter.clientID)) text.delete(0, text.length)
    this.document.import(encodeStateAsUpdate(starter))
  }

  #handleChange(event: YTextEvent): void {
    const { local } = event.transaction
    this.#followConnection()
    this.#tie = local ? null : findTie(this.#text, item => event.adds(item))
    const focus = this.#tie?.index ?? plainTextChangesOf(event)[0]?.from ?? this.#current.focus
    this.#previous = this.#current
    this.#current = snapshotOf(this.#text, focus, this.authorOf)
    this.#edit = local ? { author: this.self, bytes: 0 } : null
    this.#awaitsTransfer = !local
    // In a partition, the peers on this side still send their edits.
    if (this.#fork?.state === 'open' && (local || !this.#options.room.isConnected)) this.#fork.own = this.#current
    else if (local || this.#fork?.state === 'outdated') this.#fork = null
    this.#changed()
  }

  #handleTransfer(transfer: Transfer): void {
    const { from, to, kind, bytes } = transfer
    this.transfers = [transfer, ...this.transfers].slice(0, transfersMax)
    if (to === this.self && this.#awaitsTransfer) {
      this.#awaitsTransfer = false
      if (kind === 'update') {
        this.#edit = { author: from, bytes }
        if (this.#options.room.isConnected) this.#fork = null
      }
    }
    this.#changed()
  }

  #followConnection(): void {
    const { sync, peerCount } = this.document.status
    const fork = this.#fork
    if (!this.#options.room.isConnected || sync === 'reconnecting') {
      if (fork?.state !== 'open') this.#fork = { base: this.#current, own: this.#current, state: 'open' }
    } else if (fork?.state === 'open' && peerCount > 0) fork.state = 'over'
    else if (fork?.state === 'over' && peerCount < this.#peerCount) fork.state = 'outdated'
    this.#peerCount = peerCount
  }

  #changed(): void {
    this.#report = null
    this.#options.onChange()
  }
}

const isInWord = (character = ''): boolean => /\S/.test(character)

function wordStart(text: string, index: number): number {
  let start = Math.min(index, text.length)
  while (isInWord(text[start - 1])) start--
  return start
}
