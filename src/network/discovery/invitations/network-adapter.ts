// A network adapter for peers that connected by invitation. The inviter forwards messages between its guests until they
// have connected to each other.

import type { PeerId } from '../../../engine/core/ids.ts'
import { raceWithSignal } from '../../base/async/deadline.ts'
import { prefetch } from '../../base/async/prefetch.ts'
import {
  adapterMessageBytesMax,
  type NetworkAdapter,
  type NetworkAdapterListener,
  sessionAdapter,
} from '../../transport/network-adapter.ts'
import { InvitationError } from './invitation-error.ts'
import type { InvitationOptions, InvitedConnections } from './invited-connections.ts'

/** Creates and accepts invitation texts. */
export interface Invitations {
  /** Creates the invitation text for one other peer. */
  invite(): Promise<string>
  /**
   * Accepts an invitation and returns the answer text; or accepts an answer and returns null once the two peers are
   * connected.
   */
  accept(text: string): Promise<string | null>
  /** Closes the peer's invited connection, so that it is no longer introduced to other guests. */
  disconnect(peer: PeerId): void
}

export function invitationAdapter(options: InvitationOptions): NetworkAdapter & Invitations {
  const { session, ...adapter } = sessionAdapter(options.self, adapterMessageBytesMax, listener =>
    openSession(options, listener),
  )
  return {
    ...adapter,
    invite: () => session()?.run(connections => connections.invite()) ?? Promise.reject(roomLeftError()),
    accept: text => session()?.run(connections => connections.accept(text)) ?? Promise.reject(roomLeftError()),
    disconnect: peer => session()?.disconnect(peer),
  }
}

/** Most pages never use invitations, so their code is loaded on demand. */
function openSession(options: InvitationOptions, listener: NetworkAdapterListener) {
  const closing = new AbortController()
  const cancelPrefetch = prefetch(importConnections)
  let connections: InvitedConnections | undefined
  return {
    peers: () => connections?.peers() ?? [],
    send: (to: PeerId, bytes: Uint8Array) => connections?.send(to, bytes),
    disconnect: (peer: PeerId) => connections?.disconnect(peer),
    async run<Result>(operation: (connections: InvitedConnections) => Promise<Result>): Promise<Result> {
      const { InvitedConnections } = await importConnections()
      connections ??= new InvitedConnections(options, listener, closing.signal)
      // A closed peer connection's promises never settle.
      return await raceWithSignal(closing.signal, operation(connections))
    },
    close() {
      cancelPrefetch()
      closing.abort(roomLeftError())
    },
  }
}

const importConnections = () => import('./invited-connections.ts')

const roomLeftError = () => new InvitationError('expired', 'invitation: the room was left')
