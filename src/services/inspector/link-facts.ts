// What the browser reports about one link. Browsers differ in what they report, so every fact is optional.

import type { PeerId } from '../../engine/core/ids.ts'
import type { InspectedRoom } from './source.ts'

export interface LinkFacts {
  /** The types of the selected ICE candidates, such as `host` or `srflx`. The local one comes first. */
  readonly candidateTypes?: readonly [string, string] | undefined
  readonly protocol?: string | undefined
  readonly addresses?: readonly [string, string] | undefined
  readonly encryption?: string | undefined
  readonly roundTripMs?: number | undefined
  readonly sentBytes?: number | undefined
  readonly receivedBytes?: number | undefined
}

const dtlsVersions: Readonly<Record<string, string>> = { FEFF: 'DTLS 1.0', FEFD: 'DTLS 1.2', FEFC: 'DTLS 1.3' }

export async function measureLink(room: InspectedRoom, peer: PeerId): Promise<LinkFacts> {
  const link = room.linkTo(peer)
  const roundTripMs = room.peers.get(peer)?.roundTripMs ?? undefined
  const counted = { roundTripMs, sentBytes: link?.sentBytes, receivedBytes: link?.receivedBytes }
  if (!link?.setup) return counted
  if (link.setup.webRtc === undefined) return { ...counted, encryption: 'Noise' }
  const report = await link.setup.webRtc.connection
    .deref()
    ?.getStats()
    .catch(() => {}) // It has just closed.
  const reported = Object.entries(report ? factsIn(report) : {}).filter(([, value]) => value !== undefined)
  return { ...counted, ...Object.fromEntries(reported) }
}

export function factsIn(report: Pick<RTCStatsReport, 'get' | 'values'>): LinkFacts {
  const stats = [...report.values()]
  const transport = stats.find(({ type }) => type === 'transport')
  // Firefox marks the pair itself instead of naming it in the transport's stats.
  const pair = stats.find(
    ({ type, id, selected }) => type === 'candidate-pair' && (id === transport?.selectedCandidatePairId || selected),
  )
  const local = report.get(pair?.localCandidateId)
  const remote = report.get(pair?.remoteCandidateId)
  const addressOf = (candidate?: { address?: string; port?: number }) => {
    const { address, port } = candidate ?? {}
    return address ? `${address.includes(':') ? `[${address}]` : address}:${port}` : '?'
  }
  return {
    candidateTypes:
      local?.candidateType && remote?.candidateType ? [local.candidateType, remote.candidateType] : undefined,
    protocol: local?.protocol?.toUpperCase(),
    addresses: local?.address || remote?.address ? [addressOf(local), addressOf(remote)] : undefined,
    encryption:
      [dtlsVersions[transport?.tlsVersion], cipherName(transport?.dtlsCipher)].filter(Boolean).join(', ') || undefined,
    roundTripMs: pair?.currentRoundTripTime === undefined ? undefined : 1000 * pair.currentRoundTripTime,
    sentBytes: pair?.bytesSent,
    receivedBytes: pair?.bytesReceived,
  }
}

/** Shortens a cipher suite to its cipher: AES-128-GCM for TLS_AES_128_GCM_SHA256. */
const cipherName = (suite: string | undefined): string | undefined =>
  /AES_\d+_[A-Z]+|CHACHA20_POLY1305/.exec(suite ?? '')?.[0].replaceAll('_', '-') ?? suite
