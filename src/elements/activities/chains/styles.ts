// These styles are shared by the two blockchain widgets.

import { css } from 'lit'

export const chainStyles = css`
  /* In a single column, the chain stays above the cards. */
  .peers { order: 1; }
  .stake input { inline-size: 4.5rem; }
  /* The reversed direction keeps the newest blocks in view when the chain is wider than the widget. */
  .chain { display: flex; flex-direction: row-reverse; overflow-x: auto; }
  .chain svg { flex: none; margin-inline-end: auto; font-size: 12px; }
  .chain path { fill: none; stroke: var(--field); stroke-width: 1.5; }
  .block rect { fill: var(--ground); stroke: var(--field); }
  .block circle { fill: var(--hue, none); }
  .block text { fill: var(--ink); }
  .block text:first-of-type { font-weight: 700; }
  .block.final rect { fill: color-mix(in oklab, var(--green) 14%, var(--ground)); stroke: var(--green); stroke-width: 2; }
  .block.abandoned rect { stroke-dasharray: 4 4; }
  .block.abandoned text { fill: var(--quiet); }

  .balances { inline-size: 100%; max-inline-size: 44rem; border-collapse: collapse; font-size: var(--small); }
  .balances caption { font-weight: 700; text-align: start; }
  .balances :is(th, td) { padding: var(--space-1) var(--space-2) var(--space-1) 0; font-weight: 400; text-align: start; }
  .balances thead { color: var(--quiet); }
  .balances tbody tr { border-block-start: 1px solid var(--line); }

  .attempt { display: grid; grid-template-columns: auto minmax(0, 1fr); column-gap: var(--space-2); font-size: var(--small); }
  .attempt dt { color: var(--quiet); }
  .attempt dd { overflow: hidden; font-family: var(--mono); text-overflow: ellipsis; white-space: nowrap; }
  button[aria-disabled='true'] { opacity: 0.5; cursor: default; }
`
