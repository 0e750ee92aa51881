// Steps one replica with messages signed by its peers to check it against the paper.

import { beforeEach, describe, expect, test } from 'vitest'
import { signatureSchemes } from '../../../../src/algorithms/crypto/signature-scheme.ts'
import { keyValue } from '../../../../src/algorithms/replicated-state-machines/key-value-store.ts'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { pbft } from '../../../../src/protocols/pbft/protocol.ts'
import type { Pbft, PreparedCertificate } from '../../../../src/protocols/pbft/schemas.ts'
import type { PbftNode } from '../../../../src/protocols/pbft/server/node-state.ts'
import type { PbftOptions } from '../../../../src/protocols/pbft/server/options.ts'
import { assign, createSigner, proposalOf } from '../../../../src/protocols/pbft/server/signatures.ts'
import {
  commandBytesMax,
  type ProposedRequest,
  type SignedRequest,
  signRequest,
  waitingRequestsMax,
} from '../../../../src/protocols/shared/byzantine-replicas/signed-requests.ts'
import { requestKey } from '../../../../src/protocols/shared/byzantine-replicas/waiting-requests.ts'
import { SteppedNode } from '../stepped-node.ts'

const replicas = memberIds(4) as [PeerId, PeerId, PeerId, PeerId]
const [n1, n2, n3, n4] = replicas
const signer = createSigner(signatureSchemes.modelled)
const put = (value: string, sequenceNumber = 1, client = peerId('client')): SignedRequest =>
  signRequest(signer, client, { sequenceNumber, lowestOutstanding: 1, command: { type: 'append', key: 'a', value } })
const [cleo, emil] = [put('Cleo'), put('Emil', 1, peerId('other'))]

const start = (self: PeerId, options: Partial<PbftOptions> = {}) =>
  new SteppedNode<Pbft, PbftNode>(
    pbft({ machine: keyValue, ...options }),
    self,
    replicas.filter(other => other !== self),
  )

const endorse = (by: PeerId, view: number, sequenceNumber: number, request: ProposedRequest) =>
  signer.sign(by, 'proposal', proposalOf(view, { sequenceNumber, request }))

let node: SteppedNode<Pbft, PbftNode>
const sentTypes = () => [...new Set(node.calls.map(({ message }) => message.type))]

const prePrepare = (request: ProposedRequest, sequenceNumber = 1, view = 0) =>
  node.receiveMessage(replicas[view]!, {
    type: 'prePrepare',
    view,
    ...assign(signer, replicas[view]!, view, sequenceNumber, request),
  })
const prepare = (from: PeerId, request: ProposedRequest, sequenceNumber = 1) => {
  const proposal = proposalOf(0, { sequenceNumber, request })
  node.receiveMessage(from, { type: 'prepare', proposal, signature: signer.sign(from, 'proposal', proposal) })
}
const commit = (from: PeerId, request: ProposedRequest, sequenceNumber = 1) =>
  node.receiveMessage(from, { type: 'commit', proposal: proposalOf(0, { sequenceNumber, request }) })

const certify = (view: number, sequenceNumber: number, request: ProposedRequest): PreparedCertificate => ({
  proposal: proposalOf(view, { sequenceNumber, request }),
  endorsements: [n1, n2, n3].map(by => ({ by, signature: endorse(by, view, sequenceNumber, request) })),
})
const signViewChange = (by: PeerId, view: number, prepared: readonly PreparedCertificate[], lastStable = 0) => {
  const checkpoint = { sequenceNumber: lastStable, digest: '' }
  const signers = lastStable === 0 ? [] : [n1, n2, n3]
  const endorsements = signers.map(by => ({ by, signature: signer.sign(by, 'checkpoint', checkpoint) }))
  const stable = { checkpoint, endorsements }
  const content = { by, view, stable, prepared }
  return { content, signature: signer.sign(by, 'viewChange', content) }
}
const viewChange = (by: PeerId, view: number, prepared: readonly PreparedCertificate[], requests: SignedRequest[]) =>
  node.receiveMessage(by, { type: 'viewChange', signed: signViewChange(by, view, prepared), requests })

test('the primary keeps pending requests in arrival order', () => {
  node = start(n1)
  const second = put('Cleo', 2)
  for (const request of [cleo, second, emil]) node.receiveMessage(request.client, { type: 'request', request })
  for (const from of [n2, n4]) prepare(from, cleo)
  for (const from of [n2, n4]) commit(from, cleo)
  expect([...node.state.waiting.values()]).toEqual([second, emil])
})

