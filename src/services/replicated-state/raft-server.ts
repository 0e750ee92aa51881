// Hosts one Raft server with real timers and a real disk, and builds the disks that a new group starts from.

import type { ReplicatedStateMachine } from '../../algorithms/replicated-state-machine.ts'
import type { PeerId, RequestId } from '../../engine/core/ids.ts'
import type { Durable, Message, Protocol, Request } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { isSingleVoter, simpleConfiguration } from '../../protocols/raft/extensions/membership.ts'
import {
  handleAppendEntriesAccepted,
  heartbeatFor,
  propose,
  type RaftContext,
  type RaftNode,
} from '../../protocols/raft/figure-2.ts'
import { createLog } from '../../protocols/raft/log.ts'
import { raft } from '../../protocols/raft/protocol.ts'
import type { Raft, RaftMessage } from '../../protocols/raft/schemas.ts'
import { fixedMembers, type RunningNode, runNode } from '../node/run-node.ts'
import type { MachineState } from './machine.ts'

/** Heartbeats do not wait for replies, so their interval need not grow with the round trip. */
const heartbeatIntervalMs = 150

export interface RaftServerOptions {
  readonly id: PeerId
  readonly machine: ReplicatedStateMachine
  readonly durable: Durable<Raft> | null
  /** Called whenever Raft sets a timer other than the heartbeat. */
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

  constructor({ id, machine, durable, electionTimeoutMs, send, save, onDurableStep, onFailure }: RaftServerOptions) {
    this.id = id
    const protocol: Protocol<Raft, RaftNode> = raft({ heartbeatIntervalMs, machine, initialVoters: [] })
    this.#node = runNode({
      protocol: {
        ...protocol,
        options: {
          ...protocol.options,
          get electionTimeoutMs() {
            return electionTimeoutMs()
          },
        },
        onMessage: { ...protocol.onMessage, appendEntriesAccepted: acceptAndAnnounceCommit as never },
        onRequest: { ...protocol.onRequest, propose: proposeAndAnnounceCommit as never },
      },
      members: fixedMembers(id),
      send,
      storage: { durable: durable ?? undefined, save },
      onDurableStep,
      onFailure,
    })
    // An only voter has no leader to wait for.
    const { configuration } = this.node!
    if (isSingleVoter(configuration) && configuration.incoming[0] === id)
      this.#node.fireTimer({ type: 'electionTimeout' })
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
}

/**
 * Plain Raft tells followers about a commit with the next heartbeat. People are watching these followers, so we tell
 * each one as soon as it can apply more, as etcd does. An extra heartbeat cannot affect safety.
 */
function acceptAndAnnounceCommit(
  node: RaftNode,
  reply: RaftMessage<'appendEntriesAccepted'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  const { role, commitIndex } = node
  const earlierMatchIndex = role.type === 'leader' ? (role.followers.get(from)?.matchIndex ?? 0) : 0
  handleAppendEntriesAccepted(node, reply, from, ctx)
  if (node.role.type !== 'leader') return
  for (const progress of node.role.followers.values()) {
    const announced = Math.min(commitIndex, progress.peer === from ? earlierMatchIndex : progress.matchIndex)
    if (progress.state.type === 'replicate' && Math.min(node.commitIndex, progress.matchIndex) > announced)
      ctx.send(progress.peer, heartbeatFor(node, node.role, progress))
  }
}

/**
 * An only voter commits right after it has sent the entry. A heartbeat behind that entry saves each learner the round
 * trip of its acknowledgment. The host holds both messages until the entry is on our disk.
 */
function proposeAndAnnounceCommit(
  node: RaftNode,
  { session, sequenceNumber, lowestOutstanding, command }: Extract<Request<Raft>, { type: 'propose' }>,
  requestId: RequestId,
  ctx: RaftContext,
): void {
  const { commitIndex } = node
  propose(node, { type: 'command', session, sequenceNumber, lowestOutstanding, command }, requestId, ctx)
  if (node.role.type !== 'leader' || node.commitIndex === commitIndex) return
  for (const progress of node.role.followers.values())
    if (progress.state.type === 'replicate' && progress.nextIndex > node.commitIndex)
      ctx.send(progress.peer, heartbeatFor(node, node.role, { ...progress, matchIndex: node.commitIndex }))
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
