// Checks that a wallet reflects its node's chain, using two miners and a double spend.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Protocol } from '../../../../src/engine/core/protocol.ts'
import { compactBlock } from '../../../../src/protocols/proof-of-work/compact-block.ts'
import type { FullNode } from '../../../../src/protocols/proof-of-work/full-node.ts'
import { proofOfWork } from '../../../../src/protocols/proof-of-work/protocol.ts'
import type { ProofOfWork } from '../../../../src/protocols/proof-of-work/schemas.ts'
import { wallet } from '../../../../src/protocols/proof-of-work/wallet.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2] = [peerId('n1'), peerId('n2')]
const protocol = proofOfWork({ hashesPerSecond: 0, initialWork: 2 }) as Protocol<ProofOfWork, FullNode>

test('shows each owner’s coins and mined blocks, and a payment’s status', () => {
  const [node, other] = [new SteppedNode(protocol, n1, [n2]), new SteppedNode(protocol, n2, [n1])]
  const mine = (miner: typeof node) => {
    miner.request({ type: 'mine' })
    const { blocks, tip } = miner.state.blockchain
    return blocks.get(tip)!.block
  }
  other.receiveMessage(n1, { type: 'blocks', blocks: [compactBlock(mine(node))] })
  node.request(wallet.requestFor({ payer: 'n1', payee: 'n2', amount: 20, fee: 0 }))
  const { response: id } = node.outcome as { readonly response: string }
  expect(wallet.confirmationsOf(node.state, id)).toBe(0)
  mine(node)
  mine(node)
  expect(wallet.confirmationsOf(node.state, id)).toBe(2)
  expect(wallet.accountsIn(node.state)).toEqual([
    { owner: 'n2', amount: 20, latestBlocks: 0 },
    { owner: 'n1', amount: 130, latestBlocks: 3 },
  ])

  other.request(wallet.requestFor({ payer: 'n1', payee: 'Cleo', amount: 50, fee: 0 }))
  node.receiveMessage(n2, { type: 'blocks', blocks: [mine(other), mine(other), mine(other)].map(compactBlock) })
  const [question] = node.calls
  node.respond(question!, other.receiveCall(n1, question!.message))
  expect(wallet.confirmationsOf(node.state, id)).toBeNull()
  expect(wallet.accountsIn(node.state).find(({ owner }) => owner === 'Cleo')).toMatchObject({ amount: 50 })
})
