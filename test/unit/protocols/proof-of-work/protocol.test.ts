// Steps one node to check that it handles blocks and payments according to Bitcoin's rules.

import { describe, expect, test } from 'vitest'
import { hashOfHeader } from '../../../../src/algorithms/blockchain/block-header.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import { compactBlock } from '../../../../src/protocols/proof-of-work/compact-block.ts'
import lab from '../../../../src/protocols/proof-of-work/lab.ts'
import type { Block, ProofOfWork } from '../../../../src/protocols/proof-of-work/schemas.ts'

import { mine, type Node, n1, n2, nodeOf, pay, send, tipOf } from './test-node.ts'

test('a node accepts a submitted nonce only for the block that it would mine next', () => {
  const [node, twin] = [nodeOf(n1, { initialWork: 2 ** 10 }), nodeOf(n1, { initialWork: 2 ** 10 })]
  const { header } = mine(twin)
  node.request({ type: 'submitNonce', time: header.time, nonce: header.nonce + 1 })
  expect(node.refusal).toBe('too-little-work')
  node.request({ type: 'submitNonce', time: header.time, nonce: header.nonce })
  expect(tipOf(node).block.header).toEqual(header)
  node.request({ type: 'submitNonce', time: header.time, nonce: header.nonce })
  expect(node.refusal).toBe('too-little-work')
  expect(tipOf(node).height).toBe(1)
})

describe('an orphan block', () => {
  const miner = nodeOf(n2)
  const blocks = Array.from({ length: 30 }, () => mine(miner))

  test('waits for its parent, which is requested once from the sender', () => {
    const node = nodeOf(n1)
    send(node, blocks[1]!)
    expect(node.calls.map(({ message }) => message.type)).toEqual(['getHeaders'])
    send(node, blocks[1]!)
    expect(node.calls).toEqual([])
    send(node, blocks[0]!)
    expect([tipOf(node).height, node.state.orphans.size]).toEqual([2, 0])
  })

  test('is evicted when there are too many orphans', () => {
    const node = nodeOf(n1)
    for (const block of blocks.slice(1)) send(node, block)
    expect(node.state.orphans.size).toBe(20)
    expect(node.state.orphans.has(hashOfHeader(blocks[1]!.header))).toBe(false)
  })
})

/** Until the node has no more questions to the other one. Returns their types. */
function synchronize(node: Node, other: Node): readonly string[] {
  const questions: string[] = []
  node.reachTimer({ type: 'synchronize' })
  for (let [question] = node.calls; question !== undefined; [question] = node.calls) {
    questions.push(question.message.type)
    node.respond(question, other.receiveCall(n1, question.message))
  }
  return questions
}

test('a returning node downloads headers first, then blocks in batches', () => {
  const [miner, node] = [nodeOf(n2), nodeOf(n1)]
  for (let height = 1; height <= 12; height++) mine(miner)
  expect(synchronize(node, miner)).toEqual(['getHeaders', 'getBlocks', 'getBlocks', 'getBlocks'])
  expect(node.state.blockchain.tip).toBe(miner.state.blockchain.tip)
})

test('a node does not download a losing branch’s blocks', () => {
  const [miner, node] = [nodeOf(n2), nodeOf(n1)]
  for (let height = 1; height <= 3; height++) mine(node)
  for (let height = 1; height <= 3; height++) mine(miner)
  expect(synchronize(node, miner)).toEqual(['getHeaders'])
  mine(miner)
  expect(synchronize(node, miner)).toEqual(['getHeaders', 'getBlocks'])
})

test('a reorg returns a payment to the mempool unless the new branch spends its coin (§5)', () => {
  const [node, other] = [nodeOf(n1), nodeOf(n2)]
  const shared = [mine(node), mine(node)]
  send(other, ...shared)
  node.request(pay('n1', 'Ana', 50))
  node.request(pay('n1', 'Ben', 50))
  mine(node)
  expect([node.state.mempool.length, tipOf(node).block.payments.length]).toEqual([0, 2])
  other.request(pay('n1', 'Cleo', 50)) // the coin that Ana was to get
  send(node, mine(other), mine(other))
  expect(node.events).toEqual([
    { type: 'reorganised', height: 4, undoneBlocks: 1 },
    { type: 'paymentUndone', payer: 'n1', payee: 'Ana', amount: 50 },
  ])
  expect(node.state.mempool.map(({ outputs }) => outputs[0]!.owner)).toEqual(['Ben'])
  expect(tipOf(other).chainWork).toBe(tipOf(node).chainWork)
})

test('a node keeps the first branch it saw when two have equal work (§5)', () => {
  const [node, other] = [nodeOf(n1), nodeOf(n2)]
  const own = mine(node)
  send(node, mine(other))
  expect(tipOf(node).block).toEqual(own)
  send(node, mine(other))
  expect(tipOf(node).height).toBe(2)
})

