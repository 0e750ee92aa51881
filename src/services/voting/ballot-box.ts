// The replicated state machine of a vote. Voters sign its commands, so not even a faulty quorum can forge a ballot.

import { signatureBytes } from '../../algorithms/crypto/ed25519.ts'
import { hashBytes, hmacSha256, sha256Hex } from '../../algorithms/crypto/hash.ts'
import type { ReplicatedStateMachine } from '../../algorithms/replicated-state-machine.ts'
import { concatBytes, toHex, utf8Encode } from '../../engine/core/bytes.ts'
import { encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import {
  bytesOf,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  variantOf,
} from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { replicaDecisions } from '../../protocols/shared/byzantine-replicas/decision-functions.ts'
import {
  committeeOf,
  type Election,
  electionIdOf,
  hash,
  isSignedByCached,
  isVoterOf,
  type SignedElection,
  signStatement,
  type Voter,
  voter,
  votersMax,
} from './election.ts'
import { optionsMax } from './limits.ts'

const signature = bytesOf(signatureBytes)

/** Reveals a ballot. Without the salt, anyone could find the choice by hashing each option. */
export const opening = record({ choice: intBetween(0, optionsMax - 1), salt: bytesOf(hashBytes) })
export type BallotOpening = Infer<typeof opening>

/** A voter signs a commitment to its choice. An open ballot includes the opening; a secret one is opened after voting ends. */
const ballot = { voter: peer, commitment: hash, signature, opening: nullable(opening) } as const
const ballotRecord = record(ballot)
export type Ballot = Infer<typeof ballotRecord>

const admission = { voter, signature } as const
const endedPhase = enumOf('voting', 'opening')
const ending = { by: peer, phase: endedPhase, signature } as const

export const voteCommand = variantOf({
  vote: ballot,
  open: { voter: peer, opening },
  /** The chair admits a latecomer. */
  admit: admission,
  /** Agrees to end a phase without waiting for the remaining voters. */
  end: ending,
})
export type VoteCommand = Infer<typeof voteCommand>

const response = enumOf('accepted', 'repeated', 'tooLate', 'invalid')
export type VoteResponse = Infer<typeof response>

const state = record({
  admissions: list(record(admission), votersMax),
  ballots: list(ballotRecord, votersMax),
  endings: list(record(ending), 2 * votersMax),
})
export type BallotBoxState = Infer<typeof state>

export type Phase = Infer<typeof endedPhase> | 'closed'

export const emptyBallotBox: BallotBoxState = { admissions: [], ballots: [], endings: [] }

export class BallotBox implements ReplicatedStateMachine<BallotBoxState, VoteCommand, VoteResponse> {
  readonly name = 'ballot-box'
  readonly command = voteCommand
  readonly response = response
  readonly state = state
  readonly initialState = emptyBallotBox
  readonly election: Election
  readonly electionId: string
  readonly committee: readonly PeerId[]

  constructor(signed: SignedElection) {
    this.election = signed.election
    this.electionId = electionIdOf(signed.election)
    this.committee = committeeOf(signed)
  }

  isQuery(): boolean {
    return false
  }

  apply(
    state: BallotBoxState,
    command: VoteCommand,
  ): { readonly state: BallotBoxState; readonly response: VoteResponse } {
    const response = this.#answerTo(state, command)
    return { state: response === 'accepted' ? accept(state, command) : state, response }
  }

  votersIn({ admissions }: BallotBoxState): readonly Voter[] {
    return [...this.election.voters, ...admissions.map(({ voter }) => voter)]
  }

  phaseOf(state: BallotBoxState): Phase {
    const { ballots, endings } = state
    const voterCount = this.votersIn(state).length
    const signersOf = (phase: Phase) => endings.filter(ending => ending.phase === phase).map(({ by }) => by)
    const voters = signersOf('voting')
    const hasVotingEnded = voters.includes(this.election.chair) || 2 * voters.length > voterCount
    if (ballots.length < voterCount && !hasVotingEnded) return 'voting'
    // Ending this phase discards unopened ballots, so it takes a quorum. The chair could admit a majority of the voters.
    const replicas = signersOf('opening').filter(id => this.committee.includes(id))
    const hasOpeningEnded = replicas.length >= replicaDecisions.quorum(this.committee.length)
    return hasOpeningEnded || ballots.every(({ opening }) => opening !== null) ? 'closed' : 'opening'
  }

  /** States only grow. After voting ends they gain no voters or ballots, and a closed state never changes. */
  canFollow({ earlier, later }: { readonly earlier: BallotBoxState; readonly later: BallotBoxState }): boolean {
    const phase = this.phaseOf(earlier)
    if (phase === 'closed') return deepEqual(earlier, later)
    const ballots = later.ballots.map((ballot, index) =>
      earlier.ballots[index]?.opening === null ? { ...ballot, opening: null } : ballot,
    )
    const keeps = phase === 'voting' ? isPrefix : deepEqual
    return (
      keeps(earlier.admissions, later.admissions) &&
      keeps(earlier.ballots, ballots) &&
      isPrefix(earlier.endings, later.endings)
    )
  }

  /** Returns a voter whose entry in the state is forged, or null. */
  forgedPartOf(state: BallotBoxState): PeerId | null {
    const isUnique = (ids: readonly string[], id: string) => ids.indexOf(id) === ids.lastIndexOf(id)
    const voters = this.votersIn(state).map(({ id }) => id)
    const keys = this.votersIn(state).map(({ publicKey }) => toHex(publicKey))
    const authors = state.ballots.map(({ voter }) => voter)
    const endings = state.endings.map(({ by, phase }) => `${phase} ${by}`)
    return (
      state.admissions.find(
        ({ voter, signature }) =>
          !isUnique(voters, voter.id) ||
          !isUnique(keys, toHex(voter.publicKey)) ||
          !this.#isAdmission(voter, signature),
      )?.voter.id ??
      state.ballots.find(ballot => !isUnique(authors, ballot.voter) || !this.#isGenuineBallot(state, ballot))?.voter ??
      state.endings.find(
        ending => !isUnique(endings, `${ending.phase} ${ending.by}`) || !this.#isGenuineEnding(state, ending),
      )?.by ??
      null
    )
  }

  #answerTo(state: BallotBoxState, command: VoteCommand): VoteResponse {
    const phase = this.phaseOf(state)
    switch (command.type) {
      case 'vote': {
        if (state.ballots.some(({ voter }) => voter === command.voter)) return 'repeated'
        if (phase !== 'voting') return 'tooLate'
        const isOpen = command.opening !== null
        return isOpen !== this.election.isSecret && this.#isGenuineBallot(state, command) ? 'accepted' : 'invalid'
      }
      case 'open': {
        const ballot = state.ballots.find(({ voter }) => voter === command.voter)
        if (phase !== 'opening') return 'tooLate'
        if (ballot === undefined || !this.#isOpeningOf(ballot, command.opening)) return 'invalid'
        return ballot.opening === null ? 'accepted' : 'repeated'
      }
      case 'admit': {
        const voters = this.votersIn(state)
        if (voters.some(({ id }) => id === command.voter.id)) return 'repeated'
        if (phase !== 'voting') return 'tooLate'
        if (voters.some(({ publicKey }) => deepEqual(publicKey, command.voter.publicKey))) return 'invalid' // it could copy a ballot
        return voters.length < votersMax && this.#isAdmission(command.voter, command.signature) ? 'accepted' : 'invalid'
      }
      case 'end': {
        if (phase !== command.phase) return 'tooLate'
        if (state.endings.some(({ by, phase }) => by === command.by && phase === command.phase)) return 'repeated'
        return this.#isGenuineEnding(state, command) ? 'accepted' : 'invalid'
      }
    }
  }

  #isGenuineBallot(state: BallotBoxState, ballot: Ballot): boolean {
    const { commitment, signature, opening } = ballot
    const statement = { electionId: this.electionId, purpose: 'ballot', content: utf8Encode(commitment) } as const
    const isSigned = isSignedByCached(this.#publicKeyOf(state, ballot.voter), statement, signature)
    return isSigned && (opening === null || this.#isOpeningOf(ballot, opening))
  }

  #isOpeningOf({ voter, commitment }: Ballot, opening: BallotOpening): boolean {
    return opening.choice < this.election.options.length && commitmentTo(this.electionId, voter, opening) === commitment
  }

  #isAdmission(latecomer: Voter, signature: Uint8Array): boolean {
    const statement = { electionId: this.electionId, purpose: 'admission', content: encode(voter, latecomer) } as const
    const chairsKey = this.#publicKeyOf(emptyBallotBox, this.election.chair)
    return isVoterOf(latecomer, latecomer.id) && isSignedByCached(chairsKey, statement, signature)
  }

  #isGenuineEnding(state: BallotBoxState, { by, phase, signature }: BallotBoxState['endings'][number]): boolean {
    const statement = { electionId: this.electionId, purpose: 'ending', content: utf8Encode(phase) } as const
    return isSignedByCached(this.#publicKeyOf(state, by), statement, signature)
  }

  /** A non-voter gets an empty key, for which no signature is valid. */
  #publicKeyOf(state: BallotBoxState, id: PeerId): Uint8Array {
    return this.votersIn(state).find(voter => voter.id === id)?.publicKey ?? Uint8Array.of()
  }
}

