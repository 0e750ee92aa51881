// The colors that stand for people and peers. A name or initials always accompany the color. Contrast and distances are
// checked in test/unit/elements/shared/person-colors.test.ts.

import { type CSSResult, css, unsafeCSS } from 'lit'

interface PersonColor {
  /** On a light background, with white initials. */
  readonly light: string
  /** On a dark background, with dark initials. */
  readonly dark: string
}

/** Red, orange and green are left out, because they mean failure and success. */
export const personColors: readonly PersonColor[] = [
  { light: '#1a66d2', dark: '#62a8ff' },
  { light: '#886f00', dark: '#f0d43c' },
  { light: '#b82a9c', dark: '#ff8ae0' },
  { light: '#007a99', dark: '#4fdcf7' },
  { light: '#7a3fd6', dark: '#a884ff' },
  { light: '#524410', dark: '#b5a565' },
  { light: '#1c2f80', dark: '#c9d6ff' },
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
