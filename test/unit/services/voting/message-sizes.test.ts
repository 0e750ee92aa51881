// The largest valid states and messages fit into the records and channels that carry them.

import { expect, it } from 'vitest'
import { peerId, peerIdBytesMax } from '../../../../src/engine/core/ids.ts'
import { encodeWithSchema } from '../../../../src/network/base/encoding/schema-codec.ts'
import { channelPayloadBytesMax } from '../../../../src/network/messaging/messages.ts'
import { recordBytesMax } from '../../../../src/network/room/records/store.ts'
import { pendingRequestsMax, replicasMax } from '../../../../src/protocols/shared/byzantine-replicas/signed-requests.ts'
import { createVoter, votersMax } from '../../../../src/services/voting/election.ts'
import { committeeMax, optionBytesMax, optionsMax, questionBytesMax } from '../../../../src/services/voting/limits.ts'
import { voteChannelSchemas } from '../../../../src/services/voting/messages.ts'
import {
  type CertifiedState,
  certifiedBytesMax,
  certifiedState,
} from '../../../../src/services/voting/result-certificate.ts'
import { voteNews } from '../../../../src/services/voting/vote-records.ts'

const id = peerId('e'.repeat(52)) // the length of a real peer ID
const [hash, signature] = ['0'.repeat(64), new Uint8Array(64)]
const copies = <Item>(length: number, item: Item): Item[] => Array.from({ length }, () => item)

function certify(state: CertifiedState['state']) {
  const endorsements = copies(committeeMax, { by: id, signature })
  const stable = { checkpoint: { sequenceNumber: 1, digest: hash }, endorsements }
  return { stable, state }
}

it("the largest vote's state fits the limit, whatever request numbers its voters use", () => {
  const sequenceNumber = Number.MAX_SAFE_INTEGER
  const opening = { choice: 0, salt: new Uint8Array(32) }
  const machine = {
    admissions: copies(votersMax, { voter: createVoter(id, 'e'.repeat(64)).voter, signature }),
    ballots: copies(votersMax, { voter: id, commitment: hash, signature, opening }),
    endings: copies(2 * votersMax, { by: id, phase: 'opening', signature }),
  }
  const responses = copies(pendingRequestsMax, { sequenceNumber, response: 'accepted' })
  const clients = copies(votersMax, { client: id, lowestOutstanding: sequenceNumber, responses })
  const certified = certify({ machine, clients })
  expect(encodeWithSchema(certifiedState, certified).length).toBeLessThan(certifiedBytesMax)
})

it('three states and the largest election fit in one record', () => {
  const longId = peerId('e'.repeat(peerIdBytesMax))
  const election = {
    question: 'q'.repeat(questionBytesMax),
    options: copies(optionsMax, 'o'.repeat(optionBytesMax)),
    isSecret: true,
    chair: longId,
    startedMs: Date.now(),
    voters: copies(votersMax, createVoter(longId, 'e'.repeat(64)).voter),
    traitors: copies(votersMax, longId),
  }
  const signed = { election, acceptances: copies(votersMax, { draw: new Uint8Array(16), signature }) }
  const { length } = encodeWithSchema(voteNews, { signed, states: [] })
  expect(length + 3 * (certifiedBytesMax + 100)).toBeLessThan(recordBytesMax)
})

it('the largest NewView fits in one channel message, with ample room for its digests and requests', () => {
  const endorsement = { by: peerId('e'.repeat(peerIdBytesMax)), signature }
  const stable = { checkpoint: { sequenceNumber: 0, digest: '' }, endorsements: copies(replicasMax, endorsement) }
  const proposal = { view: 0, sequenceNumber: 1, digest: '' }
  const prepared = copies(2, { proposal, endorsements: copies(committeeMax, endorsement) })
  const viewChanges = copies(committeeMax, { content: { by: endorsement.by, view: 1, stable, prepared }, signature })
  const assignments = copies(2, { sequenceNumber: 1, request: null, signature })
  const message = { type: 'newView', view: 1, viewChanges, assignments } as const
  const { length } = encodeWithSchema(voteChannelSchemas.message, { type: 'agreement', electionId: '', message })
  expect(length).toBeLessThan(channelPayloadBytesMax / 2)
})
