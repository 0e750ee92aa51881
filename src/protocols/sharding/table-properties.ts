// The properties of compound keys, joins and denormalized copies.

import { accepts, groupBy, msg, noteRequest, propertiesFor, type RequestId, takeSettled } from '../../protocol.ts'
import { hasTables, type ShardingOptions } from './options.ts'
import { isBetween, noUploads, observeUploads } from './properties.ts'
import type { ShardingNode } from './protocol.ts'
import { key as keySchema, type Sharding } from './schemas.ts'
import { copyKeyOf, isCopy, isPhotoRow, userOf } from './tables.ts'

const { safetyAfterStep, reachabilityAfterStep } = propertiesFor<Sharding, ShardingNode, ShardingOptions>()

type JoinedRows = ReadonlyMap<string, number>

export const tableProperties = [
  safetyAfterStep({
    id: 'complete-join',
    title: 'Complete join',
    description:
      'A join returns every acknowledged photo in its range, with its user’s profile if that was acknowledged too.',
    appliesTo: hasTables,
    memory: () => ({ ...noUploads(), joins: new Map<RequestId, { key: string; hasProfile: boolean }[]>() }),
    check(memory, step) {
      const { saved, joins } = memory
      noteRequest(joins, step.input, 'join', range =>
        [...saved.keys()]
          .filter(key => isPhotoRow(key) && isBetween(key, range))
          .map(key => ({ key, hasProfile: saved.has(userOf(key)) })),
      )
      observeUploads(memory, step)
      for (const [expected, outcome] of takeSettled(joins, step.effects)) {
        if (outcome.type !== 'respond') continue
        const rows = outcome.response as JoinedRows
        const missing = expected.find(({ key, hasProfile }) => !rows.has(key) || (hasProfile && rows.get(key) === 0))
        if (missing !== undefined)
          return msg('{peer}’s join omitted photo {key} or its profile', { peer: step.peer, key: missing.key })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'single-shard-query',
    title: 'Single-shard query',
    description:
      'With a compound key, a range query within one partition key contacts at most one shard, except during a migration.',
    appliesTo: ({ layout }) => layout === 'compound',
    before: ({ members, settledCount }) => members.length === settledCount,
    memory: ({ layout }) => ({ layout, queries: new Map<RequestId, boolean>() }),
    check({ layout, queries }, { peer, input, effects }, _cluster, isSettled = false) {
      if (layout !== 'compound') return true
      noteRequest(
        queries,
        input,
        'rangeQuery',
        ({ first, last }) => isSettled && isPhotoRow(first) && isPhotoRow(last) && userOf(first) === userOf(last),
      )
      for (const [isWithinPartition, outcome] of takeSettled(queries, effects)) {
        const count = outcome.type === 'respond' ? (outcome.response as { askedCount: number }).askedCount : 0
        if (isWithinPartition && count > 1)
          return msg('{peer} asked {count} shards about a single partition key', { peer, count })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'copies-updated',
    title: 'Copies updated',
    description:
      'An update to a denormalized profile is acknowledged only after it has been copied into all of the user’s earlier photos.',
    appliesTo: ({ layout }) => layout === 'denormalized',
    /** `copies` holds the highest version of each copy that any server has saved. */
    memory: ({ layout }) => ({
      layout,
      ...noUploads(),
      copies: new Map<string, number>(),
      updates: new Map<RequestId, { version: number; keys: string[] }>(),
    }),
    check(memory, step) {
      const { layout, saved, copies, updates } = memory
      if (layout !== 'denormalized') return true
      const { node, input, effects } = step
      if (input.type === 'start' || effects.some(({ type }) => type === 'save'))
        for (const [key, version] of node.saved.keys)
          if (isCopy(key)) copies.set(key, Math.max(version, copies.get(key) ?? 0))
      noteRequest(updates, input, 'upload', ({ key: user, version }) => ({
        version,
        keys: [...saved.keys()].filter(
          key => isPhotoRow(key) && userOf(key) === user && accepts(keySchema, copyKeyOf(key)),
        ),
      }))
      observeUploads(memory, step)
      for (const [{ version, keys }, { type }] of takeSettled(updates, effects)) {
        const key = keys.find(photo => (copies.get(copyKeyOf(photo)) ?? 0) < version)
        if (type === 'respond' && key !== undefined)
          return msg('version {version} of a profile was acknowledged before it was copied into photo {key}', {
            version,
            key,
          })
      }
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'copies-disagree',
    title: 'Copies disagree',
    description: 'One join returns two different versions of the same profile.',
    appliesTo: ({ layout }) => layout === 'denormalized',
    check: (_options, { effects }) =>
      effects.some(
        effect => effect.type === 'respond' && effect.response instanceof Map && hasMixedVersions(effect.response),
      ),
  }),
]

const hasMixedVersions = (rows: JoinedRows): boolean =>
  [...groupBy([...rows], ([photo]) => userOf(photo)).values()].some(
    ofUser => new Set(ofUser.map(([, version]) => version).filter(version => version > 0)).size > 1,
  )
