// In BitTorrent, every peer that downloads a file also uploads the pieces it has. See Cohen, "Incentives Build
// Robustness in BitTorrent", 2003, BEP 3 (the peer protocol) and BEP 52 (Merkle trees).

import { type Context, defineProtocol, enumOf, intBetween, type PeerId, protocolOptions } from '../../protocol.ts'
import { type FilesDecisions, filesDecisions, missingPieces } from './decision-functions.ts'
import { fileOf } from './hash-tree.ts'
import * as pipelining from './pipelining.ts'
import { type Files, type Metainfo, type Piece, schema } from './schemas.ts'

export interface FilesNode {
  /** Describes the one file that we seed or download. Null until a client chooses it. */
  metainfo: Metainfo | null
  readonly pieces: Map<number, Piece>
  /** The pieces that each peer has announced. */
  readonly peerPieces: Map<PeerId, ReadonlySet<number>>
  /** How many pieces each peer has uploaded to us. */
  readonly givenBy: Map<PeerId, number>
  /** The peers that may still request a piece in this round. */
  readonly unchoked: Set<PeerId>
  /** The pieces that we have requested in this round. */
  readonly requested: Set<number>
  /** The peers that have sent us a forged piece. */
  readonly banned: Set<PeerId>
  /** Only with pipelining, once its start delay has passed. */
  windows?: pipelining.RequestWindows
}

const options = protocolOptions({
  pieceSelection: [enumOf('rarest-first', 'in-order'), 'rarest-first'],
  /** How many peers we unchoke in each round. BitTorrent unchokes 4. */
  uploadSlots: [intBetween(1, 64), 2],
  /** In BitTorrent, a round lasts 10 seconds and transfers many pieces. */
  roundMs: [intBetween(1, 60_000), 1_000],
})
export type FilesOptions = typeof options.defaultOptions

/** Options for applications that share files. The lab does not offer them. */
export interface FilesApplication {
  /** Replaces choking. Null by default. */
  readonly pipelining: pipelining.Pipelining | null
}

export type FilesContext = Context<Files, FilesOptions & FilesApplication, FilesDecisions>

