// The messages, timers, requests and events of BitTorrent, and what a peer saves.

import {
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
  setOf,
  textOf,
} from '../../protocol.ts'

const piecesMax = 64
const content = textOf(512)
/** Pieces are numbered from 1. */
const number = intBetween(1, piecesMax)

/** The Merkle root that identifies a file, in hexadecimal. */
const root = textOf(64)

/** Everything that a peer needs to download and verify a file. */
const metainfo = record({ root, pieceCount: intBetween(1, piecesMax) })
export type Metainfo = Infer<typeof metainfo>

/** `proof` lists the sibling hashes from the piece up to the root. */
const pieceFields = { content, proof: list(bytesOf(32), 6) }
const piece = record(pieceFields)
export type Piece = Infer<typeof piece>

export const schema = {
  messages: {
    /** All pieces that the sender has. */
    have: { root, pieces: setOf(number, piecesMax) },
    /** The receiver may ask for one piece. */
    unchoke: { root },
    request: { root, number },
    piece: { root, number, ...pieceFields },
    /** With pipelining, the answer to a request that the sender cannot serve. */
    reject: { root, number },
  },
  timers: {
    /** Chooses which peers to unchoke next. */
    round: {},
    /** With pipelining, the peer has not sent a requested piece in time. */
    requestTimeout: { peer, number },
  },
  requests: {
    share: { request: { contents: list(content, piecesMax) }, response: metainfo },
    /** Completes as soon as the download starts. */
    download: { request: { metainfo }, response: empty },
    /** Refused until the node has the whole file. */
    open: { request: { root }, response: list(content, piecesMax) },
  },
  events: { received: { number, from: peer }, rejected: { number, from: peer }, completed: {} },
  durable: nullable(record({ metainfo, pieces: mapOf(number, piece, piecesMax) })),
} as const satisfies ProtocolSchema

export type Files = typeof schema
