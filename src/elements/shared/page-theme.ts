// Finds out whether the page around an element is light or dark. Many pages never declare a `color-scheme`, and a slide
// or a banner can differ from the rest of its page, so the colors that the page really shows decide.

import { ancestorsOf, darkSystemQuery } from './surroundings.ts'

type Theme = 'light' | 'dark'

/** Returns null if the `color-scheme` that the element inherits already matches its surroundings. */
export function themeToImpose(element: HTMLElement): Theme | null {
  const styles = stylesAround(element)
  const shown = shownTheme(styles)
  return shown === declaredTheme(styles[0]?.colorScheme ?? '') ? null : shown
}

/** The color behind the element. Null if the page sets none, or if its text suggests that something else covers that color. */
export function backgroundBehind(element: HTMLElement): string | null {
  const styles = stylesAround(element)
  const color = styles.map(({ backgroundColor }) => backgroundColor).find(color => themeOfBackground(color) !== null)
  return color !== undefined && themeOfBackground(color) === shownTheme(styles) ? color : null
}

const stylesAround = (element: HTMLElement): CSSStyleDeclaration[] =>
  ancestorsOf(element)
    .slice(1)
    .map(ancestor => getComputedStyle(ancestor))

/** Null if the background is mostly transparent. */
function themeOfBackground(color: string): Theme | null {
  const { lightness, alpha } = parseColor(color)
  if (alpha <= 0.5) return null
  return lightness < 0.5 ? 'dark' : 'light'
}

function declaredTheme(colorScheme: string): Theme | null {
  const [allowsLight, allowsDark] = [colorScheme.includes('light'), colorScheme.includes('dark')]
  if (allowsDark && (!allowsLight || matchMedia(darkSystemQuery).matches)) return 'dark'
  return allowsLight ? 'light' : null
}

/**
 * The nearest ancestor that sets a background or a telling text color decides. The text color covers backgrounds that
 * we cannot see, such as an image or a layer behind a slide. The root always has one, which follows its color scheme.
 */
function shownTheme(styles: readonly CSSStyleDeclaration[]): Theme | null {
  for (const [index, { backgroundColor, color }] of styles.entries()) {
    const theme = themeOfBackground(backgroundColor)
    if (theme !== null) return theme
    if (color === styles[index + 1]?.color) continue
    const { lightness } = parseColor(color)
    if (lightness > 0.7) return 'dark'
    if (lightness < 0.3) return 'light'
  }
  return null
}

/** Parses a computed color, such as `rgb(0, 0, 0)`, `oklch(0.2 0 0 / 0.5)` or `color(srgb 0 0 0)`. Both results are 0 to 1. */
function parseColor(color: string): { readonly lightness: number; readonly alpha: number } {
  const numbers = color.match(/(?<=[( ])-?\d[\d.e-]*/g)?.map(Number) ?? []
  const [first = Number.NaN, second = 0, third = 0, alpha = numbers.length === 0 ? 0 : 1] = numbers
  if (color.startsWith('ok')) return { lightness: first, alpha }
  if (color.startsWith('l')) return { lightness: first / 100, alpha }
  const luma = 0.3 * first + 0.59 * second + 0.11 * third
  return { lightness: color.startsWith('rgb') ? luma / 255 : luma, alpha }
}
