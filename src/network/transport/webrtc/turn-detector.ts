// Tracks which WebRTC connections go through a TURN server, so that their route is not reported as direct.

import type { PeerId } from '../../../engine/core/ids.ts'
import { waitAtMost } from '../../base/async/sleep.ts'

/** `getStats` never settles if the connection is closed in the meantime. */
const statsTimeoutMs = 1000

export class TurnDetector {
  readonly #paths = new Map<PeerId, { readonly connection: RTCPeerConnection; usesTurn: boolean }>()
  readonly #onChange: () => void

  constructor(onChange: () => void) {
    this.#onChange = onChange
  }

  isUsedFor(peer: PeerId): boolean {
    return this.#paths.get(peer)?.usesTurn ?? false
  }

  /** Follows a newly opened connection in place of the peer's previous one. Resolves once its path is known. */
  async watch(peer: PeerId, connection: RTCPeerConnection, mayUseTurn: boolean): Promise<void> {
    for (const [other, path] of this.#paths)
      if (other === peer || path.connection.connectionState === 'closed') this.#paths.delete(other)
    if (!mayUseTurn) return // Skip `getStats`, which would delay the first message.
    const path = { connection, usesTurn: false }
    this.#paths.set(peer, path)
    const update = async () => {
      const usesTurn = await connection.getStats().then(isSelectedPairRelayed, () => path.usesTurn)
      if (usesTurn === path.usesTurn) return
      path.usesTurn = usesTurn
      this.#onChange()
    }
    // ICE may connect through TURN first and find a direct path a moment later.
    connection.sctp?.transport.iceTransport?.addEventListener('selectedcandidatepairchange', update)
    await waitAtMost(statsTimeoutMs, update())
  }
}

function isSelectedPairRelayed(report: RTCStatsReport): boolean {
  const stats = [...report.values()]
  // Firefox marks the pair itself instead of naming it in the transport's stats.
  const pairId = stats.find(({ type }) => type === 'transport')?.selectedCandidatePairId
  const pair = stats.find(({ type, id, selected }) => type === 'candidate-pair' && (id === pairId || selected))
  const candidates = [report.get(pair?.localCandidateId), report.get(pair?.remoteCandidateId)]
  // A local TURN candidate can be relabeled as peer-reflexive, but it keeps its `relayProtocol`.
  return candidates.some(candidate => candidate?.candidateType === 'relay' || candidate?.relayProtocol !== undefined)
}
