// Merges many yjs updates into one. `mergeUpdates` on its own takes quadratic time, which is seconds for 10,000 updates.

import { mergeUpdates } from 'yjs'

const updatesAtOnceMax = 64

export function mergeManyUpdates(updates: Uint8Array[]): Uint8Array {
  if (updates.length <= updatesAtOnceMax) return updates.length === 1 ? updates[0]! : mergeUpdates(updates)
  const half = updates.length >> 1
  return mergeUpdates([updates.slice(0, half), updates.slice(half)].map(mergeManyUpdates))
}
