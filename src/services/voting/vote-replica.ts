// A voter's PBFT node. It is a replica if the voter is on the committee, and otherwise only a client.

import { compareMembers } from '../../algorithms/member-order.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, Message } from '../../engine/core/protocol.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { pbft } from '../../protocols/pbft/protocol.ts'
import type { Pbft } from '../../protocols/pbft/schemas.ts'
import type { PbftNode } from '../../protocols/pbft/server/node-state.ts'
import { createSigner } from '../../protocols/pbft/server/signatures.ts'
import { reportError } from '../node/node-host.ts'
import { voteOptions } from '../node/protocol-options.ts'
import { fixedMembers, type RunningNode, runNode } from '../node/run-node.ts'
import { BallotBox, type VoteCommand } from './ballot-box.ts'
import type { SignedElection } from './election.ts'
import { agreementSignatures, type CertifiedState } from './result-certificate.ts'

export interface VoteReplicaOptions {
  readonly signed: SignedElection
  readonly self: PeerId
  readonly secretKey: Uint8Array
  /** The state saved before a reload. */
  readonly durable: Durable<Pbft> | undefined
  readonly save: (durable: Durable<Pbft>) => Promise<void>
  readonly send: (to: PeerId, message: Message<Pbft>) => void
  /** Called with each new stable checkpoint. */
  readonly certified: (certified: CertifiedState) => void
}

export interface Replica {
  /** Resolves when the command is executed. Rejects if the outcome is unknown. */
  execute(command: VoteCommand): Promise<void>
  receive(from: PeerId, message: Message<Pbft>): void
  close(): void
}

export class VoteReplica implements Replica {
  readonly #options: VoteReplicaOptions
  readonly #node: RunningNode<Pbft, PbftNode>
  /** By deduplication key. */
  readonly #pendingCommands = new Map<string, Promise<void>>()

  constructor(options: VoteReplicaOptions) {
    const { signed, self, secretKey, durable, save, send } = options
    this.#options = options
    const machine = new BallotBox(signed)
    const protocol = pbft({
      ...voteOptions,
      machine,
      signer: createSigner(agreementSignatures(signed.election, secretKey)),
      replicas: primaryOrderOf(machine.committee, signed.election.traitors),
    })
    const voters = signed.election.voters.map(({ id }) => id)
    this.#node = runNode({
      protocol,
      members: fixedMembers(self, voters),
      send,
      storage: { durable, save: saved => save(saved).then(() => this.#reportCertifiedState(saved)) },
      onFailure: reportError, // It stays down, because a disk that has failed once will probably fail again.
    })
    if (durable !== undefined) this.#reportCertifiedState(durable)
  }

  /** A command that is already pending is not requested again. */
  execute(command: VoteCommand): Promise<void> {
    const key = deduplicationKey(command)
    const pending =
      this.#pendingCommands.get(key) ?? this.#request(command).finally(() => this.#pendingCommands.delete(key))
    this.#pendingCommands.set(key, pending)
    return pending
  }

  async #request(command: VoteCommand): Promise<void> {
    const outcome = await this.#node.request({ type: 'execute', command })
    if (outcome.type !== 'answered') throw new RequestError(outcome.type, outcome.reason)
  }

  receive(from: PeerId, message: Message<Pbft>): void {
    this.#node.receive(from, message)
  }

  close(): void {
    this.#node.close()
  }

  /** Reports only saved states. Otherwise a committee of one could reload, sign a different state and look like a traitor. */
  #reportCertifiedState({ stable, state }: Durable<Pbft>): void {
    if (stable.checkpoint.sequenceNumber > 0) this.#options.certified({ stable, state })
  }
}

/** The order in which replicas become primary. A practice vote starts with the worst case, a traitor as primary. */
export function primaryOrderOf(committee: readonly PeerId[], traitors: readonly PeerId[]): readonly PeerId[] {
  const [first] = committee.filter(id => traitors.includes(id))
  const others = committee.filter(id => id !== first).sort(compareMembers)
  return first === undefined ? others : [first, ...others]
}

/** The ballot box accepts only one of the commands that have the same key. */
function deduplicationKey(command: VoteCommand): string {
  if (command.type === 'end') return `end ${command.phase} ${command.by}`
  return `${command.type} ${command.type === 'admit' ? command.voter.id : command.voter}`
}
