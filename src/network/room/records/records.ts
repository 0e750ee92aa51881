// The typed view of one topic's records that `room.records` returns.

import { assert } from '../../../engine/core/assert.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { decodeValue, encodeValue, type Validator } from '../../base/encoding/validator.ts'
import { nameBytesMax, truncateText } from '../../messaging/messages.ts'
import type { RecordStore, StoredRecord } from './store.ts'

/**
 * A topic in which each peer publishes one signed value. Every member gets a copy, including members that join later.
 * A record remains after its author leaves, so check `room.peers` if you need only the peers that are present.
 */
export class Records<Value, Input = Value> {
  readonly #store: RecordStore
  readonly #author: PeerId
  readonly #topic: string
  readonly #schema: Validator<Value, Input>
  readonly #decoded = new WeakMap<StoredRecord, { readonly value: Value } | null>()
  #all: ReadonlyMap<PeerId, Value> = new Map()

  /** @internal */
  constructor(store: RecordStore, author: PeerId, topic: string, schema: Validator<Value, Input>) {
    assert(truncateText(topic, nameBytesMax) === topic, `a record's topic has at most ${nameBytesMax} bytes`)
    this.#store = store
    this.#author = author
    this.#topic = topic
    this.#schema = schema
  }

  /** Replaces this peer's record. Other peers may skip intermediate values, but they end up with the latest one. */
  publish(value: Input): void {
    const bytes = encodeValue(this.#schema, value, this.#topic)
    this.#store.publish({ author: this.#author, topic: this.#topic }, bytes)
  }

  /** Returns an author's value, or undefined if the author has no record that matches the schema. */
  get(author: PeerId): Value | undefined {
    const stored = this.#store.get({ author, topic: this.#topic })
    if (stored === undefined) return undefined
    if (!this.#decoded.has(stored)) this.#decoded.set(stored, decodeValue(this.#schema, stored.value, this.#topic))
    return this.#decoded.get(stored)?.value
  }

  /** Every author's value, including this peer's. The map keeps its identity until a record changes. */
  get all(): ReadonlyMap<PeerId, Value> {
    const values = new Map<PeerId, Value>()
    for (const { author, topic } of this.#store.all()) {
      const value = topic === this.#topic ? this.get(author) : undefined
      if (value !== undefined) values.set(author, value)
    }
    const isUnchanged =
      values.size === this.#all.size && [...values].every(([author, value]) => Object.is(this.#all.get(author), value))
    if (!isUnchanged) this.#all = values
    return this.#all
  }

  /** Calls the listener whenever a record changes, including this peer's own. Returns a function that unsubscribes. */
  readonly subscribe = (listener: (author: PeerId) => void): (() => void) => {
    return this.#store.subscribe(({ author, topic }) => {
      if (topic === this.#topic) listener(author)
    })
  }
}
