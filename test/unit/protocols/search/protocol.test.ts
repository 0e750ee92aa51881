// Steps one node to check where each search method forwards a query.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { type Search, type SearchNode, type SearchOptions, search } from '../../../../src/protocols/search/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2, n3, n4] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4')]
const question = { type: 'query', searcher: n4, searchId: 7, key: 'Rosa', hopsLeft: 2 } as const

/** The node n1, with all others as its neighbors. */
function nodeWith(options: Partial<SearchOptions>): SteppedNode<Search, SearchNode> {
  const node = new SteppedNode(search(options), n1, [n2, n3, n4])
  for (const neighbor of [n2, n3, n4]) node.receiveMessage(neighbor, { type: 'connect' })
  return node
}
const receivers = (node: SteppedNode<Search, SearchNode>) => node.calls.map(({ to }) => to).toSorted()

test('flooding forwards a query once, within its hop limit, to neighbors that have not seen it', () => {
  const node = nodeWith({ method: 'flooding' })
  node.receiveMessage(n2, question)
  expect(node.calls).toEqual([{ type: 'send', to: n3, message: { ...question, hopsLeft: 1 } }])
  node.receiveMessage(n3, question)
  expect(node.calls).toEqual([])
  node.receiveMessage(n2, { ...question, searchId: 8, hopsLeft: 0 })
  expect(node.calls).toEqual([])
})

test('caps a query’s claimed hop count at the limit', () => {
  const node = nodeWith({ method: 'random-walks', hopLimit: 5 })
  node.receiveMessage(n2, { ...question, hopsLeft: 100 })
  expect(node.calls).toEqual([{ type: 'send', to: n3, message: { ...question, hopsLeft: 4 } }])
})

test('random walks start in parallel, and each visits one neighbor at a time', () => {
  const node = nodeWith({ method: 'random-walks', walkerCount: 3 })
  node.request({ type: 'get', key: 'Rosa' })
  expect(node.calls.length).toBe(3)
  node.receiveMessage(n2, question)
  expect(receivers(node)).toEqual([n3])
})

test('bounds the forwarding of duplicate walks, even across many searches', () => {
  const node = nodeWith({ method: 'random-walks', walkerCount: 3, hopLimit: 10 })
  const searchCount = 100
  let sentCount = 0
  for (let copy = 0; copy < 40; copy++)
    for (let searchId = 0; searchId < searchCount; searchId++) {
      node.receiveMessage(n2, { ...question, searchId })
      sentCount += node.calls.length
    }
  expect(sentCount).toBe(searchCount * 3 * 10)
})

test('the index forwards a query to the node that announced the value', () => {
  const node = nodeWith({ method: 'central-index' })
  node.receiveMessage(n3, { type: 'announce', key: 'Rosa' })
  node.receiveMessage(n4, question)
  expect(receivers(node)).toEqual([n3])
})

test('a search falls back to flooding when the central index fails', () => {
  const node = nodeWith({ method: 'central-index' })
  node.receiveMessage(n2, question)
  expect(receivers(node)).toEqual([n3])
  const searcher = new SteppedNode(search({ method: 'central-index' }), n2, [n1, n3])
  searcher.receiveMessage(n3, { type: 'connect' })
  searcher.request({ type: 'get', key: 'Rosa' })
  expect(receivers(searcher)).toEqual([n1])
  const { searchId } = searcher.calls[0]!.message
  searcher.reachTimer({ type: 'indexTimeout', searchId })
  expect(receivers(searcher)).toContain(n3)
})

test('the first answer counts, and without one the outcome is unknown', () => {
  const node = nodeWith({})
  const request = (): number => {
    node.request({ type: 'get', key: 'Rosa' })
    return node.calls[0]!.message.searchId
  }
  const searchId = request()
  node.receiveMessage(n2, { type: 'found', searchId, value: '1' })
  expect(node.outcome).toEqual({ response: '1' })
  node.receiveMessage(n3, { type: 'found', searchId, value: '2' })
  expect(node.outcome).toBeUndefined()
  node.reachTimer({ type: 'giveUp', searchId: request() })
  expect(node.outcome).toBe('unknown')
})
