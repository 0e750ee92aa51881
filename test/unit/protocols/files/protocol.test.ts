// Steps one node to test piece selection and choking. Section numbers refer to Cohen, "Incentives Build Robustness in
// BitTorrent".

import { expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { fileOf } from '../../../../src/protocols/files/hash-tree.ts'
import { type FilesNode, type FilesOptions, files } from '../../../../src/protocols/files/protocol.ts'
import type { Files } from '../../../../src/protocols/files/schemas.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2, n3, n4, n5] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4'), peerId('n5')]
const contents = ['once', 'upon', 'a', 'time']
const { metainfo, pieces } = fileOf(contents)
const { root } = metainfo
type Node = SteppedNode<Files, FilesNode>

/** The node n1, which downloads the file, and what the others have of it. */
function downloader(held: ReadonlyMap<PeerId, readonly number[]>, options: Partial<FilesOptions> = {}): Node {
  const node = new SteppedNode(files(options), n1, [n2, n3, n4, n5])
  node.request({ type: 'download', metainfo })
  for (const [peer, numbers] of held) node.receiveMessage(peer, { type: 'have', root, pieces: new Set(numbers) })
  return node
}

const give = (node: Node, from: PeerId, number: number): void =>
  node.receiveMessage(from, { type: 'piece', root, number, ...pieces.get(number)! })

/** The piece that the node asks for when this peer gives it a turn. */
function requestedFrom(node: Node, peer: PeerId): number | undefined {
  node.receiveMessage(peer, { type: 'unchoke', root })
  return node.calls[0]?.message.number
}

/** To whom the node gives a turn in the next round. */
function unchokedBy(node: Node): readonly PeerId[] {
  node.reachTimer({ type: 'round' })
  return node.calls.filter(({ message }) => message.type === 'unchoke').map(({ to }) => to)
}

test('requests the rarest piece (§2.4.2, Rarest First)', () => {
  const held = new Map([
    [n2, [1, 2, 3, 4]],
    [n3, [1, 2, 4]],
    [n4, [1, 2]],
  ])
  expect(requestedFrom(downloader(held), n2)).toBe(3)
  expect(requestedFrom(downloader(held), n3)).toBe(4)
  expect(requestedFrom(downloader(held, { pieceSelection: 'in-order' }), n2)).toBe(1)
})

test('sends duplicate requests only after requesting every missing piece (§2.4.4, Endgame Mode)', () => {
  const node = downloader(
    new Map([
      [n2, [1, 2]],
      [n3, [1, 2]],
      [n4, [1, 2]],
      [n5, [3, 4]],
    ]),
  )
  expect([requestedFrom(node, n2), requestedFrom(node, n3)].toSorted()).toEqual([1, 2])
  expect(requestedFrom(node, n4)).toBeUndefined()
  expect([requestedFrom(node, n5), requestedFrom(node, n5)].toSorted()).toEqual([3, 4])
  expect(requestedFrom(node, n4)).toBeDefined()
})

test('retries unanswered requests in the next round', () => {
  const node = downloader(new Map([[n2, [1]]]))
  expect([requestedFrom(node, n2), requestedFrom(node, n2)]).toEqual([1, undefined])
  node.reachTimer({ type: 'round' })
  expect(requestedFrom(node, n2)).toBe(1)
})

test('prefers the peers that have uploaded the most (§3.2, BitTorrent’s Choking Algorithm)', () => {
  const node = downloader(new Map([n2, n3, n4, n5].map(peer => [peer, []])))
  for (const number of [1, 2]) give(node, n4, number)
  give(node, n3, 3)
  for (let round = 0; round < 10; round++) expect(unchokedBy(node)[0]).toBe(n4)
})

test('unchokes one random peer regardless of its uploads (§3.3, Optimistic Unchoking)', () => {
  const node = downloader(new Map([n2, n3, n4, n5].map(peer => [peer, []])))
  give(node, n4, 1)
  const picked = Array.from({ length: 50 }, () => unchokedBy(node)[1])
  expect(new Set(picked)).toEqual(new Set([n2, n3, n5]))
})

test('does not unchoke a peer that needs none of its pieces', () => {
  const node = downloader(
    new Map([
      [n2, [1, 2]],
      [n3, [2]],
    ]),
  )
  give(node, n2, 1)
  expect(unchokedBy(node)).toEqual([n3])
})

test('sends one piece to an unchoked peer, and none to choked peers', () => {
  const node = downloader(new Map([[n2, []]]))
  give(node, n3, 1)
  const answersTo = (peer: PeerId) => {
    node.receiveMessage(peer, { type: 'request', root, number: 1 })
    return node.calls.length
  }
  expect(answersTo(n2)).toBe(0)
  expect(unchokedBy(node)).toEqual([n2])
  expect([answersTo(n3), answersTo(n2), answersTo(n2)]).toEqual([0, 1, 0])
})

test('bans and reports a peer that sends a forged piece', () => {
  const node = downloader(new Map([[n2, [1, 2]]]))
  node.receiveMessage(n2, { type: 'piece', root, number: 1, ...pieces.get(1)!, content: 'never' })
  expect(node.events).toEqual([{ type: 'rejected', number: 1, from: n2 }])
  node.receiveMessage(n2, { type: 'have', root, pieces: new Set([1, 2]) })
  expect(requestedFrom(node, n2)).toBeUndefined()
})

test('resumes a download after a restart, and opens the completed file', () => {
  const node = downloader(new Map([[n2, [1, 2, 3, 4]]]))
  for (const number of [4, 2, 1]) give(node, n2, number)
  node.request({ type: 'open', root })
  expect(node.outcome).toBeUndefined()
  node.restart()
  give(node, n2, 3)
  expect(node.events).toContainEqual({ type: 'completed' })
  node.request({ type: 'open', root })
  expect(node.outcome).toEqual({ response: contents })
})

test('sticks to one file and ignores messages about others', () => {
  const node = downloader(new Map())
  node.request({ type: 'share', contents: ['another', 'file'] })
  expect([node.isSaving, node.outcome]).toEqual([false, undefined])
  node.receiveMessage(n2, { type: 'have', root: fileOf(['another']).metainfo.root, pieces: new Set([1]) })
  expect(node.state.peerPieces.size).toBe(0)
})
