// Steps one replica with votes signed by its peers to check it against the paper, and counts the messages in a run.

import { beforeEach, describe, expect, test } from 'vitest'
import { signatureSchemes } from '../../../../src/algorithms/crypto/signature-scheme.ts'
import { keyValue } from '../../../../src/algorithms/replicated-state-machines/key-value-store.ts'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import { digestOfState, genesis } from '../../../../src/protocols/hotstuff/chain.ts'
import { hotStuffDecisions } from '../../../../src/protocols/hotstuff/decision-functions.ts'
import hotStuffLab from '../../../../src/protocols/hotstuff/lab.ts'
import { type HotStuffNode, idOf, signedContents } from '../../../../src/protocols/hotstuff/node-state.ts'
import { hotStuff } from '../../../../src/protocols/hotstuff/protocol.ts'
import type { Block, BlockId, Certificate, HotStuff } from '../../../../src/protocols/hotstuff/schemas.ts'
import pbftLab from '../../../../src/protocols/pbft/lab.ts'
import { messagesPerRequest } from '../../../../src/protocols/shared/byzantine-replicas/diagram.ts'
import { silence } from '../../../../src/protocols/shared/byzantine-replicas/scenarios.ts'
import {
  type ProposedRequest,
  signerFor,
  signRequest,
} from '../../../../src/protocols/shared/byzantine-replicas/signed-requests.ts'
import { SteppedNode } from '../stepped-node.ts'

const replicas = memberIds(4) as [PeerId, PeerId, PeerId, PeerId]
const [n1, n2, n3, n4] = replicas
const signer = signerFor(signatureSchemes.modelled, signedContents)
const put = (value: string) =>
  signRequest(signer, peerId('client'), {
    sequenceNumber: 1,
    lowestOutstanding: 1,
    command: { type: 'put', key: 'a', value },
  })
const [cleo, emil] = [put('Cleo'), put('Emil')]

const certify = (block: Block): Certificate => {
  const id = idOf(block)
  return { block: id, endorsements: [n1, n2, n3].map(by => ({ by, signature: signer.sign(by, 'vote', id) })) }
}

const start = (self: PeerId) =>
  new SteppedNode<HotStuff, HotStuffNode>(
    hotStuff({ machine: keyValue }),
    self,
    replicas.filter(other => other !== self),
  )

