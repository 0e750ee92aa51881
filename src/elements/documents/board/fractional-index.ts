// Fractional indexing: orders cards by strings between which there is always another, so that moving a card changes
// only that card. The strings are base 62 fractions without the point, as in Figma's "Realtime editing of ordered
// sequences".

const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
const middleDigit = digits[digits.length / 2]!

/** Longer ones come from too many insertions in one place, or from a malicious peer. */
export const fractionalIndexLengthMax = 100

/** Rejects a trailing zero, since no index would fit directly before it. */
export const isFractionalIndex = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= fractionalIndexLengthMax && /^[0-9A-Za-z]*[1-9A-Za-z]$/.test(value)

/**
 * Pass an empty `before` for the start of the list and a null `after` for its end. Returns null if there is no room, in
 * which case all cards need new indices.
 */
export function fractionalIndexBetween(before: string, after: string | null): string | null {
  if (after !== null && before >= after) return null
  const order = shortestBetween(before, after)
  return order.length <= fractionalIndexLengthMax ? order : null
}

/** Returns evenly spaced indices. */
export function evenFractionalIndices(count: number): readonly string[] {
  const step = digits.length ** 3 / (count + 1)
  return Array.from({ length: count }, (_, index) => toFractionalIndex(Math.floor((index + 1) * step)))
}

function shortestBetween(before: string, after: string | null): string {
  if (after !== null) {
    let same = 0
    while (same < after.length && (before[same] ?? digits[0]) === after[same]) same++
    if (same > 0) return after.slice(0, same) + shortestBetween(before.slice(same), after.slice(same))
  }
  const low = before === '' ? 0 : digits.indexOf(before[0]!)
  const high = after === null ? digits.length : digits.indexOf(after[0]!)
  if (high - low > 1) return digits[digitIndexBetween(before, after, low, high)]!
  if (after !== null && after.length > 1) return after[0]!
  return digits[low]! + shortestBetween(before.slice(1), null)
}

/** At either end of the list, stays close to the neighbor, because most cards are added there. */
function digitIndexBetween(before: string, after: string | null, low: number, high: number): number {
  if (before === '' && after === null) return digits.indexOf(middleDigit)
  if (after === null) return low + 1
  return before === '' ? high - 1 : Math.floor((low + high) / 2)
}

function toFractionalIndex(thousandths: number): string {
  const base = digits.length
  const places = [thousandths / base ** 2, thousandths / base, thousandths].map(
    part => digits[Math.floor(part) % base]!,
  )
  return places.join('').replace(/0+$/, '')
}
