// A DataNode stores blocks ("pieces" in the code) and reports them to the NameNode. It also acts as the HDFS client for
// the reads and writes that it receives.

import { checksumOf } from '../../algorithms.ts'
import { type HandlersOfRole, type PeerId, utf8Length } from '../../protocol.ts'
import { type BlockStoreContext, type Collection, type DataNode, keyOf, nameNode, type Piece } from './node-state.ts'
import { computePiece, joinPieces, splitText } from './pieces.ts'
import { type BlockStore, dataCount, type StoredFile } from './schemas.ts'

const openMax = 50
const piecesMax = 500

export const dataNodeHandlers: HandlersOfRole<BlockStore, DataNode, BlockStoreContext> = {
  start(ctx, saved = { type: 'dataNode', pieces: [] }) {
    const node: DataNode = { role: 'dataNode', saved, nextId: 1, savings: new Map(), collections: new Map() }
    report(node, ctx)
    return node
  },

  onRequest: {
    save(node, { name, text }, requestId, ctx) {
      if (node.savings.size === openMax) return ctx.refuse(requestId, 'too many are waiting')
      const pieces = splitText(text, ctx.options.redundancy)
      const file = {
        id: ctx.random.between(0, 2 ** 40),
        byteCount: utf8Length(text),
        checksums: pieces.map(checksumOf),
      }
      const id = node.nextId++
      node.savings.set(id, { name, file, pieces, requestId, openCount: 0, storedCounts: pieces.map(() => 0) })
      ctx.call(nameNode, { type: 'place' }, id)
    },

    read: (_node, { name }, requestId, ctx) => ctx.call(nameNode, { type: 'locate', name }, requestId),

    corrupt(node, _request, requestId, ctx) {
      const [first, ...others] = node.saved.pieces
      if (first !== undefined && first.bytes.length > 0) {
        const bytes = first.bytes.with(0, first.bytes[0]! ^ 1)
        keep(node, [{ ...first, bytes }, ...others], ctx)
      }
      ctx.respond(requestId, undefined)
    },
  },

  onMessage: {
    restore(node, { index, file, holders }, from, ctx) {
      if (from !== nameNode || node.collections.size === openMax) return
      const hasCopy = holders[index]?.some(peer => peer !== ctx.self) === true
      const others = file.checksums.map((_, other) => other).filter(other => other !== index)
      collect(node, { type: 'restore', index }, file, holders, hasCopy ? [index] : others, ctx)
    },

    remove(node, piece, from, ctx) {
      const bytes = pieceOf(node, piece)
      if (from !== nameNode || bytes === undefined) return
      if (!ctx.decisions.mustRemove(bytes, piece.unlessChecksum)) return report(node, ctx)
      const left = node.saved.pieces.filter(other => keyOf(other) !== keyOf(piece))
      keep(node, left, ctx)
      ctx.emit({ type: 'removed', file: piece.file, index: piece.index })
    },
  },

  onCall: {
    store: (node, { file, index, bytes }, caller, ctx) => ctx.reply(caller, add(node, [{ file, index, bytes }], ctx)),
    fetch: (node, piece, caller, ctx) => ctx.reply(caller, { bytes: pieceOf(node, piece) ?? null }),
  },

  onReply: {
    place(node, nodes, { operation: id }, ctx) {
      const saving = node.savings.get(id)!
      const targets = (nodes ?? []).flatMap((peers, index) =>
        peers.map(peer => ({ peer, piece: { file: saving.file.id, index, bytes: saving.pieces[index]! } })),
      )
      if (targets.some(({ piece }) => piece.bytes === undefined)) return endSaving(node, id, 'no laptop is there', ctx)
      const own = targets.flatMap(({ peer, piece }) => (peer === ctx.self ? [piece] : []))
      const others = targets.filter(({ peer }) => peer !== ctx.self)
      const isStored = own.length === 0 || add(node, own, ctx)
      const storedCounts = saving.pieces.map((_, index) =>
        isStored ? own.filter(piece => piece.index === index).length : 0,
      )
      node.savings.set(id, { ...saving, storedCounts, openCount: others.length })
      for (const { peer, piece } of others) ctx.call(peer, { type: 'store', ...piece }, id)
      if (others.length === 0) finishSaving(node, id, ctx)
    },

    store(node, isStored, { request, operation: id }, ctx) {
      const before = node.savings.get(id)!
      const storedCounts = before.storedCounts.map((count, index) =>
        index === request.index && isStored === true ? count + 1 : count,
      )
      const saving = { ...before, storedCounts, openCount: before.openCount - 1 }
      node.savings.set(id, saving)
      if (saving.openCount === 0) finishSaving(node, id, ctx)
    },

    finish(node, isSaved, { operation: id }, ctx) {
      const { requestId, name } = node.savings.get(id)!
      if (ctx.decisions.isRejected(isSaved)) return endSaving(node, id, 'there is a file with this name', ctx)
      node.savings.delete(id)
      if (isSaved === null) return ctx.abandon(requestId, 'no answer in time')
      ctx.emit({ type: 'saved', name })
      ctx.respond(requestId, undefined)
    },

    locate(node, response, { request: { name }, operation: requestId }, ctx) {
      if (response === null) return ctx.refuse(requestId, 'no answer in time')
      if (response.file === null) return ctx.refuse(requestId, 'there is no such file')
      const { file, holders } = response
      if (node.collections.size === openMax) return ctx.refuse(requestId, 'too many are waiting')
      const all = file.checksums.map((_, index) => index)
      collect(node, { type: 'read', name, requestId }, file, holders, all, ctx)
    },

    fetch(node, response, { peer, request: { index }, operation: id }, ctx) {
      const collection = node.collections.get(id)
      if (collection === undefined) return // We already have enough blocks.
      collection.openCount--
      const bytes = response?.bytes
      if (bytes == null || !take(node, id, { index, bytes, at: peer }, ctx)) askNext(node, id, index, ctx)
      endIfStuck(node, id, ctx)
    },
  },

  onTimer: { report: (node, _timer, ctx) => report(node, ctx) },
}

