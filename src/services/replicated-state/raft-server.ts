// Hosts one Raft server with real timers and a real disk, and builds the disks that a new group starts from.

import type { ReplicatedStateMachine } from '../../algorithms/replicated-state-machine.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, Message, Request } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { simpleConfiguration } from '../../protocols/raft/extensions/membership.ts'
import type { RaftNode } from '../../protocols/raft/figure-2.ts'
import { createLog } from '../../protocols/raft/log.ts'
import { raft } from '../../protocols/raft/protocol.ts'
import type { Raft } from '../../protocols/raft/schemas.ts'
import { replicatedStateOptions } from '../node/configurations.ts'
import { fixedMembers, type RunningNode, runNode } from '../node/run-node.ts'
import type { MachineState } from './machine.ts'

export interface RaftServerOptions {
  readonly id: PeerId
  readonly machine: ReplicatedStateMachine
  readonly durable: Durable<Raft> | null
  /** Polled after each step. A new range applies to the timers that Raft sets from then on. */
  electionTimeoutMs(): readonly [number, number]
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

  constructor({ id, machine, durable, electionTimeoutMs, send, save, onDurableStep, onFailure }: RaftServerOptions) {
    this.id = id
    this.#node = runNode({
      protocol: raft({ ...replicatedStateOptions, machine, initialVoters: [] }),
      members: fixedMembers(id),
      send,
      storage: { durable: durable ?? undefined, save },
      onStep: ({ input }, node) => {
        // A candidate keeps its range until the election is over, because Raft staggers its retries.
        if (input.type !== 'start' && node.role.type !== 'candidate') this.#setTimeout(electionTimeoutMs(), node)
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

  #setTimeout(electionTimeoutMs: readonly [number, number], node: RaftNode): void {
    const current = node.electionTimeoutMs ?? replicatedStateOptions.electionTimeoutMs
    if (this.#isSettingTimeout || deepEqual(electionTimeoutMs, current)) return
    this.#isSettingTimeout = true
    void this.request({ type: 'setElectionTimeout', electionTimeoutMs }).then(() => {
      this.#isSettingTimeout = false
    })
  }
}

/** The log starts after a snapshot, so every other server receives the initial state through InstallSnapshot. */
export function diskWithState(machine: MachineState): Durable<Raft> {
  const last = { index: 1, term: 1 }
  const snapshot = { ...last, configuration: simpleConfiguration([], []), sessions: [], machine }
  return { term: 1, votedFor: null, snapshot, log: createLog(last, []) }
}

/**
 * Rewrites a disk so that one server is its only voter, like etcd's `--force-new-cluster`. That server then commits its
 * whole log, which may hold commands that the old leader committed without telling it.
 */
export function withOnlyVoter({ term, snapshot, log }: Durable<Raft>, voter: PeerId): Durable<Raft> {
  const entries = log.entries.map(entry =>
    entry.content.type === 'configuration' ? { ...entry, content: { type: 'noOp' } as const } : entry,
  )
  return {
    term: term + 1,
    votedFor: null,
    snapshot: { ...snapshot, configuration: simpleConfiguration([voter], []) },
    log: { ...log, entries },
  }
}
