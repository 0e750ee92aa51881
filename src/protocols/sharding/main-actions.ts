// The main actions of the sharding lab.

import { type MainAction, msg, type PeerId } from '../../protocol.ts'
import { hasTables, type ShardingOptions } from './options.ts'
import type { ShardingNode } from './protocol.ts'
import { isAboutJoins, isAboutKeys } from './table-scenarios.ts'
import { isPhotoRow } from './tables.ts'
import { photoNames } from './workload.ts'

const batchSize = 12
/** The stride spreads each batch over the alphabet, which matters for range partitioning. All keys fit on one node. */
const keys = ['', ' 2', ' 3', ' 4'].flatMap(suffix =>
  photoNames.map((_, index) => photoNames[(index * 5) % photoNames.length] + suffix),
)

/** Keys that no shard has yet, for as long as there are any. */
function nextBatch(nodes: ReadonlyMap<PeerId, ShardingNode>): readonly string[] {
  const isNew = (key: string) => [...nodes.values()].every(({ saved }) => !saved.keys.has(key))
  return [...keys.filter(isNew), ...keys].slice(0, batchSize)
}

const keyValueActions: readonly MainAction<ShardingNode, ShardingOptions>[] = [
  {
    label: msg('Write 12 keys'),
    precededBy: ({ id, nodes }) =>
      nextBatch(nodes)
        .slice(1)
        .map(key => ({ node: id, request: { type: 'upload', key, version: 1 } })),
    request: 'upload',
    values: ({ nodes }) => ({ key: nextBatch(nodes)[0], version: 1 }),
    describeResponse: (_response, { key }) => ({
      sentence: msg('The last key, {key}, has reached its shard.', { key }),
    }),
  },
  {
    label: msg('Run a range query'),
    request: 'rangeQuery',
    values: () => ({ first: 'A', last: 'Cz' }),
    describeResponse: ({ keys, askedCount }) => ({
      sentence: msg('Keys from A to C: {count}. Other shards queried: {askedCount}.', {
        count: keys.length,
        askedCount,
      }),
    }),
  },
  { label: msg('Crash a shard'), target: ({ saved }) => saved.keys.size, fault: 'crash', isToggle: true },
]

const users = ['Ana', 'Lena', 'Mia']

const latestVersionOf = (key: string, nodes: ReadonlyMap<PeerId, ShardingNode>): number =>
  Math.max(0, ...[...nodes.values()].map(({ saved }) => saved.keys.get(key) ?? 0))

/** The users take turns, and each new photo is dated one day later. */
function nextPhoto(nodes: ReadonlyMap<PeerId, ShardingNode>): { readonly user: string; readonly key: string } {
  const { size } = new Set([...nodes.values()].flatMap(({ saved }) => [...saved.keys.keys()].filter(isPhotoRow)))
  const user = users[size % users.length]!
  return { user, key: `${user}/07-${String(1 + (size % 31)).padStart(2, '0')}` }
}

const addPhoto = {
  label: msg('Add a photo'),
  request: 'upload',
  values: ({ nodes }) => ({ key: nextPhoto(nodes).key, version: 1 }),
  describeResponse: (_response, { key }) => ({ sentence: msg('Photo {key} has reached its shard.', { key }) }),
} satisfies MainAction<ShardingNode, ShardingOptions>

const rangeQuery = {
  request: 'rangeQuery',
  // The emptiest shard is the least likely to answer from its own rows, which would hide the query's cost.
  target: ({ saved }) => -saved.keys.size,
  describeResponse: ({ keys, askedCount }) => ({
    sentence: msg('Photos found: {count}. Other shards queried: {askedCount}.', {
      count: keys.filter(isPhotoRow).length,
      askedCount,
    }),
  }),
} satisfies Partial<MainAction<ShardingNode, ShardingOptions>>

const compoundKeyActions: readonly MainAction<ShardingNode, ShardingOptions>[] = [
  addPhoto,
  { ...rangeQuery, label: msg('Query one user'), values: () => ({ first: 'Lena/01-01', last: 'Lena/12-31' }) },
  { ...rangeQuery, label: msg('Query all users'), values: () => ({ first: 'A', last: 'Zz' }) },
]

const joinActions: readonly MainAction<ShardingNode, ShardingOptions>[] = [
  {
    ...addPhoto,
    precededBy({ id, nodes }) {
      const { user } = nextPhoto(nodes)
      return latestVersionOf(user, nodes) > 0 ? [] : [{ node: id, request: { type: 'upload', key: user, version: 1 } }]
    },
  },
  {
    label: msg('Run a join'),
    request: 'join',
    values: () => ({ first: 'A', last: 'Zz' }),
    describeResponse: ({ size: count }: ReadonlyMap<string, number>) => ({
      sentence: msg('The join returned {count, plural, one {1 row} other {{count} rows}}.', { count }),
    }),
  },
  {
    label: msg('Update a profile'),
    request: 'upload',
    values: ({ nodes }) => ({ key: 'Lena', version: latestVersionOf('Lena', nodes) + 1 }),
    describeResponse: (_response, { key, version }) => ({
      sentence: msg('{key}’s profile is now at version {version}.', { key, version }),
    }),
  },
]

export const mainActions: readonly MainAction<ShardingNode, ShardingOptions>[] = [
  ...keyValueActions.map(action => ({ ...action, appliesTo: (options: ShardingOptions) => !hasTables(options) })),
  ...compoundKeyActions.map(action => ({ ...action, appliesTo: isAboutKeys })),
  ...joinActions.map(action => ({ ...action, appliesTo: isAboutJoins })),
]
