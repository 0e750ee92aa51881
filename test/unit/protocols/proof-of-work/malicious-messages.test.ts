// Checks that a node rejects messages that break Bitcoin's rules and names the rule, even if a block has enough work.

import { describe, expect, test } from 'vitest'
import { hashOfHeader, meetsTarget } from '../../../../src/algorithms/blockchain/block-header.ts'
import { targetOf } from '../../../../src/algorithms/blockchain/difficulty.ts'
import { findNonce } from '../../../../src/algorithms/blockchain/nonce-search.ts'
import { amountMax, signPayment } from '../../../../src/algorithms/blockchain/transaction.ts'
import { signatureSchemes } from '../../../../src/algorithms/crypto/signature-scheme.ts'
import { schemasOf } from '../../../../src/engine/core/codec.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import { merkleRootOf } from '../../../../src/protocols/proof-of-work/block-validation.ts'
import lab from '../../../../src/protocols/proof-of-work/lab.ts'
import { type Block, schema } from '../../../../src/protocols/proof-of-work/schemas.ts'

import { mine, n1, n2, nodeOf, pay, reasonsOf, send, tipOf } from './test-node.ts'

/** With the right Merkle root and enough work. */
function forged(block: Block, changes: Partial<Omit<Block, 'header'>>, header: Partial<Block['header']> = {}): Block {
  const content = { ...block, ...changes }
  const merkleRoot = merkleRootOf(content) ?? block.header.merkleRoot
  return { ...content, header: findNonce({ ...block.header, merkleRoot, ...header })! }
}
/** With the first nonce whose hash does not meet the target. */
function withoutWork(header: Block['header']): Block['header'] {
  const isFound = meetsTarget(hashOfHeader(header), targetOf(header.bits)!)
  return isFound ? withoutWork({ ...header, nonce: header.nonce + 1 }) : header
}

describe('rejects and does not store a block', () => {
  const miner = nodeOf(n2)
  const first = mine(miner)
  miner.request(pay('n2', 'Ana', 10, 1))
  const block = mine(miner)
  const [payment] = block.payments
  const { header, coinbase } = block

  test.each([
    ['without enough work', { ...block, header: withoutWork(header) }, 'too-little-work'],
    ['with an easier target', forged(block, {}, { bits: 0x2100ffff }), 'wrong-difficulty'],
    [
      'with a timestamp no later than the median of its predecessors',
      forged(block, {}, { time: first.header.time }),
      'wrong-time',
    ],
    ['two hours ahead', forged(block, {}, { time: header.time + 7_201 }), 'wrong-time'],
    ['whose payments were changed afterwards', { ...block, payments: [] }, 'wrong-merkle-root'],
    ['that has a payment twice', forged(block, { payments: [payment!, payment!] }), 'spent-coin'],
    ['with an excessive reward', forged(block, { coinbase: { ...coinbase, amount: 52 } }), 'too-much-money'],
    ['with the reward of another height', forged(block, { coinbase: { ...coinbase, height: 1 } }), 'too-much-money'],
    [
      'with a payment that pays out more than it spends',
      forged(block, { payments: [{ ...payment!, outputs: [{ owner: 'Ana', amount: 51 }] }] }),
      'too-much-money',
    ],
    [
      'with a payment that spends one coin twice',
      forged(block, {
        payments: [
          signPayment(
            { ...payment!, inputs: [0, 0].map(at => payment!.inputs[at]!), outputs: [{ owner: 'Ana', amount: 99 }] },
            signatureSchemes.modelled,
          ),
        ],
      }),
      'spent-coin',
    ],
    [
      'with a payment whose payee was changed after signing',
      forged(block, {
        payments: [{ ...payment!, outputs: payment!.outputs.map(output => ({ ...output, owner: 'Mallory' })) }],
      }),
      'wrong-signature',
    ],
    [
      'with a payment from a nonexistent coin',
      forged(block, { payments: [{ ...payment!, inputs: [{ transactionId: header.previousHash, index: 0 }] }] }),
      'spent-coin',
    ],
  ])('%s', (_name, hostile, reason) => {
    const node = nodeOf(n1)
    node.nowMs = 1_000
    send(node, first)
    send(node, hostile)
    expect(reasonsOf(node)).toEqual([reason])
    expect([...node.state.blockchain.blocks.values()].map(({ height }) => height)).toEqual([0, 1])
    send(node, block)
    expect(tipOf(node).height).toBe(2)
  })
})

test('rejects the blocks of a Byzantine miner that overpays itself', () => {
  const faults = lab.attacksOn!(n1, undefined).makeTraitor.map(fault => ({ atMs: 0, fault }))
  const reasons = new Set<string>()
  const onTraceEvent = (event: TraceEvent) => {
    if (event.type !== 'step' || event.node === n1) return
    for (const effect of event.effects)
      if (effect.type === 'emit' && effect.event.type === 'rejectedBlock') reasons.add(effect.event.reason as string)
  }
  const { properties } = runExperiment({ lab, seed: 2, scenario: 'five-miners', faults, onTraceEvent })
  expect([...reasons]).toEqual(['too-much-money'])
  expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
})

test.each([
  ['a negative amount', { outputs: [{ owner: 'Ana', amount: -1 }] }, 'outputs.0.amount'],
  ['an amount above the total supply', { outputs: [{ owner: 'Ana', amount: amountMax + 1 }] }, 'outputs.0.amount'],
  ['a thousand outputs', { outputs: Array(1_000).fill({ owner: 'Ana', amount: 1 }) }, 'outputs'],
  ['a list in place of a name', { payer: [[[[]]]] }, 'payer'],
])('rejects a payment with %s as malformed, and names the field', (_name, changes, field) => {
  const miner = nodeOf(n1)
  mine(miner)
  miner.request(pay('n1', 'Ana', 1))
  const { message } = schemasOf(schema)
  const check = (change: object) => () =>
    message.check({ type: 'payments', payments: [{ ...miner.state.mempool[0]!, ...change }] }, 'message')
  expect(check({})).not.toThrow()
  expect(check(changes)).toThrow(`message.payments.payments.0.${field}: expected`)
})
