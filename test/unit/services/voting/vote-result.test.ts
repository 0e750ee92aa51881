// Result files: a genuine one is accepted, and a changed one is rejected with the reason, even if the whole committee has lied.

import { expect, it } from 'vitest'
import { sha256Hex } from '../../../../src/algorithms/crypto/hash.ts'
import { encode } from '../../../../src/engine/core/codec.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { createSigner } from '../../../../src/protocols/pbft/server/signatures.ts'
import { replicatedState } from '../../../../src/protocols/shared/byzantine-replicas/signed-requests.ts'
import { BallotBox, type BallotBoxState, VoterCommands } from '../../../../src/services/voting/ballot-box.ts'
import { CurrentVote } from '../../../../src/services/voting/current-vote.ts'
import {
  acceptElection,
  createVoter,
  type Election,
  signStatement,
  voter as voterSchema,
} from '../../../../src/services/voting/election.ts'
import { agreementSignatures, type VoteRecord } from '../../../../src/services/voting/result-certificate.ts'
import { checkResultFile, resultFileBytesMax, resultFileText } from '../../../../src/services/voting/vote-result.ts'
import { zooOrSea } from './in-memory-votes.ts'

const voters = ['Ann', 'Ben', 'Cleo', 'Dan'].map(name => createVoter(peerId(name.toLowerCase()), name))
const election: Election = {
  ...zooOrSea,
  chair: voters[0]!.voter.id,
  startedMs: 1_700_000_000_000,
  voters: voters.map(({ voter }) => voter),
}
const signedByAll = (election: Election) => ({
  election,
  acceptances: voters.map(own => acceptElection(election, own)),
})
const box = new BallotBox(signedByAll(election))
const votes = voters.map(({ voter, secretKey }, index) =>
  new VoterCommands(box, voter.id, secretKey).vote(index === 0 ? 1 : 0),
)
const finalState = votes.reduce((state, command) => box.apply(state, command).state, box.initialState)

/** What the committee signs, whether it is true or not. */
function signedRecord(machine: BallotBoxState, signers = voters, { election } = box): VoteRecord {
  const state = { machine, clients: [] }
  const checkpoint = { sequenceNumber: 4, digest: sha256Hex(encode(replicatedState, state)) }
  const endorsements = signers.map(({ voter: { id }, secretKey }) => {
    const signer = createSigner(agreementSignatures(election, secretKey))
    return { by: id, signature: signer.sign(id, 'checkpoint', checkpoint) }
  })
  return { signed: signedByAll(election), certified: { stable: { checkpoint, endorsements }, state } }
}

const record = signedRecord(finalState)
const file = resultFileText(record)
const problemIn = (text: string) => {
  const checked = checkResultFile(text)
  return checked.type === 'genuine' ? null : checked.problem
}

it('a genuine file is accepted, and is human-readable', () => {
  expect(problemIn(file)).toBeNull()
  expect(JSON.parse(file)).toMatchObject({
    question: 'Zoo or sea?',
    votes: [
      { option: 'Zoo', votes: 3 },
      { option: 'Sea', votes: 1 },
    ],
    ballots: [{ voter: 'Ann', choice: 'Sea' }, {}, {}, {}],
  })
})

it.each([
  ['another count', '"votes": 1', '"votes": 9', 'votes'],
  ['another choice', '"choice": "Sea"', '"choice": "Zoo"', 'ballots'],
  ['another question', 'Zoo or sea?', 'Sea or zoo?', 'question'],
  ['a further field', '"question"', '"winner": "Sea", "question"', 'winner'],
])('a file with %s is rejected, with the name of the field', (_, before, after, field) => {
  expect(file).toContain(before)
  expect(problemIn(file.replace(before, after))).toEqual({ type: 'changed', field })
})

it('a file with an extra field named after an Object.prototype property is rejected', () => {
  expect(problemIn(file.replace('{', '{"__proto__": {},'))).toEqual({ type: 'unreadable' })
})

it('a file cannot inject text into its rejection message', () => {
  const forged = file.replace('"question"', '"name”. That is harmless, and the result is “Sea": 1, "question"')
  expect(problemIn(forged)).toEqual({ type: 'unreadable' })
})

it('a file with a duplicate field is rejected', () => {
  expect(problemIn(file.replace('"question"', '"question": "Sea or zoo?", "question"'))).toEqual({ type: 'unreadable' })
  expect(problemIn(file.replaceAll('\n', '\r\n'))).toBeNull()
})

it('a state that only some of the committee have signed is rejected', () => {
  expect(problemIn(resultFileText(signedRecord(finalState, voters.slice(0, 2))))).toEqual({ type: 'committee' })
  expect(problemIn(resultFileText(signedRecord(finalState, voters.slice(0, 3))))).toBeNull()
})

