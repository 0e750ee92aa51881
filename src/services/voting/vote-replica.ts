// A voter's PBFT node. It is a replica if the voter is on the committee, and otherwise only a client.

import { compareMembers } from '../../algorithms/member-order.ts'
import { MemberList } from '../../engine/core/cluster-members.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, Message } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { healthyNetwork, networkLatency } from '../../engine/faults/network-conditions.ts'
import { randomInteger } from '../../network/identity/random-id.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { pbft } from '../../protocols/pbft/protocol.ts'
import type { Pbft } from '../../protocols/pbft/schemas.ts'
import type { PbftNode } from '../../protocols/pbft/server/node-state.ts'
import { createSigner } from '../../protocols/pbft/server/signatures.ts'
import { LiveHostEnvironment } from '../cluster/hosting/host-environment.ts'
import { BallotBox, type VoteCommand } from './ballot-box.ts'
import type { SignedElection } from './election.ts'
import { agreementSignatures, type CertifiedState } from './result-certificate.ts'

/** Laptops in a classroom respond within 100 ms, or within a second when they are busy. */
const timeouts = {
  viewChangeTimeoutMs: 3_000,
  viewChangeTimeoutMaxMs: 24_000,
  retransmissionMs: 1_000,
  statusIntervalMs: 700,
}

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
  readonly #environment: LiveHostEnvironment<Pbft, PbftNode>
  /** By deduplication key. */
  readonly #pendingCommands = new Map<string, Promise<void>>()

  constructor(options: VoteReplicaOptions) {
    const { signed, self, secretKey, durable, save, send } = options
    this.#options = options
    const machine = new BallotBox(signed)
    const protocol = pbft({
      machine,
      signer: createSigner(agreementSignatures(signed.election, secretKey)),
      replicas: primaryOrderOf(machine.committee, signed.election.traitors),
      checkpointInterval: 1, // so that a quorum signs each state
      ...timeouts,
    })
    const members = new MemberList(signed.election.voters.map(({ id }) => id))
    this.#environment = new LiveHostEnvironment(protocol, immediateDelivery, {
      nowUs: () => Math.round(performance.now() * 1000),
      seed: randomInteger(32),
      firstRequestId: 1,
      members: () => members,
      appendToLog: () => {},
      forwardMessage: (_self, to, message) => {
        send(to, message)
        return 'sent'
      },
      saveDisk: (_self, saved) =>
        saved === undefined ? null : save(saved).then(() => this.#reportCertifiedState(saved)),
      failed: (_self, error) => globalThis.reportError?.(error), // missing in Node 20
      callbackFailed: error => globalThis.reportError?.(error),
    })
    this.#environment.startNode(self, durable, null)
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
    const { self } = this.#options
    const outcome = await new Promise<Outcome>(resolve =>
      this.#environment.request(self, { type: 'execute', command }, resolve, null),
    )
    if (outcome.type !== 'answered') throw new RequestError(outcome.type, outcome.reason)
  }

  receive(from: PeerId, message: Message<Pbft>): void {
    this.#environment.deliverMessage(from, this.#options.self, message, 0)
  }

  close(): void {
    this.#environment.close()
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

/** The room's connections add their own delays. */
const immediateDelivery = { ...healthyNetwork, ...networkLatency(0, 0) }
