// Checks that replicas that have merged the same writes have the same content. The tests use random writes at three
// replicas.

import { expect, test } from 'vitest'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import {
  type ConflictResolution,
  type Content,
  conflictResolutions,
  emptyContent,
  mergeContents,
  valuesOf,
  writeVersion,
} from '../../../../src/protocols/quorum-store/dotted-version-vectors.ts'

const actors = ['n1', 'n2', 'n3']

/** Each replica writes and merges at random; clients have read at any replica. */
function randomContents(resolution: ConflictResolution, seed: number): readonly Content[] {
  const random = new SeededRandom(seed)
  const contents: Content[] = actors.map(() => emptyContent)
  for (let count = 1; count <= 12; count++) {
    const [at, from] = [random.between(0, 2), random.between(0, 2)]
    const value = random.chance(0.2) ? null : `${random.between(1, 4)}`
    const version = { value, dot: { actor: actors[at]!, count }, atMs: random.between(0, 20) }
    contents[at] = writeVersion(contents[at]!, version, contents[from]!.context, resolution)
    if (random.chance(0.4)) contents[from] = mergeContents(contents[from]!, contents[at]!, resolution)
  }
  return contents
}

test.each(conflictResolutions)('merging is commutative, associative and idempotent: %s', resolution => {
  for (let seed = 1; seed <= 200; seed++) {
    const merge = (left: Content, right: Content) => mergeContents(left, right, resolution)
    const [a, b, c] = randomContents(resolution, seed) as [Content, Content, Content]
    expect(merge(a, b), `seed ${seed}`).toEqual(merge(b, a))
    expect(merge(merge(a, b), c), `seed ${seed}`).toEqual(merge(a, merge(b, c)))
    expect(merge(merge(a, b), b), `seed ${seed}`).toEqual(merge(a, b))
  }
})

test('conflicting writes resolve to the latest value, siblings or a set', () => {
  const write = (
    content: Content,
    value: string | null,
    count: number,
    read: Content,
    resolution: ConflictResolution,
  ) => writeVersion(content, { value, dot: { actor: 'n1', count }, atMs: count }, read.context, resolution)
  const valuesWith = (resolution: ConflictResolution, hasRead: boolean) => {
    const first = write(emptyContent, '4', 1, emptyContent, resolution)
    return valuesOf(write(first, '9', 2, hasRead ? first : emptyContent, resolution))
  }
  expect(conflictResolutions.map(resolution => valuesWith(resolution, false))).toEqual([['9'], ['4', '9'], ['4', '9']])
  expect(conflictResolutions.map(resolution => valuesWith(resolution, true))).toEqual([['9'], ['9'], ['4', '9']])
})