export const files = defineProtocol({
  name: 'files',
  schema,
  options,
  decisions: filesDecisions,
  internalOptions: (): FilesApplication => ({ pipelining: null }),

  start(ctx, durable = null): FilesNode {
    ctx.setTimer({ type: 'round' }, ctx.options.pipelining?.startDelayMs ?? ctx.options.roundMs)
    return {
      metainfo: durable?.metainfo ?? null,
      pieces: new Map(durable?.pieces),
      peerPieces: new Map(),
      givenBy: new Map(),
      unchoked: new Set(),
      requested: new Set(),
      banned: new Set(),
    }
  },

  onPeers(node, peers, ctx) {
    for (const known of [node.peerPieces, node.givenBy, node.unchoked, node.banned, node.windows])
      for (const peer of known?.keys() ?? []) if (!peers.includes(peer)) known!.delete(peer)
    pipelining.fillWindows(node, ctx)
  },

  onMessage: {
    have(node, { root, pieces }, from, ctx) {
      if (node.metainfo?.root !== root || !ctx.peers.includes(from)) return // This is about another file, or the sender has left.
      if (!ctx.decisions.isTrusted(node.banned, from)) return
      if (!node.peerPieces.has(from)) ctx.send(from, haveMessage(node, root)) // The sender may not know our pieces either.
      node.peerPieces.set(from, pieces)
      pipelining.fillWindows(node, ctx)
    },

    unchoke(node, { root }, from, ctx) {
      const pieces = node.peerPieces.get(from)
      if (node.metainfo?.root !== root || pieces === undefined) return
      const missing = missingPieces(node)
      const offered = missing.filter(number => pieces.has(number))
      const candidates = ctx.decisions.piecesToRequest(offered, missing, node.requested)
      if (candidates.length === 0) return
      const number =
        ctx.options.pieceSelection === 'in-order'
          ? candidates[0]!
          : ctx.random.pick(ctx.decisions.rarestOf(candidates, node.peerPieces))
      node.requested.add(number)
      ctx.send(from, { type: 'request', root, number })
    },

    request(node, { root, number }, from, ctx) {
      const piece = node.pieces.get(number)
      const isPipelining = ctx.options.pipelining !== null
      if (node.metainfo?.root !== root || piece === undefined) {
        if (isPipelining) ctx.send(from, { type: 'reject', root, number })
        return
      }
      if (!isPipelining && !ctx.decisions.mayRequest(node.unchoked, from)) return
      node.unchoked.delete(from)
      ctx.send(from, { type: 'piece', root, number, ...piece })
    },

    piece(node, { root, number, content, proof }, from, ctx) {
      if (node.metainfo?.root !== root || !ctx.peers.includes(from)) return
      if (!node.pieces.has(number)) receivePiece(node, node.metainfo, number, { content, proof }, from, ctx)
      pipelining.onPiece(node, number, from, ctx)
    },

    reject(node, { root, number }, from, ctx) {
      if (node.metainfo?.root === root) pipelining.onReject(node, number, from, ctx)
    },
  },

  onTimer: {
    round(node, _timer, ctx) {
      ctx.setTimer({ type: 'round' }, ctx.options.roundMs)
      if (ctx.options.pipelining !== null) return startPipelinedRound(node, ctx)
      node.requested.clear() // Outstanding requests may have been lost.
      node.unchoked.clear()
      if (node.metainfo === null) return
      ctx.broadcast(haveMessage(node, node.metainfo.root)) // Our last announcement may have been lost.
      const interested = [...node.peerPieces].flatMap(([peer, pieces]) =>
        [...node.pieces.keys()].some(number => !pieces.has(number)) ? [peer] : [],
      )
      const preferred = ctx.decisions
        .topUploaders(ctx.random.shuffle(interested), node.givenBy)
        .slice(0, ctx.options.uploadSlots - 1)
      const others = interested.filter(peer => !preferred.includes(peer))
      for (const peer of [...preferred, ...ctx.decisions.optimisticUnchoke(others, ctx.random)]) {
        node.unchoked.add(peer)
        ctx.send(peer, { type: 'unchoke', root: node.metainfo.root })
      }
    },

    requestTimeout: (node, { peer, number }, ctx) => pipelining.onRequestTimeout(node, number, peer, ctx),
  },

  onRequest: {
    share(node, { contents }, requestId, ctx) {
      if (contents.length === 0) return ctx.refuse(requestId, 'the file is empty')
      const { metainfo, pieces } = fileOf(contents)
      if (hasOtherFile(node, metainfo)) return ctx.refuse(requestId, 'the node has another file')
      node.metainfo = metainfo
      for (const [number, piece] of pieces) node.pieces.set(number, piece)
      saveAndAnnounce(node, metainfo, ctx)
      ctx.respond(requestId, metainfo)
    },

    download(node, { metainfo }, requestId, ctx) {
      if (hasOtherFile(node, metainfo)) return ctx.refuse(requestId, 'the node has another file')
      if (node.metainfo === null) {
        node.metainfo = metainfo
        saveAndAnnounce(node, metainfo, ctx)
      }
      ctx.respond(requestId, undefined)
    },

    open(node, { root }, requestId, ctx) {
      if (node.metainfo?.root !== root) return ctx.refuse(requestId, 'the node does not have this file')
      if (!ctx.decisions.isComplete(node.metainfo, node.pieces)) return ctx.refuse(requestId, 'pieces are missing')
      const inOrder = [...node.pieces].sort(([left], [right]) => left - right)
      ctx.respond(
        requestId,
        inOrder.map(([, { content }]) => content),
      )
    },
  },
})

function receivePiece(
  node: FilesNode,
  metainfo: Metainfo,
  number: number,
  piece: Piece,
  from: PeerId,
  ctx: FilesContext,
): void {
  if (!ctx.decisions.isPieceOf(metainfo, number, piece)) {
    node.banned.add(from)
    node.peerPieces.delete(from)
    return ctx.emit({ type: 'rejected', number, from })
  }
  node.pieces.set(number, piece)
  node.givenBy.set(from, (node.givenBy.get(from) ?? 0) + 1)
  ctx.emit({ type: 'received', number, from })
  if (missingPieces(node).length === 0) ctx.emit({ type: 'completed' })
  saveAndAnnounce(node, metainfo, ctx)
}

/** The first round starts the requests. Later ones only repeat announcements, which may have been lost. */
function startPipelinedRound(node: FilesNode, ctx: FilesContext): void {
  node.windows ??= new Map()
  if (node.metainfo === null) return
  const have = haveMessage(node, node.metainfo.root)
  for (const peer of pipelining.leechersOf(node, ctx)) ctx.send(peer, have)
  pipelining.fillWindows(node, ctx)
}

const hasOtherFile = (node: FilesNode, { root }: Metainfo): boolean =>
  node.metainfo !== null && node.metainfo.root !== root

function saveAndAnnounce(node: FilesNode, metainfo: Metainfo, ctx: FilesContext): void {
  ctx.save({ metainfo, pieces: new Map(node.pieces) })
  ctx.broadcast(haveMessage(node, metainfo.root))
}

const haveMessage = ({ pieces }: FilesNode, root: string) =>
  ({ type: 'have', root, pieces: new Set(pieces.keys()) }) as const