function accept(state: BallotBoxState, command: VoteCommand): BallotBoxState {
  const { admissions, ballots, endings } = state
  switch (command.type) {
    case 'vote': {
      const { type: _, ...ballot } = command
      return { ...state, ballots: [...ballots, ballot] }
    }
    case 'open': {
      const { voter, opening } = command
      return { ...state, ballots: ballots.map(ballot => (ballot.voter === voter ? { ...ballot, opening } : ballot)) }
    }
    case 'admit': {
      const { type: _, ...admission } = command
      return { ...state, admissions: [...admissions, admission] }
    }
    case 'end': {
      const { type: _, ...ending } = command
      return { ...state, endings: [...endings, ending] }
    }
  }
}

const isPrefix = (prefix: readonly unknown[], items: readonly unknown[]): boolean =>
  deepEqual(prefix, items.slice(0, prefix.length))

const commitmentTo = (electionId: string, voter: PeerId, { choice, salt }: BallotOpening): string =>
  sha256Hex(concatBytes(utf8Encode(`${electionId} ${voter} ${choice} `), salt))

/** Creates and signs one voter's commands. */
export class VoterCommands {
  readonly #box: BallotBox
  readonly #self: PeerId
  readonly #secretKey: Uint8Array

  constructor(box: BallotBox, self: PeerId, secretKey: Uint8Array) {
    this.#box = box
    this.#self = self
    this.#secretKey = secretKey
  }

