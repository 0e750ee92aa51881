// Styles of <swarm-files>.

import { css } from 'lit'

export const filesStyles = css`
  .card.dropping { outline: 3px dashed var(--accent); outline-offset: -6px; }
  h3 { font-size: var(--text); font-weight: 700; }
  li { display: grid; gap: var(--space-1) var(--space-3); padding-block: var(--space-3); border-block-start: 1px solid var(--line); }
  li:last-child { padding-block-end: 0; }
  .name { font-weight: 600; overflow-wrap: anywhere; }
  .size { color: var(--quiet); font-size: var(--small); font-variant-numeric: tabular-nums; }
  progress { inline-size: 100%; accent-color: var(--accent); }
  .choose, .actions { display: flex; flex-wrap: wrap; gap: var(--space-2); }
  [role='alert'] { overflow-wrap: anywhere; }
  [role='status']:empty { display: none; }
  @container (min-width: 32rem) {
    li { grid-template-columns: minmax(0, 1fr) auto; align-items: center; }
    .actions { grid-column: 2; grid-row: 1 / span 2; }
    progress, .warning { grid-column: 1 / -1; }
  }
`
