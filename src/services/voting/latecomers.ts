// Latecomers ask the chair for admission. They have no PBFT node, so replicas submit their commands for them.

import { encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { setAsLatest } from '../../network/base/limits/least-recently-used.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { type Membership, whileReachable } from '../reachability.ts'
import type { VoteCommand } from './ballot-box.ts'
import type { CurrentVote } from './current-vote.ts'
import {
  isSignedBy,
  isVoterOf,
  type OwnVoter,
  type Statement,
  signStatement,
  type Voter,
  voter as voterSchema,
} from './election.ts'
import { responseBytesMax, type VoteChannel, type VoteRequest } from './messages.ts'

/** The size of the largest room. */
const latecomersMax = 128

export class Latecomers {
  readonly #asking = new Map<PeerId, Voter>()

  /** Requests outlive their sender's presence, because the chair may admit a page that is reloading. */
  add(latecomer: Voter): void {
    if (this.#asking.has(latecomer.id))
      this.#asking.set(latecomer.id, latecomer) // it keeps its place in the list
    else setAsLatest(this.#asking, latecomer.id, latecomer, latecomersMax)
  }

  notAmong(voters: readonly Voter[]): readonly Voter[] {
    return [...this.#asking.values()].filter(({ id }) => !voters.some(voter => voter.id === id))
  }

  clear(): void {
    this.#asking.clear()
  }
}

type JoinRequest = Extract<VoteRequest, { readonly type: 'join' }>

export function createJoinRequest(electionId: string, { voter, secretKey }: OwnVoter): JoinRequest {
  return { type: 'join', electionId, voter, signature: signStatement(secretKey, joinStatement(electionId, voter)) }
}

/** The signature proves possession of the key. A key is admitted only once, so a copy would lock its owner out. */
export const isJoinRequestOf = ({ electionId, voter, signature }: JoinRequest, member: PeerId): boolean =>
  isVoterOf(voter, member) && isSignedBy(voter.publicKey, joinStatement(electionId, voter), signature)

const joinStatement = (electionId: string, voter: Voter): Statement => ({
  electionId,
  purpose: 'join',
  content: encode(voterSchema, voter),
})

/**
 * Asks the replicas in turn until the command is executed, because a faulty one can falsely claim to have passed it on.
 * Asking f + 1 at a time gets past f silent replicas, without the cost of one PBFT round for every replica.
 */
export async function executeAsLatecomer(
  command: VoteCommand,
  vote: () => CurrentVote | null,
  channel: VoteChannel,
  room: Membership,
): Promise<void> {
  const unasked = [...(vote()?.committee ?? [])]
  const isPending = () => vote()?.isAcceptable(command) === true
  let isConfirmed = false
  const askInTurn = async () => {
    while (unasked.length > 0 && isPending()) {
      const replica = unasked.shift()!
      const asked = whileReachable(room, replica, signal =>
        channel.request(replica, { type: 'execute', command }, { responseBytesMax, signal }),
      )
      if ((await asked.catch(() => null)) !== null) isConfirmed = true
    }
  }
  await Promise.all(Array.from({ length: (vote()?.traitorsMax ?? 0) + 1 }, askInTurn))
  if (!isConfirmed && isPending()) throw new RequestError('unknown', 'no replica has passed the command on')
}
