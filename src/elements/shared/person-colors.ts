// The colors that stand for people and peers. A name or initials always accompany the color. Contrast is checked in
// test/unit/elements/shared/person-colors.test.ts.

import { type CSSResult, css, unsafeCSS } from 'lit'

interface PersonColor {
  /** On a light background, with white initials. */
  readonly light: string
  /** On a dark background, with dark initials. */
  readonly dark: string
}

export const personColors: readonly PersonColor[] = [
  { light: '#005a8f', dark: '#7cc4f2' },
  { light: '#a84600', dark: '#ffab70' },
  { light: '#00704a', dark: '#6fd9b0' },
  { light: '#9c3674', dark: '#f2a3cf' },
  { light: '#5b3fa8', dark: '#c3b1ff' },
  { light: '#a12626', dark: '#ff9c9c' },
  { light: '#0b6a75', dark: '#7fdce6' },
  { light: '#675700', dark: '#d9c65a' },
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
