// Styles of <swarm-mining> and <swarm-double-spend>.

import { css } from 'lit'

export const miningStyles = css`
  swarm-diagram { --diagram-height: 19rem; }
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3, h4 { font-size: var(--text); }
  label { display: grid; gap: var(--space-1); font-size: var(--small); }
  input:not([type='range']) { min-block-size: 2.25rem; min-inline-size: 0; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); }
  input[type='range'] { inline-size: min(24rem, 100%); min-block-size: 1.75rem; accent-color: var(--accent); }
  .sliders { display: flex; flex-wrap: wrap; gap: var(--space-3) var(--space-4); }
  ol { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(12rem, 100%), 1fr)); gap: var(--space-3); }
  li { display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; justify-items: start; gap: var(--space-2); padding: var(--space-3); border: 2px solid var(--blue); border-radius: var(--radius-cell); background: var(--ground); }
  li > label { justify-self: stretch; }
  li.invalid { border: 2px dashed var(--vermillion); }
  dl { font-size: var(--small); }
  dt { color: var(--quiet); }
  dd { margin-block-end: var(--space-1); font-family: var(--mono); overflow-wrap: anywhere; }
  .hash { font-weight: 700; }
  .validity { min-block-size: 3em; }
  .validity::before { content: '✓ '; font-weight: 700; }
  .invalid .validity::before { content: '✗ '; }
  .copy { gap: var(--space-2); font-size: var(--small); }
  .copy ol { gap: var(--space-2); }
  .copy li { gap: var(--space-1); padding: var(--space-2); border-color: var(--line); }
  .copy li[aria-current='true'] { border-color: var(--ink); }
  .copy li.invalid { border-color: var(--vermillion); background: var(--bad-ground); }
  .copy dl { display: grid; grid-template-columns: auto minmax(0, 1fr); column-gap: var(--space-2); justify-self: stretch; line-height: 1.35; }
  .copy dd { margin: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .copy .valid button { display: none; }
  .copy .validity { min-block-size: 0; }
  .copy [role='status'] { min-block-size: 0; }
  [role='status'] { min-block-size: 1.5em; }
`
