// Test harness for one Raft server: passes it one input at a time, and gives access to its state and effects.

import type { ReplicatedStateMachine } from '../../../../src/algorithms/replicated-state-machine.ts'
import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import { type PeerId, peerId, type RequestId } from '../../../../src/engine/core/ids.ts'
import type {
  Durable,
  Effect,
  Event,
  Input,
  Message,
  Protocol,
  Request,
  Timer,
} from '../../../../src/engine/core/protocol.ts'
import { int, variantOf } from '../../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { StepContext } from '../../../../src/engine/core/step.ts'
import { strictStep } from '../../../../src/engine/core/strict-step.ts'
import { simpleConfiguration } from '../../../../src/protocols/raft/configuration.ts'
import type { Leader, RaftNode } from '../../../../src/protocols/raft/figure-2.ts'
import { createLog, entriesFrom, lastIndex } from '../../../../src/protocols/raft/log.ts'
import type { RaftApplication, RaftOptions } from '../../../../src/protocols/raft/options.ts'
import { raft } from '../../../../src/protocols/raft/protocol.ts'
import type {
  EntryContent,
  LogEntry,
  MembershipConfiguration,
  Raft,
  RaftSession,
} from '../../../../src/protocols/raft/schemas.ts'

export const [n1, n2, n3, n4, n5, n6] = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'].map(peerId) as [
  PeerId,
  PeerId,
  PeerId,
  PeerId,
  PeerId,
  PeerId,
]

/** A state machine that adds numbers. The sum shows how often a command was applied. */
export const sumMachine: ReplicatedStateMachine<number, { type: 'add'; by: number } | { type: 'get' }, number> = {
  name: 'sum',
  command: variantOf({ add: { by: int }, get: {} }) as never,
  response: int,
  state: int,
  initialState: 0,
  apply: (state, command) => {
    const next = command.type === 'add' ? state + command.by : state
    return { state: next, response: next }
  },
  isQuery: ({ type }) => type === 'get',
}

export const command = (session: number, sequenceNumber: number, by = 1, lowestOutstanding = 0): EntryContent => ({
  type: 'command',
  session,
  sequenceNumber,
  lowestOutstanding,
  command: { type: 'add', by },
})

/** No-op entries of these terms. */
export const entries = (...terms: readonly number[]): readonly LogEntry[] =>
  terms.map(term => ({ term, content: { type: 'noOp' } }))

export interface DurableFields {
  readonly term?: number
  readonly votedFor?: PeerId | null
  readonly log?: readonly LogEntry[]
  readonly voters?: readonly PeerId[]
  readonly learners?: readonly PeerId[]
  readonly snapshot?: { readonly index: number; readonly term: number; readonly machine?: number }
  readonly sessions?: readonly RaftSession[]
}

/** The durable state with which a server restarts. */
export function durable(remembered: DurableFields): Durable<Raft> {
  const { voters = [n1, n2, n3], learners = [], log = [], snapshot = { index: 0, term: 0 } } = remembered
  return {
    term: remembered.term ?? log.at(-1)?.term ?? snapshot.term,
    votedFor: remembered.votedFor ?? null,
    snapshot: {
      index: snapshot.index,
      term: snapshot.term,
      configuration: simpleConfiguration(voters, learners),
      sessions: remembered.sessions ?? [],
      machine: snapshot.machine ?? 0,
    },
    log: createLog(snapshot, log),
  }
}

export class RaftServerHarness {
  readonly #protocol: Protocol<Raft, RaftNode>
  readonly #context: StepContext<Raft>
  #nextRequestId = 1
  node: RaftNode

  /** Starts a server, or restarts it with durable state, after its minimum election timeout. */
  constructor(self: PeerId, remembered: DurableFields | null, options: Partial<RaftOptions & RaftApplication> = {}) {
    const voters = remembered?.voters ?? [n1, n2, n3]
    this.#protocol = raft({ machine: sumMachine, initialVoters: voters, ...options })
    this.#context = new StepContext<Raft>(self, new MemberList(voters))
    const found = remembered === null ? undefined : durable(remembered)
    this.node = this.#step(undefined, { type: 'start', durable: found, random: new SeededRandom(7).state })
    if (found !== undefined) this.fire('minElectionTimeout')
  }

  get effects(): readonly Effect<Raft>[] {
    return this.#context.effects
  }

  set now(now: number) {
    this.#context.nowMs = now
  }

