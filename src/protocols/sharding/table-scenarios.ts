// Scenarios for compound keys and joins. Every message takes 10 ms, so a request's latency shows its number of rounds.

import { networkLatency, type PeerId, peerId, type Scenario, type ScriptLine } from '../../protocol.ts'
import { hasTables, type ShardingOptions } from './options.ts'
import type { Sharding } from './schemas.ts'
import { tableUsers } from './workload.ts'

const [n2, n3, n4] = [peerId('n2'), peerId('n3'), peerId('n4')]

const fourShards = { nodeCount: 4, durationMs: 4_000, setupAtMs: 1_400, network: networkLatency(10, 10) } as const

const writeAt = (atMs: number, key: string, version = 1): ScriptLine<Sharding> => ({
  atMs,
  node: n2,
  request: { type: 'upload', key, version },
})
const queryAt = (
  atMs: number,
  node: PeerId,
  type: 'rangeQuery' | 'join',
  first: string,
  last: string,
): ScriptLine<Sharding> => ({
  atMs,
  node,
  request: { type, first, last },
})
const writeAll = (keys: readonly string[]) => keys.map((key, index) => writeAt(10 + 40 * index, key))

const otherPhotos = ['Ana/05-02', 'Ana/05-09', 'Cleo/04-28', 'Cleo/05-02']
const photos = [...otherPhotos, 'Lena/04-28', 'Lena/05-02', 'Lena/05-14', 'Lena/05-30']

// Compound keys

const lenaInMay = [...writeAll(photos), queryAt(1_500, n4, 'rangeQuery', 'Lena/05-01', 'Lena/05-31')]

/** Mia takes six photos a month for four months. */
const busyUser = (keyOf: (month: string, day: string) => string) =>
  writeAll([
    ...photos,
    ...['03', '04', '05', '06'].flatMap(month => ['03', '08', '13', '18', '23', '28'].map(day => keyOf(month, day))),
  ])

const keyScenarios: readonly Scenario<Sharding, ShardingOptions>[] = [
  {
    name: 'whole-key-hashed',
    title: 'Hashing user and date',
    description:
      'Each photo’s key is its user and its date, and the hash of that whole key chooses the shard. A client will ask n4 for Lena’s photos from May.',
    ...fourShards,
    options: { layout: 'scattered' },
    script: lenaInMay,
    keyMoments: [
      {
        name: 'one-user-everywhere',
        title: 'Scatter-gather',
        caption:
          '{Lena}’s three photos from May are on three shards. {n4} cannot compute which shards have matching rows, so it must query all of them.',
        when: { node: n4, receives: 'listPartReply' },
        count: 3,
        isOpening: true,
      },
    ],
  },
  {
    name: 'compound-key',
    title: 'Compound key',
    description:
      'Photos have a compound key. The user is the partition key, whose hash chooses the shard, and the date is the sort key. A client will ask n4 for Lena’s photos from May.',
    ...fourShards,
    options: { layout: 'compound' },
    script: [...lenaInMay, queryAt(2_500, n4, 'rangeQuery', 'A', 'Zz')],
    keyMoments: [
      {
        name: 'one-user-one-shard',
        title: 'One shard',
        caption:
          'All of {Lena}’s photos are on {n1}, ordered by the sort key. The query names the partition key, so {n4} contacts one shard, which reads adjacent rows.',
        when: { node: n4, receives: 'listPartReply' },
        isOpening: true,
      },
      {
        name: 'across-partitions',
        title: 'All users',
        caption:
          'The next query covers all users. Partition keys are hashed, so a query that does not name exactly one must still visit every shard.',
        when: { node: n4, receives: 'listPartReply' },
        count: 3,
      },
    ],
  },
  {
    name: 'hot-partition',
    title: 'Compound key: hot spot',
    description: 'The partition key is the user. Three users have a few photos each, and Mia is about to upload 24.',
    ...fourShards,
    setupAtMs: 325,
    options: { layout: 'compound' },
    script: busyUser((month, day) => `Mia/${month}-${day}`),
    keyMoments: [
      {
        name: 'one-partition-one-shard',
        title: 'Hot spot',
        caption:
          'All of {Mia}’s photos have the same partition key, so {n3} takes every write and becomes a hot spot. More servers would not help, because a partition key is never split.',
        when: { node: n2, receives: 'storeReply' },
        count: 30, // Cleo's two photos belong to n2 itself.
        isOpening: true,
      },
    ],
  },
  {
    name: 'bucketed-partition',
    title: 'Compound key: time buckets',
    description:
      'Mia is about to upload 24 photos from four months. Her partition key now includes the month, and her sort key is the day.',
    ...fourShards,
    setupAtMs: 325,
    options: { layout: 'compound' },
    script: [
      ...busyUser((month, day) => `Mia ${month}/${day}`),
      queryAt(2_000, n4, 'rangeQuery', 'Mia 03/01', 'Mia 06/30'),
    ],
    keyMoments: [
      {
        name: 'months-spread-out',
        title: 'Buckets',
        caption:
          'Each month is hashed separately, and here the four land on four shards. In return, a query across months visits several shards, and the current month still takes all of {Mia}’s new writes.',
        when: { node: n4, receives: 'listPartReply' },
        count: 3,
        isOpening: true,
      },
    ],
  },
]

