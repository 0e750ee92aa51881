// With pipelining, a leecher keeps a window of requests outstanding instead of waiting to be unchoked.

import { expect, test } from 'vitest'
import { memberIds, type PeerId } from '../../../../src/engine/core/ids.ts'
import { fileOf } from '../../../../src/protocols/files/hash-tree.ts'
import { files } from '../../../../src/protocols/files/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2, n3] = memberIds(3) as [PeerId, PeerId, PeerId]
const pipelining = { requestsMax: 4, startDelayMs: 80, lateAfterMs: 5000, lostAfterMs: 30_000, retryDelayMs: 500 }

/** n1 downloads a file from seeders, and has just sent its first requests. */
function download(pieceCount: number, seeders: readonly PeerId[]) {
  const { metainfo, pieces } = fileOf(Array.from({ length: pieceCount }, (_, index) => `piece ${index}`))
  const { root } = metainfo
  const node = new SteppedNode(files({ pipelining }), n1, seeders)
  node.request({ type: 'download', metainfo })
  for (const seeder of seeders) node.receiveMessage(seeder, { type: 'have', root, pieces: new Set(pieces.keys()) })
  node.reachTimer({ type: 'round' })
  const requests = () =>
    node.calls.flatMap(({ to, message }) => (message.type === 'request' ? [`${to} ${message.number}`] : []))
  return { node, root, pieces, requests }
}

test('the window is split among the peers, and each piece that arrives makes room for one request', () => {
  const { node, root, pieces, requests } = download(8, [n2, n3])
  expect(requests()).toEqual(['n2 1', 'n2 2', 'n3 3', 'n3 4'])
  node.receiveMessage(n3, { type: 'piece', root, number: 3, ...pieces.get(3)! })
  expect(requests()).toEqual(['n3 5'])
})

test('an idle peer is asked for a piece only once the piece is late', () => {
  const { node, requests } = download(1, [n2, n3])
  expect(requests()).toEqual(['n2 1'])
  node.reachTimer({ type: 'requestTimeout', peer: n2, number: 1 })
  expect(requests()).toEqual(['n3 1'])
})

test('the requests to a peer that leaves go to another at once', () => {
  const { node, requests } = download(1, [n2, n3])
  node.changePeers([n3])
  expect(requests()).toEqual(['n3 1'])
})

test('a rejected request goes to another peer at once, but to the same peer only after a pause', () => {
  const { node, root, requests } = download(1, [n2, n3])
  node.receiveMessage(n2, { type: 'reject', root, number: 1 })
  expect(requests()).toEqual(['n3 1'])
  node.receiveMessage(n3, { type: 'reject', root, number: 1 })
  expect(requests()).toEqual([])
  node.reachTimer({ type: 'requestTimeout', peer: n2, number: 1 })
  expect(requests()).toEqual(['n2 1'])
})

test('a peer serves the pieces that it has without unchoking, and rejects requests for others', () => {
  const { node, root, pieces } = download(2, [n2])
  node.receiveMessage(n2, { type: 'piece', root, number: 1, ...pieces.get(1)! })
  const answers = [1, 2].map(number => {
    node.receiveMessage(n3, { type: 'request', root, number })
    return node.calls.map(({ message }) => message.type)
  })
  expect(answers).toEqual([['piece'], ['reject']])
})
