// Protects a room's signaling, which contains IP addresses. With a password or a key, only members can take part in it.
// Without either, it is still hidden from the servers that carry it.

import type { PrivateKey } from '@libp2p/interface'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { NetworkAdapter } from '../../transport/network-adapter.ts'
import { isSessionControl, isTunnelData } from '../../transport/webrtc/signaling-messages.ts'

export interface SignalingProtectionOptions {
  readonly privateKey: PrivateKey
  readonly roomId?: string
  /** Null in a room without a password. */
  readonly passwordKey: Uint8Array | null
  /** Null in a room without a key. */
  readonly presharedKey?: Uint8Array | null
  /** Whether any signaling passes through a server. */
  readonly hasServers: boolean
  readonly onWrongPassword: (peer: PeerId) => void
  /** Called while the key exchange with this peer waits for the guess limit. */
  readonly onDelay?: (peer: PeerId) => void
}

export interface SignalingProtection {
  /** For an adapter whose messages no server sees. */
  local(adapter: NetworkAdapter): NetworkAdapter
  throughServer(adapter: NetworkAdapter): NetworkAdapter
}

/** Loads only the cryptography that the room needs. */
export async function signalingProtection({
  privateKey,
  roomId = '',
  passwordKey,
  presharedKey = null,
  hasServers,
  ...listeners
}: SignalingProtectionOptions): Promise<SignalingProtection> {
  const unchanged = (adapter: NetworkAdapter) => adapter
  if (passwordKey !== null) {
    const { passwordProtection } = await import('./password-protection.ts')
    const protect = passwordProtection({ privateKey, passwordKey, isEncrypted: isTunnelData, ...listeners })
    return { local: protect, throughServer: protect }
  }
  if (!hasServers && presharedKey === null) return { local: unchanged, throughServer: unchanged }
  const { encryptedAdapter } = await import('../encrypted.ts')
  // Peers that only ever use a tunnel thus skip a key agreement. The tunnel's own handshake checks the room's key.
  const isExempt = (bytes: Uint8Array) => isTunnelData(bytes) || isSessionControl(bytes)
  const encrypt = (adapter: NetworkAdapter) => encryptedAdapter({ adapter, privateKey, roomId, presharedKey, isExempt })
  return { local: presharedKey === null ? unchanged : encrypt, throughServer: encrypt }
}