describe('a backup in the normal case (§4.2)', () => {
  beforeEach(() => {
    node = start(n3)
  })

  test('votes for only one request per view and sequence number', () => {
    prePrepare(cleo)
    expect(sentTypes()).toEqual(['prepare'])
    prePrepare(emil)
    expect(node.calls).toEqual([])
    expect(node.state.durable.log[0]!.accepted!.request).toEqual(cleo)
  })

  test('ignores a request that its client has not signed, and a proposal that the primary has not signed', () => {
    prePrepare({ ...cleo, command: { type: 'append', key: 'a', value: 'Emil' } })
    node.receiveMessage(n2, { type: 'prePrepare', view: 0, ...assign(signer, n2, 0, 1, cleo) })
    expect(node.state.durable.log).toEqual([])
  })

  test('ignores a signed request that would not fit into a new view', () => {
    prePrepare(put('x'.repeat(commandBytesMax)))
    expect(node.state.durable.log).toEqual([])
  })

  test('ignores votes from non-replicas', () => {
    prePrepare(cleo)
    prepare(cleo.client, cleo)
    expect(node.calls).toEqual([])
  })

  test('commits once two others have prepared the same request, and executes it once three have committed', () => {
    prePrepare(cleo)
    prepare(n4, emil)
    expect(node.calls).toEqual([])
    prepare(n2, cleo)
    expect(sentTypes()).toEqual(['commit'])
    commit(n2, cleo)
    commit(n4, emil)
    expect(node.state.lastExecuted).toBe(0)
    commit(n1, cleo)
    expect(node.state.lastExecuted).toBe(1)
    expect(sentTypes()).toEqual(['reply'])
  })

  test('counts the primary’s pre-prepare as its only vote', () => {
    prePrepare(cleo)
    prepare(n1, cleo)
    expect(node.calls).toEqual([])
  })

  test('counts a prepare only if its sender signed it', () => {
    prePrepare(cleo)
    const proposal = proposalOf(0, { sequenceNumber: 1, request: cleo })
    node.receiveMessage(n2, { type: 'prepare', proposal, signature: signer.sign(n4, 'proposal', proposal) })
    expect(node.calls).toEqual([])
  })

  test('keeps timing the oldest request when a different one is executed', () => {
    node.receiveMessage(emil.client, { type: 'request', request: emil })
    const { timedRequest } = node.state
    expect(timedRequest).not.toBeNull()
    prePrepare(cleo)
    for (const from of [n2, n4]) prepare(from, cleo)
    for (const from of [n2, n4]) commit(from, cleo)
    expect(node.state).toMatchObject({ lastExecuted: 1, timedRequest })
  })

  test.each([
    ['executed', cleo],
    ['abandoned', signRequest(signer, cleo.client, { sequenceNumber: 9, lowestOutstanding: 2, command: cleo.command })],
  ])('times another client’s request once the oldest is %s, even if the first client has a backlog', (_, executed) => {
    const flood = Array.from({ length: waitingRequestsMax }, (_, index) => put('Cleo', index + 1))
    for (const request of [...flood, emil]) node.receiveMessage(request.client, { type: 'request', request })
    prePrepare(executed)
    for (const from of [n2, n4]) prepare(from, executed)
    for (const from of [n2, n4]) commit(from, executed)
    expect(node.state).toMatchObject({ lastExecuted: 1, timedRequest: requestKey(emil) })
  })

  test('executes in the order of sequence numbers', () => {
    for (const [sequenceNumber, request] of [
      [2, emil],
      [1, cleo],
    ] as const) {
      expect(node.state.lastExecuted).toBe(0)
      prePrepare(request, sequenceNumber)
      for (const from of [n2, n4]) prepare(from, request, sequenceNumber)
      for (const from of [n2, n4]) commit(from, request, sequenceNumber)
    }
    expect(node.state.machine).toMatchObject({ pairs: [{ key: 'a', value: 'CleoEmil' }] })
  })

  test('remembers its votes after a crash', () => {
    prePrepare(cleo)
    prepare(n2, cleo)
    node.restart()
    prePrepare(emil)
    expect(node.state.durable.log[0]).toMatchObject({ accepted: { request: cleo }, prepared: { request: cleo } })
  })

  test('restores the state of a signed checkpoint after a crash', () => {
    node = start(n3, { checkpointInterval: 1 })
    prePrepare(cleo)
    prepare(n2, cleo)
    for (const from of [n1, n2]) commit(from, cleo)
    prePrepare(emil, 2)
    prepare(n2, emil, 2) // not committed
    const { own } = node.state.checkpoints.get(1)!
    node.restart()
    node.reachTimer({ type: 'status' })
    expect([node.state.lastExecuted, node.state.checkpoints.get(1)?.own]).toEqual([1, own])
  })

  test('answers a request that it has already executed, and does not execute it again (§4.1)', () => {
    prePrepare(cleo)
    for (const from of [n2, n4]) prepare(from, cleo)
    for (const from of [n2, n4]) commit(from, cleo)
    node.receiveMessage(cleo.client, { type: 'request', request: cleo })
    expect(node.calls).toMatchObject([{ to: cleo.client, message: { type: 'reply', result: { type: 'answered' } } }])
    expect(node.state.waiting.size).toBe(0)
  })
})

