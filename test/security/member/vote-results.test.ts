// Guarantee: verifiable vote results. Even a faulty quorum cannot take back a state that a page has accepted, and a second
// result is exposed. Here the chair starts alone, so it is the whole committee and can sign anything.

import { beforeEach, expect, it, vi } from 'vitest'
import { sha256Hex } from '../../../src/algorithms/crypto/hash.ts'
import { renderFinished } from '../../../src/elements/activities/vote/panels.ts'
import { encode } from '../../../src/engine/core/codec.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { english } from '../../../src/locales/translator.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { createSigner } from '../../../src/protocols/pbft/server/signatures.ts'
import { replicatedState } from '../../../src/protocols/shared/byzantine-replicas/signed-requests.ts'
import { BallotBox, type VoteCommand, VoterCommands } from '../../../src/services/voting/ballot-box.ts'
import { CurrentVote, type CurrentVoteOptions } from '../../../src/services/voting/current-vote.ts'
import { acceptElection, createVoter, type Election, type OwnVoter } from '../../../src/services/voting/election.ts'
import {
  agreementSignatures,
  type CertifiedState,
  certifiedBytesMax,
  StateVerifier,
} from '../../../src/services/voting/result-certificate.ts'
import { checkResultFile, resultFileText } from '../../../src/services/voting/vote-result.ts'
import { memoryStorage } from '../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../src/storage/storage.ts'
import { advanceTimeUntil, advanceTimeUntilSettled } from '../../unit/network/simulated-time.ts'
import {
  countsOn,
  openPage,
  phaseOn,
  useVotingPages,
  type VotingPage,
  zooOrSea,
} from '../../unit/services/voting/in-memory-votes.ts'
import { memoryDisk } from '../../unit/storage/test-storage.ts'
import { joinAsChair } from '../scripted-chair.ts'

useVotingPages()

beforeEach(() => void vi.useFakeTimers())

const voterNamed = (name: string) => createVoter(peerId(name), name)
const [eve, ann, ben, puppet] = [voterNamed('eve'), voterNamed('ann'), voterNamed('ben'), voterNamed('puppet')]
const election: Election = { ...zooOrSea, isSecret: true, chair: eve.voter.id, startedMs: 0, voters: [eve.voter] }
const signed = { election, acceptances: [acceptElection(election, eve)] }
const box = new BallotBox(signed)
const by = ({ voter, secretKey }: OwnVoter) => new VoterCommands(box, voter.id, secretKey)
const admit = ({ voter }: OwnVoter) => by(eve).admit(voter)
const vote = (voter: OwnVoter, choice = 0) => by(voter).vote(choice)
const open = (voter: OwnVoter, choice = 0) => by(voter).open(vote(voter, choice))
const [endVoting, endOpening] = [by(eve).end('voting'), by(eve).end('opening')]

function certify(commands: readonly VoteCommand[], sequenceNumber = commands.length, padding = 0): CertifiedState {
  const machine = commands.reduce((state, command) => box.apply(state, command).state, box.initialState)
  const responses = [{ sequenceNumber: 1, response: new Uint8Array(padding) }]
  const state = { machine, clients: [{ client: eve.voter.id, lowestOutstanding: 1, responses }] }
  const checkpoint = { sequenceNumber, digest: sha256Hex(encode(replicatedState, state)) }
  const { id } = eve.voter
  const signature = createSigner(agreementSignatures(election, eve.secretKey)).sign(id, 'checkpoint', checkpoint)
  return { state, stable: { checkpoint, endorsements: [{ by: id, signature }] } }
}

function voteAfter(states: readonly CertifiedState[], options: Partial<CurrentVoteOptions> = {}): CurrentVote {
  const current = new CurrentVote({ signed, ownVoter: null, execute: async () => {}, changed: () => {}, ...options })
  for (const state of states) current.handleCertifiedState(state, false)
  return current
}

const voted = [admit(ann), admit(ben), vote(ann), vote(ben)]
const ended = [...voted, endVoting]
const closed = [...ended, open(ann), endOpening]

