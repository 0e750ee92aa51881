// The state of each kind of actor, and the assignment of roles to nodes.

import { assignRoles, type Context, peerId, type RequestId } from '../../protocol.ts'
import type { Mailbox } from './mailbox.ts'
import type { ActorDecisions, ActorOptions } from './protocol.ts'
import type { Actors, Dish } from './schemas.ts'

export type ActorsContext = Context<Actors, ActorOptions, ActorDecisions>

interface Supervisor {
  readonly role: 'supervisor'
}

export interface Waiter {
  readonly role: 'waiter'
  readonly mailbox: Mailbox
  nextId: number
  /** The pending client requests, by order ID. */
  readonly pendingRequests: Map<number, { readonly dish: Dish; readonly requestId: RequestId<'order'> }>
}

export interface Cook {
  readonly role: 'cook'
  readonly mailbox: Mailbox
  status: 'working' | 'failed' | 'stopped'
  /** Everything here ends up in the next reply, including leftovers from a failure. */
  privateState: readonly Dish[]
}

export type ActorNode = Supervisor | Waiter | Cook

export const supervisor = peerId('n2')
export const waiter = peerId('n1')
export const roles = assignRoles({ waiter: 1, supervisor: 1, cook: 'rest' })
