// Contrast of the person colors on light and dark backgrounds.

import { describe, expect, test } from 'vitest'
import { initialsColor, personColors } from '../../../../src/elements/shared/person-colors.ts'
import { colorCount } from '../../../../src/services/page/person.ts'

const grounds = { light: '#ffffff', dark: '#11151c' } as const

describe.each(personColors)('$light and $dark', colour => {
  test.each(['light', 'dark'] as const)(
    '%s: the color and the initials in it have enough contrast (WCAG 1.4.3, 1.4.11)',
    ground => {
      expect(contrast(colour[ground], grounds[ground])).toBeGreaterThanOrEqual(3)
      expect(contrast(colour[ground], initialsColor[ground])).toBeGreaterThanOrEqual(4.5)
    },
  )
})

test('there is a color for every index that a profile can have', () => {
  expect(personColors).toHaveLength(colorCount)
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
