// A timeout for connection upgrades. It also closes the connection, which libp2p leaves open when an upgrade fails.

import { raceWithSignal } from '../../../base/async/deadline.ts'
import type { HandshakeSignal } from '../../../base/async/handshake-deadline.ts'
import type { StockConnection } from '../stock-connection.ts'
import { negotiationLengthDecoder } from './negotiation-length-decoder.ts'

/** Each side sends two messages for the encrypter, and two for the muxer unless the handshake has named it. */
const negotiationMessageCountMax = 4

/** Aborts the connection when the upgrade fails or the signal aborts. Received bytes count as progress. */
export async function upgradeWithTimeout<T>(
  connection: StockConnection,
  signal: HandshakeSignal,
  upgrade: (options: { readonly signal: AbortSignal }) => Promise<T>,
): Promise<T> {
  connection.onReceived = signal.progress
  try {
    // Libp2p passes its options on to multistream-select.
    const options = { signal, lengthDecoder: negotiationLengthDecoder(negotiationMessageCountMax) }
    const upgraded = await raceWithSignal(signal, upgrade(options))
    connection.endHandshake()
    return upgraded
  } catch (error) {
    connection.abort(error as Error)
    throw error
  }
}
