// Reads the numbers that authors and readers type, and decides whether an answer is correct.

/** The value of a field in a widget's event. */
export type Outcome = string | number | boolean | null

export const isOutcome = (value: unknown): value is Outcome =>
  value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)

/** Accepts a decimal point or a decimal comma. Null if the text is not a number. */
export function parseNumber(text: string): number | null {
  const plain = text.trim().replace('−', '-').replace(',', '.')
  const number = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(plain) ? Number(plain) : Number.NaN
  return Number.isFinite(number) ? number : null
}

/** Also accepts the language's thousands separator: “1,500” is 1500 in English, and 1.5 in Spanish. */
export function parseTypedNumber(text: string, language: string): number | null {
  const hasDecimalComma = (0.5).toLocaleString(language).includes(',')
  const separator = hasDecimalComma ? '[. ]' : '[, ]'
  const isGrouped = new RegExp(`^[+−-]?[1-9]\\d{0,2}(${separator}\\d{3})+([.,]\\d+)?$`).test(text.trim())
  return parseNumber(isGrouped ? text.replace(new RegExp(`${separator}(?=\\d{3}(\\D|$))`, 'g'), '') : text)
}

/** The margin absorbs rounding errors, so that 0.4 is within 0.1 of 0.3. */
export const isWithin = (given: number, expected: number, tolerance: number): boolean =>
  Math.abs(given - expected) <= tolerance + 4 * Number.EPSILON * Math.max(Math.abs(given), Math.abs(expected))

/** The choices that an outcome makes correct. The value `*` stands for every outcome that no other choice names. */
export function choicesMatching<Choice extends { readonly value: string }>(
  choices: readonly Choice[],
  outcome: Outcome,
): Choice[] {
  const named = choices.filter(({ value }) =>
    typeof outcome === 'number' ? parseNumber(`${value}`) === outcome : `${value}` === `${outcome}`,
  )
  return named.length > 0 ? named : choices.filter(({ value }) => value === '*')
}