describe('a replica (§4.2, §5)', () => {
  let node: SteppedNode<HotStuff, HotStuffNode>
  beforeEach(() => {
    node = start(n3)
  })

  const blockAfter = (justify: Certificate, request: ProposedRequest, view = 0): Block => ({
    view,
    height: justify.block.height + 1,
    justify,
    request,
    executed: { height: 0, digest: '' },
  })
  const propose = (block: Block) => node.receiveMessage(replicas[block.view]!, { type: 'proposal', block })

  test('votes once per height, and sends the vote only to the leader', () => {
    propose(blockAfter(genesis, cleo))
    expect(node.calls).toMatchObject([{ to: n1, message: { type: 'vote' } }])
    propose(blockAfter(genesis, emil))
    expect(node.calls).toEqual([])
  })

  test('locks on a two-chain and executes on a three-chain', () => {
    const first = blockAfter(genesis, cleo)
    const second = blockAfter(certify(first), null)
    const third = blockAfter(certify(second), null)
    for (const block of [first, second, third]) propose(block)
    expect(node.state).toMatchObject({ lastExecuted: 0, durable: { locked: idOf(first) } })
    node.receiveMessage(n1, { type: 'newView', view: 0, highest: certify(third), isResponse: false })
    expect(node.state.lastExecuted).toBe(1)
  })

  test('compares a parent with its lock by view first, and not by height', () => {
    expect(hotStuffDecisions.isSafe({ view: 0, height: 5 }, { view: 1, height: 2 })).toBe(false)
    expect(hotStuffDecisions.isSafe({ view: 2, height: 1 }, { view: 1, height: 2 })).toBe(true)
  })

  test('ignores a certificate with too few signatures', () => {
    const first = blockAfter(genesis, cleo)
    const { block, endorsements } = certify(first)
    propose(first)
    propose(blockAfter({ block, endorsements: endorsements.slice(1) }, null))
    expect(node.calls).toEqual([])
  })

  describe('that has missed blocks', () => {
    const state = { machine: keyValue.initialState, clients: [] }
    const blocks: Block[] = []
    for (let height = 1; height <= 8; height++) {
      const block = blockAfter(height === 1 ? genesis : certify(blocks.at(-1)!), null)
      blocks.push(height <= 3 ? block : { ...block, executed: { height: height - 3, digest: digestOfState(state) } })
    }
    const receiveChain = (from: number, to: number) =>
      node.receiveMessage(n2, {
        type: 'chain',
        state,
        certificate: certify(blocks[to - 1]!),
        blocks: blocks.slice(from - 1, to),
      })

    test('resumes voting even if a Byzantine peer sends a state without the subsequent blocks', () => {
      receiveChain(6, 6)
      receiveChain(3, 6)
      propose(blocks[6]!)
      expect(node.calls).toMatchObject([{ to: n1, message: { type: 'vote' } }])
    })

    test('[replicas-catch-up] requests them when a non-leader reports its progress', () => {
      const certificate = certify(blocks[5]!)
      node.receiveMessage(n2, { type: 'status', highest: certificate })
      expect(node.calls).toMatchObject([{ message: { type: 'getChain', certificate } }])
    })

    test('[replicas-catch-up] forwards every eighth certificate to one other replica', () => {
      receiveChain(1, 7)
      expect(node.calls).toEqual([])
      receiveChain(1, 8)
      expect(node.calls).toEqual([{ type: 'send', to: n1, message: { type: 'status', highest: certify(blocks[7]!) } }])
    })

    test('votes after a restart even if the received chain starts after its saved state', () => {
      for (const block of blocks.slice(0, 4)) propose(block)
      receiveChain(2, 5)
      node.restart()
      propose(blocks[5]!)
      expect(node.calls).toMatchObject([{ to: n1, message: { type: 'vote' } }])
    })
  })

  test('as leader, counts only votes for the same block and height', () => {
    node = start(n1)
    node.receiveMessage(cleo.client, { type: 'request', request: cleo })
    const proposed = idOf(node.calls[0]!.message.block)
    const receiveVote = (from: PeerId, block: BlockId) =>
      node.receiveMessage(from, { type: 'vote', block, signature: signer.sign(from, 'vote', block) })
    receiveVote(n2, proposed)
    receiveVote(n3, { ...proposed, height: 100 })
    expect(node.state.durable.highest).toEqual(genesis)
    receiveVote(n4, proposed)
    expect(node.state.durable.highest.block).toEqual(proposed)
  })

  test('votes in a requested view once its leader proposes, even if other replicas’ messages were lost', () => {
    node.reachTimer({ type: 'viewChange' })
    expect(node.state.durable).toMatchObject({ view: 1, isViewActive: false })
    propose(blockAfter(genesis, cleo, 1))
    expect(node.calls).toMatchObject([{ to: n2, message: { type: 'vote' } }])
  })

  test('joins a later view only once f + 1 replicas request it (§4.4)', () => {
    node.receiveMessage(n1, { type: 'newView', view: 7, highest: genesis, isResponse: false })
    expect(node.state.durable.view).toBe(0)
    node.receiveMessage(n2, { type: 'newView', view: 2, highest: genesis, isResponse: false })
    expect(node.state.durable).toMatchObject({ view: 2, isViewActive: true })
  })

  describe('that has entered a view', () => {
    const newView = { type: 'newView', view: 1, highest: genesis, isResponse: false } as const
    beforeEach(() => {
      for (const from of [n1, n4]) node.receiveMessage(from, newView)
    })

    test('[termination] replies to a replica that is still requesting that view', () => {
      node.receiveMessage(n1, newView)
      expect(node.state.durable).toMatchObject({ view: 1, isViewActive: true })
      expect(node.calls).toEqual([{ type: 'send', to: n1, message: { ...newView, isResponse: true } }])
    })

    test('does not reply to a reply', () => {
      node.receiveMessage(n1, { ...newView, isResponse: true })
      expect(node.calls).toEqual([])
    })
  })
})

test('[replicas-catch-up] a replica catches up without hearing from the leader or any client', () => {
  const simulator = new Simulator({ protocol: hotStuff({ machine: keyValue }), members: 4, seed: 1 })
  simulator.injectFault({ type: 'byzantine', node: n1, actions: [silence(null, n4)] })
  for (let count = 1; count <= 12; count++) {
    simulator.request(n2, { type: 'execute', command: { type: 'put', key: 'a', value: `${count}` } }, () => {})
    simulator.runTo(count * 1000)
  }
  expect(simulator.node(n2)!.lastExecuted).toBeGreaterThan(40)
  expect(simulator.node(n2)!.lastExecuted - simulator.node(n4)!.lastExecuted).toBeLessThanOrEqual(16)
})

test('[replicas-catch-up] a restarted replica catches up in an idle cluster', () => {
  const simulator = new Simulator({ protocol: hotStuff({ machine: keyValue }), members: 4, seed: 1 })
  simulator.runTo(100) // without a saved state, a restart is a first start
  simulator.injectFault({ type: 'crash', node: n4, disk: 'synced' })
  simulator.request(n2, { type: 'execute', command: { type: 'put', key: 'a', value: 'Ana' } }, () => {})
  simulator.runTo(1000)
  simulator.injectFault({ type: 'restart', node: n4 })
  simulator.runTo(2000)
  expect(simulator.node(n4)!.lastExecuted).toBeGreaterThan(0)
})

test.each([4, 7, 10])('the chart matches the actual message count for %i replicas', nodeCount => {
  const sent = (lab: typeof pbftLab | typeof hotStuffLab) =>
    runExperiment({ lab, seed: 1, scenario: 'one-seat', nodeCount }).counts.messages
  expect([sent(pbftLab), sent(hotStuffLab)]).toEqual([
    messagesPerRequest.PBFT(nodeCount),
    messagesPerRequest.HotStuff(nodeCount),
  ])
})
