// A traitor in a practice vote. It equivocates by running two replicas with one key, each of which talks to half of the
// honest voters. Traitors collude, so more than f of them produce two conflicting results.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import type { Pbft } from '../../protocols/pbft/schemas.ts'
import { faultyMax, replicaDecisions } from '../../protocols/shared/byzantine-replicas/decision-functions.ts'
import { BallotBox, type VoteCommand, VoterCommands } from './ballot-box.ts'
import { type Replica, VoteReplica, type VoteReplicaOptions } from './vote-replica.ts'

export interface TwoFacedReplicaOptions extends VoteReplicaOptions {
  /** Sends a message to the same face of another traitor. */
  readonly conspire: (to: PeerId, face: number, message: Message<Pbft>) => void
}

/** Two quorums overlap in this many replicas. It takes as many traitors to get two conflicting results signed. */
const quorumOverlapOf = (replicas: number): number => 2 * replicaDecisions.quorum(replicas) - replicas

/**
 * Whether the traitors stay silent. More than f of them can always block a quorum, and they do so if they are still too
 * few to split the honest replicas, as two of five are. A committee that tolerates no fault has no threshold to show.
 */
export function areTraitorsSilent(committee: readonly PeerId[], traitors: readonly PeerId[]): boolean {
  const count = committee.filter(id => traitors.includes(id)).length
  const tolerated = faultyMax(committee.length)
  return tolerated > 0 && count > tolerated && count < quorumOverlapOf(committee.length)
}

export class TwoFacedReplica implements Replica {
  readonly #self: PeerId
  readonly #faces: readonly VoteReplica[]
  readonly #commands: VoterCommands
  readonly #optionCount: number
  readonly #honest: readonly PeerId[]

  constructor(options: TwoFacedReplicaOptions) {
    const { signed, self, secretKey, send, save, conspire } = options
    const { voters, traitors } = signed.election
    this.#self = self
    this.#optionCount = signed.election.options.length
    const box = new BallotBox(signed)
    // The replicas come first, so that they are split evenly even if they were drawn by lot.
    this.#honest = [...new Set([...box.committee, ...voters.map(({ id }) => id)])].filter(id => !traitors.includes(id))
    const isSilent = areTraitorsSilent(box.committee, traitors)
    this.#commands = new VoterCommands(box, self, secretKey)
    this.#faces = [0, 1].map(
      face =>
        new VoteReplica({
          ...options,
          send: (to, message) => {
            if (isSilent) return
            if (traitors.includes(to)) conspire(to, face, message)
            else if (this.#faceFor(to) === face) send(to, message)
          },
          save: face === 0 ? save : async () => {},
        }),
    )
  }

  async execute(command: VoteCommand): Promise<void> {
    await Promise.any(this.#faces.map((face, index) => face.execute(index === 0 ? command : this.#contradict(command))))
  }

  /** Requests go to both faces, or each half of the voters would miss the other half's ballots. */
  receive(from: PeerId, message: Message<Pbft>): void {
    for (const [face, replica] of this.#faces.entries())
      if (message.type === 'request' || this.#faceFor(from) === face) replica.receive(from, message)
  }

  receiveFromTraitor(from: PeerId, face: number, message: Message<Pbft>): void {
    this.#faces[face]?.receive(from, message)
  }

  close(): void {
    for (const face of this.#faces) face.close()
  }

  #faceFor(honest: PeerId): number {
    return this.#honest.indexOf(honest) % 2
  }

  /** The command that the second face submits. Only this voter's own ballot is changed, never one that it passes on. */
  #contradict(command: VoteCommand): VoteCommand {
    if (!('voter' in command) || command.voter !== this.#self) return command
    if (command.type === 'vote') return this.#commands.vote(this.#otherChoice(this.#commands.choiceIn(command)))
    if (command.type !== 'open') return command
    const { type: _, ...ballot } = this.#commands.vote(this.#otherChoice(command.opening.choice))
    return this.#commands.open(ballot)
  }

  #otherChoice(choice: number): number {
    return (choice + 1) % this.#optionCount
  }
}
