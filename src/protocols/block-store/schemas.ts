// The file system's messages, calls, requests, events and durable state.

import {
  bool,
  bytesOf,
  empty,
  type Infer,
  intBetween,
  list,
  mapOf,
  nullable,
  type ProtocolSchema,
  peer,
  record,
  textOf,
  uint,
  variantOf,
} from '../../protocol.ts'

export const dataCount = 4
export const parityCount = 2
const pieceBytesMax = 50
export const copiesMax = 5
export const filesMax = 500

const name = textOf(40)
/** Files are immutable: a second write to the same name is refused. */
const text = textOf(dataCount * pieceBytesMax)
const index = intBetween(0, dataCount + parityCount - 1)
const piece = { file: uint, index }
const pieceBytes = bytesOf(pieceBytesMax)
const nodes = list(peer, 50)

/** The NameNode's metadata for a file. */
const storedFile = record({
  id: uint,
  byteCount: intBetween(0, dataCount * pieceBytesMax),
  /** One checksum per block. */
  checksums: list(uint, dataCount + parityCount),
})
export type StoredFile = Infer<typeof storedFile>

export const schema = {
  messages: {
    /** A DataNode's heartbeat and block report. */
    report: { pieces: list(record(piece), 500) },
    /** Tells the NameNode that a replica failed its checksum. */
    damaged: { ...piece, at: peer },
    /** Tells a DataNode to copy a block from a holder, or to rebuild it from the other blocks. */
    restore: { index, file: storedFile, holders: list(nodes, dataCount + parityCount) },
    /** Deletes a replica, unless it has this checksum, which means that it has been repaired in the meantime. */
    remove: { ...piece, unlessChecksum: nullable(uint) },
  },
  calls: {
    /** Asks the NameNode where to store each block of a new file. */
    place: { request: {}, response: list(nodes, dataCount + parityCount) },
    store: { request: { ...piece, bytes: pieceBytes }, response: bool },
    /** Asks the NameNode to record a file whose blocks are stored. The response is false if it refuses. */
    finish: { request: { name, file: storedFile }, response: bool },
    locate: {
      request: { name },
      response: record({ file: nullable(storedFile), holders: list(nodes, dataCount + parityCount) }),
    },
    fetch: { request: piece, response: record({ bytes: nullable(pieceBytes) }) },
  },
  timers: {
    report: {},
    check: {},
  },
  requests: {
    save: { request: { name, text }, response: empty },
    read: { request: { name }, response: text },
    /** Simulates silent corruption by flipping a bit in the DataNode's first block. */
    corrupt: { request: {}, response: empty },
  },
  events: {
    saved: { name },
    found: { name, text },
    foundDamaged: { index, at: peer },
    missed: { peer },
    /** `readCount` is the number of blocks that the repair had to read. */
    restored: { ...piece, readCount: uint },
    removed: { ...piece },
    /** The NameNode has learned that a repair is complete. */
    counted: { ...piece },
    notSaved: { name },
    /** No live DataNode has this block. Numbers start at 1. */
    lost: { number: uint },
    /** The NameNode has restarted and has no block locations yet. */
    startedAgain: {},
  },
  durable: variantOf({
    nameNode: { files: mapOf(name, storedFile, filesMax) },
    dataNode: { pieces: list(record({ ...piece, bytes: pieceBytes }), 500) },
  }),
} as const satisfies ProtocolSchema

export type BlockStore = typeof schema
