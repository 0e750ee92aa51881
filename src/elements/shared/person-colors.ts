// The colors that stand for people and peers. A name or initials always accompany the color. Contrast and distances are
// checked in test/unit/elements/shared/person-colors.test.ts.

import { type CSSResult, css, unsafeCSS } from 'lit'

interface PersonColor {
  /** On a light background, with white initials. */
  readonly light: string
  /** On a dark background, with dark initials. */
  readonly dark: string
}

/**
 * Red, orange and green are left out, because they mean failure and success. A browser's peers get consecutive colors, so
 * similar ones are kept apart.
 */
export const personColors: readonly PersonColor[] = [
  { light: '#1a66d2', dark: '#62a8ff' },
  { light: '#2e2a1c', dark: '#a8a27e' },
  { light: '#c4237c', dark: '#ff8fc4' },
  { light: '#1c2f80', dark: '#c9d6ff' },
  { light: '#7a3fd6', dark: '#a884ff' },
  { light: '#007a99', dark: '#4fdcf7' },
  { light: '#886f00', dark: '#f0d43c' },
  { light: '#661a66', dark: '#cf62cf' },
]

export const initialsColor: PersonColor = { light: '#ffffff', dark: '#0b1a26' }

/** `.hue-3` sets `--hue` and `--on-hue`. Color values never come from other peers. */
export const personColorStyles: CSSResult = css`${unsafeCSS(
  personColors
    .map(
      ({ light, dark }, index) =>
        `.hue-${index} { --hue: light-dark(${light}, ${dark}); --on-hue: light-dark(${initialsColor.light}, ${initialsColor.dark}); }`,
    )
    .join('\n'),
)}`
