// These are the styles of <swarm-live-cluster>.

import { css } from 'lit'
import { connectionNoticeStyles } from '../../room/connection-notice.ts'

export const liveClusterStyles = css`
  ${connectionNoticeStyles}
  .live-cluster { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); padding: var(--space-3); border: 1px solid var(--line); border-radius: var(--radius-surface); font-size: calc(0.875 * var(--text)); }
  h3 { font-size: var(--text); }
  .hosts { display: grid; gap: var(--space-1); }
  .hosts li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-1); min-inline-size: 0; }
  .who { margin-inline-end: auto; font-weight: 600; overflow-wrap: anywhere; }
  .absent { color: var(--quiet); }
  .absent .node { border-style: dashed; }
  .node { padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-round); font-family: var(--mono); font-size: 0.85em; }
  .row { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-2); }
  .row input:not([type='checkbox']) { flex: 1; inline-size: 6rem; min-block-size: 2.25rem; padding-inline: var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); }
  .row button { padding-inline: var(--space-2); }
  .another-tab { display: var(--another-tab-display, contents); }
  label.row { min-block-size: 1.5rem; }
  .notice { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--ink); }
  .confirmation { padding: var(--space-3); border-radius: var(--radius-cell); background: var(--raised); }
  .confirmation span { flex-basis: 100%; }
  .error { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); overflow-wrap: anywhere; }
  .invitation { gap: var(--space-2); }
  .invitation svg { inline-size: min(10rem, 100%); }
  summary { min-block-size: 24px; cursor: pointer; font-weight: 600; }
  @media (pointer: coarse) {
    summary { min-block-size: 44px; align-content: center; }
  }
`
