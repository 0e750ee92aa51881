// Assigns colors to collaborators by client ID. A name or initials always accompany the color. Contrast is checked in
// test/unit/elements/documents/collaborator-colours.test.ts.

import { type CSSResult, css, unsafeCSS } from 'lit'

export interface CollaboratorColour {
  /** On a light background, with white initials. */
  readonly light: string
  /** On a dark background, with dark initials. */
  readonly dark: string
}

export const collaboratorColours: readonly CollaboratorColour[] = [
  { light: '#005a8f', dark: '#7cc4f2' },
  { light: '#a84600', dark: '#ffab70' },
  { light: '#00704a', dark: '#6fd9b0' },
  { light: '#9c3674', dark: '#f2a3cf' },
  { light: '#5b3fa8', dark: '#c3b1ff' },
  { light: '#a12626', dark: '#ff9c9c' },
  { light: '#0b6a75', dark: '#7fdce6' },
  { light: '#675700', dark: '#d9c65a' },
]

export const initialsColour: CollaboratorColour = { light: '#ffffff', dark: '#0b1a26' }

/** Gives a client the same color on every page. If that color is taken, uses the next free one. */
export function colourIndexFor(client: number, taken: ReadonlySet<number>): number {
  const first = client % collaboratorColours.length
  for (let step = 0; step < collaboratorColours.length; step++) {
    const index = (first + step) % collaboratorColours.length
    if (!taken.has(index)) return index
  }
  return first
}

/** `.hue-3` sets `--hue` and `--on-hue`. Color values never come from other peers. */
export const collaboratorColourStyles: CSSResult = css`${unsafeCSS(
  collaboratorColours
    .map(
      ({ light, dark }, index) =>
        `.hue-${index} { --hue: light-dark(${light}, ${dark}); --on-hue: light-dark(${initialsColour.light}, ${initialsColour.dark}); }`,
    )
    .join('\n'),
)}`