it("a modified state is rejected because the committee's signatures do not match", () => {
  const ballots = finalState.ballots.slice(1)
  const certified = { ...record.certified, state: { machine: { ...finalState, ballots }, clients: [] } }
  expect(problemIn(resultFileText({ ...record, certified }))).toEqual({ type: 'committee' })
})

it('a ballot that its voter has not signed is rejected, although the whole committee has signed it', () => {
  const [first, second, ...others] = finalState.ballots
  const forged = [{ ...first!, opening: second!.opening }, second!, ...others]
  expect(problemIn(resultFileText(signedRecord({ ...finalState, ballots: forged })))).toEqual({
    type: 'forged',
    name: 'Ann',
  })
  const twice = [second!, second!, ...others]
  expect(problemIn(resultFileText(signedRecord({ ...finalState, ballots: twice })))).toEqual({
    type: 'forged',
    name: 'Ben',
  })
})

it("a latecomer with a voter's key and copied signature is rejected, even if the chair and committee signed", () => {
  const voter = { ...voters[1]!.voter, id: peerId('eve'), name: 'Eve' }
  const electionId = box.electionId
  const chairsKey = voters[0]!.secretKey
  const signature = signStatement(chairsKey, { electionId, purpose: 'admission', content: encode(voterSchema, voter) })
  const ballots = [...finalState.ballots, { ...finalState.ballots[1]!, voter: voter.id, opening: null }]
  const ending = new VoterCommands(box, election.chair, chairsKey).end('opening')
  const { state } = box.apply({ admissions: [{ voter, signature }], ballots, endings: [] }, ending)
  expect(problemIn(resultFileText(signedRecord(state)))).toEqual({ type: 'forged', name: 'Eve' })
})

it('the name or id of a forged voter cannot change the direction of the text around it', () => {
  const text = '\u202eEve\n'
  const admissions = [{ voter: { ...createVoter(peerId('eve'), '').voter, name: text }, signature: new Uint8Array(64) }]
  const ballots = [{ ...finalState.ballots[0]!, voter: peerId(text) }]
  for (const forged of [{ admissions }, { ballots }])
    expect(problemIn(resultFileText(signedRecord({ ...finalState, ...forged })))).toEqual({
      type: 'forged',
      name: 'Eve',
    })
})

it('a page shows no ballot that its voter has not signed, although the whole committee has signed it', () => {
  const vote = new CurrentVote({ signed: record.signed, ownVoter: null, execute: async () => {}, changed: () => {} })
  const [first, second, ...others] = finalState.ballots
  const ballots = [{ ...first!, opening: second!.opening }, second!, ...others]
  vote.handleCertifiedState(signedRecord({ ...finalState, ballots }).certified, false)
  expect(vote.result.counts).toEqual([0, 0])
  vote.handleCertifiedState(record.certified, false)
  expect(vote.result.counts).toEqual([3, 1])
})

it('a roll that a voter has not signed is rejected', () => {
  const [first, ...others] = record.signed.acceptances
  const acceptances = [{ ...first!, signature: others[0]!.signature }, ...others]
  expect(problemIn(resultFileText({ ...record, signed: { election, acceptances } }))).toEqual({ type: 'roll' })
})

it('an unfinished vote is rejected', () => {
  const unfinished = { ...finalState, ballots: finalState.ballots.slice(1) }
  expect(problemIn(resultFileText(signedRecord(unfinished)))).toEqual({ type: 'unfinished' })
})

it.each([
  ['nothing', ''],
  ['no object', 'null'],
  ['a file without a proof', '{"question":"Zoo or sea?"}'],
  ['a truncated file', file.slice(0, -50)],
  ['a truncated proof', file.replace(/.{40}"\n}/, '"\n}')],
  ['a file that is too large', file + ' '.repeat(resultFileBytesMax)],
  ['a deeply nested file', '['.repeat(200_000) + ']'.repeat(200_000)],
])('%s cannot be read', (_, text) => {
  expect(problemIn(text)).toEqual({ type: 'unreadable' })
})

it('a voter without a ballot is not listed under an option that is called "none"', () => {
  const other = new BallotBox(signedByAll({ ...election, options: ['all', 'none'] }))
  const { voter, secretKey } = voters[0]!
  const { state } = other.apply(other.initialState, new VoterCommands(other, voter.id, secretKey).vote(1))
  const { ballots } = JSON.parse(resultFileText(signedRecord(state, voters, other)))
  expect(ballots).toMatchObject([{ choice: 'none' }, { choice: null }, { choice: null }, { choice: null }])
})

it.each([
  ['Eve', 1],
  ['Eve\u202e', 0],
  ['', 0],
])('the chair admits a latecomer only with a name that the roll could contain: %j', (name, admittedCount) => {
  const latecomer = { ...createVoter(peerId('eve'), 'Eve').voter, name }
  const admission = new VoterCommands(box, election.chair, voters[0]!.secretKey).admit(latecomer)
  expect(box.votersIn(box.apply(box.initialState, admission).state)).toHaveLength(voters.length + admittedCount)
})
