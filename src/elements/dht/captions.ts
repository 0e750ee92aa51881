// The sentences of `<swarm-dht>` that describe a lookup and its calls.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import { type DhtCall, type DhtOperation, replicaCount } from '../../services/dht/status.ts'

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
  const source = calls.find(({ hasValue }) => hasValue)
  if (source === undefined) return t('Found “{value}” in the local replica.', { value })
  const values = { value, name: listOf([source.to]), hops: source.hop, duration }
  return t('Found “{value}” on {name} in {hops, plural, one {# hop} other {# hops}} and {duration} ms.', values)
}
