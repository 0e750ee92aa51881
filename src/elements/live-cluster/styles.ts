// Styles of <swarm-live-cluster>.

import { css } from 'lit'
import { connectionNoticeStyles } from '../room/connection-notice.ts'

export const backendStyles = css`
  ${connectionNoticeStyles}
  details[open] + .connection-notice { display: none; } /* the room element says the same */
  .live-cluster { display: grid; gap: var(--space-2); padding: var(--space-3); border-block-start: 1px solid var(--line); background: var(--raised); }
  h3 { font-size: var(--text); }
  .hosts { display: flex; flex-wrap: wrap; gap: var(--space-2) var(--space-3); }
  .hosts li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-1); min-inline-size: 0; }
  .who { font-weight: 600; overflow-wrap: anywhere; }
  .node { padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-round); background: var(--ground); font-family: var(--mono); font-size: 0.85em; }
  .row { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-1) var(--space-3); }
  .notice { padding-inline-start: var(--space-3); border-inline-start: 4px solid var(--ink); }
  .confirmation { padding: var(--space-3); row-gap: var(--space-2); border-radius: var(--radius-cell); background: var(--ground); }
  .confirmation span { flex-basis: 100%; }
  .error { padding: var(--space-2) var(--space-3); border-inline-start: 4px solid var(--vermillion); background: var(--ground); overflow-wrap: anywhere; }
  summary { min-block-size: 24px; cursor: pointer; font-weight: 600; }
  .door > summary { display: none; }
  details > swarm-room { margin-block-start: var(--space-2); }
  @media (pointer: coarse) {
    summary { min-block-size: 44px; align-content: center; }
  }
`
