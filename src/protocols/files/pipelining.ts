// Pipelining replaces choking among peers that have no reason to ration their uploads. Every peer serves every request, and
// a leecher keeps a window of requests outstanding, so the responses set the pace. A peer that cannot serve a request
// rejects it, as in the Fast Extension (BEP 6).

import type { PeerId } from '../../protocol.ts'
import { missingPieces } from './decision-functions.ts'
import type { FilesContext, FilesNode } from './protocol.ts'

export interface Pipelining {
  /** Split evenly among the peers, with at least one request each. */
  readonly requestsMax: number
  /** Peers that start together need this long to hear of each other. Until then they would all request the same pieces. */
  readonly startDelayMs: number
  /** After this time, an idle peer may be asked for the piece too. */
  readonly lateAfterMs: number
  /** After this much more time, the request no longer counts toward the window. */
  readonly lostAfterMs: number
  /** How long a rejected request keeps its place in the window, which gives other peers a turn. */
  readonly retryDelayMs: number
}

/** The requests that each peer has not answered with a piece, by piece number. */
export type RequestWindows = Map<PeerId, Map<number, 'pending' | 'late' | 'rejected'>>

/** Requests pieces until every peer's window is full. Does nothing unless pipelining has started. */
export function fillWindows(node: FilesNode, ctx: FilesContext): void {
  const { windows, metainfo, requested } = node
  if (windows === undefined || metainfo === null || node.pieces.size === metainfo.pieceCount) return
  const { requestsMax, lateAfterMs } = ctx.options.pipelining!
  const windowSize = Math.max(1, Math.floor(requestsMax / ctx.peers.length))
  const missing = missingPieces(node)
  const onTime = new Set<number>()
  requested.clear()
  for (const [number, status] of [...windows.values()].flatMap(window => [...window])) {
    if (status !== 'rejected') requested.add(number)
    if (status === 'pending') onTime.add(number)
  }
  for (const [peer, pieces] of node.peerPieces) {
    const window = windows.get(peer) ?? new Map()
    windows.set(peer, window)
    while (window.size < windowSize) {
      const offered = missing.filter(number => pieces.has(number) && !onTime.has(number) && !window.has(number))
      const unrequested = offered.filter(number => !requested.has(number))
      const candidates = unrequested.length > 0 || window.size > 0 ? unrequested : offered
      if (candidates.length === 0) break
      const number = firstOfOwnShare(ctx.decisions.rarestOf(candidates, node.peerPieces), node, ctx)
      window.set(number, 'pending')
      requested.add(number)
      onTime.add(number)
      ctx.send(peer, { type: 'request', root: metainfo.root, number })
      ctx.setTimer({ type: 'requestTimeout', peer, number }, lateAfterMs)
    }
  }
}

/**
 * Each leecher starts on its own share of the pieces, then helps with those the others would request last. The seeder
 * therefore uploads nearly every piece only once.
 */
function firstOfOwnShare(numbers: readonly number[], node: FilesNode, ctx: FilesContext): number {
  const leechers = leechersOf(node, ctx)
  const place = leechers.filter(peer => peer < ctx.self).length
  return numbers.find(number => number % (leechers.length + 1) === place) ?? numbers.at(-1)!
}

/** The peers that are not known to have every piece. */
export const leechersOf = ({ peerPieces, metainfo }: FilesNode, ctx: FilesContext): readonly PeerId[] =>
  [...ctx.peers].filter(peer => peerPieces.get(peer)?.size !== metainfo?.pieceCount)

export function onPiece(node: FilesNode, number: number, from: PeerId, ctx: FilesContext): void {
  if (node.windows?.get(from)?.delete(number)) ctx.cancelTimer({ type: 'requestTimeout', peer: from, number })
  fillWindows(node, ctx)
}

export function onReject(node: FilesNode, number: number, from: PeerId, ctx: FilesContext): void {
  const window = node.windows?.get(from)
  if (!window?.has(number)) return
  window.set(number, 'rejected')
  ctx.setTimer({ type: 'requestTimeout', peer: from, number }, ctx.options.pipelining!.retryDelayMs)
  fillWindows(node, ctx)
}

export function onRequestTimeout(node: FilesNode, number: number, peer: PeerId, ctx: FilesContext): void {
  const window = node.windows?.get(peer)
  if (window?.get(number) === 'pending') {
    window.set(number, 'late')
    ctx.setTimer({ type: 'requestTimeout', peer, number }, ctx.options.pipelining!.lostAfterMs)
  } else window?.delete(number)
  fillWindows(node, ctx)
}
