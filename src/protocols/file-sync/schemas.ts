// The calls, requests, events and durable state of file synchronization.

import {
  bytesOf,
  empty,
  enumOf,
  type Infer,
  intBetween,
  list,
  mapOf,
  type ProtocolSchema,
  peer,
  record,
  textOf,
  uint,
  variantOf,
} from '../../protocol.ts'

export const fileBytesMax = 240

const blockChecksums = record({ weak: uint, strong: textOf(40) })
export type BlockChecksums = Infer<typeof blockChecksums>

/** A delta is a list of parts. Concatenating them gives the new file. */
const part = variantOf({
  /** A reference to a block that the server already has. */
  block: { index: intBetween(0, fileBytesMax) },
  bytes: { bytes: bytesOf(fileBytesMax) },
})
export type Part = Infer<typeof part>

export const schema = {
  messages: {},
  timers: {},
  calls: {
    getChecksums: { request: {}, response: record({ version: uint, blocks: list(blockChecksums, fileBytesMax) }) },
    /** Sends a delta against `version`. The `upload` ID lets the server recognize a retry. */
    update: {
      request: { upload: uint, version: uint, parts: list(part, 2 * fileBytesMax) },
      response: enumOf('saved', 'outdated'),
    },
  },
  requests: {
    save: { request: { text: textOf(fileBytesMax) }, response: record({ sentBytes: uint }) },
  },
  events: {
    compared: { sentBytes: uint },
    saved: { version: uint },
    /** The server rejected the delta because another client had changed the file. */
    startedAgain: {},
  },
  durable: variantOf({
    /** `uploads` holds each client's latest upload ID. */
    server: { version: uint, bytes: bytesOf(fileBytesMax), uploads: mapOf(peer, uint) },
    client: { nothing: empty },
  }),
} as const satisfies ProtocolSchema

export type FileSync = typeof schema