describe('a replica in a view change (§4.4, §4.5.2)', () => {
  beforeEach(() => {
    node = start(n2)
  })

  test('joins only once f + 1 replicas request it', () => {
    viewChange(n3, 3, [], [])
    expect(node.state.durable).toMatchObject({ view: 0, isViewActive: true })
    viewChange(n4, 2, [], [])
    expect(node.state.durable).toMatchObject({ view: 2, isViewActive: false })
  })

  test('starts the new-view timer even if one quorum member has moved on to a later view', () => {
    viewChange(n3, 3, [], [])
    viewChange(n4, 2, [], [])
    expect(node.state).toMatchObject({ durable: { view: 2 }, isNewViewTimed: true })
  })

  test('takes no part in a view that has not started, even after a crash', () => {
    node = start(n4)
    viewChange(n2, 1, [], [])
    viewChange(n3, 1, [], [])
    node.restart()
    prePrepare(cleo, 1, 1)
    expect(sentTypes()).toEqual([])
  })

  test('keeps a proposal that overtakes the new view, whatever a faulty replica sends after it', () => {
    node = start(n4)
    prePrepare(cleo, 1, 1)
    node.receiveMessage(n3, { type: 'prePrepare', view: 1, ...assign(signer, n3, 1, 1, emil) })
    prePrepare(emil, 1, 2)
    const viewChanges = [n1, n2, n3].map(by => signViewChange(by, 1, []))
    node.receiveMessage(n2, { type: 'newView', view: 1, viewChanges, assignments: [] })
    expect(node.state.durable.log).toMatchObject([{ accepted: { request: cleo } }])
  })

  test('proposes the request with the latest certificate again, and fills gaps with null requests', () => {
    viewChange(n3, 5, [certify(0, 2, emil), certify(0, 3, cleo)], [emil, cleo])
    viewChange(n4, 5, [certify(3, 2, cleo)], [cleo])
    expect(node.state.durable).toMatchObject({ view: 5, isViewActive: true })
    expect(node.state.newView!.assignments.map(({ request }) => request)).toEqual([null, cleo, cleo])
  })

  test('rejects a new view built from an earlier view’s view-change messages', () => {
    node = start(n3)
    const startView5 = (saidBefore: number) => {
      const viewChanges = [n1, n2, n4].map(by => signViewChange(by, saidBefore, []))
      node.receiveMessage(n2, { type: 'newView', view: 5, viewChanges, assignments: [] })
    }
    startView5(1)
    expect(node.state.durable.view).toBe(0)
    startView5(5)
    expect(node.state.durable).toMatchObject({ view: 5, isViewActive: true })
  })

  test('requests votes for an already executed request, since peers may need its commit in the new view', () => {
    node = start(n4)
    prePrepare(cleo)
    for (const from of [n2, n3]) prepare(from, cleo)
    for (const from of [n2, n3]) commit(from, cleo)
    expect(node.state.lastExecuted).toBe(1)
    const viewChanges = [n1, n2, n3].map(by => signViewChange(by, 1, [certify(0, 1, cleo)]))
    node.receiveMessage(n2, { type: 'newView', view: 1, viewChanges, assignments: [assign(signer, n2, 1, 1, cleo)] })
    node.reachTimer({ type: 'status' })
    expect(node.calls[0]).toMatchObject({ to: n1, message: { type: 'status', view: 1, lastFinished: 0 } })
  })

  test('never reuses sequence numbers up to the checkpoint, even after restarting without that state', () => {
    node = start(n4)
    const viewChanges = [n1, n2, n3].map(by => signViewChange(by, 1, [], 4))
    node.receiveMessage(n2, { type: 'newView', view: 1, viewChanges, assignments: [] })
    node.restart()
    prePrepare(emil, 4, 1)
    expect(sentTypes()).toEqual([])
    prePrepare(emil, 5, 1)
    expect(sentTypes()).toEqual(['prepare'])
  })

  test('as primary, continues after the checkpoint, even after restarting without that state', () => {
    for (const by of [n3, n4])
      node.receiveMessage(by, { type: 'viewChange', signed: signViewChange(by, 1, [], 4), requests: [] })
    node.restart()
    node.receiveMessage(emil.client, { type: 'request', request: emil })
    expect(node.calls[0]).toMatchObject({ message: { type: 'prePrepare', view: 1, sequenceNumber: 5 } })
  })

  test('does not count a view change again when another replica passes it on as its own', () => {
    viewChange(n3, 1, [], [])
    node.receiveMessage(n4, { type: 'viewChange', signed: signViewChange(n3, 1, []), requests: [] })
    expect(node.state.durable.view).toBe(0)
  })

  test('ignores a certificate signed for another request', () => {
    const forged = { ...certify(0, 1, cleo), proposal: proposalOf(0, { sequenceNumber: 1, request: emil }) }
    viewChange(n3, 1, [forged], [emil])
    expect(node.state.viewChanges.size).toBe(0)
  })

  test('ignores a certificate with three signatures from the same replica', () => {
    const genuine = certify(0, 1, cleo)
    const endorsements = genuine.endorsements.map(() => genuine.endorsements[0]!)
    viewChange(n3, 1, [{ ...genuine, endorsements }], [cleo])
    expect(node.state.viewChanges.size).toBe(0)
    viewChange(n3, 1, [genuine], [cleo])
    expect(node.state.viewChanges.size).toBe(1)
  })
})

