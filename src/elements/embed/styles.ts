// Styles of <swarm-embed>.

import { css } from 'lit'

export const embedStyles = css`
  [role='tablist'] { display: flex; flex-wrap: wrap; border-block-end: 1px solid var(--line); }
  [role='tab'], [role='tab']:hover:not(:disabled) { min-block-size: 2.75rem; padding: 0 calc(1.5 * var(--space-2)); border: 0; border-radius: 0; background: none; color: var(--quiet); font-size: calc(0.875 * var(--text)); font-weight: 600; outline-offset: -3px; }
  [role='tab'][aria-selected='true'], [role='tab'][aria-selected='true']:hover:not(:disabled) { box-shadow: inset 0 -2px var(--ink); color: var(--ink); }
  [role='tabpanel'] { display: grid; grid-template-columns: minmax(0, 1fr); gap: calc(1.5 * var(--space-2)); padding-block-start: var(--space-3); font-size: calc(0.875 * var(--text)); }
  /* The page inside is laid out at the size of a slide, and then scaled to the box. */
  .preview { container-type: inline-size; justify-self: center; inline-size: min(100%, clamp(18rem, 100vh - 24rem, 30rem)); aspect-ratio: 16 / 9; overflow: hidden; border: 1px solid var(--line); border-radius: var(--radius-control); }
  .preview iframe { display: block; inline-size: 960px; block-size: 540px; border: 0; scale: tan(atan2(100cqi, 960px)); transform-origin: 0 0; }
  .row, .row label { display: flex; align-items: center; gap: var(--space-2); }
  .row { flex-wrap: wrap; column-gap: var(--space-3); }
  select, input:not([type='checkbox']), textarea { min-block-size: 2.25rem; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
  input { accent-color: var(--ink); }
  textarea { padding-block: var(--space-2); background: var(--raised); font: var(--small) / 1.5 var(--mono); word-break: break-all; field-sizing: content; max-block-size: 10rem; resize: none; }
  .field { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-1); }
  .field textarea { inline-size: 100%; }
  summary { cursor: pointer; }
  details > .field { margin-block-start: var(--space-2); }
  button { border-color: var(--field); font-weight: 600; }
  progress { flex: 1; accent-color: var(--ink); }
  a { color: var(--accent); }
  .warning { padding: var(--space-2) var(--space-3); border-inline-start: 4px solid var(--vermillion); background: var(--bad-ground); overflow-wrap: anywhere; }
`
