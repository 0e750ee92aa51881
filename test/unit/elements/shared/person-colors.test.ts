// The person colors are legible on light and dark backgrounds, differ from each other, and do not look like a status.

import { describe, expect, test } from 'vitest'
import { tokens } from '../../../../src/diagrams/tokens.ts'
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

  // The success and error backgrounds are tints of these two colors, so they need no separate check.
  test.each(['vermillion', 'green'])('neither has a hue near --%s', name => {
    const status = tokens.cssText.match(new RegExp(`--swarm-${name}, (#\\w{6})`))?.[1] ?? ''
    for (const own of [colour.light, colour.dark]) expect(degreesBetween(own, status)).toBeGreaterThanOrEqual(40)
  })

  test.each(['light', 'dark'] as const)('%s: the color is easy to tell from the others', ground => {
    const { lightness, a, b } = oklabOf(colour[ground])
    for (const other of personColors.filter(other => other !== colour).map(other => oklabOf(other[ground])))
      expect(Math.hypot(lightness - other.lightness, a - other.a, b - other.b)).toBeGreaterThanOrEqual(0.1)
  })
})

test('there is a color for every index that a profile can have', () => {
  expect(personColors).toHaveLength(colorCount)
})

function contrast(one: string, other: string): number {
  const [dark, light] = [luminance(one), luminance(other)].sort((a, b) => a - b)
  return (light! + 0.05) / (dark! + 0.05)
}

/** A weighted sum of a color's linear red, green and blue. */
function weigh(colour: string, weights: readonly number[]): number {
  return weights.reduce((sum, weight, index) => {
    const part = Number.parseInt(colour.slice(1 + 2 * index, 3 + 2 * index), 16) / 255
    return sum + weight * (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4)
  }, 0)
}

/** WCAG 2.2's relative luminance. */
function luminance(colour: string): number {
  return weigh(colour, [0.2126, 0.7152, 0.0722])
}

/** In Oklab, a distance of 0.02 is just noticeable. */
function oklabOf(colour: string): { lightness: number; a: number; b: number } {
  const long = Math.cbrt(weigh(colour, [0.41222, 0.53633, 0.05145]))
  const medium = Math.cbrt(weigh(colour, [0.2119, 0.6807, 0.1074]))
  const short = Math.cbrt(weigh(colour, [0.0883, 0.28172, 0.62998]))
  return {
    lightness: 0.21045 * long + 0.79362 * medium - 0.00407 * short,
    a: 1.978 * long - 2.42859 * medium + 0.45059 * short,
    b: 0.0259 * long + 0.78277 * medium - 0.80868 * short,
  }
}

function degreesBetween(one: string, other: string): number {
  const hueOf = (colour: string) => Math.atan2(oklabOf(colour).b, oklabOf(colour).a)
  return (Math.acos(Math.cos(hueOf(one) - hueOf(other))) * 180) / Math.PI
}