test('a slow state transfer restarts when a newer checkpoint is available (§4.3)', () => {
  node = start(n3, { checkpointInterval: 1, stateChunkBytes: 64 })
  prePrepare(cleo)
  for (const from of [n2, n4]) prepare(from, cleo)
  for (const from of [n2, n4]) commit(from, cleo)
  const { checkpoint } = node.calls.find(({ message }) => message.type === 'checkpoint')!.message
  for (const from of [n2, n4])
    node.receiveMessage(from, {
      type: 'checkpoint',
      checkpoint,
      signature: signer.sign(from, 'checkpoint', checkpoint),
    })
  const offsetAfterAskingFor = (sequenceNumber: number) => {
    node.receiveMessage(n1, { type: 'getState', sequenceNumber, offset: 64 })
    return node.calls[0]!.message.offset
  }
  expect(offsetAfterAskingFor(1)).toBe(64)
  expect(offsetAfterAskingFor(0)).toBe(0)
})

test('a client accepts a result after two matching replies (§4.1)', () => {
  node = start(peerId('n5'))
  node.request({ type: 'execute', command: { type: 'get', key: 'a' } })
  expect(node.calls).toMatchObject([{ to: n1, message: { type: 'request' } }])
  const reply = (from: PeerId, value: string) =>
    node.receiveMessage(from, {
      type: 'reply',
      view: 0,
      sequenceNumber: 1,
      result: { type: 'answered', response: { type: 'value', value } },
    })
  reply(n2, 'a lie')
  reply(n3, 'Cleo')
  reply(n3, 'Cleo')
  expect(node.outcome).toBeUndefined()
  reply(n4, 'Cleo')
  expect(node.outcome).toEqual({ response: { type: 'value', value: 'Cleo' } })
})

test('a client misled about the view finds the real primary after the next reply', () => {
  node = new SteppedNode<Pbft, PbftNode>(pbft({ machine: keyValue, replicas }), peerId('n5'), replicas)
  const result = { type: 'answered', response: { type: 'value', value: 'Cleo' } } as const
  const primaries = [1002, 0, 0].map((view, index) => {
    node.request({ type: 'execute', command: { type: 'get', key: 'a' } })
    const [{ to }] = node.calls as [(typeof node.calls)[number]]
    for (const from of [n2, n3]) node.receiveMessage(from, { type: 'reply', view, sequenceNumber: index + 1, result })
    return to
  })
  expect(primaries).toEqual([n1, n3, n1])
})
