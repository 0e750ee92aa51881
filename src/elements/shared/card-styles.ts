// These styles frame an element as a card, for pages that show several side by side.

import { css } from 'lit'

export const cardStyles = css`
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
  }
`
