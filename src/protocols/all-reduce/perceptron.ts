// A perceptron that classifies digits (Rosenblatt, 1958). It uses integers, so sums do not depend on their order.

export const pixelsPerSide = 5
export const digitCount = 10
const pixelCount = pixelsPerSide * pixelsPerSide
/** One weight for each pixel and digit. */
export const modelSize = digitCount * pixelCount
export const weightMax = 1_000_000

export const untrained: readonly number[] = Array(modelSize).fill(0)

/** Returns the digit with the highest score. */
export function classify(weights: readonly number[], pixels: string): number {
  const scores = Array.from({ length: digitCount }, (_, digit) =>
    [...pixels].reduce((score, pixel, index) => score + (pixel === '1' ? weights[digit * pixelCount + index]! : 0), 0),
  )
  return scores.indexOf(Math.max(...scores))
}

/** The perceptron update: each misclassified example moves weight from the predicted digit to the correct one. */
export function correctionsFor(
  weights: readonly number[],
  examples: readonly { readonly pixels: string; readonly digit: number }[],
): readonly number[] {
  const corrections = [...untrained]
  for (const { pixels, digit } of examples) {
    const prediction = classify(weights, pixels)
    if (prediction === digit) continue
    for (const [index, pixel] of [...pixels].entries()) {
      if (pixel === '0') continue
      corrections[digit * pixelCount + index]! += 1
      corrections[prediction * pixelCount + index]! -= 1
    }
  }
  return corrections
}

export const add = (left: readonly number[], right: readonly number[]): readonly number[] =>
  left.map((value, index) => Math.max(-weightMax, Math.min(weightMax, value + (right[index] ?? 0))))

/** Splits a vector into chunks of nearly equal size. */
export const split = (values: readonly number[], partCount: number): readonly (readonly number[])[] =>
  Array.from({ length: partCount }, (_, part) =>
    values.slice(Math.floor((part * values.length) / partCount), Math.floor(((part + 1) * values.length) / partCount)),
  )

/** A hash that distinguishes different models from the same round. */
export const idOf = (weights: readonly number[]): number =>
  weights.reduce((id, weight) => (31 * id + weight + weightMax) % 2 ** 32, 0)
