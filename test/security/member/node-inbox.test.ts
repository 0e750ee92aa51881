// Guarantee (member): one identity's traffic is bounded, including what waits for a node that is paused or saving.

import { expect, it, onTestFinished, vi } from 'vitest'
import { MemberList } from '../../../src/engine/core/cluster-members.ts'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { pbft } from '../../../src/protocols/pbft/protocol.ts'
import { stateChunkBytesMax } from '../../../src/protocols/pbft/schemas.ts'
import { createSigner } from '../../../src/protocols/pbft/server/signatures.ts'
import { inboxBytesMax } from '../../../src/services/node/inbox-limit.ts'
import { NodeHost } from '../../../src/services/node/node-host.ts'
import { BallotBox } from '../../../src/services/voting/ballot-box.ts'
import { acceptElection, createVoter } from '../../../src/services/voting/election.ts'
import { agreementSignatures } from '../../../src/services/voting/result-certificate.ts'
import { zooOrSea } from '../../unit/services/voting/in-memory-votes.ts'

function startReplica() {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const members = memberIds(4)
  const [ann, eve] = [members[1]!, members[2]!]
  const own = createVoter(ann, 'Ann')
  const election = { ...zooOrSea, chair: ann, startedMs: 0, voters: [own.voter] }
  const machine = new BallotBox({ election, acceptances: [acceptElection(election, own)] })
  const protocol = pbft({ machine, signer: createSigner(agreementSignatures(election, own.secretKey)) })
  const environment = new NodeHost({
    protocol,
    conditions: {},
    nowUs: () => 0,
    members: () => new MemberList(members),
    onEvent() {},
    send: () => 'sent',
    save: () => null,
    onFailure: () => expect.unreachable(),
    onCallbackFailure: () => expect.unreachable(),
  })
  environment.startNode(ann, undefined, null)
  return { environment, host: environment.hosts.get(ann)!, ann, eve }
}

it('large messages queue up to a byte limit, leave room for small ones, and count only until handled', async () => {
  const { environment, host, ann, eve } = startReplica()
  const stable = { checkpoint: { sequenceNumber: 0, digest: '' }, endorsements: [] }
  const large = { type: 'state', stable, offset: 0, bytes: new Uint8Array(stateChunkBytesMax), isLast: false } as const
  const fittingCount = inboxBytesMax / stateChunkBytesMax
  for (const round of [1, 2]) {
    environment.applyFault({ type: 'pause', node: ann }, 0)
    for (let count = 0; count < 500; count++) environment.deliverMessage(eve, ann, large, 0)
    expect(host.inboxLength, `round ${round}`).toBe(fittingCount)
    for (let count = 0; count < 100; count++)
      environment.deliverMessage(eve, ann, { ...large, bytes: new Uint8Array(900) }, 0)
    expect(host.inboxLength).toBe(fittingCount + 100)
    environment.applyFault({ type: 'resume', node: ann }, 0)
    await vi.advanceTimersByTimeAsync(1)
    expect(host.inboxLength).toBe(0)
  }
})

it('large requests queue up to the same limit, and further ones are refused', async () => {
  const { environment, host, ann } = startReplica()
  environment.applyFault({ type: 'pause', node: ann }, 0)
  const command = new Uint8Array(inboxBytesMax / 64)
  const settled = vi.fn()
  for (let count = 0; count < 100; count++) environment.request(ann, { type: 'execute', command }, settled, null)
  await vi.advanceTimersByTimeAsync(1)
  expect(host.inboxLength).toBe(64)
  expect(settled.mock.calls.map(([outcome]) => outcome.reason)).toEqual(Array(36).fill('the node is busy'))
})
