// Contrast of the collaborator colours on light and dark backgrounds.

import { describe, expect, test } from 'vitest'
import {
  collaboratorColours,
  colourIndexFor,
  initialsColour,
} from '../../../../src/elements/documents/collaborator-colours.ts'

const grounds = { light: '#ffffff', dark: '#11151c' } as const

describe.each(collaboratorColours)('$light and $dark', colour => {
  test.each(['light', 'dark'] as const)(
    '%s: the color and the initials in it have enough contrast (WCAG 1.4.3, 1.4.11)',
    ground => {
      expect(contrast(colour[ground], grounds[ground])).toBeGreaterThanOrEqual(3)
      expect(contrast(colour[ground], initialsColour[ground])).toBeGreaterThanOrEqual(4.5)
    },
  )
})

test('the client ID determines the color, falling back to the next free one', () => {
  expect(colourIndexFor(collaboratorColours.length + 3, new Set())).toBe(3)
  expect(colourIndexFor(collaboratorColours.length + 3, new Set([3, 4]))).toBe(5)
  expect(colourIndexFor(3, new Set(collaboratorColours.keys()))).toBe(3)
})

function contrast(one: string, other: string): number {
  const [dark, light] = [luminance(one), luminance(other)].sort((a, b) => a - b)
  return (light! + 0.05) / (dark! + 0.05)
}

/** WCAG 2.2's relative luminance. */
function luminance(colour: string): number {
  const [red, green, blue] = [1, 3, 5].map(at => {
    const part = Number.parseInt(colour.slice(at, at + 2), 16) / 255
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
  })
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!
}
