// Writes version 1 of the saved formats. These bytes are frozen: the services read them even after their formats have moved on.

import { sha256 } from '@noble/hashes/sha2.js'
import { ByteWriter } from '../../engine/core/byte-reader-writer.ts'
import { fromHex, toHex } from '../../engine/core/bytes.ts'
import { numberKey } from '../storage.ts'
import type { Copy } from './move.ts'

export function firstVersion(write: (to: ByteWriter) => void): Uint8Array {
  const to = new ByteWriter()
  to.varUint(1)
  write(to)
  return to.finish()
}

export const unchanged = (bytes: Uint8Array): Uint8Array => firstVersion(to => to.rawBytes(bytes))
const withLength = (bytes: Uint8Array): Uint8Array => firstVersion(to => to.bytes(bytes))

export const digestOf = (bytes: Uint8Array): string => toHex(sha256(bytes)).slice(0, 32)

export function identitiesCopy(seeds: readonly (readonly [slot: string, seed: Uint8Array])[]): Copy {
  // An earlier release that finds no seed makes up a new one, which must not take the place of the real one.
  return {
    table: 'identities',
    entries: seeds.map(([key, seed]) => ({ key, value: withLength(seed) })),
    isFallback: true,
  }
}

/** `name` is the room's ID, followed by ` owner` for the record that names the owner's tab. */
export function rosterCopy(name: string, hexRecords: string): Copy {
  const [roomId, topic = 'roster'] = name.split(' ')
  if (!/^([0-9a-f]{2})+( ([0-9a-f]{2})+)*$/.test(hexRecords)) throw new Error('expected hexadecimal records')
  const records = hexRecords.split(' ').map(hex => fromHex(hex))
  const value = firstVersion(to => {
    to.varUint(records.length)
    for (const record of records) to.rawBytes(record)
  })
  return { table: `rosters/${roomId}`, entries: [{ key: `${topic} ${digestOf(value)}`, value }] }
}

export function updatesCopy(table: string, updates: readonly Uint8Array[]): Copy {
  const entryOf = (update: Uint8Array, index: number) => ({
    key: `${numberKey(index)} ${digestOf(update)}`,
    value: withLength(update),
  })
  return { table, entries: updates.map(entryOf) }
}

export interface OldVersion {
  readonly id: number
  readonly name: string
  readonly kind: 'saved' | 'replaced'
  readonly savedMs: number
}

export function versionCopy(documentTable: string, { id, name, kind, savedMs }: OldVersion, update: Uint8Array): Copy {
  const description = firstVersion(to => {
    to.varUint(id)
    to.text(name)
    to.varUint(['saved', 'replaced'].indexOf(kind))
    to.varUint(savedMs)
  })
  const entries = [
    { key: `version ${numberKey(id)}`, value: description },
    { key: `content ${numberKey(id)}`, value: withLength(update) },
  ]
  return { table: `${documentTable}/versions`, entries }
}

export const replicaCopy = (table: string, bytes: Uint8Array): Copy => ({
  table,
  entries: [{ key: 'replica', value: unchanged(bytes) }],
})