  receive(from: PeerId, message: Message<Raft>): this {
    this.#step(this.node, { type: 'message', from, message })
    return this
  }

  fire(type: Exclude<Timer<Raft>['type'], 'readTimeout'>): this {
    return this.fireTimer({ type })
  }

  fireTimer(timer: Timer<Raft>): this {
    this.#step(this.node, { type: 'timer', timer })
    return this
  }

  request(request: Request<Raft>): RequestId {
    const requestId = this.#nextRequestId++ as RequestId
    this.#step(this.node, { type: 'request', requestId, request })
    return requestId
  }

  /** Restarts the server with this durable state. */
  restart(found: Durable<Raft>): this {
    this.node = this.#step(undefined, { type: 'start', durable: found, random: new SeededRandom(8).state })
    return this
  }

  /** Wins an election with these votes. Its no-op entry is not acknowledged yet. */
  lead(...voters: readonly PeerId[]): this {
    this.fire('minElectionTimeout').fire('electionTimeout')
    const term = this.node.term + (this.node.role.type === 'preCandidate' ? 1 : 0)
    if (this.node.role.type === 'preCandidate')
      for (const voter of voters) this.receive(voter, { type: 'preVote', term, voteGranted: true })
    for (const voter of voters) this.receive(voter, { type: 'vote', term, voteGranted: true })
    return this
  }

  /** Wins an election, and has its entire log acknowledged by the same voters. */
  leadWith(...voters: readonly PeerId[]): this {
    this.lead(...voters)
    for (const voter of voters) this.acknowledge(voter)
    return this
  }

  /** A follower acknowledges the log up to an index, by default the last one. */
  acknowledge(from: PeerId, matchIndex = this.lastIndex): this {
    return this.receive(from, {
      type: 'appendEntriesAccepted',
      term: this.node.term,
      round: this.leader.round,
      matchIndex,
    })
  }

  get leader(): Leader {
    if (this.node.role.type !== 'leader') throw new Error(`not a leader but a ${this.node.role.type}`)
    return this.node.role
  }

  get lastIndex(): number {
    return lastIndex(this.node.log)
  }

  /** The terms of the entries in the log. */
  get terms(): readonly number[] {
    return entriesFrom(this.node.log, this.node.log.compactedIndex + 1).map(({ term }) => term)
  }

  sent<T extends Message<Raft>['type']>(type: T, to?: PeerId): readonly Extract<Message<Raft>, { type: T }>[] {
    return this.effects.flatMap(effect =>
      effect.type === 'send' && effect.message.type === type && (to === undefined || effect.to === to)
        ? [effect.message as Extract<Message<Raft>, { type: T }>]
        : [],
    )
  }

  get saved(): Durable<Raft> | undefined {
    return this.effects.findLast(effect => effect.type === 'save')?.durable
  }

  isSet(type: Timer<Raft>['type']): boolean {
    return this.effects.some(effect => effect.type === 'set' && effect.timer.type === type)
  }

  emitted<T extends Event<Raft>['type']>(type: T): readonly Extract<Event<Raft>, { type: T }>[] {
    return this.effects.flatMap(effect =>
      effect.type === 'emit' && effect.event.type === type ? [effect.event as Extract<Event<Raft>, { type: T }>] : [],
    )
  }

  /** The outcome of a request in this step: `answer 3`, `refuse not the leader`, `abandon ...`, or null. */
  outcome(requestId: RequestId): string | null {
    const effect = this.effects.find(effect => 'requestId' in effect && effect.requestId === requestId)
    if (effect === undefined) return null
    if (effect.type === 'respond') return `answer ${effect.response as number}`
    return effect.type === 'refuse' || effect.type === 'abandon' ? `${effect.type} ${effect.reason}` : null
  }

  #step(node: RaftNode | undefined, input: Input<Raft>): RaftNode {
    this.node = strictStep(this.#protocol, node, input, this.#context)
    return this.node
  }
}

export interface AppendFields {
  readonly term: number
  readonly prevLogIndex?: number
  readonly prevLogTerm?: number
  readonly entries?: readonly LogEntry[]
  readonly leaderCommit?: number
  readonly round?: number
}

/** An AppendEntries message, by default a heartbeat. */
export const append = ({ term, ...fields }: AppendFields): Message<Raft> => ({
  type: 'appendEntries',
  term,
  round: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  ...fields,
})

export const withConfiguration = (term: number, configuration: MembershipConfiguration): LogEntry => ({
  term,
  content: { type: 'configuration', configuration },
})
