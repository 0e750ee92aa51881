// The roster that a peer enforces. The record store keeps only the highest version, which may come from a device that
// missed some decisions. Members cannot sign a merged roster, so they keep every signed copy that still contributes to
// the merge. A tab with the owner's key publishes the merge instead, which makes those copies redundant.

import { deepEqual } from '../../../engine/core/state-value.ts'
import { EventEmitter } from '../../base/async/event-emitter.ts'
import {
  compareVersions,
  ownerAuthor,
  type RecordStore,
  type SignedRecord,
  type StoredRecord,
  toStored,
} from '../records/store.ts'
import { mergeRosters } from './merge-rosters.ts'
import { NotOwnerError } from './owner-record.ts'
import { decodeRoster, encodeRoster, type RosterState, rosterTopic } from './roster-state.ts'

const name = { author: ownerAuthor, topic: rosterTopic }

interface Copy {
  readonly stored: StoredRecord
  readonly state: RosterState
}

export class RosterRecord {
  readonly #store: RecordStore
  readonly #isOwner: boolean
  readonly #events = new EventEmitter<{ change: undefined }>()
  #copies: readonly Copy[] = []
  #value: RosterState | undefined

  constructor(store: RecordStore, isOwner: boolean) {
    this.#store = store
    this.#isOwner = isOwner
    store.subscribe(({ author, topic, cause }) => {
      if (author !== name.author || topic !== name.topic) return
      if (cause === 'published') this.#copies = [] // The owner derived the new version from their merge.
      this.#add(store.get(name)!)
    })
  }

  get value(): RosterState | undefined {
    return this.#value
  }

  get version(): number {
    return this.#store.get(name)?.version ?? 0
  }

  /** The records that `value` is merged from, highest version first. */
  get copies(): StoredRecord[] {
    return this.#copies.map(({ stored }) => stored)
  }

  publish(state: RosterState, version: number): void {
    if (!this.#isOwner) throw new NotOwnerError()
    this.#store.publish(name, encodeRoster(state), version)
  }

  /** Merges an authentic roster, whatever its version. */
  async receive(signed: SignedRecord): Promise<void> {
    if (signed.author !== name.author || signed.topic !== name.topic) return
    const received = toStored(signed)
    if (this.#has(received) || !(await this.#store.isAuthentic(received))) return
    if (this.#store.wants(received)) this.#store.keep(received)
    else if (!this.#has(received)) this.#add(received)
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  #has(record: StoredRecord): boolean {
    return this.#copies.some(({ stored }) => compareVersions(stored, record) === 0)
  }

  #add(stored: StoredRecord): void {
    const state = decodeRoster(stored)
    if (state === null) return
    const added = { stored, state }
    let copies = [...this.#copies, added].sort((one, other) => compareVersions(other.stored, one.stored))
    const merged = merge(copies)
    for (const older of copies.slice(1).reverse()) {
      const others = copies.filter(copy => copy !== older)
      if (deepEqual(merge(others), merged)) copies = others
    }
    if (!copies.includes(added)) return
    if (this.#isOwner && copies.length > 1) return this.publish(merged, this.version + 1)
    this.#copies = copies
    this.#value = merged
    this.#events.emit('change', undefined)
  }
}

const merge = (copies: readonly Copy[]): RosterState => mergeRosters(copies.map(({ state }) => state))