  vote(choice: number): Extract<VoteCommand, { readonly type: 'vote' }> {
    const opening = this.#openingFor(choice)
    const commitment = commitmentTo(this.#box.electionId, this.#self, opening)
    const signature = this.#sign('ballot', utf8Encode(commitment))
    const { isSecret } = this.#box.election
    return { type: 'vote', voter: this.#self, commitment, signature, opening: isSecret ? null : opening }
  }

  /** Recovers this voter's choice from its ballot, which works even after a reload. */
  choiceIn({ commitment }: Ballot): number {
    const { electionId, election } = this.#box
    return election.options.findIndex(
      (_, choice) => commitmentTo(electionId, this.#self, this.#openingFor(choice)) === commitment,
    )
  }

  open(ballot: Ballot): Extract<VoteCommand, { type: 'open' }> {
    return { type: 'open', voter: this.#self, opening: this.#openingFor(this.choiceIn(ballot)) }
  }

  admit(latecomer: Voter): VoteCommand {
    return { type: 'admit', voter: latecomer, signature: this.#sign('admission', encode(voter, latecomer)) }
  }

  end(phase: Exclude<Phase, 'closed'>): VoteCommand {
    return { type: 'end', by: this.#self, phase, signature: this.#sign('ending', utf8Encode(phase)) }
  }

  /** The salt is derived from the secret key, so nothing else has to be stored until the ballot is opened. */
  #openingFor(choice: number): BallotOpening {
    return { choice, salt: hmacSha256({ key: this.#secretKey, message: utf8Encode(this.#box.electionId) }) }
  }

  #sign(purpose: 'ballot' | 'admission' | 'ending', content: Uint8Array): Uint8Array {
    return signStatement(this.#secretKey, { electionId: this.#box.electionId, purpose, content })
  }
}
