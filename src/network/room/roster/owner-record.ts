// A record signed with the owner's key.

import { encodeValue, type Validator } from '../../base/encoding/validator.ts'
import { Records } from '../records/records.ts'
import { ownerAuthor, type RecordName, type RecordStore } from '../records/store.ts'

/** Thrown when a peer other than the owner tries to change the roster or one of the owner's records. */
export class NotOwnerError extends Error {
  override readonly name = 'NotOwnerError'

  constructor() {
    super('Only the owner of the room can do this. Join with `owner: ownerKey(recoveryCode)` instead of its ID.')
  }
}

/** A value that only the room's owner can change. Both members and the audience receive it. Open one with `roster.record`. */
export class OwnerRecord<Value, Input = Value> {
  readonly #store: RecordStore
  readonly #name: RecordName
  readonly #schema: Validator<Value, Input>
  readonly #records: Records<Value, Input>
  readonly #isOwner: boolean

  /** @internal */
  constructor(store: RecordStore, topic: string, schema: Validator<Value, Input>, isOwner: boolean) {
    this.#store = store
    this.#name = { author: ownerAuthor, topic }
    this.#schema = schema
    this.#records = new Records(store, ownerAuthor, topic, schema)
    this.#isOwner = isOwner
  }

  /** The latest value, or undefined until the first one arrives. */
  get value(): Value | undefined {
    return this.#records.get(ownerAuthor)
  }

  /** The version of the latest value, or zero until the first one arrives. */
  get version(): number {
    return this.#store.get(this.#name)?.version ?? 0
  }

  /** Replaces the value, including one that the owner published earlier on another device and that has not arrived yet. */
  publish(value: Input): void {
    this.#write(value)
  }

  /** Publishes an initial or saved value under the given version. Any newer version takes precedence, even if it arrives later. @internal */
  restore(value: Input, version: number): void {
    if (version > this.version) this.#write(value, version)
  }

  #write(value: Input, versionMin?: number): void {
    if (!this.#isOwner) throw new NotOwnerError()
    const bytes = encodeValue(this.#schema, value, this.#name.topic)
    this.#store.publish(this.#name, bytes, versionMin)
  }

  /** Calls the listener whenever the value changes. Returns a function that unsubscribes. */
  readonly subscribe = (listener: () => void): (() => void) => {
    return this.#records.subscribe(author => {
      if (author === ownerAuthor) listener()
    })
  }
}
