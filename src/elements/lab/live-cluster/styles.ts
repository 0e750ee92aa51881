// These are the styles of <swarm-live-cluster>.

import { css } from 'lit'
import { connectionNoticeStyles } from '../../room/connection-notice.ts'
import { windowsStyles } from '../../room/windows.ts'

export const liveClusterStyles = css`
  ${connectionNoticeStyles}
  ${windowsStyles}
  .live-cluster { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); padding: var(--space-3); border: 1px solid var(--line); border-radius: var(--radius-surface); font-size: calc(0.875 * var(--text)); }
  h3 { font-size: var(--text); }
  /* The side column is narrow and the nodes need room, so the windows wrap instead of scrolling. */
  .windows { display: grid; grid-template-columns: repeat(auto-fill, minmax(6em, 1fr)); overflow: visible; }
  .window { grid-template-rows: auto 1fr; block-size: auto; }
  .window.closed > b { padding-block: 0.25em; line-height: 1.3; white-space: normal; overflow-wrap: anywhere; }
  .window > div { flex-direction: column; justify-content: start; min-inline-size: 0; padding: 0.4em; }
  .member { display: grid; gap: 0.25em; justify-items: center; grid-template-columns: minmax(0, 1fr); }
  .window .member .peer { max-inline-size: 100%; }
  .nodes { display: flex; flex-wrap: wrap; gap: 0 0.5em; justify-content: center; font-size: var(--small); }
  .node { white-space: nowrap; }
  .node:first-child { font-weight: 700; }
  .closed .node { color: var(--quiet); }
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
