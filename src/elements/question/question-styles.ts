// Styles of <swarm-question>. The sizes must agree with reserved-space.ts.

import { css } from 'lit'

export const questionStyles = css`
  :host { margin-block: 1em; }
  .question { padding: calc(12 * var(--px)) var(--space-3); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); }
  /* The page's styles override ours on slotted elements, unless ours are important. */
  .prompt { display: block; font-weight: 700; --swarm-explanation-display: none; }
  .prompt::slotted(p) { margin: 0 !important; }
  .prompt::slotted(p:not(:first-child)) { margin-block-start: calc(10 * var(--px)) !important; }
  .prompt::slotted(:is(pre, ul, ol, table, figure, div)) { font-weight: 400; }
  /* reserved-space.ts applies this to an explanation that the host has wrapped in a paragraph. */
  .checked .prompt { --swarm-explanation-display: block; }
  .row { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: start; margin-block-start: calc(10 * var(--px)); }
  button, input { min-block-size: calc(44 * var(--px)); }
  input { inline-size: 8em; padding: 0 calc(12 * var(--px)); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
  input:read-only { border-color: var(--line); background: var(--raised); }
  [role='status'] { flex: 1 1 16em; min-inline-size: 0; }
  /* An empty live region must stay in the accessibility tree, but should not take a line of its own. */
  [role='status']:not(:has(.result)) { flex-basis: 0; }
  .result { display: flow-root; padding: calc(10 * var(--px)) calc(12 * var(--px)); border-radius: var(--radius-control); background: var(--info-ground); overflow-wrap: anywhere; }
  .right { background: var(--good-ground); }
  .wrong { background: var(--bad-ground); }
  /* The explanation's first line continues after it, whatever element holds that line. */
  .verdict { float: inline-start; margin-inline-end: 0.3em; }
  [name='explanation']::slotted(*) { display: block !important; margin: 0 !important; font: inherit !important; }
  .mistake { margin-block-end: var(--space-2); padding: var(--space-2) var(--space-3); border-inline-start: 4px solid var(--vermillion); background: var(--bad-ground); overflow-wrap: anywhere; }
  .solution { display: none; }
  @media print {
    button, .hint, .row:not(:has(input, .verdict)) { display: none; }
    .solution { display: block; margin-block-start: var(--space-2); }
    .question:has(.solution) .prompt { --swarm-explanation-display: block; }
  }
`
