// The state of each role, the options, and the rules that make leases and fencing safe.

import {
  assignRoles,
  bool,
  type CallContext,
  type Caller,
  type Durable,
  enumOf,
  intBetween,
  type Protocol,
  peerId,
  protocolOptions,
  type RequestId,
  rolesInOrder,
} from '../../protocol.ts'
import type { RaftNode } from '../raft/figure-2.ts'
import type { Raft } from '../raft/schemas.ts'
import { type LockCommand, type LockState, lockDecisions, type lockService } from './lock-service.ts'
import type { LeaseLock } from './schemas.ts'

/** Acts as the lock server, the storage server, or both. */
export interface Server {
  readonly role: 'server'
  saved: Extract<Durable<LeaseLock>, { readonly type: 'server' }>
}

/** One of several lock servers. */
export interface Replica {
  readonly role: 'replica'
  readonly raft: RaftNode
  /** Commands that Raft has not answered yet, by request ID. */
  readonly proposals: Map<number, Proposal>
  nextRequestId: number
}

export interface Proposal {
  readonly command: LockCommand
  /** Null until the Raft session is open. */
  readonly session: number | null
  readonly caller: Caller<'acquire'> | null
}

export interface Client {
  readonly role: 'client'
  /** Pending requests. We are working on the first one. */
  readonly queue: { readonly requestId: RequestId<'append'>; readonly slides: string }[]
  /** `untilMs` is measured on our own clock, and `slides` is the deck that we will write. */
  lease: { readonly token: number; readonly untilMs: number; slides: string | null } | null
  /** The number of failed acquires. After each one, we try the next lock server. */
  refusals: number
}

export type LeaseLockNode = Server | Replica | Client

/** What we remember about each outstanding call: when we asked for the lease, or which request a read serves. */
interface Operations {
  readonly acquire: { readonly askedMs: number }
  readonly read: { readonly requestId: RequestId<'get'> | null }
}
export type LockContext = CallContext<LeaseLock, LeaseLockOptions & LockSetup, LeaseLockDecisions, Operations>

export const [lockServer, storage] = [peerId('n1'), peerId('n2')]
const rolesWithOneServer = assignRoles<LeaseLockNode['role']>({ server: 2, replica: 0, client: 'rest' })
/** n3 and n4 remain the clients, and any further nodes are lock servers. */
const rolesWithReplicas = rolesInOrder<LeaseLockNode['role']>(['replica', 'server', 'client', 'client'], 'replica')
export const rolesOf = ({ lockIn }: Pick<LeaseLockOptions, 'lockIn'>) =>
  lockIn === 'replicas' ? rolesWithReplicas : rolesWithOneServer

export const options = protocolOptions({
  /** Whether the storage server rejects writes with stale fencing tokens. */
  isFenced: [bool, true],
  /** Where the lock lives: on a dedicated server, in the storage server's database, or in a Raft cluster. */
  lockIn: [enumOf('ownServer', 'database', 'replicas'), 'ownServer'],
  leaseMs: [intBetween(1, 600_000), 10_000],
  /** How long a client works on new slides. */
  workMs: [intBetween(1, 600_000), 3_500],
  retryMs: [intBetween(1, 60_000), 500],
  timeoutMs: [intBetween(1, 60_000), 1_000],
})
export type LeaseLockOptions = typeof options.defaultOptions

export const leaseLockDecisions = {
  ...lockDecisions,

  /** We count from our request and stop 5% early, to allow for a slow reply and for clock drift. */
  leaseEndMs: (askedMs: number, leaseMs: number): number => askedMs + Math.floor(0.95 * leaseMs),

  isAccepted: (token: number, highestToken: number): boolean => token >= highestToken,

  /** Reads fence too, so that an earlier holder cannot change the data after the new holder has read it. */
  highestAfterRead: (highestToken: number, token: number): number => Math.max(highestToken, token),
}
export type LeaseLockDecisions = typeof leaseLockDecisions

/**
 * Every server that learns of a lease starts an expiry timer. After a restart, the server waits for the full period
 * again.
 */
export function watchLease({ token, holder }: LockState, leaseMs: number, ctx: LockContext): void {
  if (holder === null) {
    ctx.cancelTimer({ type: 'leaseEnds', token })
    ctx.emit({ type: 'freed', token })
  } else {
    ctx.setTimer({ type: 'leaseEnds', token }, leaseMs)
    ctx.emit({ type: 'granted', peer: holder, token })
  }
}

export interface LockSetup {
  readonly roles: ReturnType<typeof rolesOf>
  readonly machine: ReturnType<typeof lockService>
  /** The Raft instance that replicated lock servers run. */
  readonly consensus: Protocol<Raft, RaftNode>
}
