// Sets up a room's relays: the WebSocket transport, and one signaling adapter per relay.

import type { PeerId } from '../../engine/core/ids.ts'
import { toError } from '../../engine/core/to-error.ts'
import type { Semaphore } from '../base/async/semaphore.ts'
import { VersionTracker } from '../base/versions/version-tracker.ts'
import { type RelayAdapterOptions, relayAdapter } from '../discovery/relay.ts'
import { backupUrlOf, roomFullError, urlOfRoom } from '../discovery/relay-protocol.ts'
import type { DialRelay, RelayTransport } from '../transport/libp2p/node.ts'
import {
  multiaddrFromUrl,
  type WebSocketFactory,
  webSocketTransport,
} from '../transport/libp2p/web-socket-transport.ts'
import type { NetworkAdapter } from '../transport/network-adapter.ts'
import type { SignalingAdapter } from '../transport/webrtc/dialer.ts'

interface RelaySignalingOptions {
  readonly self: PeerId
  readonly rendezvousId: string
  readonly versions?: VersionTracker
  readonly relays: readonly string[]
  /** How many relays the room uses already. Each relay's route needs its own name. */
  readonly firstIndex?: number
  readonly openWebSocket?: WebSocketFactory | undefined
  /** See discovery/password/signaling-protection.ts. */
  readonly throughServer: (adapter: NetworkAdapter) => NetworkAdapter
  readonly onStatus: (url: string, error: string | null) => void
}

interface RelaySignaling {
  readonly transport: RelayTransport
  adapters(dialRelay: DialRelay): SignalingAdapter[]
}

export function relaySignaling(options: RelaySignalingOptions): RelaySignaling {
  const { self, rendezvousId, relays, openWebSocket, throughServer, versions = new VersionTracker() } = options
  const relayLocks = new Map<string, Semaphore>()
  return {
    transport: webSocketTransport(openWebSocket),
    adapters: dialRelay =>
      relays.flatMap((url, index) => {
        const dialerOf = (relay: string) => (signal: AbortSignal) =>
          dialRelay(multiaddrFromUrl(urlOfRoom(relay, rendezvousId)), signal)
        const onStatus = (error: string | null) => options.onStatus(url, error)
        const primary = { self, versions, url, connect: dialerOf(url), relayLocks, onStatus }
        const backupUrl = backupUrlOf(url)
        const adapters = backupUrl === null ? [relayAdapter(primary)] : withBackup(primary, dialerOf(backupUrl))
        const number = (options.firstIndex ?? 0) + index + 1
        const name = number === 1 ? 'relay' : `relay${number}`
        return adapters.map((adapter, rank) => ({
          name: rank === 0 ? name : `${name}-backup`,
          adapter: throughServer(adapter),
        }))
      }),
  }
}

/**
 * Returns adapters for a room's primary and backup relays. The backup is dialed only after a dial to the primary fails.
 *
 * A load balancer that failed over by itself would split the room: members would stay on the backup, while newcomers
 * went to the primary once it was back. Here every member keeps dialing the primary, so they all meet there again. They
 * stay on the backup too, which leaves their tunnels undisturbed.
 */
function withBackup(primary: RelayAdapterOptions, connectToBackup: RelayAdapterOptions['connect']): NetworkAdapter[] {
  let wakeBackup = () => {}
  const errors: (string | null)[] = []
  const statusOf = (rank: number) => (error: string | null) => {
    errors[rank] = error
    if (errors.includes(null)) primary.onStatus?.(null)
    else primary.onStatus?.(errors.includes(roomFullError) ? roomFullError : error)
  }
  const connect = (signal: AbortSignal) =>
    primary.connect(signal).catch(error => {
      // A dial that was canceled, because the old connection answered after all, has not failed.
      if (!signal.aborted || toError(signal.reason).name === 'TimeoutError') wakeBackup()
      throw error
    })
  const whenNeeded = () => new Promise<void>(resolve => (wakeBackup = resolve))
  const { relayLocks: _, ...unlocked } = primary
  return [
    relayAdapter({ ...primary, connect, onStatus: statusOf(0) }),
    // The backup takes no lock. It shares its key with the primary, so the two would otherwise take turns.
    relayAdapter({ ...unlocked, connect: connectToBackup, whenNeeded, onStatus: statusOf(1) }),
  ]
}
