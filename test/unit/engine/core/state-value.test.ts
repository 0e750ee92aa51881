// Property-based tests cover copying, comparing and freezing plain data.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { digest } from '../../../../src/engine/core/state-digest.ts'
import {
  deepClone,
  deepEqual,
  deepFreeze,
  findDifference,
  validateStateValue,
} from '../../../../src/engine/core/state-value.ts'

const { plain: anyPlain } = fc.letrec(tie => ({
  plain: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, undefined, true, false),
    fc.maxSafeInteger(),
    fc.string(),
    fc.uint8Array({ maxLength: 4 }),
    fc.array(tie('plain'), { maxLength: 4 }),
    fc.dictionary(fc.oneof(fc.string(), fc.constant('__proto__')), tie('plain'), { maxKeys: 4, noNullPrototype: true }),
    fc.array(fc.tuple(fc.string(), tie('plain')), { maxLength: 4 }).map(entries => new Map(entries)),
    fc.array(fc.string(), { maxLength: 4 }).map(items => new Set(items)),
  ),
}))

describe('a copy', () => {
  test('equals its original, has its digest, and shares nothing with it', () => {
    fc.assert(
      fc.property(anyPlain, value => {
        const copy = deepClone(value)
        expect(deepEqual(copy, value)).toBe(true)
        expect(digest(copy)).toBe(digest(value))
        expect(copy).toEqual(value)
        expect(sharedPart(copy, value)).toBe(false)
      }),
    )
  })

  test('preserves a field named __proto__ without changing the prototype', () => {
    const stranger: unknown = JSON.parse('{ "__proto__": { "isAdmin": true } }')
    const copy = deepClone(stranger) as { readonly isAdmin?: boolean }
    expect(Object.keys(copy as object)).toEqual(['__proto__'])
    expect(copy.isAdmin).toBeUndefined()
  })
})

describe('equality', () => {
  test('agrees with digest equality', () => {
    fc.assert(
      fc.property(anyPlain, anyPlain, (left, right) => deepEqual(left, right) === (digest(left) === digest(right))),
    )
  })

  test.each<[unknown, unknown]>([
    [[], {}],
    [{}, []],
    [new Map(), new Set()],
    [new Set(), new Map()],
    [{}, new Map()],
    [new Map(), {}],
    [new Uint8Array(1), [0]],
    [{}, new Uint8Array(0)],
    [null, {}],
    [{}, null],
    [{ a: undefined }, { b: undefined }],
    [{ a: undefined }, {}],
    [new Map([['a', undefined]]), new Map([['b', undefined]])],
    [new Set(['a']), new Set(['b'])],
    [Uint8Array.of(1), Uint8Array.of(2)],
    [[1], [1, 2]],
    [1, '1'],
    [{ toString: 1 }, {}],
  ])('does not hold between %o and %o', (left, right) => {
    expect(deepEqual(left, right)).toBe(false)
  })

  test.each<[string, unknown, unknown]>([
    ['', 1, 2],
    ['.term', { name: 'n1', term: 1 }, { name: 'n1', term: 2 }],
    ['.role.votes.n2', { role: { votes: new Map([['n2', 1]]) } }, { role: { votes: new Map([['n2', 2]]) } }],
    ['.log.1.bytes.0', { log: [0, { bytes: Uint8Array.of(1) }] }, { log: [0, { bytes: Uint8Array.of(2) }] }],
    ['.seen', { seen: new Set([1]) }, { seen: new Set([2]) }],
    ['.log', { log: [1] }, { log: [1, 2] }],
  ])('reports the first difference at "%s"', (path, left, right) => {
    expect(findDifference(left, right)).toBe(path)
  })
})

describe('freezing', () => {
  test('reaches nested records and lists, including those in maps', () => {
    const inner = { list: [1] }
    const value = deepFreeze({ map: new Map([['key', inner]]), bytes: Uint8Array.of(1) })
    expect(() => ((inner as { list: unknown }).list = [])).toThrow(TypeError)
    expect(() => inner.list.push(2)).toThrow(TypeError)
    expect(() => ((value as { bytes: unknown }).bytes = null)).toThrow(TypeError)
  })

  test('returns its argument', () => {
    const value = { a: [1] }
    expect(deepFreeze(value)).toBe(value)
    expect(deepFreeze(7)).toBe(7)
  })
})

describe('validation', () => {
  test('accepts all plain data', () => {
    fc.assert(fc.property(anyPlain, value => validateStateValue(value) === null))
  })

  test.each<[string, unknown]>([
    ['node.at: 0.5 is not a safe integer', { at: 0.5 }],
    ['node.at: NaN is not a safe integer', { at: Number.NaN }],
    ['node.at: 9007199254740992 is not a safe integer', { at: 2 ** 53 }],
    ['node.votes.n1: a function is not plain data', { votes: new Map([['n1', () => {}]]) }],
    ['node.queue.1: a bigint is not plain data', { queue: [1, 2n] }],
    ['node.tag: a symbol is not plain data', { tag: Symbol('tag') }],
    ['node.since: an instance of a class is not plain data', { since: new Date(0) }],
    ['node.seen: map keys and set items must be scalars', { seen: new Set([{ name: 'n1' }]) }],
    ['node.seen.key: 0.5 is not a safe integer', { seen: new Set([0.5]) }],
    ['node.words: an instance of a class is not plain data', { words: new Uint16Array(1) }],
    ['node.votes: map keys and set items must be scalars', { votes: new Map([[{ name: 'n1' }, 1]]) }],
  ])('reports "%s"', (reason, value) => {
    expect(validateStateValue(value, 'node')).toBe(reason)
  })
})

/** Whether two values hold one and the same container somewhere. */
function sharedPart(left: unknown, right: unknown): boolean {
  const known = new Set(containersOf(right))
  return containersOf(left).some(part => known.has(part))
}

function containersOf(value: unknown): object[] {
  if (typeof value !== 'object' || value === null) return []
  if (value instanceof Uint8Array) return [value]
  const parts = value instanceof Map ? [...value.values()] : value instanceof Set ? [...value] : Object.values(value)
  return [value, ...parts.flatMap(containersOf)]
}
