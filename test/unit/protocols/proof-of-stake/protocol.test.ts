// Steps one node to check what it signs, accepts and stores.

import { describe, expect, test } from 'vitest'
import { memberIds, type PeerId } from '../../../../src/engine/core/ids.ts'
import type { ProofOfStakeNode } from '../../../../src/protocols/proof-of-stake/node-state.ts'
import { proofOfStake } from '../../../../src/protocols/proof-of-stake/protocol.ts'
import type { Block, ProofOfStake, Vote } from '../../../../src/protocols/proof-of-stake/schemas.ts'
import { SteppedNode } from '../stepped-node.ts'
import { TestChain } from './test-chain.ts'

type Node = SteppedNode<ProofOfStake, ProofOfStakeNode>
const members = memberIds(6)
const [n1, n2, n3] = members as unknown as readonly [PeerId, PeerId, PeerId]

const nodeOf = (self: PeerId): Node =>
  new SteppedNode(
    proofOfStake({ slotsPerEpoch: 1 }),
    self,
    members.filter(member => member !== self),
  )
const sentVotes = (node: Node): readonly Vote[] =>
  node.calls.flatMap(({ to, message }) => (message.type === 'votes' && to === members.at(-1) ? message.votes : []))
const receive = (node: Node, blocks: readonly Block[]) => {
  for (const block of blocks) node.receiveMessage(n2, { type: 'block', block })
}

/** Whose first block contains this payment, and whose other blocks have all votes. */
function historyWith(payee: string): TestChain {
  const chain = new TestChain(members)
  chain.extend({ transactions: [chain.transaction(n2, { type: 'pay', payee, amount: 100 })] })
  chain.extendWithVotesOf(members, 3)
  return chain
}

describe('slashing protection (EIP-3076)', () => {
  test('[slashing-protection] a validator does not vote twice in an epoch after a crash', () => {
    const [block] = historyWith('Ana').blocks
    const self = members.find(member => member !== block!.proposer)!
    const node = nodeOf(self)
    node.reachTimer({ type: 'startSlot' })
    node.reachTimer({ type: 'vote' })
    expect(sentVotes(node)).toMatchObject([{ validator: self, target: { epoch: 1 } }])
    node.restart()
    receive(node, [block!])
    expect(node.state.tree.size).toBe(2)
    node.reachTimer({ type: 'vote' })
    expect(sentVotes(node)).toEqual([])
  })
})

describe('evidence', () => {
  const chain = new TestChain(members)
  chain.extend()
  const votes = [chain.vote(n3), chain.vote(n3, { head: '1'.repeat(64) })]

  test('[slashing-protection] of its own double vote makes a validator stop signing', () => {
    const node = nodeOf(n3)
    node.receiveMessage(n2, { type: 'votes', votes })
    for (const type of ['startSlot', 'startSlot', 'vote'] as const) node.reachTimer({ type })
    expect(node.events.map(({ type }) => type)).not.toContain('voted')
  })

  test('[equivocation-slashed] is accepted from any sender and forwarded', () => {
    const node = nodeOf(n1)
    node.receiveMessage(n2, { type: 'votes', votes })
    expect(node.events).toEqual([{ type: 'caught', validator: n3 }])
    expect(sentVotes(node)).toEqual(votes)
  })

  test('with a forged signature is ignored', () => {
    const node = nodeOf(n1)
    const forged = votes.map(vote => ({ ...vote, validator: 'n4' }))
    node.receiveMessage(n2, { type: 'votes', votes: forged })
    expect(node.state.votes.votes.size).toBe(0)
  })
})

describe('finality', () => {
  test('[finality] a block that conflicts with a final one is rejected, and not stored', () => {
    const node = nodeOf(n1)
    receive(node, historyWith('Ana').blocks)
    const { tree, finalized } = node.state
    expect(finalized.epoch).toBe(2)
    receive(node, historyWith('Cleo').blocks.slice(0, 1))
    expect(node.events).toEqual([{ type: 'rejectedBlock', reason: 'conflicts-with-final' }])
    expect(node.state.tree).toEqual(tree)
  })

  test('[finality] a node that has neither proposed nor voted keeps its chain after a crash', () => {
    const node = nodeOf(n1)
    receive(node, historyWith('Ana').blocks)
    const { head, finalized } = node.state
    node.restart()
    expect(node.state).toMatchObject({ head, finalized })
  })

  test('a block from the far future is not stored, since it would trigger inactivity penalties', () => {
    const node = nodeOf(n1)
    const chain = new TestChain(members, { leakAfterEpochs: 2_000 })
    chain.state = { ...chain.state, slot: 1_000 }
    receive(node, [chain.write()])
    expect(node.state.tree.size).toBe(1)
  })
})

describe('weak subjectivity', () => {
  const { state } = historyWith('Ana')
  const checkpoint = { type: 'checkpoint', state } as const
  const tipAfter = (node: Node) => node.state.head

  test('a long-offline node accepts a checkpoint only if a third of the members report it', () => {
    const node = nodeOf(n1)
    const [first, second] = node.calls
    node.respond(first!, checkpoint)
    expect(tipAfter(node)).not.toBe(state.tip)
    node.respond(second!, checkpoint)
    expect(tipAfter(node)).toBe(state.tip)
  })

  test('a node accepts a checkpoint from a peer that its user trusts, and keeps it after a crash', () => {
    const node = nodeOf(n1)
    node.request({ type: 'trust', peer: n3 })
    node.respond(node.calls[0]!, checkpoint)
    expect(tipAfter(node)).toBe(state.tip)
    node.restart()
    expect(tipAfter(node)).toBe(state.tip)
  })

  test('a node synced from a checkpoint accepts a block that finalizes an older block', () => {
    const node = nodeOf(n1)
    const chain = historyWith('Ana')
    node.request({ type: 'trust', peer: n3 })
    node.respond(node.calls[0]!, checkpoint)
    chain.extendWithVotesOf(members, 1)
    receive(node, chain.blocks.slice(-1))
    expect(tipAfter(node)).toBe(chain.state.tip)
  })
})

test('keeps the transactions that do not fit in the next block', () => {
  const [node, chain] = [nodeOf(n1), new TestChain(members)]
  const payments = Array.from({ length: 30 }, (_, number) =>
    chain.transaction(n2, { type: 'pay', payee: n3, amount: 1 }, number),
  )
  for (const payment of payments) node.receiveMessage(n2, { type: 'transactions', transactions: [payment] })
  node.reachTimer({ type: 'startSlot' })
  expect(node.state.transactions).toEqual(payments)
})
