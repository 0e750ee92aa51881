// Each example separates its consistency model from all weaker ones, and a reader's edits always leave a well-formed
// history.

import { expect, test } from 'vitest'
import {
  allowedBy,
  type ComparedModel,
  comparedModels,
  consistencyModels,
  examples,
  type ReadOrWrite,
  smallestSeparatingHistory,
} from '../../../../../src/elements/calculators/consistency/consistency-models.ts'
import { moved, resized, withNextValue } from '../../../../../src/elements/calculators/consistency/operation-changes.ts'
import { clients } from '../../../../../src/elements/calculators/consistency/timed-operation.ts'

const sessionGuarantees = consistencyModels.slice(3)

test.each(consistencyModels)('the example for %s violates only that model and stronger ones', name => {
  const stronger = consistencyModels.slice(0, Math.min(3, consistencyModels.indexOf(name)))
  expect(consistencyModels.filter(model => !allowedBy(examples[name]).has(model))).toEqual([...stronger, name])
})

test('finds a minimal history that separates any two models', () => {
  const verdictsOn = (operations: readonly ReadOrWrite[]) =>
    new Set<ComparedModel>(allowedBy(operations)).add('eventual')
  const shortHistories = historiesUpTo(4).map(operations => ({
    size: operations.length,
    allowed: verdictsOn(operations),
  }))
  for (const one of comparedModels) {
    expect(smallestSeparatingHistory(one, one)).toBeNull()
    for (const other of comparedModels.filter(model => model !== one)) {
      const { operations, allowing, forbidding } = smallestSeparatingHistory(one, other)!
      expect([one, other].filter(model => verdictsOn(operations).has(model))).toEqual([allowing])
      expect(forbidding).toBe(allowing === one ? other : one)
      const sizes = shortHistories
        .filter(({ allowed }) => allowed.has(one) !== allowed.has(other))
        .map(({ size }) => size)
      expect(operations.length, `${one}, ${other}`).toBe(Math.min(5, ...sizes))
    }
  }
})

/** All in which a read returns 0 or an earlier write, except for the names of clients and numbers. Overlaps only allow more. */
function historiesUpTo(size: number, before: readonly ReadOrWrite[] = []): readonly (readonly ReadOrWrite[])[] {
  if (before.length === size) return [before]
  const times = { start: 2 * before.length, end: 2 * before.length + 1 }
  const next = clients.slice(0, new Set(before.map(({ client }) => client)).size + 1).flatMap(client =>
    (['x', 'y'] as const).slice(0, before.length + 1).flatMap((key): ReadOrWrite[] => {
      const written = before.filter(one => one.type === 'write' && one.key === key).map(({ value }) => value)
      const reads = [0, ...written].map(value => ({ client, key, type: 'read' as const, value, ...times }))
      return [...reads, { client, key, type: 'write', value: written.length + 1, ...times }]
    }),
  )
  return [before, ...next.flatMap(operation => historiesUpTo(size, [...before, operation]))]
}

test('overlapping operations may take effect in any order', () => {
  const [write, read] = examples.linearizable as [ReadOrWrite, ReadOrWrite]
  const overlapping = [write, { ...read, start: write.end }]
  expect(allowedBy(overlapping).size).toBe(consistencyModels.length)
})

test('a bar stays between its neighbors, however far it is moved or stretched', () => {
  const [first, second] = examples.readYourWrites as [ReadOrWrite, ReadOrWrite]
  expect(moved([first, second], 0, 100)[0]).toMatchObject({ start: 7, end: 11 })
  expect(moved([first, second], 0, -100)[0]).toMatchObject({ start: 0, end: 4 })
  expect(resized([first, second], 0, 100)[0]).toMatchObject({ start: 4, end: 11 })
  expect(resized([first, second], 1, -100)[1]).toMatchObject({ start: 12, end: 13 })
})

test('cycling values changes a read, but not a write', () => {
  const changed = withNextValue(examples.readYourWrites, 1)
  expect(changed[1]!.value).toBe(1)
  expect(withNextValue(changed, 1)).toEqual(examples.readYourWrites)
  expect(withNextValue(examples.readYourWrites, 0)).toBe(examples.readYourWrites)
  expect(sessionGuarantees.every(model => allowedBy(changed).has(model))).toBe(true)
})