test('a block includes the highest-fee payments in dependency order (§6)', () => {
  const node = nodeOf(n1)
  mine(node)
  for (let fee = 0; fee < 12; fee++) node.request(pay('n1', `p${fee}`, 1, 0)) // each spends the change of the one before
  mine(node)
  expect(tipOf(node).block.payments.map(({ outputs }) => outputs[0]!.owner)).toEqual(
    Array.from({ length: 10 }, (_, index) => `p${index}`),
  )
  mine(node)
  node.request(pay('n1', 'cheap', 50, 0))
  node.request(pay('n1', 'dear', 40, 10))
  mine(node)
  expect(tipOf(node).block.payments.map(({ outputs }) => outputs[0]!.owner)).toEqual(['dear', 'cheap'])
  expect(tipOf(node).block.coinbase.amount).toBe(60)
})

test('a new block is sent without the payments that the receiver has', () => {
  const [miner, node] = [nodeOf(n2), nodeOf(n1)]
  send(node, mine(miner))
  miner.request(pay('n2', 'Ana', 1))
  node.receiveMessage(n2, miner.calls[0]!.message)
  miner.request(pay('n2', 'Ben', 1))
  const second = miner.calls[0]!
  const block = compactBlock(mine(miner))
  node.receiveMessage(n2, { type: 'blocks', blocks: [block] })
  expect(node.calls).toMatchObject([{ to: n2, message: { type: 'getBlocks', hashes: [hashOfHeader(block.header)] } }])
  node.receiveMessage(n2, second.message)
  node.receiveMessage(n2, { type: 'blocks', blocks: [block] })
  expect([node.calls, tipOf(node).block.payments.length]).toEqual([[], 2])
})

describe('a full mempool', () => {
  const fees = (node: Node) => node.state.mempool.map(({ fee }) => fee)

  test('keeps the highest-fee payments and refuses lower fees', () => {
    const node = nodeOf(n1, { waitingPaymentsMax: 3 })
    for (let height = 0; height < 5; height++) mine(node)
    for (const fee of [2, 1, 3, 1, 4, 0]) node.request(pay('n1', 'Ana', 50 - fee, fee)) // each spends another reward
    expect(fees(node)).toEqual([2, 3, 4])
    expect(node.events).toEqual([])
  })

  test('never evicts a payment that another depends on', () => {
    const node = nodeOf(n1, { waitingPaymentsMax: 2 })
    mine(node)
    for (const fee of [0, 5, 3]) node.request(pay('n1', 'Ana', 1, fee)) // each spends the change of the one before
    expect(fees(node)).toEqual([0, 5])
  })
})

test('the block reward halves, and a payment with insufficient funds is refused', () => {
  const node = nodeOf(n1, { halvingBlocks: 2 })
  expect(Array.from({ length: 6 }, () => mine(node).coinbase.amount)).toEqual([50, 25, 25, 12, 12, 6])
  node.request(pay('n1', 'Ana', 131))
  expect(node.state.mempool).toEqual([])
})

test('the chain and mempool survive a crash', () => {
  const node = nodeOf(n1)
  mine(node)
  node.request(pay('n1', 'Ana', 1))
  const { blockchain, mempool } = node.state
  node.restart()
  expect(node.state).toMatchObject({ blockchain, mempool })
})

test('works with real signatures', () => {
  const node = nodeOf(n1, { signatureScheme: 'ed25519' })
  mine(node)
  node.request(pay('n1', 'Ana', 1))
  expect(mine(node).payments[0]!.signature.length).toBe(64)
})

test('a selfish miner withholds blocks while ahead, and publishes them before losing its lead (algorithm 1)', () => {
  const [pool, other] = [nodeOf(n1), nodeOf(n2)]
  pool.request({ type: 'mineSelfishly', isSelfish: true })
  const published = () =>
    pool.calls.flatMap(({ message }) => message.blocks ?? []).map((block: Block) => block.coinbase.height)
  const findsOwn = () => [mine(pool), published()][1]
  const hearsOther = () => [send(pool, mine(other)), published()][1]
  expect([findsOwn(), findsOwn(), findsOwn()]).toEqual([[], [], []])
  expect(pool.receiveCall(n2, { type: 'getHeaders', locator: [other.state.blockchain.tip] })).toEqual([])
  expect([hearsOther(), hearsOther()]).toEqual([[1], [2, 3]]) // a lead of one is left, and with it all count
  send(other, ...[...pool.state.blockchain.blocks.values()].slice(1, 4).map(({ block }) => block))
  expect([findsOwn(), hearsOther(), findsOwn()]).toEqual([[], [4], [5]]) // it has lost its lead, and wins the race
})

test('a miner restarts its search when it receives a new block', () => {
  const searches = { begun: 0, ended: 0, successful: 0 }
  const onTraceEvent = (event: TraceEvent<ProofOfWork>) => {
    if (event.type !== 'step') return
    searches.begun += event.effects.filter(({ type }) => type === 'startJob').length
    if (event.input.type !== 'done') return
    searches.ended++
    if (event.effects.some(effect => effect.type === 'emit' && effect.event.type === 'foundBlock'))
      searches.successful++
  }
  runExperiment({ lab, seed: 5, scenario: 'five-miners', onTraceEvent: onTraceEvent as (event: TraceEvent) => void })
  expect(searches.ended).toBeGreaterThan(10)
  expect(searches.successful).toBe(searches.ended)
  expect(searches.begun).toBeGreaterThan(4 * searches.ended)
})