// Joins

const joinThenUpdate = [
  ...writeAll(['Ana', 'Cleo', 'Lena', ...photos]),
  queryAt(1_500, n2, 'join', 'A', 'Zz'),
  writeAt(2_000, 'Lena', 2),
]

const joinScenarios: readonly Scenario<Sharding, ShardingOptions>[] = [
  {
    name: 'cross-shard-join',
    title: 'Cross-shard join',
    description:
      'Profiles and photos are two tables, and each row is placed by the hash of its own key. A client will ask n2 to join every photo with its user’s profile.',
    ...fourShards,
    options: { layout: 'scattered' },
    script: joinThenUpdate,
    keyMoments: [
      {
        name: 'profiles-elsewhere',
        title: 'Scan',
        caption:
          '{n2} has scanned every shard for photos. Most photos are not on the same shard as their user’s profile, so {n2} must now look up three profiles.',
        when: { node: n2, receives: 'listPartReply' },
        count: 3,
      },
      {
        name: 'two-round-join',
        title: 'Join',
        caption:
          'The join took two round trips, because the lookups depend on the result of the scan. The number of lookups grows with the number of users in the result.',
        when: { node: n2, emits: 'joined' },
        isOpening: true,
      },
      {
        name: 'one-row-updated',
        title: 'Update',
        caption: '{Lena} updates her profile. It is stored only once, so the update writes a single row.',
        when: { node: n2, receives: 'storeReply' },
      },
    ],
  },
  {
    name: 'co-located-join',
    title: 'Join with co-location',
    description:
      'Profiles and photos are both sharded by user, which is the join key. A client will ask n2 to join every photo with its user’s profile.',
    ...fourShards,
    options: { layout: 'compound' },
    script: joinThenUpdate,
    keyMoments: [
      {
        name: 'each-shard-joins',
        title: 'Local joins',
        caption:
          'With co-location, every photo is on the same shard as its user’s profile. Each shard joins its own rows, so one round trip is enough.',
        when: { node: n2, emits: 'joined' },
        isOpening: true,
      },
      {
        name: 'still-one-row',
        title: 'Update',
        caption:
          '{Lena}’s profile update still writes a single row. The limitation is that photos can be placed by only one key, so a join on any other key would cross shards.',
        when: { node: n2, receives: 'storeReply' },
      },
    ],
  },
  {
    name: 'denormalized-join',
    title: 'Join with denormalization',
    description:
      'Rows are scattered, but each photo stores a copy of its user’s profile, shown by its version. A client will ask n2 for every photo with its profile.',
    ...fourShards,
    options: { layout: 'denormalized' },
    script: [
      ...joinThenUpdate,
      writeAt(3_000, 'Lena', 3),
      { atMs: 3_035, fault: { type: 'cut', from: n2, to: n3 } },
      queryAt(3_100, n4, 'join', 'A', 'Zz'),
      { atMs: 3_300, fault: { type: 'heal' } },
    ],
    keyMoments: [
      {
        name: 'no-lookups',
        title: 'No lookups',
        caption: 'With denormalization, each photo already contains the profile, so the query takes one round trip.',
        when: { node: n2, emits: 'joined' },
      },
      {
        name: 'update-fans-out',
        title: 'Update',
        caption:
          'The cost has moved to the writes. To update {Lena}’s profile, {n2} wrote the profile, scanned every shard for her photos, and then rewrote all four copies.',
        when: { node: n2, emits: 'updatedCopies' },
        isOpening: true,
      },
      {
        name: 'copies-disagree',
        title: 'Stale copies',
        caption:
          'During {Lena}’s next update, the link to {n3} fails. Until {n2}’s retry gets through, a query returns version 3 of her profile with two photos and version 2 with the others.',
        when: { node: n4, emits: 'joined' },
      },
    ],
  },
]

/** The scenarios about keys use the same layouts as those about joins, but they store no profiles. */
export const isAboutKeys = (options: ShardingOptions, scenario: string): boolean =>
  hasTables(options) && keyScenarios.some(({ name }) => name === scenario)

export const isAboutJoins = (options: ShardingOptions, scenario: string): boolean =>
  hasTables(options) && !isAboutKeys(options, scenario)

export const tableScenarios: readonly Scenario<Sharding, ShardingOptions>[] = [
  ...keyScenarios,
  ...joinScenarios,
  {
    name: 'tables',
    title: 'Random workload on tables',
    description: 'Four clients write profiles and photos, and send range queries and joins to four shards.',
    nodeCount: 4,
    durationMs: 5_000,
    saveMs: [0, 5],
    options: { layout: 'denormalized' },
    workload: tableUsers,
  },
]
