// Changes plain data in one place. The result often fits the schema of the original, but no longer its invariants.

import { estimatedBytes } from '../../../../src/engine/core/estimated-bytes.ts'
import { groupBy } from '../../../../src/engine/core/group-by.ts'
import { uintMax } from '../../../../src/engine/core/schema.ts'
import type { Random } from '../../../../src/engine/core/seeded-random.ts'
import { deepClone } from '../../../../src/engine/core/state-value.ts'

/** A part of a value. All items of a list, map or set have one `path`. */
interface Part {
  readonly path: string
  readonly value: unknown
  replace(value: unknown): void
}

const extremeNumbers = [0, 1, -1, 64, 30_000_000, 2 ** 31 - 1, 2 ** 40, uintMax, -uintMax]
const unusualTexts = ['', '__proto__', 'constructor', 'n30000000', '30000000']
/** For values without a schema, such as commands and the operations of clients. */
const otherTypes: unknown[] = [null, 30_000_000, '', [], [null], {}, { toString: 0 }, { length: 30_000_000 }]
/** Enough to show exponential work. */
const repeatedItems = 40
/** That large inputs take long is known. */
const addedBytesMax = 50_000

/** Each field is as likely to change as any other, however many items have it. `example` supplies plausible values. */
export function mutated<T>(original: T, example: unknown, random: Random): T {
  const root = { value: deepClone(original) }
  const parts = [...partsOf(root, '')]
  const field = random.pick([...groupBy(parts, ({ path }) => path).values()])
  const part = random.pick(field)
  const others = [...(random.chance(0.5) ? parts : partsOf(example, ''))].map(({ value }) => value)
  const replacement = deepClone(changed(part.value, others, random))
  const replaced = random.pick([[part], [part], field, parts.filter(({ value }) => value === part.value)])
  if (estimatedBytes(replacement) * replaced.length > addedBytesMax) return original
  for (const { replace } of replaced) replace(deepClone(replacement))
  return root.value
}

function changed(value: unknown, others: readonly unknown[], random: Random): unknown {
  const similar = random.pick([value, ...others.filter(other => value === null || typeof other === typeof value)])
  if (random.chance(0.2)) return random.pick(otherTypes)
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number') return random.pick([...extremeNumbers, value - 1, value + 1, similar])
  if (typeof value === 'string') return random.chance(0.8) ? similar : random.pick(unusualTexts)
  if (value instanceof Uint8Array) return value.map(() => random.pick([0, 255]))
  if (value instanceof Map) return new Map(changedItems([...value], random))
  if (value instanceof Set) return new Set(changedItems([...value], random))
  return Array.isArray(value) && value.length > 0 ? changedItems(value, random) : similar
}

function changedItems<T>(items: readonly T[], random: Random): T[] {
  const repeated = Array.from({ length: items.length && repeatedItems }, () => random.pick(items))
  return random.pick([[], items.slice(1), items.slice(0, -1), random.shuffle(items), repeated])
}

function* partsOf(container: unknown, path: string): Generator<Part> {
  for (const part of childrenOf(container, path)) {
    yield part
    yield* partsOf(part.value, part.path)
  }
}

function childrenOf(container: unknown, path: string): Part[] {
  if (typeof container !== 'object' || container === null || container instanceof Uint8Array) return []
  if (container instanceof Map)
    return [...container].flatMap(([key, value]): Part[] => [
      { path: `${path}.value`, value, replace: other => container.set(key, other) },
      { path: `${path}.key`, value: key, replace: other => container.set(other, value) },
    ])
  if (container instanceof Set)
    return [...container].map(value => ({ path: `${path}.item`, value, replace: other => container.add(other) }))
  return Object.entries(container).map(([name, value]) => ({
    path: `${path}.${Array.isArray(container) ? 'item' : name}`,
    value,
    replace: other => Reflect.set(container, name, other),
  }))
}
