// The sentences of `<swarm-dht>` that describe a lookup and its calls.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import { type DhtCall, type DhtOperation, replicaCount } from '../../../services/dht/status.ts'

export interface Wording {
  readonly t: Translator
  listOf(peers: readonly PeerId[]): string
}

/** The first 16 of an ID's 32 bits are enough to tell a few peers apart. */
export const shortHex = (id: number): string => (id >>> 16).toString(16).padStart(4, '0')

export function replyText({ type, tookMs, hasValue, referrals }: DhtCall, { t, listOf }: Wording): string {
  if (tookMs === null) return t('no reply')
  if (type === 'STORE') return hasValue ? t('stored the value') : t('refused the value')
  if (hasValue) return t('returned its value')
  return referrals.length === 0 ? t('knew no other peers') : t('referred to {names}', { names: listOf(referrals) })
}

/** The outcome of an operation that `caller` ran. */
export function outcomeText(operation: DhtOperation, caller: PeerId, { t, listOf }: Wording): string {
  const { type, key, value, hasFailed, calls } = operation
  const duration = Math.max(1, operation.tookMs)
  if (hasFailed) return t('The request for “{key}” failed, because the closest peers did not reply.', { key })
  if (type === 'put') {
    const holders = calls.filter(call => call.type === 'STORE' && call.hasValue).map(({ to }) => to)
    const isHolder = calls.filter(call => call.type === 'STORE').length < replicaCount
    const names = listOf(isHolder ? [caller, ...holders] : holders)
    return t('Stored “{key}” on {names} in {duration} ms.', { key, names, duration })
  }
  if (value === null)
    return calls.length === 0
      ? t('“{key}” is not stored here, and there is no other peer to ask.', { key })
      : t('“{key}” was not found on the closest peers.', { key })
  // A lookup asks all of the closest peers, and not just the first holder, because one may have a newer version.
  const sources = calls.filter(({ hasValue }) => hasValue).map(({ to }) => to)
  if (sources.length === 0) return t('Found “{value}” in the local replica.', { value })
  const hops = Math.max(...calls.map(({ hop }) => hop))
  return t(
    'Found “{value}” on {names} in {duration} ms, with {requests, plural, one {# request} other {# requests}} over {hops, plural, one {# hop} other {# hops}}.',
    { value, names: listOf(sources), duration, requests: calls.length, hops },
  )
}