it.each<[string, VoteCommand[], VoteCommand[]]>([
  ['drops an admission', [admit(ann)], []],
  ['has another key for a latecomer', [admit(ann)], [admit(voterNamed('ann'))]],
  ['drops a ballot', voted, voted.slice(0, -1)],
  ['has another ballot of the chair', [admit(ann), vote(eve, 0)], [admit(ann), vote(eve, 1)]],
  ['drops the request of a voter to end the vote', [...voted, by(ann).end('voting')], voted],
  ['drops the end of the voting', ended, voted],
  ['adds a ballot before the end of the voting', ended, [...voted, vote(eve), endVoting]],
  ['adds a voter after all have voted', [...voted, vote(eve)], [...voted, admit(puppet), vote(eve)]],
  ['drops an opening', [...ended, open(ann)], ended],
  ['opens a closed vote again', closed, closed.slice(0, -1)],
  ['adds an opening to the result', closed, [...ended, open(ann), open(ben), endOpening]],
])('a later state that %s is a conflict, whichever arrives first', (_, earlier, later) => {
  const states = [certify(earlier), certify(later, 99)]
  for (const order of [states, states.toReversed()]) {
    const { certified, provenTraitors } = voteAfter(order)
    expect({ certified, provenTraitors }).toEqual({ certified: order[0], provenTraitors: ['eve'] })
  }
})

it('no two states of an honest vote conflict, whichever arrives first', () => {
  const commands = [admit(ann), vote(ann), admit(ben), by(ann).end('voting'), vote(ben), vote(ben, 1), endVoting]
  commands.push(open(ben), by(ben).end('opening'), open(ann), vote(eve))
  const states = commands.map((_, index) => certify(commands.slice(0, index + 1)))
  const verifier = new StateVerifier(signed)
  for (const first of states)
    for (const second of states) if (first !== second) expect(verifier.areContradictory(first, second)).toBe(false)
  const { certified, provenTraitors } = voteAfter([states[3]!, ...states.toReversed(), ...states])
  expect({ certified, provenTraitors }).toEqual({ certified: states.at(-1), provenTraitors: [] })
})

it.each([true, false])('a state that is too large to be compared is not accepted (own replica: %s)', isTrusted => {
  const current = voteAfter([])
  current.handleCertifiedState(certify(closed, 9, certifiedBytesMax), isTrusted)
  expect(current.certified).toBeNull()
  current.handleCertifiedState(certify(closed, 9, certifiedBytesMax / 2), isTrusted)
  expect(current.phase).toBe('closed')
})

it('a page reveals its ballot only after saving that voting has ended', async () => {
  const execute = vi.fn(async () => {})
  voteAfter([certify(ended)], { ownVoter: ann, execute, save: () => new Promise(saved => setTimeout(saved, 100)) })
  await vi.advanceTimersByTimeAsync(99)
  expect(execute).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(execute).toHaveBeenCalledExactlyOnceWith(open(ann))
})

it('a latecomer keeps its key if the chair admits it and then refuses it', async () => {
  const current = voteAfter([certify(voted)])
  await current.becomeLatecomer(ann, Promise.reject(new Error('refused')))
  expect(current.ownChoice).toBe(0)
})

/** Ann and Ben follow Eve's vote. She executes each page's commands in a separate history, and shows it only that one. */
async function openRoom() {
  const network = new InMemoryNetwork()
  const store = memoryStorage()
  const pages = [openPage(network, 'ann', store), openPage(network, 'ben')] as const
  const chair = joinAsChair(network, 'eve')
  const histories = new Map(pages.map(({ room }) => [room.self, [] as VoteCommand[]]))
  chair.channel.onRequest((request, { from }) => {
    if (request.type === 'join') histories.get(from)!.push(by(eve).admit(request.voter))
    if (request.type === 'execute') histories.get(from)!.push(request.command)
    return { type: 'done' }
  })
  await advanceTimeUntil(() => pages.every(({ room }) => room.peers.size === 2))
  await chair.announce(signed)
  /** Takes no simulated time, so the pages cannot compare their states before it ends. */
  const takePart = async ({ room, session }: VotingPage, choice: number) => {
    const [current, history] = [session.vote!, histories.get(room.self)!]
    const show = () => current.handleCertifiedState(certify(history), false)
    await session.join()
    show()
    await current.vote(choice)
    history.push(endVoting)
    show()
    await vi.advanceTimersByTimeAsync(0)
    show()
    expect(current.phase).toBe('closed')
  }
  const publish = async (certified: CertifiedState) => {
    chair.records.publish({ signed, states: [{ electionId: box.electionId, certified }] })
    await vi.advanceTimersByTimeAsync(100)
  }
  const beginNextVote = async (page: VotingPage) => await chair.announce(await chair.collectSignatures([page]))
  return { network, store, pages, takePart, publish, beginNextVote }
}

