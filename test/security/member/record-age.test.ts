// A record's age is not signed. A member that exaggerates it must not make the owner undo a later update.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { uint, uintMax } from '../../../src/engine/core/schema.ts'
import { decodeOrNull, encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { ageOf, ownerAuthor, RecordStore } from '../../../src/network/room/records/store.ts'

const name = { author: ownerAuthor, topic: 'agenda' }
const signer = { sign: () => new Uint8Array(), verify: () => true }
const update = (version: number) => ({ ...name, version, value: Uint8Array.of(2), signature: new Uint8Array() })
let store: RecordStore

beforeEach(() => {
  vi.useFakeTimers()
  store = new RecordStore({ self: peerId('first tab'), roomId: '', signer })
  store.publish(name, Uint8Array.of(1))
  vi.advanceTimersByTime(1000)
})
afterEach(() => vi.useRealTimers())

it("ignores the age while the owner's clocks agree", async () => {
  await store.receive(update(Date.now()), uintMax)
  expect(store.get(name)!.value).toEqual(Uint8Array.of(2))
})

it('can still forward a record that arrived with the largest age', async () => {
  await store.receive(update(Date.now()), uintMax)
  vi.advanceTimersByTime(1000)
  expect(decodeOrNull(uint, encodeWithSchema(uint, ageOf(store.get(name)!)), 'age')).toBe(uintMax)
})
