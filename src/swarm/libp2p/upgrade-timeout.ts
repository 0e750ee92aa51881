// Timeout for libp2p connection upgrades that also closes the connection, which libp2p leaves open when an upgrade
// fails.

import type { MultiaddrConnection } from '@libp2p/interface'
import { raceWithSignal } from '../async/deadline.ts'
import { PortMultiaddrConnection } from './port-multiaddr-connection.ts'

/** Aborts the connection when the upgrade fails or the signal aborts. */
export async function upgradeWithTimeout<T>(
  connection: MultiaddrConnection,
  signal: AbortSignal,
  upgrade: Promise<T>,
): Promise<T> {
  try {
    const upgraded = await raceWithSignal(signal, upgrade)
    if (connection instanceof PortMultiaddrConnection) connection.endHandshake()
    return upgraded
  } catch (error) {
    connection.abort(error as Error)
    throw error
  }
}