async function reload(
  { room, session }: VotingPage,
  network: InMemoryNetwork,
  store: KeyValueStorage,
  meanwhile = async () => {},
) {
  session.close()
  await advanceTimeUntilSettled(room.leave())
  await meanwhile()
  const page = openPage(network, room.self, store)
  await vi.advanceTimersByTimeAsync(5_000)
  return page
}

const otherResult = certify([vote(eve), open(eve)], 99)
const warningOn = ({ session }: VotingPage) => session.vote!.provenTraitors

it('a page keeps its result, and then its warning, when it is reloaded', async () => {
  const { network, store, pages, publish, takePart } = await openRoom()
  await takePart(pages[0], 1)
  const { certified } = pages[0].session.vote!
  pages[1].session.close()
  const reloaded = await reload(pages[0], network, store, () => publish(otherResult))
  expect([phaseOn(reloaded), countsOn(reloaded), warningOn(reloaded)]).toEqual(['closed', [0, 1], ['eve']])
  await publish(certified!)
  expect(warningOn(await reload(reloaded, network, store))).toEqual(['eve'])
})

it('a page that asks to be admitted keeps the state that it has saved', async () => {
  const { network, store, pages, publish } = await openRoom()
  await publish(certify(voted.slice(1)))
  await advanceTimeUntil(() => pages[0].session.vote!.voters.length === 2)
  await advanceTimeUntilSettled(pages[0].session.join())
  pages[1].session.close()
  expect(warningOn(await reload(pages[0], network, store, () => publish(certify([], 99))))).toEqual(['eve'])
})

it("latecomers detect conflicting results even though neither is on the other's roll", async () => {
  const { pages, takePart } = await openRoom()
  for (const [choice, page] of pages.entries()) await takePart(page, choice)
  expect(pages.map(warningOn)).toEqual([[], []])
  await vi.advanceTimersByTimeAsync(4_000)
  expect(pages.map(warningOn)).toEqual([['eve'], ['eve']])
})

it('a result is still checked for conflicts after the next vote starts', async () => {
  const { pages, takePart, beginNextVote } = await openRoom()
  const [annsPage, bensPage] = pages
  await bensPage.session.join() // keeps Ben in this vote
  await takePart(annsPage, 1)
  await beginNextVote(annsPage)
  bensPage.session.vote!.handleCertifiedState(otherResult, false)
  await vi.advanceTimersByTimeAsync(3_000)
  const view = renderFinished(annsPage.session.previousVote!, english)
  expect(JSON.stringify(view)).toContain(
    english('Do not trust this vote. {names} signed two conflicting versions of it.', { names: 'eve' }),
  )
})

it('the previous result survives a reload, and its vote is not rejoined', async () => {
  const { network, store, pages, publish, takePart, beginNextVote } = await openRoom()
  await takePart(pages[0], 1)
  pages[1].session.close() // or Ben would announce the next vote to Ann again
  await beginNextVote(pages[0])
  pages[0].session.abandon()
  const { session } = await reload(pages[0], network, store, () => publish(otherResult))
  expect(session.vote).toBe(null)
  expect([session.previousVote!.result.counts, session.previousVote!.provenTraitors]).toEqual([[0, 1], ['eve']])
})

it("the next vote reuses its storage entry, so it does not evict another tab's key", async () => {
  const { store, pages, takePart, beginNextVote } = await openRoom()
  await takePart(pages[0], 1)
  await beginNextVote(pages[0])
  expect(await store.tables('')).toHaveLength(1)
})

it('an honest chair that counts alone is not blamed if it reloads before saving a state', async () => {
  const network = new InMemoryNetwork()
  const store = memoryDisk()
  const [chair, watcher] = [openPage(network, 'ann', store), openPage(network, 'ben')]
  await advanceTimeUntilSettled(chair.session.start(zooOrSea, []))
  await advanceTimeUntil(() => phaseOn(watcher) === 'voting')
  const slowSave = vi.spyOn(store, 'write').mockReturnValue(new Promise(() => {}))
  chair.session.vote!.vote(0).catch(() => {})
  await vi.advanceTimersByTimeAsync(3_000)
  slowSave.mockRestore()
  const reloaded = await reload(chair, network, store)
  await advanceTimeUntilSettled(reloaded.session.vote!.vote(1))
  await vi.advanceTimersByTimeAsync(3_000)
  for (const page of [reloaded, watcher]) expect([countsOn(page), warningOn(page)]).toEqual([[0, 1], []])
})

