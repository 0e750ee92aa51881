// Checks sharding against other implementations: the Ketama ring, Redis Cluster slots, jump consistent hash and Maglev.

import { membersAfter, pointsOf, positionOf, type RingPoint, ringSize } from '../../src/algorithms/hash-ring.ts'
import { jumpHash, maglevTable, slotOf } from '../../src/protocols/sharding/partitioning.ts'
import { count, type Format, listOf, mapOf, matching, number, objectOf, parseJson, text } from './format.ts'
import { type CaseResult, compare, compareWithin, defineTopic, notCovered } from './topic.ts'

const ketamaFile = objectOf({
  'servers and weights': mapOf(number),
  cases: listOf(objectOf({ key: text, hash: count, server: text })),
})

interface KetamaCase {
  readonly points: readonly RingPoint<string>[]
  readonly key: string
  readonly hash: number
  readonly server: string
}

export const ketamaRing = defineTopic<KetamaCase>({
  files: /^sharding\/ketama\.json$/,
  parse(contents) {
    const { 'servers and weights': weights, cases } = parseJson(contents.toString(), ketamaFile)
    const total = [...weights.values()].reduce((sum, weight) => sum + weight, 0)
    const points = [...weights].flatMap(([server, weight]) =>
      pointsOf(server, 4 * Math.floor((weight / total) * 40 * weights.size)),
    )
    return cases.map(item => ({ ...item, points }))
  },
  check: cases =>
    cases.map(({ key, hash, server, points }) =>
      compare(key, { hash, server }, () => ({ hash: positionOf(key), server: membersAfter(points, hash)[0] })),
    ),
})

export const redisSlots = defineTopic<readonly [key: string, slot: number]>({
  files: /^sharding\/redis-slots\.json$/,
  parse: contents => [...parseJson(contents.toString(), objectOf({ slots: mapOf(count) })).slots],
  check: cases => cases.map(([key, slot]) => compare(key, slot, () => slotOf(key))),
})

const key = matching(/^0x[\da-f]+$/, 'a hexadecimal number')
const extra: Format<readonly [string, number, number]> = (value, path) => {
  const [hex, buckets, bucket] = Array.isArray(value) ? value : []
  return [key(hex, `${path}.0`)[0], count(buckets, `${path}.1`), count(bucket, `${path}.2`)]
}
const jumpFile = objectOf({
  'key -> bucket for n=1,2,3,...': mapOf(listOf(count)),
  'extra(key,n,bucket) computed with the same verified algorithm': listOf(extra),
  balance: objectOf({ 'examples N=1000': mapOf(number) }),
})

/** More take seconds. */
const pointsPerMemberMax = 100

export const jumpHashes = defineTopic<() => CaseResult>({
  files: /^hashing\/jump-and-balance\.json$/,
  parse(contents) {
    const file = parseJson(contents.toString(), jumpFile)
    const rows = [...file['key -> bucket for n=1,2,3,...']]
    const jumps = [
      ...rows.flatMap(([key, buckets]) => buckets.map((bucket, index) => [key, index + 1, bucket] as const)),
      ...file['extra(key,n,bucket) computed with the same verified algorithm'],
    ]
    return [
      ...jumps.map(
        ([key, buckets, bucket]) =>
          () =>
            compare(`${key} of ${buckets}`, bucket, () => jumpHash(BigInt(key), buckets)),
      ),
      ...[...file.balance['examples N=1000']].map(([points, deviation]) => () => {
        const name = `balance of a ring with ${points} points per member`
        if (Number(points) > pointsPerMemberMax) return notCovered(name)
        // One ring is a sample, whose deviation has a standard error of up to 4.5 %.
        return compareWithin(name, deviation, relativeDeviationOfShares(1_000, Number(points)), 0.1 * deviation)
      }),
    ]
  },
  check: cases => cases.map(check => check()),
})

function relativeDeviationOfShares(memberCount: number, pointCount: number): number {
  const members = Array.from({ length: memberCount }, (_, index) => `n${index + 1}`)
  const points = members
    .flatMap(member => pointsOf(member, pointCount))
    .sort((left, right) => left.position - right.position)
  const shares = new Map<string, number>()
  for (const [index, { member, position }] of points.entries()) {
    const arc = (position - points.at(index - 1)!.position + ringSize) % ringSize
    shares.set(member, (shares.get(member) ?? 0) + (arc * memberCount) / ringSize)
  }
  return Math.sqrt([...shares.values()].reduce((sum, share) => sum + (share - 1) ** 2, 0) / memberCount)
}

const maglevFile = objectOf({
  'table size': count,
  'offset and skip': mapOf(listOf(count)),
  table: listOf(text),
  'table without': mapOf(listOf(text)),
})

export const maglevTables = defineTopic<() => CaseResult>({
  files: /^sharding\/maglev\.json$/,
  parse(contents) {
    const file = parseJson(contents.toString(), maglevFile)
    const backends = [...file['offset and skip']].map(([member, [offset, skip]]) => ({
      member,
      offset: offset!,
      skip: skip!,
    }))
    return [['nobody', file.table] as const, ...file['table without']].map(
      ([absent, table]) =>
        () =>
          compare(`without ${absent}`, table, () =>
            maglevTable(
              backends.filter(({ member }) => member !== absent),
              file['table size'],
            ),
          ),
    )
  },
  check: cases => cases.map(check => check()),
})
