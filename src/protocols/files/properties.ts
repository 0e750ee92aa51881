// Properties of BitTorrent: downloads are intact, uploads are reciprocated, and pieces reach every leecher.

import {
  deepEqual,
  type Effect,
  emitted,
  type Input,
  msg,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import { copyCount, missingPieces } from './decision-functions.ts'
import type { FilesNode, FilesOptions } from './protocol.ts'
import type { Files, Metainfo } from './schemas.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<Files, FilesNode, FilesOptions>()

/** The contents of every seeded file, by Merkle root. */
type SharedFiles = Map<string, readonly string[]>

export const properties = [
  safetyAfterStep({
    id: 'piece-integrity',
    title: 'Piece integrity',
    description: 'A peer keeps only pieces that belong to the file.',
    memory: (): SharedFiles => new Map(),
    check(sharedFiles, { peer, node, input, effects }) {
      for (const [root, contents] of sharedFileIn(input, effects)) sharedFiles.set(root, contents)
      const contents = node.metainfo === null ? undefined : sharedFiles.get(node.metainfo.root)
      if (contents === undefined || received(input, 'piece') === undefined) return true
      for (const [number, { content }] of node.pieces)
        if (content !== contents[number - 1])
          return msg('{peer} kept a forged copy of piece {number}', { peer, number })
      return true
    },
  }),

  safetyAfterStep({
    id: 'file-integrity',
    title: 'File integrity',
    description: 'An opened file is complete and identical to the one that was seeded.',
    memory: (): SharedFiles => new Map(),
    check(sharedFiles, { peer, input, effects }) {
      for (const [root, contents] of sharedFileIn(input, effects)) sharedFiles.set(root, contents)
      if (input.type !== 'request' || input.request.type !== 'open') return true
      const contents = sharedFiles.get(input.request.root)
      const opened = responseOf(effects)
      return (
        opened === undefined ||
        contents === undefined ||
        deepEqual(opened, contents) ||
        msg('{peer} opened an incomplete or corrupted file', { peer })
      )
    },
  }),

  safetyAfterStep({
    id: 'forgers-banned',
    title: 'Forgers banned',
    description: 'A peer stops requesting from any peer that has sent it a forged piece.',
    memory: () => ({ forgers: new Map<PeerId, Set<PeerId>>() }),
    check({ forgers }, { peer, input, effects }) {
      if (input.type === 'start') forgers.set(peer, new Set()) // a restart clears the peer's memory
      const known = forgers.get(peer)!
      for (const { from } of emitted(effects, 'rejected')) known.add(from)
      const again = sent(effects, 'request').find(({ to }) => known.has(to))
      return (
        again === undefined ||
        msg('{peer} requested another piece from the forger {forger}', { peer, forger: again.to })
      )
    },
  }),

  safetyAfterStep({
    id: 'upload-slots',
    title: 'Upload limit',
    description: 'In each round, a peer uploads at most one piece per upload slot.',
    memory: ({ uploadSlots }) => ({ uploadSlots, givenInRound: new Map<PeerId, number>() }),
    check({ uploadSlots, givenInRound }, { peer, input, effects }) {
      const count = (isNewRound(input) ? 0 : givenInRound.get(peer)!) + sent(effects, 'piece').length
      givenInRound.set(peer, count)
      return count <= uploadSlots || msg('{peer} uploaded {count} pieces in one round', { peer, count })
    },
  }),

  safetyAfterStep({
    id: 'tit-for-tat',
    title: 'Tit-for-tat',
    description: 'All upload slots but one go to the peers that have uploaded the most in return.',
    memory: ({ uploadSlots }) => ({ uploadSlots, uploaders: new Map<PeerId, PeerId[]>() }),
    check({ uploadSlots, uploaders }, { peer, node, input, effects }) {
      if (input.type === 'start') uploaders.set(peer, []) // a restart clears the peer's memory
      const ownUploaders = uploaders.get(peer)!
      for (const { from } of emitted(effects, 'received')) ownUploaders.push(from)
      if (input.type !== 'timer') return true
      const unchoked = sent(effects, 'unchoke').map(({ to }) => to)
      const given = (other: PeerId) => ownUploaders.filter(uploader => uploader === other).length
      const rewarded = unchoked.toSorted((left, right) => given(right) - given(left)).slice(0, uploadSlots - 1)
      for (const [other, pieces] of node.peerPieces) {
        const isInterested = [...node.pieces.keys()].some(number => !pieces.has(number))
        const passedOver = rewarded.find(peer => given(peer) < given(other))
        if (isInterested && !unchoked.includes(other) && passedOver !== undefined)
          return msg('{peer} unchoked {passedOver} instead of {other}, which had uploaded more', {
            peer,
            passedOver,
            other,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'rarest-first',
    appliesTo: ({ pieceSelection }) => pieceSelection === 'rarest-first',
    title: 'Rarest first',
    description: 'When rarest first is selected, a peer requests the available piece with the fewest copies.',
    check({ pieceSelection }, { peer, node, effects }) {
      const [request] = sent(effects, 'request')
      if (request === undefined || pieceSelection !== 'rarest-first') return true
      const copies = (number: number) => copyCount(number, node.peerPieces)
      const { to, message } = request
      const rarer = missingPieces(node).find(
        number =>
          !node.requested.has(number) &&
          node.peerPieces.get(to)!.has(number) &&
          copies(number) < copies(message.number),
      )
      return (
        rarer === undefined ||
        msg('{peer} requested piece {number} even though piece {rarer} was rarer', {
          peer,
          number: message.number,
          rarer,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'endgame-mode',
    title: 'Endgame mode',
    description:
      'A peer requests a piece from a second source exactly when it has already requested all its missing pieces.',
    memory: () => ({ requestedInRound: new Map<PeerId, Set<number>>() }),
    check({ requestedInRound }, { peer, node, input, effects }) {
      if (isNewRound(input)) requestedInRound.set(peer, new Set())
      const requested = requestedInRound.get(peer)!
      const unchoke = received(input, 'unchoke')
      if (unchoke === undefined || unchoke.message.root !== node.metainfo?.root) return true
      const missing = missingPieces(node)
      const isEndgame = missing.every(number => requested.has(number))
      const [request] = sent(effects, 'request')
      if (request === undefined) {
        const offered = missing.filter(number => node.peerPieces.get(unchoke.from)?.has(number))
        const isIdle = offered.some(number => isEndgame || !requested.has(number))
        return (
          !isIdle ||
          msg('{peer} requested nothing from {from}, which had a piece that {peer} needed', {
            peer,
            from: unchoke.from,
          })
        )
      }
      const isRepeated = requested.has(request.message.number)
      requested.add(request.message.number)
      return !isRepeated || isEndgame || msg('{peer} requested a piece twice before the endgame', { peer })
    },
  }),

  safetyAfterStep({
    id: 'durability',
    title: 'Durability',
    description: 'A peer never loses a piece, even in a crash.',
    memory: () => ({ held: new Map<PeerId, { readonly root: string | undefined; readonly count: number }>() }),
    check({ held }, { peer, node: { metainfo, pieces } }) {
      const before = held.get(peer) ?? { root: undefined, count: 0 }
      const now = { root: metainfo?.root, count: pieces.size }
      held.set(peer, now)
      const count = now.root === before.root ? now.count : 0
      return (
        before.count <= count ||
        msg('{peer} went from {before} pieces to {count}', { peer, before: before.count, count })
      )
    },
  }),

  liveness({
    id: 'eventual-delivery',
    title: 'Eventual delivery',
    description: 'Once the network is stable, every piece held by an honest peer reaches all connected leechers.',
    check(_options, cluster) {
      const nodes = cluster.livenessCore.flatMap(peer => {
        const node = cluster.isHonest(peer) ? cluster.node(peer) : undefined
        return node === undefined || node.metainfo === null ? [] : [{ ...node, peer, root: node.metainfo.root }]
      })
      for (const { peer, root, pieces } of nodes)
        for (const other of nodes) {
          const missing = [...other.pieces.keys()].find(number => !pieces.has(number))
          if (other.root === root && missing !== undefined)
            return msg('{peer} never received piece {missing}, which other peers had', { peer, missing })
        }
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'completes-without-seeder',
    title: 'Completes without the seeder',
    description: 'A leecher finishes after all the original seeders have gone.',
    memory: () => ({ seeders: new Map<PeerId, string>() }),
    check({ seeders }, { peer, node, input, effects }, cluster) {
      for (const root of sharedFileIn(input, effects).keys()) seeders.set(peer, root)
      const ofThisFile = [...seeders].filter(([, root]) => root === node.metainfo?.root).map(([seeder]) => seeder)
      const isCompleted = emitted(effects, 'completed').length > 0
      return isCompleted && ofThisFile.length > 0 && !ofThisFile.some(seeder => cluster.livenessCore.includes(seeder))
    },
  }),

  reachabilityAfterStep({
    id: 'piece-unavailable',
    title: 'Piece unavailable',
    description: 'A leecher needs a piece that no connected peer has.',
    memory: () => ({ shared: new Set<string>() }),
    check({ shared }, { node, input, effects }, cluster) {
      for (const root of sharedFileIn(input, effects).keys()) shared.add(root)
      const root = node.metainfo?.root
      if (input.type !== 'timer' || root === undefined || !shared.has(root)) return false
      const others = cluster.livenessCore.flatMap(peer => cluster.node(peer) ?? [])
      const holders = others.filter(({ metainfo }) => metainfo?.root === root)
      return missingPieces(node).some(number => !holders.some(({ pieces }) => pieces.has(number)))
    },
  }),
]

const isNewRound = (input: Input<Files>): boolean => input.type === 'start' || input.type === 'timer'

/** The file that a client has shared in this step, if any. */
function sharedFileIn(input: Input<Files>, effects: readonly Effect<Files>[]): SharedFiles {
  const metainfo = responseOf(effects) as Metainfo | undefined
  const isShared = input.type === 'request' && input.request.type === 'share' && metainfo !== undefined
  return new Map(isShared ? [[metainfo.root, input.request.contents]] : [])
}

const responseOf = (effects: readonly Effect<Files>[]): unknown =>
  effects.find(effect => effect.type === 'respond')?.response