it('a latecomer whose request seemed to fail can vote if the chair admits it', async () => {
  const current = voteAfter([])
  await expect(current.becomeLatecomer(ann, Promise.reject(new Error('no answer')))).rejects.toThrow('no answer')
  expect(current.isParticipating).toBe(false)
  current.handleCertifiedState(certify([admit(ann)]), false)
  expect([current.isVoter, current.isImpersonated(ann.voter.id)]).toEqual([true, false])
})

it('a latecomer that is reloaded before a slow chair has answered keeps its key', async () => {
  const network = new InMemoryNetwork()
  const store = memoryStorage()
  const page = openPage(network, 'ann', store)
  const { channel, records, announce } = joinAsChair(network, 'eve')
  await announce(signed)
  channel.onRequest(async request => {
    if (request.type !== 'join') return { type: 'done' }
    await new Promise(response => setTimeout(response, 2_000))
    const certified = certify([by(eve).admit(request.voter)])
    records.publish({ signed, states: [{ electionId: box.electionId, certified }] })
    return { type: 'done' }
  })
  await advanceTimeUntil(() => phaseOn(page) === 'voting')
  page.session.join().catch(() => {})
  await vi.advanceTimersByTimeAsync(100)
  expect((await reload(page, network, store)).session.vote!.isVoter).toBe(true)
})

it('a state without valid signatures is ignored, and does not keep the genuine one from being published', async () => {
  const { pages, publish } = await openRoom()
  const genuine = certify(closed)
  await publish({ ...genuine, stable: { ...genuine.stable, endorsements: [] } })
  expect(pages.map(phaseOn)).toEqual(['voting', 'voting'])
  pages[0].session.vote!.handleCertifiedState(genuine, false)
  await vi.advanceTimersByTimeAsync(2000)
  expect(pages.map(phaseOn)).toEqual(['closed', 'closed'])
})

it.each(['leaves the vote', 'enters the next vote'])(
  'a non-voting page forwards the only copy of a result when it %s',
  async how => {
    const { pages, beginNextVote } = await openRoom()
    await pages[1].session.join() // keeps Ben in this vote
    pages[0].session.vote!.handleCertifiedState(certify(closed), false)
    if (how === 'leaves the vote') pages[0].session.abandon()
    else await beginNextVote(pages[0])
    await vi.advanceTimersByTimeAsync(2000)
    expect(phaseOn(pages[1])).toBe('closed')
  },
)

function codeInFile(certified: CertifiedState): string {
  const text = resultFileText({ signed, certified })
  const { checkCode } = JSON.parse(text) as { checkCode: string }
  expect(checkResultFile(text)).toMatchObject({ type: 'genuine', checkCode })
  return checkCode
}

const resultWith = (latecomer: OwnVoter, choice = 0, chairsChoice = 0) => [
  admit(latecomer),
  vote(latecomer, choice),
  vote(eve, chairsChoice),
  open(latecomer, choice),
  open(eve, chairsChoice),
]

it.each([
  ['another key for a latecomer', resultWith(voterNamed('ann'))],
  ['another name for a latecomer', resultWith({ ...ann, voter: { ...ann.voter, name: 'Ben' } })],
  ['another ballot of the chair', resultWith(ann, 0, 1)],
  ['a latecomer left out', [vote(eve), open(eve)]],
  ['a ballot left out', [admit(ann), vote(eve), endVoting, open(eve)]],
])('a second result file with %s has a different check code', (_, commands) => {
  expect(codeInFile(certify(commands))).not.toBe(codeInFile(certify(resultWith(ann))))
})

it("a page shows the file's check code, whichever certificate of the result it has", () => {
  const code = codeInFile(certify(resultWith(ann)))
  expect(code).toMatch(/^[\dA-F]{4}( [\dA-F]{4}){7}$/)
  const reordered = [admit(ann), vote(eve), vote(ann), open(eve), open(ann)]
  for (const certified of [certify(resultWith(ann), 9), certify(reordered)])
    expect(voteAfter([certified]).checkCode).toBe(code)
})
