// Hosts one Raft server with real timers and a real disk.

import type { ReplicatedStateMachine } from '../../algorithms/replicated-state-machine.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, Message, Request } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { RaftNode } from '../../protocols/raft/figure-2.ts'
import { raft } from '../../protocols/raft/protocol.ts'
import type { Raft } from '../../protocols/raft/schemas.ts'
import { replicatedStateOptions } from '../node/protocol-options.ts'
import { fixedMembers, type RunningNode, runNode } from '../node/run-node.ts'

export interface RaftServerOptions {
  readonly id: PeerId
  readonly machine: ReplicatedStateMachine
  readonly durable: Durable<Raft> | null
  /** The minimum election timeout, which is polled after each step. It applies to the timers that Raft sets from then on. */
  timeoutMs(): number
  send(to: PeerId, message: Message<Raft>): void
  save(durable: Durable<Raft>): Promise<void>
  /** Called after each step, once its save is durable. Until then, a crash could undo what the node shows. */
  onDurableStep(node: RaftNode): void
  onFailure(error: Error): void
}

export class RaftServer {
  readonly id: PeerId
  readonly #node: RunningNode<Raft, RaftNode>
  #isSettingTimeout = false

  constructor({ id, machine, durable, timeoutMs, send, save, onDurableStep, onFailure }: RaftServerOptions) {
    this.id = id
    this.#node = runNode({
      protocol: raft({ ...replicatedStateOptions, machine, initialVoters: [] }),
      members: fixedMembers(id),
      send,
      storage: { durable: durable ?? undefined, save },
      onStep: ({ input }, node) => {
        // A candidate keeps its range until the election is over, because Raft staggers its retries.
        if (input.type !== 'start' && node.role.type !== 'candidate') this.#setTimeout(timeoutMs(), node)
      },
      onDurableStep,
      onFailure,
    })
  }

  /** Undefined once the server is closed. */
  get node(): RaftNode | undefined {
    return this.#node.state
  }

  receive(from: PeerId, message: Message<Raft>): void {
    this.#node.receive(from, message)
  }

  request(request: Request<Raft>): Promise<Outcome> {
    return this.#node.request(request)
  }

  close(): void {
    this.#node.close()
  }

  #setTimeout(timeoutMs: number, node: RaftNode): void {
    const electionTimeoutMs = [timeoutMs, 2 * timeoutMs] as const
    const current = node.electionTimeoutMs ?? replicatedStateOptions.electionTimeoutMs
    if (this.#isSettingTimeout || deepEqual(electionTimeoutMs, current)) return
    this.#isSettingTimeout = true
    void this.request({ type: 'setElectionTimeout', electionTimeoutMs }).then(() => {
      this.#isSettingTimeout = false
    })
  }
}
