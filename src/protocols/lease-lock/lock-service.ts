// The lock service is a state machine, which can run on one server or be replicated through a log.
//
// It has no clock. Expiry is an ordinary `release` command, so every replica frees the lock at the same point in the
// log.

import type { ReplicatedStateMachine } from '../../algorithms.ts'
import { type Infer, nullable, type PeerId, peer, record, uint, variantOf } from '../../protocol.ts'

/** `token` is the fencing token of the latest lease. */
export const lockState = record({ token: uint, holder: nullable(peer) })
export type LockState = Infer<typeof lockState>

const lockCommand = variantOf({
  acquire: { peer },
  /** Sent by the holder, or by a server when the lease expires. */
  release: { token: uint },
})
export type LockCommand = Infer<typeof lockCommand>

export const lockDecisions = {
  canGrant: (holder: PeerId | null, peer: PeerId): boolean => holder === null || holder === peer,

  /** Even a renewing holder gets a new token, because one of its old writes may still be in flight. */
  nextToken: (token: number): number => token + 1,
}

/** An `acquire` returns the new lease's token, or null if the lock is held. */
export const lockService = ({
  canGrant,
  nextToken,
}: typeof lockDecisions): ReplicatedStateMachine<LockState, LockCommand, number | null> => ({
  name: 'lock service',
  command: lockCommand,
  response: nullable(uint),
  state: lockState,
  initialState: { token: 0, holder: null },

  apply(state, command) {
    if (command.type === 'release') {
      const isHeld = state.holder !== null && state.token === command.token
      return { state: isHeld ? { ...state, holder: null } : state, response: null }
    }
    if (!canGrant(state.holder, command.peer)) return { state, response: null }
    const token = nextToken(state.token)
    return { state: { token, holder: command.peer }, response: token }
  },

  isQuery: () => false,
})