function report(node: DataNode, ctx: BlockStoreContext): void {
  ctx.setTimer({ type: 'report' }, ctx.options.reportMs)
  ctx.send(nameNode, { type: 'report', pieces: node.saved.pieces.map(({ file, index }) => ({ file, index })) })
}

function keep(node: DataNode, pieces: readonly Piece[], ctx: BlockStoreContext): void {
  node.saved = { type: 'dataNode', pieces }
  ctx.save(node.saved)
  report(node, ctx)
}

function add(node: DataNode, pieces: readonly Piece[], ctx: BlockStoreContext): boolean {
  const keys = new Set(pieces.map(keyOf))
  const others = node.saved.pieces.filter(other => !keys.has(keyOf(other)))
  if (others.length + pieces.length > piecesMax) return false
  keep(node, [...others, ...pieces], ctx)
  return true
}

/** Starts fetching just as many blocks as we need. Further requests go out only when one fails. */
function collect(
  node: DataNode,
  purpose: Collection['purpose'],
  file: StoredFile,
  holders: readonly (readonly PeerId[])[],
  indexes: readonly number[],
  ctx: BlockStoreContext,
): void {
  const id = node.nextId++
  const neededCount = Math.min(dataCount, indexes.length)
  node.collections.set(id, {
    purpose,
    file,
    neededCount,
    found: new Map(),
    holders: new Map(holders.entries()),
    untried: [...indexes],
    openCount: 0,
  })
  for (let asked = 0; asked < neededCount; asked++) askNext(node, id, undefined, ctx)
  endIfStuck(node, id, ctx)
}

/** Gives up if no request is pending and we still have too few blocks. */
function endIfStuck(node: DataNode, id: number, ctx: BlockStoreContext): void {
  const collection = node.collections.get(id)
  if (collection === undefined || collection.openCount > 0) return
  node.collections.delete(id)
  if (collection.purpose.type === 'read') ctx.refuse(collection.purpose.requestId, 'too few pieces are left')
}

/** Tries the next replica of the block that failed, or else a block that we have not tried yet. */
function askNext(node: DataNode, id: number, failed: number | undefined, ctx: BlockStoreContext): void {
  const collection = node.collections.get(id)
  if (collection === undefined) return // We already have enough blocks.
  const { file, holders, untried } = collection
  let index = failed ?? untried.shift()
  while (index !== undefined) {
    const candidates = holders.get(index) ?? []
    const [peer] = candidates
    holders.set(index, ctx.decisions.fallbacksAmong(candidates))
    if (peer === undefined) index = untried.shift()
    else if (peer !== ctx.self) {
      collection.openCount++
      return ctx.call(peer, { type: 'fetch', file: file.id, index }, id)
    } else {
      const bytes = pieceOf(node, { file: file.id, index })
      if (bytes !== undefined && take(node, id, { index, bytes, at: peer }, ctx)) return
    }
  }
}

/** Returns false and reports the replica if the block fails its checksum. */
function take(
  node: DataNode,
  id: number,
  { index, bytes, at }: { readonly index: number; readonly bytes: Uint8Array; readonly at: PeerId },
  ctx: BlockStoreContext,
): boolean {
  const collection = node.collections.get(id)!
  const { file, found, neededCount } = collection
  if (!ctx.decisions.isUsable(bytes, index, collection)) {
    ctx.emit({ type: 'foundDamaged', index, at })
    ctx.send(nameNode, { type: 'damaged', file: file.id, index, at })
    return false
  }
  found.set(index, bytes)
  if (found.size < neededCount) return true
  node.collections.delete(id)
  finish(node, collection, ctx)
  return true
}

function finish(node: DataNode, { purpose, file, found }: Collection, ctx: BlockStoreContext): void {
  if (purpose.type === 'read') {
    const text = joinPieces(found, file)
    if (text === null) return ctx.refuse(purpose.requestId, 'too few pieces are left')
    ctx.emit({ type: 'found', name: purpose.name, text })
    return ctx.respond(purpose.requestId, text)
  }
  const { index } = purpose
  const bytes = found.get(index) ?? computePiece(found, index)
  if (bytes !== null && add(node, [{ file: file.id, index, bytes }], ctx))
    ctx.emit({ type: 'restored', file: file.id, index, readCount: found.size })
}

function finishSaving(node: DataNode, id: number, ctx: BlockStoreContext): void {
  const { name, file, storedCounts } = node.savings.get(id)!
  if (storedCounts.every(ctx.decisions.isStored)) ctx.call(nameNode, { type: 'finish', name, file }, id)
  else endSaving(node, id, 'a piece could not be stored', ctx)
}

function endSaving(node: DataNode, id: number, reason: string, ctx: BlockStoreContext): void {
  const { requestId, name } = node.savings.get(id)!
  ctx.refuse(requestId, reason)
  ctx.emit({ type: 'notSaved', name })
  node.savings.delete(id)
}

const pieceOf = ({ saved }: DataNode, piece: Pick<Piece, 'file' | 'index'>): Uint8Array | undefined =>
  saved.pieces.find(other => keyOf(other) === keyOf(piece))?.bytes
