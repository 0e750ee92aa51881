// Goal: invented disks, clocks and peers do not lead a protocol or its rules into an endless loop. Method: each runs with a time limit.

import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { MemberList } from '../../src/core/cluster-members.ts'
import { peerId } from '../../src/core/ids.ts'
import type { Protocol } from '../../src/core/protocol.ts'
import { StepContext } from '../../src/core/step.ts'
import { expectedText } from '../../src/protocols/crdt/rules/reference-model.ts'
import { silenceWithPhi } from '../../src/protocols/failure-detector/phi-accrual.ts'
import { vocabulary } from '../../src/protocols/gossip/schemas.ts'
import proofOfWork from '../../src/protocols/proof-of-work/lab.ts'
import { traceEventValidator } from '../../src/trace/event-validator.ts'

const node = peerId('n1')

const withTimeLimit = <Result>(run: () => Result): Result => runInNewContext('run()', { run }, { timeout: 5000 })

it('a character with the id of its ancestor does not make the expected text endless', () => {
  const dot = (count: number) => ({ actor: 'eve', count })
  const operations = [
    { dot: dot(1), dependencies: new Map(), change: { type: 'insertText', after: null, text: 'abc' } },
    { dot: dot(2), dependencies: new Map(), change: { type: 'insertText', after: dot(3), text: 'x' } },
  ] as const
  expect(withTimeLimit(() => expectedText(operations))).toHaveLength(4)
})

it('the longest silence of phi accrual is a safe integer, whatever the intervals were', () => {
  expect(withTimeLimit(() => silenceWithPhi(8, 0, 2 ** 52))).toSatisfy(Number.isSafeInteger)
})

it('a node is not given a peer twice, since gossip draws until it has different ones', () => {
  const input = { type: 'peers', peers: ['n2', 'n2'] }
  const event = { type: 'step', node, index: 0, atMs: 0, cause: null, input, effects: [] }
  expect(() => traceEventValidator(vocabulary)(event)).toThrow('input.peers.1: expected each node once')
})

it('a miner does not start with a block that is its own parent', () => {
  const { start }: Protocol<any, any> = proofOfWork.protocol({})
  const context = new StepContext<any>(node, new MemberList([node]))
  const { blockchain } = start(context, undefined)
  const stored = blockchain.blocks.get(blockchain.tip)
  blockchain.blocks.set(stored.block.header.previousHash, stored)
  const restart = () => start(context, { type: 'fullNode', blockchain, mempool: [] })
  expect(() => withTimeLimit(restart)).toThrow('under its hash')
})
