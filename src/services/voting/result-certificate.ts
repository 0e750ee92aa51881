// Certified states: a ballot box with a quorum's signatures. Anyone can verify one, whether it comes from a peer or a file.

import { sha256Hex } from '../../algorithms/crypto/hash.ts'
import type { SignatureScheme } from '../../algorithms/crypto/signature-scheme.ts'
import { accepts, encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, list, peer, record } from '../../engine/core/schema.ts'
import { encodeWithSchema } from '../../network/base/encoding/schema-codec.ts'
import { setAsLatest } from '../../network/base/limits/least-recently-used.ts'
import { stableCheckpoint } from '../../protocols/pbft/schemas.ts'
import { pbftDecisions } from '../../protocols/pbft/server/decision-functions.ts'
import { createSigner } from '../../protocols/pbft/server/signatures.ts'
import { isEndorsed, replicatedState } from '../../protocols/shared/byzantine-replicas/signed-requests.ts'
import { BallotBox, type BallotBoxState, emptyBallotBox } from './ballot-box.ts'
import {
  type Election,
  electionIdOf,
  isSignedByCached,
  isSignedElection,
  type SignedElection,
  signedElection,
  signStatement,
} from './election.ts'
import { committeeMax } from './limits.ts'

/** A state of the ballot box that a quorum of the committee has signed. */
export const certifiedState = record({ stable: stableCheckpoint, state: replicatedState })
export type CertifiedState = Infer<typeof certifiedState>

/** Above the largest honest state, and small enough that a page can always publish its states for others to compare. */
export const certifiedBytesMax = 48_000

/** The latest state that a page has accepted, and the replicas that have signed conflicting states. */
export const acceptedState = record({ certified: certifiedState, provenTraitors: list(peer, committeeMax) })
export type AcceptedState = Infer<typeof acceptedState>

export const voteRecord = record({ signed: signedElection, certified: certifiedState })
export type VoteRecord = Infer<typeof voteRecord>

/** Assumes that the election's signatures have been verified. */
export class StateVerifier {
  readonly box: BallotBox
  readonly committee: readonly PeerId[]
  readonly #signer

  constructor(signed: SignedElection) {
    this.box = new BallotBox(signed)
    this.committee = this.box.committee
    this.#signer = createSigner(agreementSignatures(signed.election, null))
  }

  /** A faulty quorum can sign anything, and even an honest replica would adopt it. */
  isWellFormed(certified: CertifiedState): boolean {
    const { length } = encodeWithSchema(certifiedState, certified)
    return length <= certifiedBytesMax && accepts(this.box.state, certified.state.machine)
  }

  /** Whether it is well-formed, and a quorum of the committee has signed it. */
  isCertified(certified: CertifiedState): boolean {
    const [{ checkpoint, endorsements }, state] = [certified.stable, certified.state]
    const needed = pbftDecisions.quorum(this.committee.length)
    return (
      this.isWellFormed(certified) &&
      sha256Hex(encode(replicatedState, state)) === checkpoint.digest &&
      isEndorsed(this.#signer, 'checkpoint', checkpoint, endorsements, this.committee, needed)
    )
  }

  /** Whether these two different states cannot both come from an honest committee. */
  areContradictory(left: CertifiedState, right: CertifiedState): boolean {
    if (sequenceNumberOf(left) === sequenceNumberOf(right)) return true
    const [earlier, later] = sequenceNumberOf(left) < sequenceNumberOf(right) ? [left, right] : [right, left]
    return !this.box.canFollow({ earlier: ballotBoxIn(earlier), later: ballotBoxIn(later) })
  }
}

const ownSignaturesMax = 64

/** Signs PBFT messages with the voting keys. Pass null as `secretKey` to verify only. */
export function agreementSignatures(election: Election, secretKey: Uint8Array | null): SignatureScheme {
  const keys = new Map(election.voters.map(({ id, publicKey }) => [id as string, publicKey]))
  const electionId = electionIdOf(election)
  const statement = (content: Uint8Array) => ({ electionId, purpose: 'agreement', content }) as const
  const signatures = new Map<string, Uint8Array>() // PBFT signs a message again whenever it retransmits it
  return {
    sign(_self, message) {
      const key = sha256Hex(message)
      const signature = signatures.get(key) ?? signStatement(secretKey!, statement(message))
      setAsLatest(signatures, key, signature, ownSignaturesMax)
      return signature
    },
    verify: (by, message, signature) =>
      isSignedByCached(keys.get(by) ?? Uint8Array.of(), statement(message), signature),
  }
}

export const sequenceNumberOf = ({ stable }: CertifiedState): number => stable.checkpoint.sequenceNumber

export const ballotBoxIn = (certified: CertifiedState | null): BallotBoxState =>
  certified === null ? emptyBallotBox : (certified.state.machine as BallotBoxState)

export type RecordProblem =
  | { readonly type: 'roll' | 'committee' | 'unfinished' }
  | { readonly type: 'forged'; readonly voter: PeerId }

/** Returns why a finished vote's record is invalid, or null if it is valid. */
export function problemWith({ signed, certified }: VoteRecord): RecordProblem | null {
  if (!isSignedElection(signed)) return { type: 'roll' }
  const verifier = new StateVerifier(signed)
  if (!verifier.isCertified(certified)) return { type: 'committee' }
  const state = ballotBoxIn(certified)
  const voter = verifier.box.forgedPartOf(state)
  if (voter !== null) return { type: 'forged', voter }
  return verifier.box.phaseOf(state) === 'closed' ? null : { type: 'unfinished' }
}
